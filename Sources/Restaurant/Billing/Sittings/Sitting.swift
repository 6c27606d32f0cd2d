import Ordering
package import RecordTypes
package import RoomCore

/// A party's time at a table, from the first scan of its code until it has paid or left.
///
/// Each round is an order in a room of its own. The sitting has what spans them: which rounds were placed, how their
/// total is divided, and whether the table is still the party's.
package struct Sitting: Versioned, Equatable, Sendable {
  package enum Ending: String, Sendable, CaseIterable {
    case paid
    /// Staff have cleared the table, withdrawn its code, or merged it into another.
    case cleared
    /// Nothing has happened for so long that the party must have gone.
    case left
  }

  /// A round that the kitchen has got.
  package struct Round: Equatable, Sendable {
    /// The id of its collaborative order.
    package let order: String
    package let isTakenByStaff: Bool
    /// The guests who share what staff have added for the whole table. Without any, that is paid at the till. Nil in guests'
    /// rounds and those of earlier releases.
    var sharedBy: [ParticipantID]?
    /// Who comes with another table does not share it.
    var isBeforeMerge = false
    /// Nil if it is the one in its room's name. Rounds of a merged party get new ones, so that none is there twice.
    package internal(set) var number: Int?
  }

  /// The first room. Its name is also the id of the bill.
  package let id: RoomID
  package let tenant: TenantID
  package internal(set) var table: String
  /// False where each round is paid by itself. The sitting then only says that staff have opened the table.
  package let hasRounds: Bool
  package let isOpenedByStaff: Bool
  /// How many rooms were given out. Some never become a round.
  package internal(set) var roomCount = 1
  package internal(set) var rounds: [Round] = []
  package internal(set) var division = Division()
  package internal(set) var hasBill = false
  package internal(set) var billRequestedAt: Timestamp?
  /// When the party last did something.
  package internal(set) var activeAt: Timestamp
  package internal(set) var ending: Ending?
  package internal(set) var endedAt: Timestamp?
  /// The sitting that has got its rounds.
  package internal(set) var mergedInto: RoomID?
  package let createdAt: Timestamp
  package var updatedAt: Timestamp
  package var version: Int64 = 1

  package init(
    id: RoomID, tenant: TenantID, table: String, hasRounds: Bool, isOpenedByStaff: Bool, roomCount: Int = 1,
    rounds: [Round] = [], division: Division = Division(), hasBill: Bool = false, billRequestedAt: Timestamp? = nil,
    activeAt: Timestamp, ending: Ending? = nil, endedAt: Timestamp? = nil, mergedInto: RoomID? = nil,
    createdAt: Timestamp, updatedAt: Timestamp,
    version: Int64 = 1
  ) {
    self.id = id
    self.tenant = tenant
    self.table = table
    self.hasRounds = hasRounds
    self.isOpenedByStaff = isOpenedByStaff
    self.roomCount = roomCount
    self.rounds = rounds
    self.division = division
    self.hasBill = hasBill
    self.billRequestedAt = billRequestedAt
    self.activeAt = activeAt
    self.ending = ending
    self.endedAt = endedAt
    self.mergedInto = mergedInto
    self.createdAt = createdAt
    self.updatedAt = updatedAt
    self.version = version
  }

  /// Each change of a sitting reads all its rounds.
  static let maxRounds = 50

  package var isOpen: Bool { ending == nil }

  /// A room for another round.
  ///
  /// - Throws: `limit_exceeded`.
  package mutating func nextRoom() throws(RecordRejection) -> RoomID {
    guard rounds.count < Self.maxRounds, let room = RoomID("\(id.name):\(roomCount + 1)") else {
      throw RecordRejection(
        .limitExceeded, "a sitting has at most \(Self.maxRounds) rounds: pay the bill, or ask staff to clear the table")
    }
    roomCount += 1
    return room
  }

  /// The number that a cart in this room gets when it is placed.
  package func roundNumber(of room: RoomID) -> Int { room.sitting == id.name ? room.round : roomCount + 1 }

  /// Who orders more does not want the bill yet.
  mutating func add(_ round: Round, at now: Timestamp) {
    rounds.append(round)
    billRequestedAt = nil
    noteActivity(at: now)
  }

  /// Guests who order later share what the table had before, unless the party has agreed on amounts.
  mutating func shareRounds(among guests: [ParticipantID]) {
    if case .custom? = division.split { return }
    for index in rounds.indices where rounds[index].sharedBy != nil && !rounds[index].isBeforeMerge {
      rounds[index].sharedBy = guests
    }
  }

  package mutating func renameGuests(_ rename: (ParticipantID) -> ParticipantID) {
    for index in rounds.indices { rounds[index].sharedBy = rounds[index].sharedBy?.map(rename) }
  }

  package mutating func reopen() { (ending, endedAt) = (nil, nil) }

  package mutating func noteActivity(at time: Timestamp?) { activeAt = max(activeAt, time ?? activeAt) }

  /// - Throws: `sitting_ended`, `nothing_owed`.
  mutating func requestBill(at now: Timestamp) throws(RecordRejection) {
    try requireOpen()
    guard !rounds.isEmpty else { throw .nothingOrdered }
    guard billRequestedAt == nil else { return }
    billRequestedAt = now
    noteActivity(at: now)
  }

  package func requireOpen() throws(RecordRejection) {
    guard isOpen else { throw .sittingEnded }
  }

  // MARK: Ends that nobody says

  private static func minutes(_ count: Int) -> Duration { .seconds(60 * count) }

  /// When it ends unless something happens. Nothing but time ends a sitting without a bill, so that ends sooner.
  package var endsAt: Timestamp? {
    guard isOpen else { return nil }
    let minutes =
      switch (rounds.isEmpty, hasBill) {
      case (true, _): isOpenedByStaff ? 240 : 60
      case (false, true): 360
      case (false, false): billRequestedAt == nil ? 120 : 30
      }
    return activeAt.advanced(by: Self.minutes(minutes))
  }

  package func isOverdue(at now: Timestamp) -> Bool { endsAt.map { $0 <= now } ?? false }

  /// Whether a stranger who scans the code now is more likely of the next party than a latecomer.
  ///
  /// Where tables change hands quickly, each party would keep the sitting alive for the next. So its age counts, too.
  package func seemsLeft(at now: Timestamp) -> Bool {
    guard !rounds.isEmpty else { return false }
    let isOld = createdAt.advanced(by: Self.minutes(90)) <= now
    let quiet = hasBill ? (billRequestedAt == nil ? 120 : 30) : billRequestedAt != nil ? 5 : isOld ? 10 : 45
    return activeAt.advanced(by: Self.minutes(quiet)) <= now
  }

  /// Whether its bill has ended it a short time ago, so that the party may still sit at the table.
  package func wasPaid(within time: Duration, at now: Timestamp) -> Bool {
    guard ending == .paid, let endedAt else { return false }
    return now < endedAt.advanced(by: time)
  }
}

extension RecordRejection {
  package static let noSitting = RecordRejection(.sittingNotFound, "there is no such sitting")
  package static let nothingOrdered = RecordRejection(.nothingOwed, "nothing has been ordered at this table yet")
  package static let sittingEnded = RecordRejection(
    .sittingEnded, "this sitting has ended: scan the table's code to order again")
}
