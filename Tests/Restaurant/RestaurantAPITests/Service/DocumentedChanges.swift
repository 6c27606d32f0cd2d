import Load
import Testing
import WebSocketTesting

/// The part about placed orders of the test that compares responses with the document.
struct DocumentedChanges {
  let port: Int

  private let tenant = ["tenant": "changes"]

  func check(_ caller: inout DocumentCaller) async throws {
    try await caller.call("putTenant", 201, tenant, #"{"name":"Hill Kitchen","guests":"anybody"}"#)
    let wish = #"{"orderType":"takeaway","name":"Meera","items":[{"dishName":"Dal","quantity":2},{"dishName":"Soup"}]}"#
    try await caller.call("createCounterOrder", 404, tenant, wish)
    try await caller.call("changePaymentSettings", 200, tenant, #"{"ways":["till"]}"#)
    try await guests(&caller)
    let dal = #"{"id":"dal","name":"Dal","type":"veg","price":100}"#
    let dishes = #"{"dishes":[\#(dal),{"id":"soup","name":"Soup","type":"veg","price":80}]}"#
    try await caller.call("putMenu", 201, tenant, dishes)
    try await caller.call("createCounterOrder", 409, tenant, wish.replacing("Soup", with: "Fish"))
    let taken = try await caller.call("createCounterOrder", 201, tenant, wish)
    #expect(taken["total"].int == 280 && taken["billId"] == taken["collaborativeOrderId"])

    let line = tenant.merging(["order": try #require(taken["id"].string), "index": "0"]) { $1 }
    let time = try #require(taken["createdAt"].int) + 600_000
    #expect(try await caller.call("setEstimate", 200, line, #"{"expectedAt":\#(time)}"#)["expectedAt"].int == time)
    try await caller.call("setEstimate", 422, line, #"{"expectedAt":1}"#)
    try await caller.call("tickLine", 200, line, #"{"isDone":true,"changes":0}"#)
    let change = #"{"reason":"Sold out","dishName":"Soup"}"#
    #expect(try await caller.call("previewChange", 200, line, change)["difference"].int == -40)
    #expect(try await caller.call("changeLine", 200, line, change)["total"].int == 240)
    try await caller.call("changeLine", 422, line, #"{"quantity":0}"#)
    try await caller.call("changeLine", 404, line.merging(["index": "first"]) { $1 }, change)
    try await caller.call("tickLine", 412, line, #"{"isDone":true,"changes":0}"#)
    #expect(try await caller.call("previewCancellation", 200, line)["difference"].int == -240)
    try await caller.call("updateOrderStatus", 200, line, #"{"status":"cancelled","reason":"Too busy"}"#)
    try await caller.call("changeLine", 409, line, change)
  }

  /// Only who has entered the contact reads it again.
  private func guests(_ caller: inout DocumentCaller) async throws {
    let host = try await caller.enter("Meera", #""tenantId":"changes""#, of: "changes", port: port)
    let code = try #require(host.code)
    let brother = try await caller.enter("Ravi", #""code":"\#(code)""#, of: "changes", port: port)
    let wish = #"{"orderType":"dine-in","contact":{"name":"Meera","phone":"9876543210"}}"#
    try await caller.call("setFulfilment", 200, host.room, wish, headers: host.headers)
    #expect(try await caller.call("getOrdersOfRoom", 200, host.room, headers: host.headers) == ["orders": []])
    host.client.add("Dal", as: host.id)
    host.client.send("finalize", as: host.id)
    _ = try await host.client.next("order_finalized")
    let own = try await caller.call("getOrdersOfRoom", 200, host.room, headers: host.headers)
    let order = try #require(own["orders"].elements.first)
    #expect(own["status"] == "placed" && order["contact"]["phone"] == "9876543210" && order["customerId"] == .missing)

    let bill = tenant.merging(["order": try #require(order["collaborativeOrderId"].string)]) { $1 }
    try await caller.call("cancelBillOfTenant", 200, bill, #"{"reason":"No rider"}"#)
    let others = try await caller.call("getOrdersOfRoom", 200, host.room, headers: brother.headers)
    #expect(others["status"] == "cancelled" && others["reason"] == "No rider" && !"\(others)".contains("9876543210"))
    for guest in [host, brother] { await guest.client.socket.disconnect() }
  }
}
