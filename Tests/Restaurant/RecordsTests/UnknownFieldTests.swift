import Ordering
import Testing
import Wire

@testable import Billing
@testable import Customers
@testable import Orders
@testable import RecordCore
@testable import RecordTypes
@testable import Tenants

@Suite("Unknown fields of requests")
struct UnknownFieldTests {
  private static func bytes(_ text: String) -> [UInt8] { Array(text.replacing("'", with: "\"").utf8) }

  private static func ignored(_ kind: String, _ text: String, isStrict: Bool = false) throws -> [String] {
    let (body, unknown) = (bytes(text), UnknownFields(isStrict: isStrict))
    try UnknownFields.$current.withValue(unknown) {
      switch kind {
      case "charges": _ = try MenuChargesRequest(body)
      case "order's charges": _ = try TenantsCharges(body)
      case "menu": _ = try MenuRequest(body, present: nil, new: .inr)
      case "dish": _ = try DishChange(body)
      case "settings": _ = try SettingsRequest(body)
      case "payments": _ = try PaymentSettingsRequest(body)
      case "key": _ = try KeyRequest(body)
      case "invitation": _ = try InvitationRequest(body)
      case "webhook": _ = try WebhookChangeRequest(body)
      case "money": _ = try TakenMoney(body)
      case "customer": _ = try CustomerRequest(body)
      case "item": _ = try DishRequest(body)
      case "order": _ = try OrderRequest(body, currency: .inr)
      default: preconditionFailure(kind)
      }
    }
    return unknown.ignored
  }

  private static let dal = "'id':'d','name':'Dal','type':'veg','price':90"
  private static let order = "'phone':'1','orderType':'takeaway'"
  private static let item = "'dishName':'Dal','quantity':1,'price':90"

  private static let inMoney: [(String, String, String)] = [
    ("charges", "{'tax':{'rates':[{'name':'GST','rate':5}],'inclusive':true}}", "tax.inclusive"),
    ("charges", "{'tax':{'rates':[{'included':true,'name':'GST','rate':5}]}}", "tax.rates[0].included"),
    ("charges", "{'taxes':5}", "taxes"),
    ("charges", "{'discount':{'amount':10,'percent':true}}", "discount.percent"),
    ("order's charges", "{'tax':{'amount':10,'inclusive':true}}", "tax.inclusive"),
    ("payments", "{'upi':{'address':'a@b','name':'A','mcc':'5812'}}", "upi.mcc"),
  ]

  @Test("in charges and payment settings they are refused with their path", arguments: inMoney)
  func money(kind: String, body: String, path: String) {
    let error = #expect(throws: WireError.self) { try Self.ignored(kind, body) }
    #expect(error?.message.hasPrefix("\(path) is not a") == true)
  }

  private static let elsewhere: [(String, String, String)] = [
    ("menu", "{'dishes':[{\(dal),'taxRate':18}]}", "dishes[0].taxRate"),
    ("menu", "{'dishes':[{\(dal),'sizes':[{'name':'S','price':9,'soldOut':true}]}]}", "dishes[0].sizes[0].soldOut"),
    (
      "menu", "{'dishes':[{\(dal),'optionGroups':[{'name':'G','required':true}]}]}",
      "dishes[0].optionGroups[0].required"
    ),
    ("menu", "{'pricesIncludeTax':true,'dishes':[]}", "pricesIncludeTax"),
    ("dish", "{'price':90,'type':'veg'}", "type"),
    ("settings", "{'timezone':'Asia/Kolkata'}", "timezone"),
    ("key", "{'label':'Till','expires':1}", "expires"),
    ("invitation", "{'maxguests':1}", "maxguests"),
    ("webhook", "{'disabled':true}", "disabled"),
    ("money", "{'participantId':'a','method':'cash','amout':5}", "amout"),
    ("customer", "{'phone':'1','delivery_address':{'city':'Pune'}}", "delivery_address"),
    ("customer", "{'phone':'1','deliveryAddress':{'pinCode':'411001'}}", "deliveryAddress.pinCode"),
    ("item", "{'phone':'1','dishName':'Dal','qty':3}", "qty"),
    ("item", "{'phone':'1','dishName':'Dal','quantiyt':3}", "quantiyt"),
    ("order", "{\(order),'items':[{\(item),'customisation':'no nuts'}]}", "items[0].customisation"),
    ("order", "{\(order),'discount':10,'items':[{\(item)}]}", "discount"),
    ("settings", "{'service':{'limit':3}}", "service.limit"),
  ]

  @Test("elsewhere they are ignored and named, unless the request is strict", arguments: elsewhere)
  func lenient(kind: String, body: String, path: String) throws {
    #expect(try Self.ignored(kind, body) == [path.replacing("[0]", with: "")])
    let error = #expect(throws: WireError.self) { try Self.ignored(kind, body, isStrict: true) }
    #expect(error?.message.hasPrefix("\(path) is not a") == true)
  }

  private static let responses: [(String, String)] = [
    ("menu", "{'tenantId':'t','dishes':[{\(dal),'sizes':[{'name':'S','price':90}]}],'updatedAt':1,'version':2}"),
    ("settings", "{'tenantId':'t','name':'T','createdAt':1,'updatedAt':1,'version':2,'other':null}"),
    ("webhook", "{'id':'w','tenantId':'t','enabled':true,'disabledReason':'gone','version':2}"),
  ]

  @Test("a response can be sent back in a strict request", arguments: responses)
  func readOnly(kind: String, body: String) throws { #expect(try Self.ignored(kind, body, isStrict: true) == []) }

  private static let notes: [(String, String?, [String])] = [
    ("'notes':''", nil, []), ("'note':' '", nil, []), ("'notes':'no nuts'", "no nuts", []),
    ("'note':'no nuts','customization':'mild'", "mild\nno nuts", []),
    ("'notes':'mild','customization':'mild'", "mild", []),
    ("'notes':{'till':7},'note':'mild'", "mild", ["items.notes"]),
    ("'note':'\(String(repeating: "a", count: 501))'", nil, ["items.note"]),
  ]

  @Test("text in an item's note reaches the kitchen, and nothing there refuses the order", arguments: notes)
  func note(fields: String, customization: String?, ignored: [String]) throws {
    let body = "{\(Self.order),'items':[{\(Self.item),\(fields)}]}"
    #expect(try OrderRequest(Self.bytes(body), currency: .inr).draft.items[0].customization == customization)
    #expect(try Self.ignored("order", body) == ignored)
  }
}
