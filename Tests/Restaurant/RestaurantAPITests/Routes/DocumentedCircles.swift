import Load
import Testing
import WebSocketTesting

/// The part about visitors' circles of the test that compares responses with the document: each route against each kind of caller.
struct DocumentedCircles {
  let port: Int
  /// A browser's `PushSubscription`.
  let subscription: String

  private static let tenant = ["tenant": "families"]
  private static let phone = "9876543210"

  private enum Who: CaseIterable {
    /// Has a customer's link, and no part in the circle.
    case stranger
    /// The owner's browser, at another restaurant.
    case abroad
    case removed
    /// By number, and has their own link.
    case invited
    case member
    case owner
  }

  /// A circle with a running order, which owner, member and the removed one have joined.
  private struct Scene {
    var names = tenant
    var headers: [Who: [String]] = [:]
    var memberID = ""
    /// A link from before the removal, and one from after it.
    var (oldCode, code) = ("", "")
  }

  private func scene(_ number: Int, links: [Who: String], _ caller: inout DocumentCaller) async throws -> Scene {
    var scene = Scene()
    for who in Who.allCases {
      scene.headers[who] =
        ["Authorization: Bearer browser \(number) of the \(who == .abroad ? .owner : who)"]
        + (links[who].map { ["Stonepot-Customer-Link: \($0)"] } ?? [])
    }
    @discardableResult
    func call(_ id: String, _ status: Int, _ who: Who, _ body: String = "") async throws -> JSON {
      try await caller.call(id, status, scene.names, body, headers: scene.headers[who] ?? [])
    }
    func link(_ body: String = "{}") async throws -> String {
      String(
        try #require(try await call("createCircleLink", 201, .owner, body)["url"].string?.split(separator: "#").last))
    }
    scene.names["circle"] = try await call("createVisitorCircle", 201, .owner, #"{"name":"Home","memberName":"Asha"}"#)[
      "id"
    ].string
    scene.names["room"] = try await call("enterCircleOrder", 200, .owner)["sessionId"].string
    scene.oldCode = try await link()
    for who in [Who.member, .removed] {
      let circle = try await call("joinByCircleLink", 200, who, #"{"code":"\#(scene.oldCode)","memberName":"\#(who)"}"#)
      scene.names["memberId"] = circle["members"].elements.last?["id"].string
      if who == .member { scene.memberID = scene.names["memberId"] ?? "" }
      try await call("enterCircleOrder", 200, who)
    }
    try await call("removeAsVisitor", 204, .owner)
    let invited = try await call("createCircleLink", 201, .owner, #"{"phone":"\#(Self.phone)"}"#)
    #expect(invited["isSent"] == false)
    scene.code = try await link()
    scene.names["memberId"] = scene.memberID
    return scene
  }

  func check(_ caller: inout DocumentCaller) async throws {
    try await caller.call("putTenant", 201, Self.tenant, #"{"name":"Families","guests":"anybody"}"#)
    var links: [Who: String] = [:]
    for (who, phone) in [(Who.invited, Self.phone), (.stranger, "9876543219")] {
      try await caller.call("upsertCustomer", 201, Self.tenant, #"{"phone":"\#(phone)","name":"Ravi"}"#)
      let link = try await caller.call("createCustomerLink", 201, Self.tenant.merging(["phone": phone]) { $1 })
      links[who] = link["url"].string?.split(separator: "#").last.map { String($0) }
    }
    // In the order of `Who`, so that refusals come before changes.
    let table: [(id: String, body: (Scene) -> String, statuses: [Int])] = [
      ("changeVisitorCircle", { _ in #"{"name":"Ours"}"# }, [403, 404, 403, 403, 403, 200]),
      ("changeVisitorCircle", { #"{"ownerId":"\#($0.memberID)"}"# }, [403, 404, 403, 403, 403, 200]),
      ("acceptAsVisitor", { _ in "" }, [403, 404, 403, 200, 200, 200]),
      ("removeAsVisitor", { _ in "" }, [403, 404, 403, 403, 204, 204]),
      ("createCircleLink", { _ in "{}" }, [403, 404, 403, 403, 201, 201]),
      ("createCircleLink", { _ in #"{"phone":"9876543215"}"# }, [403, 404, 403, 403, 201, 201]),
      ("createCircleLink", { #"{"memberId":"\#($0.memberID)"}"# }, [403, 404, 403, 403, 403, 201]),
      ("withdrawCircleLinks", { _ in "" }, [403, 404, 403, 403, 403, 204]),
      ("enterCircleOrder", { _ in "" }, [403, 404, 403, 403, 200, 200]),
      ("listCircleOrders", { _ in "" }, [403, 404, 403, 403, 200, 200]),
      ("getCirclePlace", { _ in "" }, [403, 404, 403, 403, 200, 200]),
      ("getMemberAddress", { _ in "" }, [403, 404, 403, 403, 200, 200]),
      ("shareMemberAddress", { _ in #"{"sharedWith":[]}"# }, [403, 404, 403, 403, 200, 200]),
      ("deleteMemberAddress", { _ in "" }, [403, 404, 403, 403, 204, 204]),
      ("putDeviceNotices", { _ in subscription }, [403, 403, 403, 200, 200, 200]),
      ("previewCircleLink", { #"{"code":"\#($0.oldCode)"}"# }, [404, 404, 404, 404, 404, 404]),
      ("joinByCircleLink", { #"{"code":"\#($0.oldCode)","memberName":"X"}"# }, [404, 403, 404, 404, 404, 404]),
      ("previewCircleLink", { #"{"code":"\#($0.code)"}"# }, [200, 404, 200, 200, 200, 200]),
      ("joinByCircleLink", { #"{"code":"\#($0.code)","memberName":"X"}"# }, [200, 403, 200, 200, 200, 200]),
    ]
    try await caller.call("putTenant", 201, ["tenant": "abroad"], #"{"name":"Abroad","guests":"nobody"}"#)
    for (number, row) in table.enumerated() {
      let scene = try await scene(number, links: links, &caller)
      for (who, status) in zip(Who.allCases, row.statuses) {
        let names = scene.names.merging(who == .abroad ? ["tenant": "abroad"] : [:]) { $1 }
        try await caller.call(row.id, status, names, row.body(scene), headers: scene.headers[who] ?? [])
      }
    }
    let last = try await scene(table.count, links: links, &caller)
    try await lists(last, &caller)
    try await devices(last, &caller)
    try await desk(last, &caller)
    try await profile(link: try #require(links[.invited]), &caller)
  }

  private func lists(_ scene: Scene, _ caller: inout DocumentCaller) async throws {
    let owner = scene.headers[.owner] ?? []
    let place = try await caller.call("getCirclePlace", 200, scene.names, headers: owner)
    let (host, token) = try (
      #require(place["participantId"].string), #require(place["roomUrl"].string?.split(separator: "=").last)
    )
    let client = try await RoomClient.open(port, "\(RoomClient.path)\(scene.names["room"] ?? "")?token=\(token)")
    client.send("set_dietary_note", as: host, data: #"{"dietaryNote":"no peanuts"}"#)
    client.add("Dal", as: host)
    client.send("finalize", as: host)
    _ = try await client.next("order_finalized")
    await client.socket.disconnect()
    try await caller.call("enterCircleOrder", 200, scene.names, headers: owner)
    var seen: [Who: String] = [:]
    for who in Who.allCases where who != .abroad {
      let found = try await caller.call(
        "findVisitorCircles", 200, scene.names, #"{"sessionIds":[]}"#, headers: scene.headers[who] ?? [])
      guard let circle = found["circles"].elements.first(where: { $0["id"].string == scene.names["circle"] }) else {
        continue
      }
      #expect(!"\(circle)".contains(Self.phone) && !"\(circle)".contains("peanuts"))
      seen[who] = "\(circle["orders"].elements.count) \(circle["runningOrder"]["names"][0].string ?? "")"
    }
    #expect(seen == [.owner: "1 Asha", .member: "1 Asha", .invited: "0 "])
  }

  private func devices(_ scene: Scene, _ caller: inout DocumentCaller) async throws {
    let (member, second) = (scene.headers[.member] ?? [], ["Authorization: Bearer the member's second device"])
    let made = try await caller.call("createDeviceCode", 201, scene.names, #"{"data":"packed"}"#, headers: member)
    let code = #"{"code":"\#(made["code"].string ?? "")"}"#
    try await caller.call("redeemDeviceCode", 404, ["tenant": "abroad"], code, headers: second)
    #expect(try await caller.call("redeemDeviceCode", 200, scene.names, code, headers: second)["data"] == "packed")
    try await caller.call("redeemDeviceCode", 404, scene.names, code, headers: second)
    try await caller.call("renameVisitor", 204, scene.names, #"{"name":"Nani"}"#, headers: second)
    try await caller.call("getDeviceNotices", 200, scene.names, headers: second)
    try await caller.call("deleteDeviceNotices", 204, scene.names.merging(["browser": "x"]) { $1 }, headers: second)
    try await caller.call("forgetDevice", 204, scene.names, headers: member)
    try await caller.call("listCircleOrders", 403, scene.names, headers: member)
    try await caller.call("listCircleOrders", 200, scene.names, headers: second)

    let number = #"{"phone":"\#(Self.phone)"}"#
    try await caller.call("requestCustomerLink", 409, scene.names, number, headers: second)
    try await caller.call(
      "createWebhook", 201, scene.names, #"{"url":"https://receiver.invalid/sms","events":["guest.notified"]}"#)
    try await caller.call("requestCustomerLink", 204, scene.names, #"{"phone":"9876500000"}"#, headers: second)
  }

  private func desk(_ scene: Scene, _ caller: inout DocumentCaller) async throws {
    let newest = try await caller.call("listCircles", 200, scene.names, query: "?page_size=1")["circles"][0]
    #expect(newest["guests"].elements.map { $0["name"] } == ["Asha", "Nani"] && newest["members"].elements.count == 1)
    #expect(try await caller.call("removeMembership", 200, scene.names)["guests"].elements.count == 1)
    #expect(try await caller.call("closeCircle", 200, scene.names)["status"] == "closed")
    try await caller.call("enterCircleOrder", 409, scene.names, headers: scene.headers[.owner] ?? [])
    try await caller.call(
      "previewCircleLink", 404, scene.names, #"{"code":"\#(scene.code)"}"#, headers: scene.headers[.owner] ?? [])
  }

  private func profile(link: String, _ caller: inout DocumentCaller) async throws {
    let own = ["Authorization: Bearer \(link)"]
    let home = #"{"label":"home","address":{"street":"12 Hill Road"}}"#
    let changed = try await caller.call(
      "changeMe", 200, #"{"name":"Ravi Rao","email":"ravi@example.com","addresses":[\#(home)]}"#, headers: own)
    #expect(changed["name"] == "Ravi Rao" && changed["deliveryAddress"]["street"] == "12 Hill Road")
    for body in [
      #"{"email":"ravi"}"#, #"{"addresses":[\#(home),\#(home)]}"#, #"{"addresses":[{"label":"home","address":{}}]}"#,
    ] {
      try await caller.call("changeMe", 422, body, headers: own)
    }
    let emptied = try await caller.call("changeMe", 200, #"{"email":"","addresses":[]}"#, headers: own)
    #expect(emptied["email"] == .missing && emptied["addresses"] == [] && emptied["name"] == "Ravi Rao")
  }
}
