import JSONText
package import Ordering
import RoomCore
import Store

/// The data of a new order.
package struct OrderDraft: Sendable {
  package var session: String?
  package var kind: PlacedOrder.Kind
  package var items: [PlacedOrder.Item]

  package init(session: String? = nil, kind: PlacedOrder.Kind, items: [PlacedOrder.Item]) {
    self.session = session
    self.kind = kind
    self.items = items
  }
}

extension Directory {
  /// - Parameter id: the order's id, derived from the idempotency key so that a retry places nothing; nil: a new one.
  /// - Throws: `customer_not_found`, `idempotency_conflict`; for staff also `forbidden`, `dish_unavailable`.
  package func createOrder(
    _ tenant: String, _ phone: PhoneNumber, _ draft: OrderDraft, currency: Currency, id: String? = nil,
    by staff: StaffMember? = nil
  ) async throws -> PlacedOrder {
    let (number, now) = (id ?? makeID(), now())
    return try await store.writeRecords { records in
      var order = try PlacedOrder.place(
        id: number, tenant: tenant, phone: phone, session: draft.session, kind: draft.kind, currency: currency,
        items: draft.items, charges: try records.menu(tenant, withDishes: false)?.charges(of: draft.kind) ?? Charges(),
        at: now)
      if id != nil, let known = try records.order(tenant, order.id) {
        guard known.isSame(as: order) else { throw RecordRejection(otherRequest: "an order") }
        return known
      }
      try records.requireMayPrice(order, by: staff, sample: sampleMenu)
      order.customerName = try records.requireCustomer(tenant, phone).name
      try records.log(StaffAction(.orderCreated, order.id), by: staff, at: now)
      return try records.place(order)
    }
  }

  /// Places an earlier order again for its customer, at the present prices.
  ///
  /// - Parameters:
  ///   - kind: nil: as before.
  ///   - session: where it is ordered now.
  ///   - id: as in `createOrder`.
  /// - Throws: `order_not_found`, `customer_not_found`, `dish_unavailable`, `idempotency_conflict`.
  package func reorder(
    _ tenant: String, _ earlier: String, kind: PlacedOrder.Kind? = nil, session: String? = nil, id: String? = nil,
    by staff: StaffMember? = nil
  ) async throws -> PlacedOrder {
    let (number, now) = (id ?? makeID(), now())
    return try await store.writeRecords { records in
      let before = try records.requireOrder(tenant, earlier)
      if id != nil, let known = try records.order(tenant, number) {
        guard known.repeats == earlier else { throw RecordRejection(otherRequest: "an order") }
        return known
      }
      guard case .customer(let phone) = before.orderer else {
        throw RecordRejection(.customerNotFound, "the order's customer is not known")
      }
      let customer = try records.requireCustomer(tenant, phone)
      let menu = try records.menu(tenant)
      let items = try before.items.map { item in
        var item = item
        // The new order has a single customer.
        item.addedBy = nil
        return try menu?.renewed(item) ?? item
      }
      let kind = kind ?? before.kind
      var order = try PlacedOrder.place(
        id: number, tenant: tenant, phone: phone, session: session, repeating: earlier, kind: kind,
        currency: menu?.currency ?? before.currency, items: items, charges: menu?.charges(of: kind) ?? Charges(),
        at: now)
      order.customerName = customer.name
      try records.log(StaffAction(.orderCreated, order.id), by: staff, at: now)
      return try records.place(order)
    }
  }

  /// - Parameters:
  ///   - takesBack: whether the order returns to this status, because the last step was a mistake.
  ///   - staff: who does it, if it is a member of the tenant's staff.
  /// - Throws: `order_not_found`, `invalid_transition`, `version_mismatch`, `forbidden`.
  package func updateOrderStatus(
    _ tenant: String, _ id: String, to status: PlacedOrder.Status, takesBack: Bool = false,
    by staff: StaffMember? = nil, if condition: Precondition = .none
  ) async throws -> PlacedOrder {
    let now = now()
    return try await store.writeRecords { records in
      var order = try records.requireOrder(tenant, id)
      try condition.check(order.version)
      let before = order.status
      if try takesBack ? order.goBack(to: status, at: now) : order.become(status, at: now) {
        try records.requireMayMove(order, from: before, by: staff)
        try records.update(order)
        try records.placedOrderChanged(order, from: before, at: now)
        try records.log(StaffAction(.orderStatus, order.id, order.status.rawValue), by: staff, at: now)
        try records.publish(RecordEvent(.orderStatusUpdated, of: order))
        if order.status == .ready, !takesBack { try records.notify(.ready, of: order, at: now) }
      }
      return order
    }
  }

  package func order(_ tenant: String, _ id: String) async throws -> PlacedOrder {
    try await store.readWithOneStatement { try $0.requireOrder(tenant, id) }
  }

  /// A customer's orders, newest first.
  package func orders(
    of phone: PhoneNumber, _ tenant: String, size: Int = 20, after: PageToken? = nil
  ) async throws -> Page<PlacedOrder> {
    let size = try Page<PlacedOrder>.checked(size)
    let page = try await store.readWithOneStatement { records in
      try records.orders(DirectoryQueries.ordersOfKnownCustomer, tenant, phone.text, size, after)
    }
    if page.entries.isEmpty { _ = try await customer(tenant, phone) }
    return page
  }

  /// A customer's orders, and orders of others that contain dishes of theirs, newest first.
  package func ordersWithPart(
    of phone: PhoneNumber, _ tenant: String, size: Int = 20, after: PageToken? = nil
  ) async throws -> Page<PlacedOrder> {
    let size = try Page<PlacedOrder>.checked(size)
    return try await store.readRecords { records in
      _ = try records.requireCustomer(tenant, phone)
      let own = try records.orders(DirectoryQueries.ordersOfCustomer, tenant, phone.text, size, after)
      let all = (own.entries + (try records.ordersOfOthers(with: phone, tenant, after)))
        .sorted { ($0.createdAt, $0.id) > ($1.createdAt, $1.id) }
      let entries = Array(all.prefix(size))
      let hasMore = all.count > size || own.next != nil
      return Page(
        entries: entries, next: hasMore ? entries.last.map { PageToken(time: $0.createdAt.millis, id: $0.id) } : nil)
    }
  }

  /// A tenant's orders with a status, newest first.
  package func orders(
    in status: PlacedOrder.Status, _ tenant: String, size: Int = 20, after: PageToken? = nil
  ) async throws -> Page<PlacedOrder> {
    let size = try Page<PlacedOrder>.checked(size)
    return try await store.readWithOneStatement { records in
      try records.orders(DirectoryQueries.ordersInStatus, tenant, status.rawValue, size, after)
    }
  }
}

/// Queries for lists. Each uses an index and reads one page.
enum DirectoryQueries {
  static let orderColumns = """
    id, phone, session_id, order_type, currency, items, total, status, timeline, created_at, updated_at, version,
    collaborative_order, repeats, charges, number, customer_name
    """

  static let orderByID = "SELECT \(orderColumns) FROM orders WHERE id = $1 AND tenant = $2"

  static let ordersOfCustomer = ordersOfCustomer(if: "")

  /// None if there is no such customer.
  static let ordersOfKnownCustomer = ordersOfCustomer(
    if: "AND EXISTS (SELECT 1 FROM customers WHERE tenant = $1 AND phone = $2)")

  private static func ordersOfCustomer(if condition: String) -> String {
    """
    SELECT \(orderColumns) FROM orders WHERE tenant = $1 AND phone = $2 AND (created_at, id) < ($3, $4) \(condition)
    ORDER BY created_at DESC, id DESC LIMIT $5
    """
  }

  /// With the customer's name in the order. Reads all orders that they shared with others, not only a page.
  ///
  /// With a plain `tenant = $1` SQLite would use an index by tenant, and read all of its orders.
  static let ordersOfOthers = """
    SELECT \(orderColumns), (
      SELECT name FROM order_participants p WHERE p.collaborative_order = orders.collaborative_order AND p.phone = $2)
    FROM orders
    WHERE tenant || '' = $1 AND phone <> $2 AND (created_at, id) < ($3, $4) AND collaborative_order IN (
      SELECT collaborative_order FROM order_participants WHERE tenant = $1 AND phone = $2)
    """

  static let ordersInStatus = """
    SELECT \(orderColumns) FROM orders WHERE tenant = $1 AND status = $2 AND (created_at, id) < ($3, $4)
    ORDER BY created_at DESC, id DESC LIMIT $5
    """

  /// Orders that contain a text, created since a time. A full scan, only used for erasing.
  static let ordersSaying = """
    SELECT \(orderColumns) FROM orders
    WHERE tenant = $1 AND status IN (\(PlacedOrder.Status.allCases.map { "'\($0.rawValue)'" }.joined(separator: ", ")))
      AND created_at >= $2 AND (items LIKE $3 OR session_id LIKE $3)
    """

  static let circlesOfCustomer = """
    SELECT circle, joined_at FROM circle_members
    WHERE tenant = $1 AND phone = $2 AND (joined_at, circle) < ($3, $4)
    ORDER BY joined_at DESC, circle DESC LIMIT $5
    """

  static let tenants = """
    SELECT id, name, created_at, updated_at, version, guests, settings FROM tenants WHERE (created_at, id) < ($1, $2)
    ORDER BY created_at DESC, id DESC LIMIT $3
    """

  static let keysOfTenant = """
    SELECT id, label, created_at, expires_at, revoked_at, last_used_at FROM api_keys
    WHERE tenant = $1 AND (created_at, id) < ($2, $3)
    ORDER BY created_at DESC, id DESC LIMIT $4
    """

  /// The parameters for a page. One additional entry shows whether there are more.
  static func page(of size: Int, _ after: PageToken?, _ keys: String...) -> [RecordValue] {
    keys.map { .text($0) } + [.integer(after?.time ?? .max), .text(after?.id ?? ""), RecordValue(size + 1)]
  }
}

extension RecordTransaction {
  /// Orders of others with dishes of a customer's, without the others' data.
  fileprivate func ordersOfOthers(
    with phone: PhoneNumber, _ tenant: String, _ after: PageToken?
  ) throws -> [PlacedOrder] {
    try run(
      DirectoryQueries.ordersOfOthers,
      [.text(tenant), .text(phone.text), .integer(after?.time ?? .max), .text(after?.id ?? "")]
    ).compactMap { row in
      let (order, name) = (try PlacedOrder(row, tenant: tenant), row[17].text)
      return order.items.contains { $0.addedBy == name } ? order.withoutOrderer : nil
    }
  }

  func order(_ tenant: String, _ id: String) throws -> PlacedOrder? {
    try run(DirectoryQueries.orderByID, [.text(id), .text(tenant)]).first.map { try PlacedOrder($0, tenant: tenant) }
  }

  fileprivate func requireOrder(_ tenant: String, _ id: String) throws -> PlacedOrder {
    guard let order = try order(tenant, id) else {
      throw RecordRejection(.orderNotFound, "there is no such order")
    }
    return order
  }

  func orders(
    _ query: String, _ tenant: String, _ key: String, _ size: Int, _ after: PageToken?
  ) throws -> Page<PlacedOrder> {
    let rows = try run(query, DirectoryQueries.page(of: size, after, tenant, key))
    return Page(try rows.map { try PlacedOrder($0, tenant: tenant) }, size: size) {
      PageToken(time: $0.createdAt.millis, id: $0.id)
    }
  }

  /// Gives an order its number, and stores and publishes it.
  ///
  /// - Returns: the order with its number.
  @discardableResult
  func place(_ order: PlacedOrder) throws -> PlacedOrder {
    var order = order
    order.number = try nextOrderNumber(of: order.tenant)
    try insert(order)
    try publish(RecordEvent(.orderCreated, of: order))
    return order
  }

  private func nextOrderNumber(of tenant: String) throws -> Int64 {
    let rows = try run(
      """
      INSERT INTO order_numbers (tenant, last) VALUES ($1, 1)
      ON CONFLICT (tenant) DO UPDATE SET last = order_numbers.last % \(PlacedOrder.maxNumber) + 1 RETURNING last
      """, .text(tenant))
    guard let row = rows.first else { throw StoreError.corrupt("no order number was returned") }
    return try row.integer(0)
  }

  /// Does nothing if the order exists.
  private func insert(_ order: PlacedOrder) throws {
    try run(
      """
      INSERT INTO orders (
        id, tenant, phone, session_id, order_type, currency, items, total, status, status_updated_at, timeline,
        created_at, updated_at, version, collaborative_order, repeats, charges, number, customer_name)
      VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14, $15, $16, $17, $18, $19)
      ON CONFLICT (id) DO NOTHING
      """,
      [
        .text(order.id), .text(order.tenant), .text(order.orderer.text), RecordValue(order.session),
        .text(order.kind.rawValue), .text(StoredParts.text(order.currency)), .text(StoredParts.text(order.items)),
        .integer(order.total.minorUnits), .text(order.status.rawValue), .integer(order.updatedAt.millis),
        .text(StoredParts.text(order.timeline)), .integer(order.createdAt.millis), .integer(order.updatedAt.millis),
        .integer(order.version), RecordValue(order.collaborativeOrder), RecordValue(order.repeats),
        RecordValue(order.charges.map { StoredParts.text($0) }), RecordValue(order.number),
        RecordValue(order.customerName),
      ])
  }

  func update(_ order: PlacedOrder) throws {
    if case .erased = order.orderer { return try replace(order) }
    try run(
      """
      UPDATE orders SET status = $1, status_updated_at = $2, timeline = $3, updated_at = $2, version = $4 WHERE id = $5
      """,
      [
        .text(order.status.rawValue), .integer(order.updatedAt.millis), .text(StoredParts.text(order.timeline)),
        .integer(order.version), .text(order.id),
      ])
  }

  /// Updates all columns.
  func replace(_ order: PlacedOrder) throws {
    try run(
      """
      UPDATE orders SET phone = $1, session_id = $2, items = $3, status = $4, status_updated_at = $5, timeline = $6,
        updated_at = $7, version = $8, customer_name = $10
      WHERE id = $9
      """,
      [
        .text(order.orderer.text), RecordValue(order.session), .text(StoredParts.text(order.items)),
        .text(order.status.rawValue), .integer((order.timeline.last?.at ?? order.createdAt).millis),
        .text(StoredParts.text(order.timeline)), .integer(order.updatedAt.millis), .integer(order.version),
        .text(order.id), RecordValue(order.customerName),
      ])
  }
}

extension RecordEvent {
  /// An event of an order, identified by the order's version.
  init(_ type: RecordEventType, of order: PlacedOrder) {
    var writer = JSONWriter()
    writer.order(order)
    self.init(
      type, tenant: order.tenant, key: "\(order.id)/\(order.version)", at: order.updatedAt, data: writer.bytes)
  }
}

extension PlacedOrder {
  /// Whether both orders were created by the same request.
  fileprivate func isSame(as other: PlacedOrder) -> Bool {
    (orderer, session, kind, currency) == (other.orderer, other.session, other.kind, other.currency)
      && items == other.items
  }

  init(_ row: RecordRow, tenant: String) throws {
    self.init(
      id: try row.text(0), tenant: tenant, number: row[15].integer, orderer: try row.person(1),
      customerName: row[16].text, session: row[2].text,
      collaborativeOrder: row[12].text, repeats: row[13].text, kind: try row.value(3),
      currency: try StoredParts.currency(try row.text(4)), items: try StoredParts.value(try row.text(5)),
      charges: try row[14].text.map { try StoredParts.value($0) },
      total: Money(minorUnits: try row.integer(6)), status: try row.value(7),
      timeline: try StoredParts.value(try row.text(8)), createdAt: try row.time(9),
      updatedAt: try row.time(10), version: try row.integer(11))
  }
}
