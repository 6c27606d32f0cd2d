import Ordering
import RoomCore
import Testing
import Wire

@testable import Billing
@testable import Customers
@testable import Orders
@testable import RecordTypes
@testable import Tenants

@Suite("Request bodies for records")
struct RecordRequestTests {
  @Test(
    "an empty field of a form counts as missing",
    arguments: [
      #"{"phone":"1","name":"Asha"}"#, #"{"phone":"1","name":"Asha","email":"","addressLabel":""}"#,
      #"{"phone":"1","name":"Asha","email":null,"deliveryAddress":{"street":"","city":""}}"#,
    ])
  func empty(body: String) throws {
    #expect(try CustomerRequest(Array(body.utf8)).change == CustomerChange(name: "Asha"))
  }

  @Test("empty parts of an address count as missing")
  func emptyParts() throws {
    let body = #"{"phone":"1","name":"","addressLabel":"Work","deliveryAddress":{"street":"","city":"Pune"}}"#
    #expect(
      try CustomerRequest(Array(body.utf8)).change
        == CustomerChange(deliveryAddress: Address(city: "Pune"), addressLabel: .work))
  }

  @Test("empty texts of an item count as missing")
  func emptyItem() throws {
    let item = #"{"dishName":"Dal","dishType":"","quantity":1,"price":10,"customization":"","addedBy":""}"#
    let body = #"{"phone":"1","orderType":"Delivery","sessionId":"","items":[\#(item)]}"#
    let request = try OrderRequest(Array(body.utf8), currency: .inr).draft
    #expect(request.items == [PlacedOrder.Item(dishName: "Dal", quantity: 1, price: Money(minorUnits: 1000))])
    #expect(request.session == nil && request.kind == .delivery)
  }

  @Test(
    "the error for an invalid menu names the dish",
    arguments: [
      (#""price":"100.00""#, "dishes[1].price must be a number (Dal)"),
      (#""price":1},null,{"x":1"#, "dishes[2] must be an object"),
      (#""price":0.001"#, "dishes[1].price must be an amount with at most 2 decimals (Dal)"),
      (#""x":1"#, "dishes[1].price is missing (Dal)"),
      (#""price":1,"available":"Yes""#, "dishes[1].available must be true or false (Dal)"),
      (
        #""price":1,"options":[{"name":"Ghee","price":"2"}]"#,
        "dishes[1].options[0].price must be a number (Ghee) (Dal)"
      ),
      (#""price":1,"name":"Dal 2""#, "dishes[1].name occurs twice (Dal)"),
    ])
  func menu(fields: String, message: String) {
    let body =
      #"{"dishes":[{"id":"0","name":"Roti","type":"Veg","price":1},{"id":"1","name":"Dal","type":"veg",\#(fields)}]}"#
    let error = #expect(throws: WireError.self) { try MenuRequest(Array(body.utf8), present: nil, new: .inr) }
    #expect(error?.message == message)
  }

  @Test("a menu's tax is an amount or has rates")
  func taxRates() throws {
    let rates = #""rates":[{"name":"CGST","rate":2.5},{"name":"SGST","rate":2.125}]"#
    for body in [#"{"tax":{\#(rates)}}"#, #"{"tax":{"amount":0,"allocation":"proportional",\#(rates)}}"#] {
      let request = try MenuChargesRequest(Array(body.utf8))
      let charges = try Charges(ofMenu: request.amounts, request.taxRates, in: .inr)
      #expect(
        charges.tax.rates == [TaxRate(name: "CGST", milliPercent: 2500), TaxRate(name: "SGST", milliPercent: 2125)])
      #expect(charges.areZero && !charges.areNone)
    }
    let amount = try MenuChargesRequest(Array(#"{"tax":3,"delivery":{"amount":4}}"#.utf8))
    #expect(try Charges(ofMenu: amount.amounts, amount.taxRates, in: .inr).tax.amount == Money(minorUnits: 300))
  }

  @Test(
    "the error for an invalid tax names the rate",
    arguments: [
      (#""5%""#, "tax must be a number, {amount, allocation} or {rates, allocation}"),
      (#"{"rates":[]}"#, "tax.amount is missing"),
      (#"{"rates":2.5}"#, "tax.rates must be an array of at most 10 objects"),
      (#"{"rates":[{"name":"GST","rate":5},{"name":"GST"}]}"#, "tax.rates[1].rate is missing (GST)"),
      (
        #"{"rates":[{"name":"GST","rate":100.5}]}"#,
        "tax.rates[0].rate must be a percentage from 0 to 100, with at most 3 decimals (GST)"
      ),
      (
        #"{"rates":[{"name":"GST","rate":0.0005}]}"#,
        "tax.rates[0].rate must be a percentage from 0 to 100, with at most 3 decimals (GST)"
      ),
      (
        #"{"amount":5,"rates":[{"name":"GST","rate":5}]}"#,
        "tax.amount must be missing if there are rates, because it follows from them"
      ),
      (
        #"{"rates":[{"name":"GST","rate":5},{"name":"gst","rate":5}]}"#,
        "tax.rates[1].name is used for another rate, too"
      ),
      (#"{"rates":[{"name":" ","rate":5}]}"#, "tax.rates[0].name must not be blank"),
    ])
  func invalidTaxRates(tax: String, message: String) {
    do {
      let request = try MenuChargesRequest(Array(#"{"tax":\#(tax)}"#.utf8))
      _ = try Charges(ofMenu: request.amounts, request.taxRates, in: .inr)
      Issue.record("\(tax) is accepted")
    } catch let error as WireError {
      #expect(error.message == message)
    } catch {
      #expect((error as? RecordRejection)?.message == message)
    }
  }

  @Test(
    "a time is given in milliseconds since 1970, or as ISO 8601 with a time zone",
    arguments: [
      ("1797624000000", 1_797_624_000_000), (#""2026-12-18T20:00:00Z""#, 1_797_624_000_000),
      (#""2026-12-18T20:00:00.250Z""#, 1_797_624_000_250), (#""2026-12-19T01:30:00+05:30""#, 1_797_624_000_000),
      (#""2026-12-18T20:00:00""#, nil), (#""2026-12-18""#, nil), (#""tomorrow""#, nil), (#""1797624000000""#, nil),
      ("-1", nil), (#""1960-01-01T00:00:00Z""#, nil), (#""2026-12-18T20:00:00Z or so""#, nil),
    ] as [(String, Int64?)])
  func time(text: String, millis: Int64?) {
    let body = Array(#"{"label":"till","expiresAt":\#(text)}"#.utf8)
    guard let millis else {
      #expect(throws: WireError.self) { try KeyRequest(body) }
      return
    }
    #expect((try? KeyRequest(body))?.expiresAt == Timestamp(millis: millis))
  }
}
