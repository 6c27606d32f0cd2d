package import Billing
import Customers
package import Ordering
package import RecordCore
import RecordTypes
package import RoomCore
package import Store
import Tenants

/// A circle's member in the room of an order.
package struct OrderMember: Equatable, Sendable {
  package let id: ParticipantID
  package let name: String
  /// Nil for a guest.
  let phone: PhoneNumber?
}

extension OrderMember {
  fileprivate init(_ known: KnownParticipant) { self.init(id: known.id, name: known.name, phone: known.phone) }
}

/// A member's access to a collaborative order.
package struct OrderAdmission: Sendable {
  package let order: CollaborativeOrderRecord
  /// Who has started the order, and joins its room first.
  package let initiator: OrderMember
  /// The member.
  package let participant: OrderMember
  /// Whether this request has started the order.
  package var isNew = false
}

extension CartService {
  /// The access of a member who has joined before.
  ///
  /// - Parameter mayHaveLeft: whether a final order also opens after they have left its circle, because they may have to pay.
  /// - Throws: `order_not_found`, `not_member`, `not_joined`.
  package func admission(_ tenant: TenantID, _ id: String, _ phone: PhoneNumber, mayHaveLeft: Bool = false) async throws
    -> OrderAdmission
  {
    try await directory.store.readRecords { records in
      let order = try records.requireCollaborativeOrder(tenant, id)
      let known = try records.participant(phone, of: order)
      if !mayHaveLeft || order.status != .finalized || known.flatMap({ order.state?.participant($0.id) }) == nil {
        try records.requireCircle(tenant, order.circle).requireMember(phone)
      }
      guard let participant = known else {
        throw RecordRejection(.notJoined, "only participants of the order may do this")
      }
      return try records.admission(OrderMember(participant), order)
    }
  }

  /// - Throws: `order_not_found`.
  package func get(_ tenant: TenantID, _ id: String) async throws -> CollaborativeOrderRecord {
    try await directory.store.readRecords { try $0.requireCollaborativeOrder(tenant, id) }
  }

  /// A circle's orders with a status, newest first.
  package func list(
    _ tenant: TenantID, of circle: String, in status: OrderStatus, size: Int = 20, after: PageToken? = nil
  ) async throws -> Page<CollaborativeOrderRecord> {
    try await directory.store.readRecords { records in
      _ = try records.requireCircle(tenant, circle)
      return try records.page(CollaborativeOrderRecord.ofCircle, tenant, circle, status, size: size, after: after)
    }
  }

  /// A tenant's running orders, newest first.
  package func runningOrders(
    _ tenant: TenantID, size: Int = 20, after: PageToken? = nil
  ) async throws -> Page<CollaborativeOrderRecord> {
    try await directory.store.readRecords { records in
      try records.page(CollaborativeOrderRecord.running, tenant, size: size, after: after)
    }
  }

  /// The placed orders of a collaborative order.
  package func orders(_ tenant: TenantID, placedBy id: String) async throws -> [PlacedOrder] {
    try await directory.store.readRecords { records in
      _ = try records.requireCollaborativeOrder(tenant, id)
      return try records.ordersPlaced(tenant, by: id)
    }
  }

  /// The number of orders placed by collaborative ones, for all tenants. Scans a whole index.
  package func placedCount() async throws -> Int {
    try await directory.store.readRecords { records in
      try records.first(Int.self, "SELECT count(*) FROM orders WHERE collaborative_order IS NOT NULL") ?? 0
    }
  }

  /// Records that an order's room exists.
  package func opened(_ order: CollaborativeOrderRecord) async throws {
    try await directory.write(order.tenant) { records in
      try records.run("UPDATE collaborative_orders SET is_open = 1 WHERE id = $1", order.id)
      return
    }
  }

  /// Orders started before `$1` whose rooms do not exist yet, because whoever started them never got there.
  private static let unopened = """
    c WHERE is_open = 0 AND created_at < $1 AND status IN ('active', 'locked') AND EXISTS (
      SELECT 1 FROM order_participants p WHERE p.collaborative_order = c.id AND p.participant = c.initiated_by
      UNION ALL SELECT 1 FROM circle_seats s WHERE s.room = c.id AND s.participant = c.initiated_by)
    """

  /// Of this process's tenants.
  func tenantsWithUnopenedOrders(before time: Timestamp) async throws -> [TenantID] {
    try await directory.ownTenants(
      "SELECT DISTINCT \(SQL.unindexedTenant) AS tenant FROM collaborative_orders \(Self.unopened)", time)
  }

  package func unopenedOrders(of tenant: TenantID, before time: Timestamp, limit: Int = 100) async throws
    -> [OrderAdmission]
  {
    try await directory.store.readRecords { records in
      try records.select(
        CollaborativeOrderRecord.self, "\(Self.unopened) AND \(SQL.unindexedTenant) = $3 ORDER BY created_at LIMIT $2",
        time,
        limit, tenant
      ).compactMap { order in try records.initiator(of: order).map { try records.admission($0, order) } }
    }
  }

  /// The running orders in which a customer takes part.
  package func runningSeats(
    _ tenant: TenantID, of phone: PhoneNumber
  ) async throws -> [(order: CollaborativeOrderRecord, participant: KnownParticipant)] {
    try await directory.store.readRecords { records in
      // At most one for each of their circles.
      let orders = try records.select(
        CollaborativeOrderRecord.self,
        """
        WHERE tenant = $1 AND for_members = 1 AND status IN ('active', 'locked')
          AND id IN (SELECT collaborative_order FROM order_participants WHERE tenant = $1 AND phone = $2)
        """, tenant, phone)
      return try orders.compactMap { order in
        try records.participant(phone, of: order).map { (order, $0) }
      }
    }
  }
}

extension CollaborativeOrderRecord {
  static let ofCircle = pages(where: "tenant = $1 AND circle = $2 AND status = $3")
  fileprivate static let running = pages(where: "tenant = $1 AND status IN ('active', 'locked')")
}

extension RecordTransaction {
  package func collaborativeOrder(_ tenant: TenantID, _ id: String) throws -> CollaborativeOrderRecord? {
    try select(CollaborativeOrderRecord.self, "WHERE tenant = $1 AND id = $2", tenant, id).first
  }

  /// At most one per participant.
  package func ordersPlaced(_ tenant: TenantID, by id: String) throws -> [PlacedOrder] {
    try select(PlacedOrder.self, "WHERE collaborative_order = $1 ORDER BY id", id).filter { $0.tenant == tenant }
  }

  func requireCollaborativeOrder(_ tenant: TenantID, _ id: String) throws -> CollaborativeOrderRecord {
    guard let order = try collaborativeOrder(tenant, id) else {
      throw RecordRejection(.orderNotFound, "there is no such collaborative order")
    }
    return order
  }

  func runningOrder(_ tenant: TenantID, of circle: String) throws -> CollaborativeOrderRecord? {
    try select(
      CollaborativeOrderRecord.self,
      "WHERE circle = $1 AND for_members = 1 AND status IN ('active', 'locked') AND tenant = $2", circle, tenant
    ).first
  }

  func admit(
    _ phone: PhoneNumber, to order: CollaborativeOrderRecord, as id: ParticipantID, at now: Timestamp
  ) throws -> OrderAdmission {
    if let known = try participant(phone, of: order) { return try admission(OrderMember(known), order) }
    let name = try requireCustomer(order.tenant, phone).name
    let new = KnownParticipant(order: order.id, tenant: order.tenant, phone: phone, id: id, name: name, joinedAt: now)
    try insert(new)
    return try admission(OrderMember(new), order)
  }

  /// Nil if they have left the circle or were erased.
  fileprivate func initiator(of order: CollaborativeOrderRecord) throws -> OrderMember? {
    guard let member = try seats(in: order.room)[order.initiatedBy] else {
      return try participant(order.initiatedBy, of: order).map(OrderMember.init)
    }
    return try circle(order.tenant, order.circle)?[id: member].map {
      OrderMember(id: order.initiatedBy, name: $0.name, phone: nil)
    }
  }

  /// A room that its initiator has not opened is opened by the next who comes.
  func admission(_ member: OrderMember, _ order: CollaborativeOrderRecord) throws -> OrderAdmission {
    OrderAdmission(
      order: order, initiator: order.isOpen ? member : try initiator(of: order) ?? member, participant: member)
  }
}
