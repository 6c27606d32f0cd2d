import JSONText
import Ordering
package import RoomCore
import Store

extension Directory {
  /// Updates the records from a room's reports: the order's state, and the placed orders if it was finalized.
  ///
  /// This happens in the transaction that removes the reports, so each report takes effect once, even if several
  /// processes try.
  ///
  /// - Returns: the number of reports, at most `mostReportsAtOnce`.
  @discardableResult
  package func project(_ room: RoomID) async throws -> Int {
    try await store.writeRecords { records in
      let reports = try records.reports(of: room, limit: Self.mostReportsAtOnce)
      for report in reports {
        try records.project(report, of: room)
        try records.remove(report)
      }
      return reports.count
    }
  }

  package static let mostReportsAtOnce = 100

  /// Rooms with reports, each with a number for continuing after it.
  package func reportingRooms(after: Int64, limit: Int) async throws -> [(room: RoomID, number: Int64)] {
    try await store.readRecords { try $0.reportingRooms(after: after, limit: limit) }
  }
}

extension RecordTransaction {
  fileprivate func project(_ report: StoredReport, of room: RoomID) throws {
    let (event, state) = try read(report, of: room)
    guard let whole = state.order else { throw StoreError.corrupt("room \(room) has reported an event of no order") }
    var reported = try withoutErased(whole, in: room, isLast: RecordEventType(event) != nil)
    let first = CollaborativeOrderRecord(room: room, reported)
    let known = try collaborativeOrder(reported.tenant, first.id)
    if !reported.isForMembers { try takeOverGuests(of: room, into: first) }
    var order = known ?? first
    let people = try people(of: reported, in: order)
    // Members whom an earlier version has erased were not noted.
    if reported.isForMembers { reported.redact { people[$0] == nil && !Entry.isGuest($0) } }
    order.become(reported)
    if known == nil { try insert(order) } else { try update(order) }
    if case .finalized = event, let now = reported.finalizedAt, try passToKitchen(order, reported, at: now) {
      try notify(.placed, of: order, to: reported.participantsWhoDidNotPlaceIt, at: order.updatedAt)
    }
    if !reported.leftOut.isEmpty {
      let hungry = reported.participants.map(\.id).filter { id in reported.leftOut.contains { $0.addedBy == id } }
      try notify(.leftOut, of: order, to: hungry, at: order.updatedAt)
    }
    if case .created = event, !reported.isForMembers {
      try publish(RecordEvent(.collaborativeOrderStarted, of: order, reported, at: report.sequence), toWebhooks: false)
      try beginRound(order, reported)
    }
    if let type = RecordEventType(event) {
      try publish(RecordEvent(type, of: order, reported, at: report.sequence))
    }
  }

  /// - Returns: false if the kitchen waits until the guests have paid.
  private func passToKitchen(
    _ order: CollaborativeOrderRecord, _ state: CollaborativeOrder, at now: Timestamp
  ) throws -> Bool {
    if try addRound(order, state, at: now) { return true }
    if try beginBill(of: order, state, at: now) { return false }
    try placeOrders(of: order, state, at: now)
    return true
  }

  /// Guests who are customers were noted under the room's name, because the order had no record yet.
  private func takeOverGuests(of room: RoomID, into order: CollaborativeOrderRecord) throws {
    // With a plain `tenant = $3` SQLite would use the index by tenant, and read all of its participants.
    try run(
      """
      INSERT INTO order_participants (collaborative_order, phone, tenant, participant, name, joined_at)
      SELECT $1, phone, tenant, participant, name, joined_at FROM order_participants
      WHERE collaborative_order = $2 AND tenant || '' = $3
      ON CONFLICT (collaborative_order, phone) DO NOTHING
      """, order.id, room, order.tenant)
    try run("DELETE FROM order_participants WHERE collaborative_order = $1 AND tenant || '' = $2", room, order.tenant)
  }

  private func read(_ report: StoredReport, of room: RoomID) throws(StoreError) -> (event: OrderEvent, state: OrderRoom)
  {
    do throws(JSONError) {
      return try RoomReport.read(report.text, OrderEvent.self, OrderRoom.self)
    } catch {
      throw .corrupt("what room \(room) reported at \(report.sequence) cannot be read: \(error.reason)")
    }
  }

  /// The customers among the participants: confirmed ones, and in open mode those who joined under a customer's id.
  func people(
    of state: CollaborativeOrder, in order: CollaborativeOrderRecord
  ) throws -> [ParticipantID: PhoneNumber] {
    var phones = try phones(in: order)
    if state.isForMembers { return phones }
    for participant in Set(state.participants.map(\.id) + [state.owner]) {
      guard let phone = PhoneNumber(customer: participant.value, of: state.tenant) else { continue }
      // Clients keep old ids, and numbers may have been rewritten since.
      phones[participant] = try [phone, phone.inOtherForm].compactMap(\.self).first { phone in
        try customer(state.tenant, phone) != nil
      }
    }
    return phones
  }
}

extension PhoneNumber {
  /// A phone number from a customer's id, `{tenant}_{phone}`; nil if it is none.
  init?(customer id: String, of tenant: TenantID) {
    let prefix = "\(tenant)_"
    guard id.hasPrefix(prefix) else { return nil }
    do { try self.init(storedText: String(id.dropFirst(prefix.count))) } catch { return nil }
  }
}

extension RecordEventType {
  /// How an order has ended; nil if it has not.
  fileprivate init?(_ event: OrderEvent) {
    switch event {
    case .finalized: self = .collaborativeOrderFinalized
    case .cancelled: self = .collaborativeOrderCancelled
    case .expired: self = .collaborativeOrderExpired
    default: return nil
    }
  }
}

extension RecordEvent {
  /// An event of a collaborative order, identified by its position in the room.
  ///
  /// - Parameter sequence: nil if the room has never begun.
  init(
    _ type: RecordEventType, of order: CollaborativeOrderRecord, _ state: CollaborativeOrder? = nil,
    at sequence: SequenceNumber? = nil
  ) {
    let data = JSONWriter.object { $0.collaborativeOrder(order, state, at: sequence) }
    self.init(type, tenant: order.tenant, key: "\(order.id)/\(sequence?.number ?? 0)", at: order.updatedAt, data: data)
  }
}
