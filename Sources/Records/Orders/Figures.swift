package import Ordering
package import RoomCore
import Store

/// What a tenant has sold in a time.
package struct Figures: Equatable, Sendable {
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
  package func figures(
    of tenant: String, from start: Timestamp, to end: Timestamp, stepMillis: Int64, in currency: Currency
  ) async throws -> Figures {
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
    var figures = Figures(
      currency: currency,
      steps: (0..<count).map { Figures.Step(from: Timestamp(millis: start.millis + Int64($0) * stepMillis)) })
    var dishes: [String: Figures.Dish] = [:]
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
            figures.steps[step].cancelled += 1
            continue
          }
          figures.steps[step].orders += 1
          var total = sale.total
          if let bill = sale.reducedBill {
            let earned = max(.zero, left[bill.id] ?? bill.earned)
            total = min(total, earned)
            left[bill.id] = earned - total
          }
          figures.steps[step].total += total
          figures.steps[step].refunded += sale.total - total
          for item in sale.items {
            dishes[item.dishName, default: Figures.Dish(name: item.dishName)].quantity += item.quantity
            dishes[item.dishName]?.total += Money(minorUnits: item.price.minorUnits * Int64(item.quantity))
          }
        }
        token = page.next
      }
    }
    let sold = dishes.values.sorted { ($0.quantity, $1.name) > ($1.quantity, $0.name) }
    figures.dishes = Array(sold.prefix(Self.mostDishes))
    return figures
  }
}

/// What the figures need of an order.
private struct Sale: Sendable {
  let at: Timestamp
  let currency: Currency
  let total: Money
  let items: [PlacedOrder.Item]
  /// Its bill, if that may have earned less than its dues.
  let reducedBill: OrderBill?
}

extension RecordTransaction {
  private static var salesAtOnce: Int { 1000 }

  /// Newest first.
  fileprivate func sales(
    of tenant: String, in status: PlacedOrder.Status, from start: Timestamp, before token: PageToken
  ) throws -> Page<Sale> {
    let rows = try run(
      """
      SELECT created_at, id, currency, total, items, (
        SELECT bill FROM ledger WHERE bill = orders.collaborative_order AND account = 'sales' AND kind <> 'due' LIMIT 1
      ) FROM orders
      WHERE tenant = $1 AND status = $6 AND created_at >= $2 AND (created_at, id) < ($3, $4)
      ORDER BY created_at DESC, id DESC LIMIT $5
      """,
      .text(tenant), .integer(start.millis), .integer(token.time), .text(token.id), RecordValue(Self.salesAtOnce),
      .text(status.rawValue))
    let sales = try rows.map { row in
      Sale(
        at: try row.time(0), currency: try StoredParts.currency(try row.text(2)),
        total: Money(minorUnits: try row.integer(3)), items: try StoredParts.value(try row.text(4)),
        reducedBill: status == .cancelled ? nil : try row[5].text.flatMap { try bill($0, tenant) })
    }
    let last = rows.count == Self.salesAtOnce ? rows.last : nil
    return Page(entries: sales, next: try last.map { PageToken(time: try $0.integer(0), id: try $0.text(1)) })
  }
}
