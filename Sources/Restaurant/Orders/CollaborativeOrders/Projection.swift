import Billing
import Customers
import JSONText
import Ordering
import RecordCore
import RecordTypes
package import RoomCore
import Store
import Tenants
import Traces

extension CartService {
  /// Updates the records from the reports of a tenant's rooms: the orders' states, and the placed orders of those that were
  /// finalized.
  ///
  /// This happens in the transaction that removes the reports, so each report takes effect once, even if several
  /// processes try.
  ///
  /// - Returns: the number of reports, and whether the rooms may have more.
  func project(_ rooms: [RoomID], of tenant: TenantID) async throws -> (count: Int, hasMore: Bool) {
    let first = try await project(rooms, of: tenant, with: ParsedNotes())
    guard !first.unparsed.isEmpty else { return (first.count, first.hasMore) }
    let second = try await project(rooms, of: tenant, with: await ParsedNotes().adding(first.unparsed))
    return (first.count + second.count, second.hasMore || !second.unparsed.isEmpty)
  }

  /// - Returns: also the notes for which final orders were left to a later turn.
  private func project(_ rooms: [RoomID], of tenant: TenantID, with notes: ParsedNotes) async throws -> (
    count: Int, hasMore: Bool, unparsed: [String]
  ) {
    let (result, spans) = try await directory.write(tenant, needsFreshSnapshot: true) { records in
      var (count, spans, unparsed) = (0, [TraceSpan](), [String]())
      let reports = try records.reports(of: rooms, limit: Self.maxReports)
      var skipped: Set<RoomID> = []
      for stored in reports where !skipped.contains(stored.room) {
        var report = try Report(stored)
        // The name of a deleted room can be used again, by any tenant.
        guard report.state.tenant == tenant else {
          skipped.insert(stored.room)
          continue
        }
        if case .finalized = report.event {
          let missing = notes.missing(in: report.state)
          guard missing.isEmpty else {
            unparsed += missing
            skipped.insert(stored.room)
            continue
          }
          report.state = notes.applied(to: report.state)
        }
        if let span = report.beginSpan() {
          spans.append(span)
          try span.enter { [report] in try records.project(report) }
        } else {
          try records.project(report)
        }
        count += 1
      }
      return ((count, reports.count == Self.maxReports, unparsed), spans)
    }
    for span in spans { span.end() }
    return result
  }

  private static let maxReports = 500

  /// Processes a room's reports. The records are up to date when this returns.
  ///
  /// - Returns: the number of reports.
  @discardableResult
  package func project(_ room: RoomID) async throws -> Int {
    var count = 0
    while let tenant = try await tenant(reportingIn: room) { count += try await project([room], of: tenant).count }
    return count
  }

  /// The tenant of a room's first report; nil if it has none.
  func tenant(reportingIn room: RoomID) async throws -> TenantID? {
    let reports = try await directory.store.readWithOneStatement { try $0.reports(of: [room], limit: 1) }
    return try reports.first.map { try Report($0).state.tenant }
  }

  /// Rooms with reports, each with a number for continuing after it.
  package func reportingRooms(after: Int64, limit: Int) async throws -> [(room: RoomID, number: Int64, at: Timestamp)] {
    try await directory.store.readWithOneStatement { try $0.reportingRooms(after: after, limit: limit) }
  }
}

private struct Report {
  let stored: StoredReport
  let event: OrderEvent
  var state: CollaborativeOrder

  init(_ stored: StoredReport) throws(StoreError) {
    let read: (event: OrderEvent, state: OrderRoom)
    do throws(JSONError) {
      read = try RoomReport.read(stored.text, OrderEvent.self, OrderRoom.self)
    } catch {
      throw .corrupt("what room \(stored.room) reported at \(stored.sequence) cannot be read: \(error.reason)")
    }
    guard let state = read.state.order else { throw .corrupt("room \(stored.room) has reported an event of no order") }
    (self.stored, event, self.state) = (stored, read.event, state)
  }

  /// Nil unless a traced operation has caused the report.
  func beginSpan() -> TraceSpan? {
    RoomReport.trace(in: stored.text).map { TraceSpan("process report", parent: $0) }
  }
}

extension TenantTurn {
  /// Everything that an order without a table needs is read with one statement.
  private func expectReads(of report: Report) throws {
    let order = CollaborativeOrderRecord(room: report.stored.room, report.state)
    try expect { records in
      _ = try (records.collaborativeOrder(order.tenant, order.id), records.phones(in: order))
      _ = try (records.hasGuests(in: order.room), records.sitting(of: order.room))
      guard case .finalized = report.event else { return }
      _ = try (records.paymentSettings(of: order.tenant), records.hasBill(order.id), records.contact(of: report.state))
    }
    if case .finalized = report.event { try expectOrders() } else { try expectEvents() }
  }

  fileprivate func project(_ report: Report) throws {
    let (room, event, sequence) = (report.stored.room, report.event, report.stored.sequence)
    try expectReads(of: report)
    var reported = try withoutErased(report.state, in: room, isLast: RecordEventType(event) != nil)
    let first = CollaborativeOrderRecord(room: room, reported)
    let known = try collaborativeOrder(reported.tenant, first.id)
    if !reported.isForMembers, try hasGuests(in: room) { try takeOverGuests(of: room, into: first) }
    var order = known ?? first
    let people = try people(of: reported, in: order)
    // Members whom an earlier version has erased were not noted.
    if reported.isForMembers { reported.redact { people[$0] == nil && !Entry.isGuest($0) } }
    try rememberDietaryNotes(after: event, in: reported, order)
    order.become(reported)
    if known == nil { try insert(order) } else { try update(order) }
    if case .finalized = event, let now = reported.finalizedAt, try passToKitchen(order, reported, at: now) {
      try notify(.placed, of: order, to: reported.participantsWhoDidNotPlaceIt, at: order.updatedAt)
    }
    if !reported.leftOut.isEmpty {
      let hungry = reported.participants.map(\.id).filter { id in reported.leftOut.contains { $0.addedBy == id } }
      try notify(.leftOut, of: order, to: hungry, at: order.updatedAt)
    }
    // A later report of the room's same batch may have replaced that of the beginning.
    if known == nil, !reported.status.isTerminal, !reported.isForMembers {
      try publish(RecordEvent(.collaborativeOrderStarted, of: order, reported, at: sequence), toWebhooks: false)
      try beginRound(order, reported)
    }
    if let type = RecordEventType(event) {
      try publish(RecordEvent(type, of: order, reported, at: sequence))
    }
    try remove(report.stored)
  }

  /// - Returns: false if the kitchen waits until the guests have paid.
  private func passToKitchen(
    _ order: CollaborativeOrderRecord, _ state: CollaborativeOrder, at now: Timestamp
  ) throws -> Bool {
    if try addRound(order, state, at: now) { return true }
    let settings = try paymentSettings(of: tenant)
    var terms = try settings.ways.isEmpty || hasBill(order.id) ? nil : settings.terms
    terms?.isOnHandover = settings.ways == [.till] && settings.terms.start == .finalized && order.kind != .dineIn
    var sale = Sale(finalizing: order, terms: terms, at: now)
    try save(&sale, at: now)
    guard let bill = sale.bill else { return true }
    let owing = state.participantsWhoDidNotPlaceIt.filter { bill.owed(by: $0) > .zero }
    try notify(.due, of: order, to: owing, at: order.updatedAt)
    return bill.placedAt != nil
  }

  /// Guests who are customers were noted under the room's name, because the order had no record yet.
  private func takeOverGuests(of room: RoomID, into order: CollaborativeOrderRecord) throws {
    try run(
      """
      INSERT INTO order_participants (collaborative_order, phone, tenant, participant, name, joined_at)
      SELECT $1, phone, tenant, participant, name, joined_at FROM order_participants
      WHERE collaborative_order = $2 AND \(SQL.unindexedTenant) = $3
      ON CONFLICT (collaborative_order, phone) DO NOTHING
      """, order.id, room, order.tenant)
    try run(
      "DELETE FROM order_participants WHERE collaborative_order = $1 AND \(SQL.unindexedTenant) = $2", room,
      order.tenant)
  }
}

extension RecordTransaction {
  fileprivate func hasGuests(in room: RoomID) throws -> Bool {
    try !run("SELECT 1 FROM order_participants WHERE collaborative_order = $1 LIMIT 1", room).isEmpty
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
      phones[participant] = try (customer(state.tenant, phone) ?? otherForm(of: phone, state.tenant)?.customer)?.phone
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
