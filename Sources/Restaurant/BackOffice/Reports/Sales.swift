package import Ordering
import RecordCore
package import RecordTypes
package import RoomCore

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
    /// The menu's and those of staff. `sales` is what is left after them.
    package fileprivate(set) var discounts = Money.zero
    /// What 0.3.0 has written off, and what guests have got back: from a provider's dashboard, in disputes, or twice.
    package fileprivate(set) var refunded = Money.zero
    package fileprivate(set) var cancelled = 0
    /// All refunds that are done, also for cancelled orders and changed lines.
    package fileprivate(set) var paidBack = Money.zero
    /// The invoices and credit notes for these orders, whenever they were issued.
    package fileprivate(set) var invoiced = Money.zero
    package fileprivate(set) var credited = Money.zero

    /// Without what went back.
    package var total: Money { sales + tax + delivery + tips }

    fileprivate mutating func add(_ value: Int64, to measure: SalesMeasure) {
      let amount = Money(minorUnits: value)
      switch measure {
      case .orders: orders += Int(value)
      case .cancelled: cancelled += Int(value)
      case .sales: sales += amount
      case .tax: tax += amount
      case .delivery: delivery += amount
      case .tips: tips += amount
      case .discounts: discounts += amount
      case .refunded: refunded += amount
      case .paidBack: paidBack += amount
      case .invoiced: invoiced += amount
      case .credited: credited += amount
      }
    }
  }

  package struct Dish: Equatable, Sendable {
    package let name: String
    package internal(set) var quantity = 0
    package internal(set) var total = Money.zero
  }

  package struct Tax: Equatable, Sendable {
    /// Nil for fixed amounts, which have no taxable value.
    package let rate: TaxRate?
    package fileprivate(set) var taxableValue = Money.zero
    package fileprivate(set) var amount = Money.zero
  }

  package let currency: Currency
  /// In order, without gaps.
  package fileprivate(set) var steps: [Step]
  /// Most sold first.
  package fileprivate(set) var dishes: [Dish] = []
  /// The lowest rate first. They add up to the tax of the steps.
  package fileprivate(set) var taxes: [Tax] = []
  /// The money that came in this time, less what was paid back in it, and before fees.
  package fileprivate(set) var received: [PaymentMethod: Money] = [:]
  package fileprivate(set) var differences: [SalesDifference: Money] = [:]
}

extension ReportService {
  private static let mostSteps = 400
  private static let mostDishes = 20
  private static let longestStepMillis: Int64 = 31 * 24 * 3600 * 1000
  /// The ledger has no index by time, so it is read through the bills that are at most this much older than the period.
  private static let oldestBill = Duration.seconds(31 * 24 * 3600)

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
    return try await directory.asReport(of: tenant) {
      let source = SalesSource(store: directory.store, tenant: tenant, currency: currency)
      let rollups = SalesRollups(directory: directory, source: source)
      var totals = SalesTotals(period: start..<end, stepMillis: stepMillis, currency: currency)
      var next = start.advanced(by: .zero - Self.oldestBill)
      func addRecords(until limit: Timestamp) async throws {
        try await source.read(next..<limit, since: start) { totals.add($1) }
      }
      try await rollups.forEach(within: next..<end) { day, facts in
        // A rollup's dishes have no times.
        guard start <= day.lowerBound || day.upperBound <= start else { return }
        try await addRecords(until: day.lowerBound)
        totals.add(facts, withDishes: start <= day.lowerBound)
        next = day.upperBound
      }
      try await addRecords(until: end)
      let sold = totals.dishes.values.sorted { ($0.quantity, $1.name) > ($1.quantity, $0.name) }
      totals.sales.dishes = Array(sold.prefix(Self.mostDishes))
      totals.sales.taxes = totals.taxes.values.filter { $0.amount != .zero || $0.taxableValue != .zero }.sorted {
        ($0.rate?.milliPercent ?? .max, $0.rate?.name ?? "") < ($1.rate?.milliPercent ?? .max, $1.rate?.name ?? "")
      }
      return totals.sales
    }
  }
}

/// Adds up the facts that are in a period.
private struct SalesTotals {
  private let period: Range<Int64>
  private let stepMillis: Int64
  var sales: Sales
  private(set) var dishes: [String: Sales.Dish] = [:]
  private(set) var taxes: [TaxRate?: Sales.Tax] = [:]

  init(period: Range<Timestamp>, stepMillis: Int64, currency: Currency) {
    self.period = period.lowerBound.millis..<period.upperBound.millis
    self.stepMillis = stepMillis
    let starts = stride(from: period.lowerBound.millis, to: period.upperBound.millis, by: Int(stepMillis))
    sales = Sales(currency: currency, steps: starts.map { Sales.Step(from: Timestamp(millis: $0)) })
  }

  mutating func add(_ facts: SalesFacts, withDishes: Bool = true) {
    for (measure, series) in facts.measures {
      series.forEach(in: period) { time, value in
        sales.steps[Int((time - period.lowerBound) / stepMillis)].add(value, to: measure)
      }
    }
    for (method, series) in facts.received { sales.received[method, default: .zero] += series.sum(in: period) }
    for (reason, series) in facts.differences { sales.differences[reason, default: .zero] += series.sum(in: period) }
    for (rate, series) in facts.taxes {
      taxes[rate, default: Sales.Tax(rate: rate)].taxableValue += series.taxableValues.sum(in: period)
      taxes[rate]?.amount += series.amounts.sum(in: period)
    }
    if withDishes { for dish in facts.dishes.values { dishes.add(dish) } }
  }
}
