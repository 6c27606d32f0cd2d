import Load
import Testing
import WebSocketTesting

/// The part about where and when of the test that compares responses with the document.
struct DocumentedFulfilment {
  let port: Int

  private let tenant = ["tenant": "hill"]

  func check(_ caller: inout DocumentCaller) async throws {
    try await caller.call("putTenant", 201, tenant, #"{"name":"Hill Kitchen","guests":"anybody"}"#)
    let areas = #""deliveryAreas":[{"pincodes":["560001"],"fee":40.5,"minimum":100}]"#
    let service = #"{"service":{"orderTypes":["takeaway","delivery"],"ordersPerQuarter":1,\#(areas)}}"#
    try await caller.call("changeSettings", 200, tenant, service)
    try await caller.call("getTimes", 422, tenant, query: "?orderType=drone", headers: [])
    let times = try await caller.call("getTimes", 200, tenant, query: "?orderType=delivery", headers: [])
    #expect(times["now"] == true)
    let browser = try await RawConnection.open(port)
    let packed = try await browser.call("GET /v1/restaurants/hill/times", headers: ["Accept-Encoding: gzip"])
    #expect(packed.header("content-encoding") == "gzip")
    await browser.close()
    let time = try #require(times["times"].elements.last?["at"].int)

    let host = try await caller.enter("Meera", #""tenantId":"hill""#, of: "hill", port: port)
    let brother = try await caller.enter("Ravi", #""code":"\#(try #require(host.code))""#, of: "hill", port: port)
    let contact = #"{"name":"Meera","phone":"9876543210","deliveryAddress":{"street":"Lake Road","pincode":"560001"}}"#
    let wish = #"{"orderType":"delivery","wantedAt":\#(time),"contact":\#(contact)}"#
    let room = host.room
    try await caller.call("setFulfilment", 403, room, wish, headers: brother.headers)
    try await caller.call("setFulfilment", 409, room, wish.replacing("560001", with: "1"), headers: host.headers)
    try await caller.call("setFulfilment", 422, room, wish.replacing("98765", with: ""), headers: host.headers)
    let chosen = try await caller.call("setFulfilment", 200, room, wish, headers: host.headers)
    #expect(chosen["fee"] == .number(40.5) && chosen["isComplete"] == true && chosen["contact"]["name"] == "Meera")
    #expect(try await caller.call("getFulfilment", 200, room, headers: host.headers) == chosen)
    let seen = try await caller.call("getFulfilment", 200, room, headers: brother.headers)
    #expect(seen["contact"] == .missing && seen["wantedAt"].int == time)
    let heard = "\(try await brother.client.soFar(as: brother.id))"
    #expect(heard.contains("delivery") && !heard.contains("Lake Road") && !heard.contains("9876543210"))

    try await caller.call("holdTime", 403, room, headers: brother.headers)
    #expect(try await caller.call("holdTime", 200, room, headers: host.headers)["expectedAt"].int == time)
    let rival = try await caller.enter("Tara", #""tenantId":"hill""#, of: "hill", port: port)
    try await caller.call("setFulfilment", 200, rival.room, wish, headers: rival.headers)
    #expect(try await caller.call("holdTime", 409, rival.room, headers: rival.headers)["code"] == "time_full")
    try await pause(&caller, rival)

    host.client.add("Dal", as: host.id)
    host.client.send("finalize", as: host.id)
    _ = try await host.client.next("order_finalized")
    // Reading its bill makes the records hear of the order.
    try await caller.call("getBill", 404, room, headers: host.headers)
    let export = try await caller.call("exportCustomer", 200, tenant.merging(["phone": "9876543210"]) { $1 })
    #expect(export["orders"].elements.map { $0["contact"] } == [chosen["contact"]])
    #expect(export["orders"].elements.map { $0["wantedAt"].int } == [time] && export["contacts"].elements.count == 2)
    for guest in [host, brother, rival] { await guest.client.socket.disconnect() }
  }

  private func pause(_ caller: inout DocumentCaller, _ guest: DocumentedGuest) async throws {
    try await caller.call("setFulfilment", 200, guest.room, #"{"orderType":"takeaway"}"#, headers: guest.headers)
    try await caller.call("pauseOrders", 422, tenant, #"{"minutes":0}"#)
    let page = try await RoomClient.open(port, "\(guest.path)&v=2")
    _ = try await page.next("sync")
    let until = try await caller.call("pauseOrders", 200, tenant, #"{"minutes":60}"#)["pausedUntil"]
    _ = try await page.next("menu_changed")
    await page.socket.disconnect()
    let times = try await caller.call("getTimes", 200, tenant, headers: [])
    #expect(times["now"] == false && times["closure"] == ["reason": "paused", "until": until])
    #expect(try await caller.call("holdTime", 409, guest.room, headers: guest.headers)["code"] == "orders_paused")
    #expect(try await caller.call("resumeOrders", 200, tenant)["pausedUntil"] == .missing)
  }
}
