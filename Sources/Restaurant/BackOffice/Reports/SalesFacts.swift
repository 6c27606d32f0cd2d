import JSONText
import Ordering
import RecordCore
import RecordTypes
import RoomCore
import Store

/// A number of `Sales.Step`.
enum SalesMeasure: String, Sendable {
  case orders, cancelled, sales, tax, delivery, tips, refunded, paidBack, invoiced, credited, discounts
}

/// What some orders, bills and invoices add to a sales report. Amounts keep their times, so that they fit any steps.
struct SalesFacts: Sendable {
  struct Series: Sendable {
    /// Pairs of the milliseconds since the previous value, which may be negative, and the value.
    private(set) var numbers: [Int64]
    private var lastMillis: Int64

    init(_ numbers: [Int64] = []) {
      self.numbers = numbers
      lastMillis = stride(from: 0, to: numbers.count, by: 2).reduce(0) { $0 + numbers[$1] }
    }

    mutating func append(contentsOf other: Series) { other.forEach(in: .min ..< .max) { append($1, at: $0) } }

    mutating func append(_ value: Int64, at millis: Int64) {
      numbers += [millis - lastMillis, value]
      lastMillis = millis
    }

    func sum(in period: Range<Int64>) -> Money {
      var sum: Int64 = 0
      forEach(in: period) { sum += $1 }
      return Money(minorUnits: sum)
    }

    func forEach(in period: Range<Int64>, _ body: (_ millis: Int64, _ value: Int64) -> Void) {
      var millis: Int64 = 0
      for index in stride(from: 1, to: numbers.count, by: 2) {
        millis += numbers[index - 1]
        if period.contains(millis) { body(millis, numbers[index]) }
      }
    }
  }

  struct TaxSeries: Sendable {
    var taxableValues = Series()
    var amounts = Series()
  }

  var measures: [SalesMeasure: Series] = [:]
  var received: [PaymentMethod: Series] = [:]
  var differences: [SalesDifference: Series] = [:]
  var dishes: [String: Sales.Dish] = [:]
  /// The key is nil for taxes that are fixed amounts.
  var taxes: [TaxRate?: TaxSeries] = [:]

  mutating func add(_ value: Int64, to measure: SalesMeasure, at time: Timestamp) {
    if value != 0 { measures[measure, default: Series()].append(value, at: time.millis) }
  }

  mutating func add(_ other: SalesFacts) {
    for (key, series) in other.measures { measures[key, default: Series()].append(contentsOf: series) }
    for (key, series) in other.received { received[key, default: Series()].append(contentsOf: series) }
    for (key, series) in other.differences { differences[key, default: Series()].append(contentsOf: series) }
    for dish in other.dishes.values { dishes.add(dish) }
    for (rate, series) in other.taxes {
      taxes[rate, default: TaxSeries()].taxableValues.append(contentsOf: series.taxableValues)
      taxes[rate]?.amounts.append(contentsOf: series.amounts)
    }
  }
}

extension [String: Sales.Dish] {
  mutating func add(_ dish: Sales.Dish) {
    self[dish.name, default: Sales.Dish(name: dish.name)].quantity += dish.quantity
    self[dish.name]?.total += dish.total
  }
}

extension SalesFacts: StorableObject, JSONColumn {
  func writeFields(to writer: inout JSONWriter) {
    var series = measures.map { ($0.key.rawValue, $0.value) } + received.map { ($0.key.rawValue, $0.value) }
    series += differences.map { ($0.key.rawValue, $0.value) }
    writer.objects("series", series) { writer, entry in
      writer.field("name", entry.0)
      writer.field("numbers", entry.1.numbers)
    }
    writer.objects("dishes", dishes.values) { writer, dish in
      writer.field("name", dish.name)
      writer.field("quantity", dish.quantity)
      writer.field("total", dish.total.minorUnits)
    }
    writer.objects("taxes", taxes) { writer, tax in
      writer.field("rate", tax.key)
      writer.field("taxableValues", tax.value.taxableValues.numbers)
      writer.field("amounts", tax.value.amounts.numbers)
    }
  }

  static func read(from object: inout StoredObject) throws(JSONError) -> SalesFacts {
    var facts = SalesFacts()
    let series = try object.elements("series") { entry throws(JSONError) -> (String, [Int64]) in
      try (entry.required("name"), entry.required("numbers"))
    }
    for (name, numbers) in series {
      if let measure = SalesMeasure(rawValue: name) { facts.measures[measure] = Series(numbers) }
      if let reason = SalesDifference(rawValue: name) { facts.differences[reason] = Series(numbers) }
      if let method = PaymentMethod(rawValue: name) { facts.received[method] = Series(numbers) }
    }
    let dishes = try object.elements("dishes") { dish throws(JSONError) in
      try Sales.Dish(
        name: dish.required("name"), quantity: dish.required("quantity"),
        total: Money(minorUnits: dish.required("total") as Int64))
    }
    for dish in dishes { facts.dishes[dish.name] = dish }
    let taxes = try object.elements("taxes") { tax throws(JSONError) -> (TaxRate?, TaxSeries) in
      try (
        tax.optional("rate"),
        TaxSeries(taxableValues: Series(tax.required("taxableValues")), amounts: Series(tax.required("amounts")))
      )
    }
    for (rate, series) in taxes { facts.taxes[rate] = series }
    return facts
  }
}
