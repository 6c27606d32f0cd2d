package import Ordering
package import RoomCore
import Store

/// A member's access to a collaborative order.
package struct OrderAdmission: Sendable {
  package let order: CollaborativeOrderRecord
  /// Who has started the order, and joins its room first.
  package let initiator: CollaborativeOrderRecord.Guest
  /// The member.
  package let guest: CollaborativeOrderRecord.Guest
  /// Whether the order's room exists.
  package let isOpen: Bool
  /// Whether this request has started the order.
  package var isNew = false
}

extension Directory {
  /// Starts a circle's order, or returns the running one, and lets the member in.
  ///
  /// The order exists before its room does; see `unopenedOrders`.
  ///
  /// - Parameter isLimited: whether the member asks for it, and not the tenant.
  /// - Throws: `circle_not_found`, `circle_closed`, `not_member`, `customer_not_found`, `too_many_orders`.
  package func startOrder(
    _ tenant: String, circle: String, by phone: PhoneNumber, kind: PlacedOrder.Kind, isLimited: Bool = false
  ) async throws -> OrderAdmission {
    let (now, id, participant) = (now(), makeID(), makeID())
    guard let room = RoomID(id) else { preconditionFailure("'\(id)' is not a room's name") }
    return try await store.writeRecords { records in
      let circle = try records.requireCircle(tenant, circle)
      try circle.requireMember(phone)
      guard circle.status == .active else { throw RecordRejection(.circleClosed, "the circle is closed") }
      if let running = try records.runningOrder(of: circle.id, tenant) {
        return try records.admit(phone, to: running, as: ParticipantID(participant), at: now)
      }
      if isLimited { try records.use(.orders(startedBy: phone, tenant), at: now) }
      let order = CollaborativeOrderRecord(
        id: id, tenant: tenant, circle: circle.id, room: room, initiatedBy: ParticipantID(participant), kind: kind,
        createdAt: now, updatedAt: now)
      try records.insert(order, isForMembers: true, isOpen: false)
      try records.publish(RecordEvent(.collaborativeOrderStarted, of: order))
      var admission = try records.admit(phone, to: order, as: order.initiatedBy, at: now)
      try records.notifyAbsent(.invited, from: order, at: now)
      admission.isNew = true
      return admission
    }
  }

  /// Lets a member of the circle into an order.
  ///
  /// - Throws: `order_not_found`, `order_ended`, `not_member`, `customer_not_found`.
  package func joinOrder(_ tenant: String, _ id: String, _ phone: PhoneNumber) async throws -> OrderAdmission {
    let (now, participant) = (now(), makeID())
    return try await store.writeRecords { records in
      let order = try records.requireCollaborativeOrder(tenant, id, for: phone)
      if order.status.isTerminal { throw RecordRejection(.orderEnded, "the order is \(order.status.rawValue)") }
      return try records.admit(phone, to: order, as: ParticipantID(participant), at: now)
    }
  }

  /// The access of a member who has joined before.
  ///
  /// - Throws: `order_not_found`, `not_member`, `not_joined`.
  package func admission(_ tenant: String, _ id: String, _ phone: PhoneNumber) async throws -> OrderAdmission {
    try await store.readRecords { records in
      let order = try records.requireCollaborativeOrder(tenant, id, for: phone)
      guard let guest = try records.guest(phone, of: order) else {
        throw RecordRejection(.notJoined, "only participants of the order may do this")
      }
      return try records.admission(guest, order)
    }
  }

  /// - Throws: `order_not_found`.
  package func collaborativeOrder(_ tenant: String, _ id: String) async throws -> CollaborativeOrderRecord {
    try await store.readRecords { try $0.requireCollaborativeOrder(tenant, id) }
  }

  /// A circle's orders with a status, newest first.
  package func collaborativeOrders(
    of circle: String, in status: OrderStatus, _ tenant: String, size: Int = 20, after: PageToken? = nil
  ) async throws -> Page<CollaborativeOrderRecord> {
    let size = try Page<CollaborativeOrderRecord>.checked(size)
    return try await store.readRecords { records in
      _ = try records.requireCircle(tenant, circle)
      let parameters = DirectoryQueries.page(of: size, after, tenant, circle, status.rawValue)
      let rows = try records.run(DirectoryQueries.collaborativeOrdersOfCircle, parameters)
      return Page(try rows.map { try CollaborativeOrderRecord($0, tenant: tenant) }, size: size) {
        PageToken(time: $0.createdAt.millis, id: $0.id)
      }
    }
  }

  /// A tenant's running orders, newest first.
  package func runningOrders(
    _ tenant: String, size: Int = 20, after: PageToken? = nil
  ) async throws -> Page<CollaborativeOrderRecord> {
    let size = try Page<CollaborativeOrderRecord>.checked(size)
    return try await store.readRecords { records in
      let rows = try records.run(DirectoryQueries.runningOrders, DirectoryQueries.page(of: size, after, tenant))
      return Page(try rows.map { try CollaborativeOrderRecord($0, tenant: tenant) }, size: size) {
        PageToken(time: $0.createdAt.millis, id: $0.id)
      }
    }
  }

  /// The placed orders of a collaborative order.
  package func orders(placedBy id: String, _ tenant: String) async throws -> [PlacedOrder] {
    try await store.readRecords { records in
      _ = try records.requireCollaborativeOrder(tenant, id)
      return try records.ordersPlaced(by: id, tenant)
    }
  }

  /// The number of orders placed by collaborative ones, for all tenants. Scans a whole index.
  package func placedCount() async throws -> Int {
    try await store.readRecords { records in
      let rows = try records.run("SELECT count(*) FROM orders WHERE collaborative_order IS NOT NULL", [])
      return try rows.first.map { Int(try $0.integer(0)) } ?? 0
    }
  }

  /// Records that an order's room exists.
  package func opened(_ order: CollaborativeOrderRecord) async throws {
    try await store.writeRecords { records in
      try records.run("UPDATE collaborative_orders SET is_open = 1 WHERE id = $1", [.text(order.id)])
      return
    }
  }

  /// Orders started before `time` whose rooms do not exist yet, because whoever started them never got there.
  package func unopenedOrders(before time: Timestamp, limit: Int = 100) async throws -> [OrderAdmission] {
    try await store.readRecords { records in
      let rows = try records.run(
        """
        SELECT c.tenant, c.id FROM collaborative_orders c
        WHERE c.is_open = 0 AND c.created_at < $1 AND c.status IN ('active', 'locked') AND EXISTS (
          SELECT 1 FROM order_participants p WHERE p.collaborative_order = c.id AND p.participant = c.initiated_by)
        ORDER BY c.created_at LIMIT $2
        """, [.integer(time.millis), RecordValue(limit)])
      return try rows.map { row in
        let order = try records.requireCollaborativeOrder(try row.text(0), try row.text(1))
        return try records.admission(try records.initiator(of: order), order)
      }
    }
  }

  /// The running orders in which somebody takes part.
  ///
  /// - Parameter circle: nil for all circles.
  package func runningSeats(
    of phone: PhoneNumber, in circle: String?, _ tenant: String
  ) async throws -> [(order: CollaborativeOrderRecord, guest: CollaborativeOrderRecord.Guest)] {
    try await store.readRecords { records in
      let rows = try records.run(DirectoryQueries.runningOrdersOfGuest, .text(tenant), .text(phone.text))
      let orders = try rows.map { try CollaborativeOrderRecord($0, tenant: tenant) }
      return try orders.filter { circle == nil || $0.circle == circle }.compactMap { order in
        try records.guest(phone, of: order).map { (order, $0) }
      }
    }
  }
}

extension DirectoryQueries {
  fileprivate static let collaborativeOrderColumns = """
    id, circle, session_id, initiated_by, order_type, status, state, created_at, updated_at, version
    """

  static let collaborativeOrdersOfCircle = """
    SELECT \(collaborativeOrderColumns) FROM collaborative_orders
    WHERE tenant = $1 AND circle = $2 AND status = $3 AND (created_at, id) < ($4, $5)
    ORDER BY created_at DESC, id DESC LIMIT $6
    """

  static let runningOrders = """
    SELECT \(collaborativeOrderColumns) FROM collaborative_orders
    WHERE tenant = $1 AND status IN ('active', 'locked') AND (created_at, id) < ($2, $3)
    ORDER BY created_at DESC, id DESC LIMIT $4
    """

  /// At most one for each of their circles.
  fileprivate static let runningOrdersOfGuest = """
    SELECT \(collaborativeOrderColumns) FROM collaborative_orders
    WHERE tenant = $1 AND for_members = 1 AND status IN ('active', 'locked')
      AND id IN (SELECT collaborative_order FROM order_participants WHERE tenant = $1 AND phone = $2)
    """

  /// At most one per participant.
  static let ordersPlacedBy = "SELECT \(orderColumns) FROM orders WHERE collaborative_order = $1 ORDER BY id"
}

extension RecordTransaction {
  func collaborativeOrder(_ tenant: String, _ id: String) throws -> CollaborativeOrderRecord? {
    try run(
      "SELECT \(DirectoryQueries.collaborativeOrderColumns) FROM collaborative_orders WHERE id = $1 AND tenant = $2",
      [.text(id), .text(tenant)]
    ).first.map { try CollaborativeOrderRecord($0, tenant: tenant) }
  }

  func ordersPlaced(by id: String, _ tenant: String) throws -> [PlacedOrder] {
    try run(DirectoryQueries.ordersPlacedBy, [.text(id)]).map { try PlacedOrder($0, tenant: tenant) }
  }

  fileprivate func requireCollaborativeOrder(_ tenant: String, _ id: String) throws -> CollaborativeOrderRecord {
    guard let order = try collaborativeOrder(tenant, id) else {
      throw RecordRejection(.orderNotFound, "there is no such collaborative order")
    }
    return order
  }

  /// The order, if the customer is in its circle.
  fileprivate func requireCollaborativeOrder(_ tenant: String, _ id: String, for phone: PhoneNumber) throws
    -> CollaborativeOrderRecord
  {
    let order = try requireCollaborativeOrder(tenant, id)
    try requireCircle(tenant, order.circle).requireMember(phone)
    return order
  }

  fileprivate func runningOrder(of circle: String, _ tenant: String) throws -> CollaborativeOrderRecord? {
    try run(
      """
      SELECT \(DirectoryQueries.collaborativeOrderColumns) FROM collaborative_orders
      WHERE circle = $1 AND for_members = 1 AND status IN ('active', 'locked') AND tenant = $2
      """, [.text(circle), .text(tenant)]
    ).first.map { try CollaborativeOrderRecord($0, tenant: tenant) }
  }

  func insert(_ order: CollaborativeOrderRecord, isForMembers: Bool, isOpen: Bool) throws {
    try run(
      """
      INSERT INTO collaborative_orders (
        id, tenant, circle, session_id, initiated_by, order_type, for_members, is_open, status, created_at, updated_at,
        version)
      VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12)
      """,
      [
        .text(order.id), .text(order.tenant), .text(order.circle), .text(order.room.name),
        .text(order.initiatedBy.value), .text(order.kind.rawValue), .integer(isForMembers ? 1 : 0),
        .integer(isOpen ? 1 : 0), .text(order.status.rawValue), .integer(order.createdAt.millis),
        .integer(order.updatedAt.millis), .integer(order.version),
      ])
  }

  func update(_ order: CollaborativeOrderRecord, _ state: CollaborativeOrder) throws {
    try run(
      """
      UPDATE collaborative_orders SET status = $1, state = $2, total = $3, split_type = $4, finalized_at = $5,
        updated_at = $6, version = $7, deadline = $9
      WHERE id = $8
      """,
      [
        .text(order.status.rawValue), .text(StoredParts.text(state)), .integer(state.total.minorUnits),
        .text("\(state.split.word)"), RecordValue(state.finalizedAt?.millis), .integer(order.updatedAt.millis),
        .integer(order.version), .text(order.id), RecordValue(state.deadline?.millis),
      ])
  }

  // MARK: Guests

  func guest(_ phone: PhoneNumber, of order: CollaborativeOrderRecord) throws -> CollaborativeOrderRecord.Guest? {
    try guests("phone = $2", phone.text, order).first
  }

  func guest(_ participant: ParticipantID, of order: CollaborativeOrderRecord) throws -> CollaborativeOrderRecord.Guest?
  {
    try guests("participant = $2", participant.value, order).first
  }

  /// All participants that the records have confirmed.
  func guests(of order: CollaborativeOrderRecord) throws -> [CollaborativeOrderRecord.Guest] {
    try guests("phone >= $2", "", order)
  }

  private func guests(_ condition: String, _ value: String, _ order: CollaborativeOrderRecord) throws
    -> [CollaborativeOrderRecord.Guest]
  {
    try run(
      """
      SELECT phone, participant, name, joined_at FROM order_participants
      WHERE collaborative_order = $1 AND \(condition)
      """, [.text(order.id), .text(value)]
    ).map { row in
      CollaborativeOrderRecord.Guest(
        phone: try row.phone(0), participant: ParticipantID(try row.text(1)), name: try row.text(2),
        joinedAt: try row.time(3))
    }
  }

  fileprivate func admit(
    _ phone: PhoneNumber, to order: CollaborativeOrderRecord, as participant: ParticipantID, at now: Timestamp
  ) throws -> OrderAdmission {
    if let guest = try guest(phone, of: order) { return try admission(guest, order) }
    let customer = try requireCustomer(order.tenant, phone)
    let guest = CollaborativeOrderRecord.Guest(
      phone: phone, participant: participant, name: customer.name, joinedAt: now)
    try run(
      """
      INSERT INTO order_participants (collaborative_order, phone, tenant, participant, name, joined_at)
      VALUES ($1, $2, $3, $4, $5, $6)
      """,
      [
        .text(order.id), .text(phone.text), .text(order.tenant), .text(participant.value), .text(guest.name),
        .integer(now.millis),
      ])
    return try admission(guest, order)
  }

  fileprivate func initiator(of order: CollaborativeOrderRecord) throws -> CollaborativeOrderRecord.Guest {
    guard let initiator = try guest(order.initiatedBy, of: order) else {
      throw RecordRejection(.orderNotFound, "it is not known any more who started this order")
    }
    return initiator
  }

  fileprivate func admission(_ guest: CollaborativeOrderRecord.Guest, _ order: CollaborativeOrderRecord) throws
    -> OrderAdmission
  {
    let row = try run("SELECT is_open FROM collaborative_orders WHERE id = $1", [.text(order.id)]).first
    let isOpen = try row?.integer(0) == 1
    return OrderAdmission(
      order: order, initiator: isOpen ? guest : try initiator(of: order), guest: guest, isOpen: isOpen)
  }
}

extension CollaborativeOrderRecord {
  fileprivate init(_ row: RecordRow, tenant: String) throws {
    let name = try row.text(2)
    guard let room = RoomID(name) else { throw StoreError.corrupt("'\(name)' is not a room's name") }
    self.init(
      id: try row.text(0), tenant: tenant, circle: try row.text(1), room: room,
      initiatedBy: ParticipantID(try row.text(3)), kind: try row.value(4), status: try row.value(5),
      state: try row[6].text.map { try StoredParts.value($0) }, createdAt: try row.time(7), updatedAt: try row.time(8),
      version: try row.integer(9))
  }
}
