import Billing
import Customers
import Ordering
import RecordCore
import RecordTypes
import RoomCore
import Store

/// What the people of an ended order have done together since, through the routes of a visit.
///
/// With a name they are a `Circle`. It is stored when one of them next comes, and counts from then on. This row stays for 0.4.0,
/// which knows nothing else, and to tell those who have left from those who were removed.
struct SavedGroup: Equatable, Sendable {
  /// The id of the collaborative order.
  let order: String
  let tenant: TenantID
  /// Nil if nobody has saved it: they have only started one more order, such as after a cancellation.
  var name: String?
  var leavers: [ParticipantID] = []
  /// The id of the invitation to their latest order.
  var invitation: String?
  var usedAt: Timestamp

  /// An order that was left running is not joined after this time.
  fileprivate static let mealTime = Duration.seconds(6 * 3600)

  static func circleID(ofOrder id: String) -> String { shortDigest("saved group\n\(id)") }

  /// All who have not left, with the order's host as owner.
  ///
  /// - Returns: nil without a name or without members.
  func circle(of record: CollaborativeOrderRecord, _ state: CollaborativeOrder) throws -> Circle? {
    let people = state.participants.filter { !leavers.contains($0.id) }
    let members = people.map {
      Circle.Member(name: $0.name, origin: Circle.Seat(room: record.room, participant: $0.id))
    }
    guard let name, let first = members.first else { return nil }
    var circle = try Circle.make(
      id: Self.circleID(ofOrder: order), tenant: tenant, name: name, kind: .friends, owner: first, at: usedAt)
    circle.savedFrom = order
    for member in members.dropFirst() { circle.addWithoutLimit(member, at: usedAt) }
    if let host = circle[origin: state.owner] { try circle.transfer(to: host, by: circle.owner, at: usedAt) }
    return circle
  }
}

extension Circle {
  subscript(origin participant: ParticipantID) -> Member? { members.first { $0.origin?.participant == participant } }
}

extension OwnCircles {
  /// Lets a browser act for the members that its seats have become, and stores the saved groups among them.
  func claim(_ entries: [Entry], for visitor: Visitor) async throws {
    let (now, seats) = (directory.now(), RowList(entries.map { [$0.participant] }).text)
    @Sendable func changes(in records: any RecordTransaction) throws -> [(after: Circle, before: Circle?)] {
      var found: [String: (after: Circle, before: Circle?)] = [:]
      let saved = try records.savedRooms(among: entries.map(\.room))
      for entry in entries where saved.contains(entry.room) {
        guard let visit = try Visit(entry, in: records, at: now), let circle = visit.circle else { continue }
        found[circle.id] = (circle, visit.storedCircle)
      }
      let ids = try records.values(
        String.self,
        """
        SELECT circle FROM circle_guests
        WHERE origin_participant \(records.indexedIn(RowList.select("$1", "seat text"))) AND origin_participant IS NOT NULL
        """, seats)
      for id in ids where found[id] == nil { found[id] = try records.circle(visitor.tenant, id).map { ($0, $0) } }
      var count = try records.circleCount(ofBrowser: visitor.browser)
      return try found.values.compactMap { circle, before in
        var circle = circle
        if let member = entries.lazy.compactMap({ circle[origin: $0.participant] }).first,
          member.browsers.count < Circle.maxBrowsersPerMember, circle[browser: visitor.browser] == nil,
          count < Circle.maxPerPerson
        {
          count += 1
          try circle.add(browser: visitor.browser, to: member, at: now)
        }
        return circle == before ? nil : (circle, before)
      }
    }
    guard try await !directory.store.readRecords(changes).isEmpty else { return }
    try await directory.write(visitor.tenant) { records in
      for (circle, before) in try changes(in: records) { try records.save(circle, replacing: before) }
    }
  }
}

extension RecordTransaction {
  func savedGroup(ofOrder id: String) throws -> SavedGroup? {
    try select(SavedGroup.self, "WHERE collaborative_order = $1", id).first
  }

  /// An order's id is its room's name. That of guests adds `~` and its time, so it is found in a range.
  fileprivate func savedRooms(among rooms: [RoomID]) throws -> Set<RoomID> {
    let found = try values(
      String?.self,
      """
      SELECT coalesce(
        (SELECT collaborative_order FROM guest_circles WHERE collaborative_order = room AND name IS NOT NULL),
        (SELECT collaborative_order FROM guest_circles
          WHERE collaborative_order > lowest AND collaborative_order < highest AND name IS NOT NULL
          ORDER BY collaborative_order LIMIT 1))
      FROM (\(RowList.select("$1", "room text", "lowest text", "highest text"))) AS rooms
      """, RowList(rooms.map { [$0.name, "\($0)~0", "\($0)~\(Int64.max)"] }).text)
    return Set(found.compactMap { $0.flatMap(CollaborativeOrderRecord.room(ofOrder:)) })
  }

  /// The running order that a visit's route has started, as far as the records know.
  func nextOrder(of group: SavedGroup, at now: Timestamp) throws -> (invitation: Invitation, room: RoomID)? {
    guard let id = group.invitation, let latest = try invitations("id = $1", id).first, let room = latest.room,
      now < latest.invitation.createdAt.advanced(by: SavedGroup.mealTime),
      try order(in: room, of: group.tenant)?.status.isTerminal != true
    else { return nil }
    return (latest.invitation, room)
  }

  /// - Parameter before: nil if it is not stored, or has ended and begins anew.
  func save(_ circle: Circle, replacing before: Circle?) throws {
    if let before { return try update(circle, from: before) }
    try run("DELETE FROM circles WHERE id = $1", circle.id)
    try add(circle)
  }

  /// They may come back by saving the group again.
  func noteLeavers(_ members: [Circle.Member], of circle: Circle) throws {
    guard !members.isEmpty, var group = try circle.savedFrom.flatMap(savedGroup(ofOrder:)) else { return }
    group.leavers += members.compactMap(\.origin?.participant).filter { !group.leavers.contains($0) }
    try update(group)
  }
}

extension SavedGroup: StoredRecord {
  enum Column: Int, TableColumn {
    case collaborativeOrder, tenant, name, leavers, invitation, usedAt
  }

  static let sqlTable = Table<Column>("guest_circles", key: [.collaborativeOrder], fixed: [.tenant])

  func value(of column: Column) -> any ColumnValue {
    switch column {
    case .collaborativeOrder: order
    case .tenant: tenant
    case .name: name
    case .leavers: leavers
    case .invitation: invitation
    case .usedAt: usedAt
    }
  }

  init(_ row: Row<Column>) throws {
    try self.init(
      order: row[.collaborativeOrder], tenant: row[.tenant], name: row[.name], leavers: row[.leavers],
      invitation: row[.invitation], usedAt: row[.usedAt])
  }
}

extension CartService {
  /// Deletes saved groups that have not ordered for a year.
  package func deleteSavedGroups() async throws {
    let limit = directory.now().advanced(by: .zero - Circle.retention)
    try await directory.deleteRows(of: "guest_circles", key: "collaborative_order", where: "used_at", isBefore: limit)
  }
}
