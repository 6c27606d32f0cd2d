package import Billing
package import JSONText
import Ordering
import RecordTypes
import RoomCore
package import Wire

/// `{name, taxNumber, address?}`
package struct BuyerRequest: RecordRequest, Equatable {
  package static let isStrict = true

  package let buyer: Invoice.Buyer

  package init(from body: inout InputObject) throws(WireError) {
    let number: String = try body.required("taxNumber")
    buyer = try Invoice.Buyer(
      name: body.required("name"), taxNumber: number.uppercased().filter { $0 != " " },
      address: body.optional("address", emptyIsAbsent: true))
  }
}

extension JSONWriter {
  /// The same for staff, guests and webhooks.
  package mutating func invoice(_ invoice: Invoice) {
    field("id", invoice.id)
    field("tenantId", invoice.tenant)
    field("kind", invoice.kind.rawValue)
    field("number", invoice.number.text)
    contents(of: invoice)
  }

  /// All that a pro forma has, too.
  package mutating func contents(of invoice: Invoice) {
    let (supply, currency) = (invoice.supply, invoice.currency)
    field("issuedAt", invoice.issuedAt)
    field("orderedAt", invoice.orderedAt)
    field("seller", invoice.seller)
    field("buyer", invoice.buyer)
    field("orders", invoice.orders)
    field("orderType", invoice.orderType.rawValue)
    field("table", invoice.table)
    if !invoice.corrects.isEmpty { field("corrects", invoice.corrects) }
    field("currency", currency.code)
    objects("items", supply.lines) { writer, line in
      writer.field("dishName", line.dishName)
      writer.choice(line.choice)
      writer.field("quantity", line.quantity)
      writer.money("price", line.price, currency)
      writer.money("amount", line.amount, currency)
    }
    money("itemsTotal", supply.itemsTotal, currency)
    money("discount", supply.discount, currency)
    money("adjustment", supply.adjustment, currency)
    money("taxableValue", supply.taxableValue, currency)
    objects("taxes", supply.taxes) { writer, tax in
      if let rate = tax.rate { writer.fields(of: rate) }
      writer.field("included", tax.isIncluded)
      writer.money("amount", tax.amount, currency)
    }
    if !supply.hasUniformTax {
      objects("taxGroups", supply.taxGroups) { writer, group in
        writer.rates("rates", group.rates)
        writer.money("taxableValue", group.taxableValue, currency)
        writer.money("tax", group.tax, currency)
      }
    }
    money("delivery", supply.delivery, currency)
    if supply.deliveryTax != .zero { money("deliveryTax", supply.deliveryTax, currency) }
    money("tip", supply.tip, currency)
    money("total", supply.total, currency)
  }

  private mutating func fields(of rate: TaxRate) {
    field("name", rate.name)
    key("rate")
    decimal(units: rate.milliPercent, digits: 3)
  }
}
