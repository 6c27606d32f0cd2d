package import JSONText
import Ordering
import RecordTypes
import RoomCore
import Wire

extension JSONWriter {
  package mutating func sales(_ sales: Sales) {
    field("currency", sales.currency.code)
    objects("steps", sales.steps) { writer, step in
      writer.field("from", step.from.millis)
      writer.field("orders", step.orders)
      writer.field("cancelled", step.cancelled)
      let amounts: [(StaticString, Money)] = [
        ("total", step.total), ("sales", step.sales), ("tax", step.tax), ("delivery", step.delivery),
        ("tips", step.tips), ("discounts", step.discounts),
        ("refunded", step.refunded), ("paidBack", step.paidBack), ("invoiced", step.invoiced),
        ("credited", step.credited),
      ]
      for (name, amount) in amounts { writer.money(name, amount, sales.currency) }
    }
    objects("taxes", sales.taxes) { writer, tax in
      if let rate = tax.rate {
        writer.field("name", rate.name)
        writer.key("rate")
        writer.decimal(units: rate.milliPercent, digits: 3)
        writer.money("taxableValue", tax.taxableValue, sales.currency)
      }
      writer.money("amount", tax.amount, sales.currency)
    }
    objects("received", PaymentMethod.allCases.filter { sales.received[$0] ?? .zero != .zero }) { writer, method in
      writer.field("method", method.rawValue)
      writer.money("amount", sales.received[method] ?? .zero, sales.currency)
    }
    object("reconciliation") { writer in
      for reason in SalesDifference.allCases {
        writer.key(dynamic: reason.rawValue)
        writer.decimal(units: sales.differences[reason]?.minorUnits ?? 0, digits: sales.currency.minorDigits)
      }
      writer.money("otherPeriods", sales.otherPeriods, sales.currency)
    }
    objects("dishes", sales.dishes) { writer, dish in
      writer.field("dishName", dish.name)
      writer.field("quantity", dish.quantity)
      writer.money("total", dish.total, sales.currency)
    }
  }
}
