import Crypto
import Foundation
import Load
import RecordsTesting
import Testing

/// The part about payments of the test that compares responses with the document.
struct DocumentedPayments {
  /// Stands in for Stripe.
  let provider: Receiver
  let circle: String
  /// Members of the circle.
  let (host, guest): (String, String)
  /// What operators send.
  let headers: [String]

  private static let secret = "whsec_of_these_tests"
  private static let keyCheck = "/v1/checkout/sessions?limit=1"

  /// An order in which both have something to pay.
  private struct Dinner {
    let room: [String: String]
    let order: [String: String]
    let (asHost, asGuest): ([String], [String])
    let guest: String
  }

  func check(_ caller: inout DocumentCaller) async throws {
    try await settings(&caller)
    try await cancelledByHost(&caller)
    try await cancelledByStaff(&caller)
    try await takenTwice(&caller)
    try await messages(&caller)
    try await troubles(&caller)
  }

  private func settings(_ caller: inout DocumentCaller) async throws {
    try await caller.call("getPaymentSettings", 200)
    let keys = #"{"stripe":{"secretKey":"sk_test_1","webhookSecret":"\#(Self.secret)"}}"#
    provider.at(Self.keyCheck, .answer(401))
    try await caller.call("changePaymentSettings", 409, keys)
    provider.at(Self.keyCheck, .answer(500))
    try await caller.call("changePaymentSettings", 503, keys)
    provider.at(Self.keyCheck, .answer(200, body: #"{"data":[]}"#))
    provider.at("/v1/refunds?limit=1", .answer(200, body: #"{"data":[]}"#))
    try await caller.call("changePaymentSettings", 200, keys)
    let upi = #"{"address":"spicegarden@okbank","name":"Spice Garden"}"#
    let asked = #"{"ways":["till","upi","stripe"],"kitchenBegins":"vouched","minutes":30,"upi":\#(upi)}"#
    try await caller.call("changePaymentSettings", 200, asked)
    try await caller.call("changePaymentSettings", 422, #"{"minutes":0}"#)
    try await caller.call("changePaymentSettings", 412, asked, headers: headers + [#"If-Match: "77""#])
    let settings = try await caller.call("getPaymentSettings", 200)
    #expect(settings["stripe"]["hint"].string == "…st_1" && settings["razorpay"]["hint"] == .missing)
  }

  private func cancelledByHost(_ caller: inout DocumentCaller) async throws {
    let dinner = try await begin(&caller)
    let (room, asHost, asGuest) = (dinner.room, dinner.asHost, dinner.asGuest)
    let payment = try await caller.call("beginPayment", 201, room, #"{"way":"upi"}"#, headers: asGuest)
    #expect(payment["qr"].string?.hasPrefix("<svg") == true)
    try await caller.call("beginPayment", 422, room, #"{"way":"razorpay"}"#, headers: asGuest)
    let names = room.merging(["payment": try #require(payment["id"].string)]) { $1 }
    let reference = #"{"reference":"534123456789"}"#
    try await caller.call("enterReference", 200, names, reference, headers: asGuest)
    try await caller.call("enterReference", 422, names, #"{"reference":"5341"}"#, headers: asGuest)
    try await caller.call("enterReference", 404, names, reference, headers: asHost)
    #expect(try await caller.call("listBills", 200, query: "?status=attention")["bills"].elements.count == 1)
    try await caller.call("confirmPayment", 200, names)
    try await caller.call("enterReference", 409, names, reference, headers: asGuest)
    try await caller.call("beginPayment", 409, room, #"{"way":"upi"}"#, headers: asGuest)
    try await caller.call("cancelBill", 403, room, headers: asGuest)
    let bill = try await caller.call("cancelBill", 200, room, headers: asHost)
    #expect(bill["status"] == "cancelled" && bill["refunds"].elements.isEmpty, "guests see their own refunds")
    let refund = try await caller.call("getBill", 200, room, headers: asGuest)["refunds"][0]["id"].string
    let done = ["refund": try #require(refund)]
    try await caller.call("endRefund", 409, done, #"{"amount":1}"#)
    try await caller.call("endRefund", 422, done, #"{"amount":"1"}"#)
    try await caller.call("retryRefund", 409, done)
    try await caller.call("retryRefund", 404, ["refund": "nothing"])
    let task = dinner.order.merging(["task": try #require(refund)]) { $1 }
    try await caller.call("endTask", 409, task, #"{"outcome":"seen"}"#)
    try await caller.call("endTask", 422, task, #"{"outcome":"forgotten"}"#)
    try await caller.call("endTask", 404, ["order": "nothing", "task": "nothing"], #"{"outcome":"seen"}"#)
    try await caller.call("endRefund", 200, done)
    try await caller.call("endRefund", 404, ["refund": "nothing"])
    try await caller.call("rejectPayment", 409, names)
  }

  private func cancelledByStaff(_ caller: inout DocumentCaller) async throws {
    let dinner = try await begin(&caller)
    let (room, asHost, asGuest) = (dinner.room, dinner.asHost, dinner.asGuest)
    // Before any payment is open, because the worker that asks providers changes the bill.
    let bill = try await caller.call("getBillOfTenant", 200, dinner.order)
    let seen = headers + [#"If-None-Match: "\#(try #require(bill["version"].int))""#]
    try await caller.call("getBillOfTenant", 304, dinner.order, headers: seen)
    provider.at("/v1/checkout/sessions", .answer(400, body: #"{"error":{"message":"The amount is too small"}}"#))
    try await caller.call("beginPayment", 409, room, #"{"way":"stripe"}"#, headers: asGuest)
    provider.at("/v1/checkout/sessions", .answer(200, body: #"{"id":"cs_1","url":"https://pay.invalid/1"}"#))
    let payment = try await caller.call("beginPayment", 201, room, #"{"way":"stripe"}"#, headers: asGuest)
    let names = room.merging(["payment": try #require(payment["id"].string)]) { $1 }
    // The provider's answer is empty.
    try await caller.call("checkPayment", 503, names, headers: asGuest)
    try await caller.call("checkPayment", 404, names, headers: asHost)
    try await caller.call("confirmPayment", 409, names)
    let other = try await caller.call("beginPayment", 201, room, #"{"way":"upi"}"#, headers: asGuest)
    let upi = room.merging(["payment": try #require(other["id"].string)]) { $1 }
    try await caller.call("checkPayment", 200, upi, headers: asGuest)
    try await caller.call("rejectPayment", 200, upi)
    for id in ["confirmPayment", "rejectPayment"] { try await caller.call(id, 404, ["payment": "nothing"]) }

    let taken = #"{"participantId":"\#(dinner.guest)","method":"cash"}"#
    try await caller.call("takePayment", 200, dinner.order, taken)
    try await caller.call("takePayment", 409, dinner.order, taken)
    try await caller.call("takePayment", 422, dinner.order, taken.replacing("cash", with: "stripe"))
    try await caller.call("coverShares", 403, room, headers: asGuest)
    try await caller.call("coverShares", 200, room, #"{"covers":"\#(dinner.guest)"}"#, headers: asHost)
    try await caller.call("vouchForShares", 403, room, headers: asGuest)
    try await caller.call("vouchForShares", 200, room, headers: asHost)
    try await caller.call("cancelBill", 409, room, headers: asHost)
    try await caller.call("writeOffBill", 409, dinner.order, #"{"amount":0.01}"#)
    try await caller.call("writeOffBill", 422, dinner.order, #"{"amount":"1"}"#)
    try await caller.call("cancelBillOfTenant", 200, dinner.order)
    let unpaid = try await begin(&caller)
    try await caller.call("vouchForShares", 200, unpaid.room, headers: unpaid.asHost)
    #expect(try await caller.call("writeOffBill", 200, unpaid.order)["writtenOff"] != .missing)
    for id in ["getBillOfTenant", "cancelBillOfTenant", "writeOffBill"] {
      try await caller.call(id, 404, ["order": "nothing"])
    }
    try await caller.call("listBills", 200, query: "?status=cancelled")
    try await caller.call("listBills", 422, query: "?status=lost")
  }

  /// Each bill has its own idempotency keys.
  private func takenTwice(_ caller: inout DocumentCaller) async throws {
    let named = headers + ["Idempotency-Key: first"]
    for _ in 1...2 {
      let dinner = try await begin(&caller)
      let taken = #"{"participantId":"\#(dinner.guest)","method":"cash"}"#
      for _ in 1...2 { try await caller.call("takePayment", 200, dinner.order, taken, headers: named) }
      try await caller.call("takePayment", 422, dinner.order, taken.replacing("cash", with: "card"), headers: named)
    }
  }

  /// A bank returns a refund from the dashboard, and the guest disputes the payment.
  private func troubles(_ caller: inout DocumentCaller) async throws {
    let dinner = try await begin(&caller)
    provider.at("/v1/checkout/sessions", .answer(200, body: #"{"id":"cs_2","url":"https://pay.invalid/2"}"#))
    try await caller.call("beginPayment", 201, dinner.room, #"{"way":"stripe"}"#, headers: dinner.asGuest)
    let about = #""payment_intent":"pi_2","currency":"inr","amount":100"#
    let paid = #"{"id":"cs_2","payment_status":"paid","amount_total":100,\#(about)}"#
    try await tell("checkout.session.completed", paid, &caller)
    try await caller.call("takePayment", 200, dinner.order, #"{"participantId":"\#(dinner.guest)","method":"cash"}"#)
    for status in ["succeeded", "failed"] {
      try await tell("refund.updated", #"{"id":"re_2","status":"\#(status)",\#(about)}"#, &caller)
    }
    let refund = try await caller.call("getBillOfTenant", 200, dinner.order)["tasks"][0]["id"].string
    try await caller.call("retryRefund", 200, ["refund": try #require(refund)])
    try await tell("charge.dispute.created", #"{"id":"dp_2","status":"needs_response",\#(about)}"#, &caller)
    let task = try await caller.call("getBillOfTenant", 200, dinner.order)["tasks"][0]["id"].string
    let names = dinner.order.merging(["task": try #require(task)]) { $1 }
    let bill = try await caller.call("endTask", 200, names, #"{"outcome":"lost","amount":1}"#)
    #expect(bill["tasks"].elements.isEmpty && bill["disputes"][0]["status"] == "lost")
  }

  private func tell(_ type: String, _ object: String, _ caller: inout DocumentCaller) async throws {
    let (names, time) = (["provider": "stripe"], Int(Date().timeIntervalSince1970))
    let body = #"{"type":"\#(type)","data":{"object":\#(object)}}"#
    let key = SymmetricKey(data: Array(Self.secret.utf8))
    let code = HMAC<SHA256>.authenticationCode(for: Array("\(time).\(body)".utf8), using: key)
    let signature = code.map { String(format: "%02x", $0) }.joined()
    try await caller.call(
      "takeProviderMessage", 204, names, body, headers: ["Stripe-Signature: t=\(time),v1=\(signature)"])
  }

  private func messages(_ caller: inout DocumentCaller) async throws {
    let (names, body) = (["provider": "stripe"], "{}")
    try await tell("product.created", "{}", &caller)
    try await caller.call("takeProviderMessage", 401, names, body, headers: [])
    try await caller.call("takeProviderMessage", 404, ["provider": "nothing"], body, headers: [])
    try await caller.call("takeProviderMessage", 404, ["provider": "stripe", "tenant": "%00"], body, headers: [])
  }

  private func begin(_ caller: inout DocumentCaller) async throws -> Dinner {
    func token(_ seat: JSON) -> [String] {
      ["Authorization: Bearer \(seat["roomUrl"].string?.split(separator: "=").last ?? "")"]
    }
    let first = try await caller.call("startCollaborativeOrder", 201, ["circle": circle], #"{"phone":"\#(host)"}"#)
    let order = ["order": try #require(first["id"].string)]
    let room = ["room": try #require(first["sessionId"].string)]
    let second = try await caller.call("joinCollaborativeOrder", 200, order, #"{"phone":"\#(guest)"}"#)
    for phone in [host, guest] {
      try await caller.call("addItemToCollaborativeOrder", 200, order, #"{"phone":"\#(phone)","dishName":"Dal"}"#)
    }
    try await caller.call("getBill", 404, room, headers: token(first))
    try await caller.call("finalizeCollaborativeOrder", 200, order, #"{"phone":"\#(host)"}"#)
    return Dinner(
      room: room, order: order, asHost: token(first), asGuest: token(second),
      guest: try #require(second["participantId"].string))
  }
}
