package import Ordering
package import RoomCore
import Store

/// What a tenant has sold in a time.
package struct Sales: Equatable, Sendable {
  /// A part of the time, such as an hour.
  package struct Step: Equatable, Sendable {
    package let from: Timestamp
    /// Without cancelled orders.
    package fileprivate(set) var orders = 0
    /// The taxable value.
    package fileprivate(set) var sales = Money.zero
    package fileprivate(set) var tax = Money.zero
    package fileprivate(set) var delivery = Money.zero
    package fileprivate(set) var tips = Money.zero
    /// What was written off, and what guests have got back: from a provider's dashboard, in disputes, or twice.
    package fileprivate(set) var refunded = Money.zero
    package fileprivate(set) var cancelled = 0
    /// All refunds that are done, also for cancelled orders and changed lines.
    package fileprivate(set) var paidBack = Money.zero
    /// The invoices and credit notes for these orders, whenever they were issued.
    package fileprivate(set) var invoiced = Money.zero
    package fileprivate(set) var credited = Money.zero

    /// Without what went back.
    package var total: Money { sales + tax + delivery + tips }

    fileprivate mutating func add(_ cart: SoldCart) {
      sales += cart.supply.taxableValue
      tax += cart.supply.tax
      delivery += cart.supply.delivery
      tips += cart.supply.tip
      refunded += cart.ordered - cart.supply.total
    }
  }

  package struct Dish: Equatable, Sendable {
    package let name: String
    package fileprivate(set) var quantity = 0
    package fileprivate(set) var total = Money.zero
  }

  package let currency: Currency
  /// In order, without gaps.
  package fileprivate(set) var steps: [Step]
  /// Most sold first.
  package fileprivate(set) var dishes: [Dish] = []
  /// The money that came in this time, less what was paid back in it, and before fees.
  package fileprivate(set) var received: [PaymentMethod: Money] = [:]
}

extension Directory {
  private static let mostSteps = 400
  private static let mostDishes = 20
  private static let longestStepMillis: Int64 = 31 * 24 * 3600 * 1000

  /// What was ordered from `start` until before `end` in a currency.
  ///
  /// - Throws: `invalid_field`.
  package func sales(
    of tenant: TenantID, from start: Timestamp, to end: Timestamp, stepMillis: Int64, in currency: Currency
  ) async throws -> Sales {
    let length = end.millis - start.millis
    guard (60_000...Self.longestStepMillis).contains(stepMillis), length > 0,
      length <= stepMillis * Int64(Self.mostSteps)
    else {
      throw RecordRejection(
        .invalidField,
        "the time must end after it begins, and have at most \(Self.mostSteps) steps of a minute to 31 days"
      )
    }
    let count = Int((length + stepMillis - 1) / stepMillis)
    var sales = Sales(
      currency: currency,
      steps: (0..<count).map { Sales.Step(from: Timestamp(millis: start.millis + Int64($0) * stepMillis)) })
    var dishes: [String: Sales.Dish] = [:]
    let step = { (time: Timestamp) in Int((time.millis - start.millis) / stepMillis) }
    for status in PlacedOrder.Status.allCases {
      try await inPages(before: end) {
        try $0.sales(of: tenant, in: status, from: start, before: $1)
      } each: { sale in
        guard sale.currency == currency else { return }
        guard status != .cancelled else {
          sales.steps[step(sale.at)].cancelled += 1
          return
        }
        sales.steps[step(sale.at)].orders += 1
        if let cart = sale.cart { sales.steps[step(sale.at)].add(cart) }
        for item in sale.items {
          dishes[item.dishName, default: Sales.Dish(name: item.dishName)].quantity += item.quantity
          dishes[item.dishName]?.total += Money(minorUnits: item.price.minorUnits * Int64(item.quantity))
        }
      }
    }
    for status in OrderBill.Status.allCases {
      try await inPages(before: end) {
        try $0.page(Amount.paidBack, tenant, currency, start, status, size: Sale.pageSize, after: $1)
      } each: {
        sales.steps[step($0.at)].paidBack += $0.amount
      }
      let oldest = start.advanced(by: .zero - Received.oldestBill)
      try await inPages(before: end) {
        try $0.page(Received.query, tenant, currency, status, oldest, start, end, size: Sale.pageSize, after: $1)
      } each: {
        sales.received.merge($0, uniquingKeysWith: +)
      }
    }
    for (kind, sum) in [(Invoice.Kind.invoice, \Sales.Step.invoiced), (.creditNote, \Sales.Step.credited)] {
      try await inPages(before: end) {
        try $0.page(Amount.invoiced, tenant, currency, start, kind, size: Sale.pageSize, after: $1)
      } each: {
        sales.steps[step($0.at)][keyPath: sum] += $0.amount
      }
    }
    let sold = dishes.values.sorted { ($0.quantity, $1.name) > ($1.quantity, $0.name) }
    sales.dishes = Array(sold.prefix(Self.mostDishes))
    return sales
  }

  /// A long time is read in pages, so that others need not wait.
  private func inPages<Entry>(
    before end: Timestamp, _ read: @escaping @Sendable (any RecordTransaction, PageToken) throws -> Page<Entry>,
    each take: (Entry) -> Void
  ) async throws {
    var token: PageToken? = PageToken(time: end.millis, id: "")
    while let place = token {
      let page = try await store.readRecords { try read($0, place) }
      page.entries.forEach(take)
      token = page.next
    }
  }
}

/// What the sums need of an order.
private struct Sale: Sendable {
  let at: Timestamp
  let currency: Currency
  let items: [PlacedOrder.Item]
  /// Nil if the order is cancelled, or its cart is counted with another order.
  let cart: SoldCart?

  static let pageSize = 1000

  /// Most orders are a whole cart, of whose bill nothing was taken off. `other` and `reduction` are null for them.
  static let query = PageQuery(
    """
    SELECT created_at, id, currency, total, items, charges, included_taxes, (
      SELECT o.id FROM orders o WHERE o.collaborative_order = orders.collaborative_order AND o.id <> orders.id LIMIT 1
    ) AS other, (
      SELECT bill FROM ledger
      WHERE bill = coalesce(orders.sitting, orders.collaborative_order) AND account = 'sales' AND kind <> 'due' LIMIT 1
    ) AS reduction FROM orders
    """, where: "tenant = $1 AND status = $2 AND created_at >= $3", by: "created_at", "id"
  ) { $0 }
}

/// An amount, and when its order was placed.
private struct Amount: Sendable {
  let at: Timestamp
  let amount: Money

  static let paidBack = PageQuery(
    """
    SELECT created_at, id, (
      SELECT CAST(coalesce(sum(amount), 0) AS int8) FROM refunds WHERE bill = bills.id AND refunds.status = 'done'
    ) AS amount FROM bills
    """, where: "tenant = $1 AND currency = $2 AND created_at >= $3 AND status = $4", by: "created_at", "id"
  ) { try Amount(at: $0["created_at"], amount: $0["amount"]) }

  static let invoiced = PageQuery(
    "SELECT ordered_at, id, total FROM invoices",
    where: "tenant = $1 AND currency = $2 AND ordered_at >= $3 AND kind = $4", by: "ordered_at", "id"
  ) { try Amount(at: $0["ordered_at"], amount: $0["total"]) }
}

/// What each bill has taken in a time, by method.
private enum Received {
  /// The ledger has no index by time, so it is read through the bills that are at most this much older than the time.
  static let oldestBill = Duration.seconds(31 * 24 * 3600)

  private static let sums = PaymentMethod.allCases.map { method in
    """
    (SELECT CAST(coalesce(sum(amount), 0) AS int8) FROM ledger
      WHERE bill = bills.id AND account = '\(Account.money(method).text)' AND kind IN ('payment', 'refund')
        AND at >= $5 AND at < $6) AS \(method.rawValue)
    """
  }

  static let query = PageQuery<[PaymentMethod: Money]>(
    "SELECT created_at, id, \(sums.joined(separator: ", ")) FROM bills",
    where:
      "tenant = $1 AND currency = $2 AND status = $3 AND created_at >= $4 AND updated_at >= $5 AND created_at < $6",
    by: "created_at", "id"
  ) { row in
    Dictionary(uniqueKeysWithValues: try PaymentMethod.allCases.map { ($0, try row[$0.rawValue] as Money) })
  }
}

extension RecordTransaction {
  /// Newest first.
  fileprivate func sales(
    of tenant: TenantID, in status: PlacedOrder.Status, from start: Timestamp, before token: PageToken
  ) throws -> Page<Sale> {
    // By the id of each order whose invoice has been worked out.
    var known: [String: [SoldCart]] = [:]
    func cart(_ row: RecordRow, _ items: [PlacedOrder.Item]) throws -> SoldCart? {
      let (id, total): (String, Money) = try (row["id"], row["total"])
      let (other, reduction): (String?, String?) = try (row["other"], row["reduction"])
      if other == nil, reduction == nil {
        let charges: Charges? = try row["charges"]
        let supply = Supply(items, charges ?? Charges(), including: try row["included_taxes"], for: total)
        return SoldCart(order: id, ordered: total, supply: supply)
      }
      if known[id] == nil {
        let orders = try ordersInvoiced(with: requireOrder(tenant, id))
        let carts = try sold(orders)
        for order in orders { known[order.id] = carts }
      }
      return known[id]?.first { $0.order == id }
    }
    return try page(Sale.query, tenant, status, start, size: Sale.pageSize, after: token).map { row in
      let items: [PlacedOrder.Item] = try row["items"]
      return try Sale(
        at: row["created_at"], currency: row["currency"], items: items,
        cart: status == .cancelled ? nil : cart(row, items))
    }
  }
}
