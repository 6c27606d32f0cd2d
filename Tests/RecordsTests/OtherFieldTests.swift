import Ordering
import Testing
import Wire

@testable import Records

@Suite("Fields that a request does not have")
struct OtherFieldTests {
  /// - Returns: nil if the body is accepted.
  private static func refusal(_ kind: String, _ text: String) -> String? {
    let body = Array(text.replacing("'", with: "\"").utf8)
    do throws(WireError) {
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
      return nil
    } catch {
      return error.message
    }
  }

  private static let dal = "'id':'d','name':'Dal','type':'veg','price':90"
  private static let order = "'phone':'1','orderType':'takeaway'"
  private static let item = "'dishName':'Dal','quantity':1,'price':90"

  private static let refused: [(String, String, String)] = [
    ("charges", "{'tax':{'rates':[{'name':'GST','rate':5}],'inclusive':true}}", "tax.inclusive"),
    ("charges", "{'tax':{'rates':[{'included':true,'name':'GST','rate':5}]}}", "tax.rates[0].included"),
    ("charges", "{'taxes':5}", "taxes"),
    ("charges", "{'discount':{'amount':10,'percent':true}}", "discount.percent"),
    ("order's charges", "{'tax':{'amount':10,'inclusive':true}}", "tax.inclusive"),
    ("menu", "{'dishes':[{\(dal),'taxRate':18}]}", "dishes[0].taxRate"),
    ("menu", "{'dishes':[{\(dal),'sizes':[{'name':'S','price':9,'soldOut':true}]}]}", "dishes[0].sizes[0].soldOut"),
    (
      "menu", "{'dishes':[{\(dal),'optionGroups':[{'name':'G','required':true}]}]}",
      "dishes[0].optionGroups[0].required"
    ),
    ("menu", "{'pricesIncludeTax':true,'dishes':[]}", "pricesIncludeTax"),
    ("dish", "{'price':90,'type':'veg'}", "type"),
    ("settings", "{'timezone':'Asia/Kolkata'}", "timezone"),
    ("payments", "{'upi':{'address':'a@b','name':'A','mcc':'5812'}}", "upi.mcc"),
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
  ]

  @Test("a field whose loss would change the result is refused with its path", arguments: refused)
  func refusing(kind: String, body: String, path: String) {
    let refusal = Self.refusal(kind, body)
    #expect(refusal?.hasPrefix("\(path) is not a") == true, "\(refusal ?? "accepted")")
  }

  private static let accepted: [(String, String)] = [
    ("menu", "{'tenantId':'t','dishes':[{\(dal),'sizes':[{'name':'S','price':90}]}],'updatedAt':1,'version':2}"),
    ("settings", "{'tenantId':'t','name':'T','createdAt':1,'updatedAt':1,'version':2,'other':null}"),
    ("webhook", "{'id':'w','tenantId':'t','enabled':true,'disabledReason':'gone','version':2}"),
    ("customer", "{'phone':'1','loyalty':7,'addresses':[],'deliveryAddress':{'city':'Pune','latitude':18}}"),
    ("order", "{\(order),'tillReference':'7','total':90,'items':[{\(item),'sku':'D1'}]}"),
  ]

  @Test("answers can be sent back, and customers and orders may have the sender's own data", arguments: accepted)
  func accepting(kind: String, body: String) { #expect(Self.refusal(kind, body) == nil) }
}
