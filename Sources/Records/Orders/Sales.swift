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
    /// Without what went back.
    package fileprivate(set) var total = Money.zero
    /// What guests have got back for these orders: from a provider's dashboard, in disputes, or twice.
    package fileprivate(set) var refunded = Money.zero
    package fileprivate(set) var cancelled = 0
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
    // What the earlier orders of a bill have left of its earnings.
    var left: [String: Money] = [:]
    for status in PlacedOrder.Status.allCases {
      var token: PageToken? = PageToken(time: end.millis, id: "")
      // A long time is read in pages, so that others need not wait.
      while let place = token {
        let page = try await store.readRecords { try $0.sales(of: tenant, in: status, from: start, before: place) }
        for sale in page.entries where sale.currency == currency {
          let step = Int((sale.at.millis - start.millis) / stepMillis)
          if status == .cancelled {
            sales.steps[step].cancelled += 1
            continue
          }
          sales.steps[step].orders += 1
          var total = sale.total
          if let bill = sale.reducedBill {
            let earned = max(.zero, left[bill.id] ?? bill.earned)
            total = min(total, earned)
            left[bill.id] = earned - total
          }
          sales.steps[step].total += total
          sales.steps[step].refunded += sale.total - total
          for item in sale.items {
            dishes[item.dishName, default: Sales.Dish(name: item.dishName)].quantity += item.quantity
            dishes[item.dishName]?.total += Money(minorUnits: item.price.minorUnits * Int64(item.quantity))
          }
        }
        token = page.next
      }
    }
    let sold = dishes.values.sorted { ($0.quantity, $1.name) > ($1.quantity, $0.name) }
    sales.dishes = Array(sold.prefix(Self.mostDishes))
    return sales
  }
}

/// What the sums need of an order.
private struct Sale: Sendable {
  let at: Timestamp
  let currency: Currency
  let total: Money
  let items: [PlacedOrder.Item]
  /// Its bill, if that may have earned less than its dues.
  let reducedBill: OrderBill?

  static let query = PageQuery(
    """
    SELECT created_at, id, currency, total, items, (
      SELECT bill FROM ledger WHERE bill = orders.collaborative_order AND account = 'sales' AND kind <> 'due' LIMIT 1
    ) AS reduced_bill FROM orders
    """, where: "tenant = $1 AND status = $2 AND created_at >= $3", by: "created_at", "id"
  ) { $0 }
}

extension RecordTransaction {
  /// Newest first.
  fileprivate func sales(
    of tenant: TenantID, in status: PlacedOrder.Status, from start: Timestamp, before token: PageToken
  ) throws -> Page<Sale> {
    try page(Sale.query, tenant, status, start, size: 1000, after: token).map { row in
      let reduced: String? = try row["reduced_bill"]
      return try Sale(
        at: row["created_at"], currency: row["currency"], total: row["total"], items: row["items"],
        reducedBill: status == .cancelled ? nil : reduced.flatMap { try bill(tenant, $0) })
    }
  }
}
