import Foundation
import Load
import NIOCore
import Ordering
import RecordCore
import RoomCore
import Rooms
import Synchronization
import Tenants
import TestSupport
import Testing

@testable import Gateway
@testable import RestaurantAPI

/// What `RouteTableTests` cannot show: rights that depend on the request's body, on the order, or on time.
@Suite("What staff may do on the routes that they may use", .timeLimit(.minutes(10)))
struct StaffRightsTests {
  private static let operatorToken = "the operator's token of the tests"
  private static let base = "/v1/tenants/t"

  private struct Restaurant {
    let server: TestServer
    let operators: Caller
    let staff: [StaffRole: Caller]

    /// Sends a request as a member of staff.
    func status(_ role: StaffRole, _ method: String, _ path: String, _ body: String = "") async throws -> Int {
      let caller = try #require(staff[role])
      return try await caller.connection.call("\(method) \(base)\(path)", body, headers: caller.headers).status
    }

    /// Starts an order of Asha's with a lobster in it.
    ///
    /// - Returns: its id.
    func start() async throws -> String {
      let circle = try await operators(
        "POST \(base)/circles", #"{"name":"Home","type":"family","owner":"9876543210"}"#, status: 201)
      let order = try await operators(
        "POST \(base)/circles/\(try #require(circle["id"].string))/collaborative-orders", #"{"phone":"9876543210"}"#,
        status: 201)
      let id = try #require(order["id"].string)
      _ = try await operators(
        "POST \(base)/collaborative-orders/\(id)/items",
        #"{"phone":"9876543210","id":"i","dishName":"Lobster","price":2500,"dishType":"non-veg"}"#)
      return id
    }

    /// - Returns: the id of the order in the kitchen.
    func place(_ id: String) async throws -> String {
      _ = try await operators("POST \(base)/collaborative-orders/\(id)/finalize", #"{"phone":"9876543210"}"#)
      return try #require(
        try await operators("GET \(base)/collaborative-orders/\(id)/orders")["orders"][0]["id"].string)
    }
  }

  private final class Clock: TimeSource {
    let ahead = Mutex(Duration.zero)

    func now() -> Timestamp {
      Timestamp(millis: Int64(Date().timeIntervalSince1970 * 1000)).advanced(by: ahead.withLock { $0 })
    }
  }

  private func withRestaurant(_ clock: Clock = Clock(), _ body: (Restaurant) async throws -> Void) async throws {
    let tokens = try await RoomTokens(secret: "a secret of at least 32 bytes, as it must be")
    let admin = try AdminToken(Self.operatorToken)
    try await withServer {
      $0.gateway.tokens = tokens
      $0.gateway.adminToken = admin
      $0.time = clock
    } _: { server async throws in
      let operators = Caller(connection: try await RawConnection.open(server.port)).bearing(Self.operatorToken)
      _ = try await operators("PUT \(Self.base)", #"{"name":"T"}"#, status: 201)
      let dishes = #"""
        {"dishes":[{"id":"l","name":"Lobster","type":"non-veg","price":2500,"options":[{"name":"butter","price":50}]}]}
        """#
      _ = try await operators("PUT \(Self.base)/menu", dishes, status: 201)
      _ = try await operators("POST \(Self.base)/customers", #"{"phone":"9876543210","name":"Asha"}"#, status: 201)
      var staff: [StaffRole: Caller] = [:]
      for role in StaffRole.allCases {
        let code = try await server.directory.staff.add("t", name: "x", role: role).code
        staff[role] = operators.bearing(try await server.directory.staff.signIn(with: code.text, on: "x").token.text)
      }
      try await body(Restaurant(server: server, operators: operators, staff: staff))
    }
  }

  @Test("the kitchen cancels only orders without a bill, also after steps back, and revives none that has one")
  func cancelling() async throws {
    try await withRestaurant { restaurant in
      func move(_ role: StaffRole, _ order: String, _ status: String, back: Bool = false) async throws -> Int {
        try await restaurant.status(
          role, "PUT", "/orders/\(order)/status", #"{"status":"\#(status)","takeBack":\#(back)}"#)
      }
      let free = try await restaurant.place(try await restaurant.start())
      #expect(try await move(.kitchen, free, "cancelled") == 200)
      #expect(try await move(.kitchen, free, "pending", back: true) == 200)

      _ = try await restaurant.operators(
        "PATCH \(Self.base)/payment-settings", #"{"ways":["till"],"kitchenBegins":"finalized"}"#)
      let id = try await restaurant.start()
      let (order, bill) = (try await restaurant.place(id), "\(Self.base)/bills/\(id)")
      let host = try #require(try await restaurant.operators("GET \(bill)")["hostId"].string)
      let paid = try await restaurant.operators(
        "POST \(bill)/payments", #"{"participantId":"\#(host)","method":"cash"}"#)
      #expect(try await move(.kitchen, order, "cancelled") == 403)
      let replaced = #"{"reason":"Our mistake","dishName":"Lobster","options":["butter"]}"#
      #expect(try await restaurant.status(.kitchen, "POST", "/orders/\(order)/lines/0/change", replaced) == 403)
      for status in ["confirmed", "preparing", "ready", "delivered"] {
        #expect(try await move(.kitchen, order, status) == 200)
      }
      for status in ["ready", "preparing"] { #expect(try await move(.kitchen, order, status, back: true) == 200) }
      #expect(try await move(.kitchen, order, "cancelled") == 403)
      #expect(try await move(.kitchen, order, "cancelled", back: true) == 409)
      #expect(try await restaurant.operators("GET \(bill)")["version"] == paid["version"])
      #expect(try await move(.till, order, "cancelled") == 200)
      #expect(try await move(.kitchen, order, "preparing", back: true) == 403)
      #expect(try await restaurant.operators("GET \(bill)")["refunds"].elements.count == 1)
      #expect(try await move(.till, order, "preparing", back: true) == 200)
    }
  }

  @Test("the till takes orders at the menu's prices and sets none, on any route")
  func prices() async throws {
    try await withRestaurant { restaurant in
      func order(_ item: String) -> String {
        #"{"phone":"9876543210","orderType":"takeaway","items":[{"quantity":1,\#(item)}]}"#
      }
      func operation(_ type: String, _ data: String) -> String {
        #"{"phone":"9876543210","type":"\#(type)","data":{\#(data)}}"#
      }
      // Rooms learn of a menu a moment later.
      var cart = ""
      let cheap = #""dishName":"Lobster","dishType":"non-veg","quantity":1,"price":1"#
      try await eventually("rooms to know the menu") {
        cart = "/collaborative-orders/\(try await restaurant.start())"
        return try await restaurant.status(.till, "POST", "\(cart)/operations", operation("add_item", cheap)) != 200
      }
      let operations = "\(cart)/operations"
      let table: [(method: String, path: String, body: String, till: Int, manager: Int)] = [
        ("POST", "/orders", order(#""dishName":"lobster","price":2500"#), 201, 201),
        ("POST", "/orders", order(#""dishName":"Lobster","price":2550,"options":["butter"]"#), 201, 201),
        ("POST", "/orders", order(#""dishName":"Lobster","price":1"#), 403, 201),
        ("POST", "/orders", order(#""dishName":"Lobster","price":2501"#), 403, 201),
        ("POST", "/orders", order(#""dishName":"Lobster","price":2500,"options":["butter"]"#), 403, 201),
        ("POST", "/orders", order(#""dishName":"Lobster","price":2500,"customization":"butter""#), 403, 201),
        ("POST", "/orders", order(#""dishName":"Lobster deal","price":1"#), 409, 201),
        ("POST", operations, operation("add_item", cheap), 422, 422),
        ("POST", operations, operation("update_item", #""itemId":"i","price":1"#), 422, 422),
        ("POST", operations, operation("set_charges", #""discount":{"amount":99}"#), 422, 200),
        ("POST", operations, operation("set_charges", #""delivery":{"amount":99}"#), 422, 200),
        ("POST", operations, operation("set_charges", #""tax":{"amount":99}"#), 422, 200),
        ("POST", "\(cart)/charges", #"{"discount":1}"#, 403, 403),
        ("PATCH", "/menu/dishes/l", #"{"available":true}"#, 200, 200),
        ("PATCH", "/menu/dishes/l", #"{"available":true,"price":2500}"#, 403, 200),
        ("PATCH", "/menu/dishes/l", #"{"sizes":[{"name":"Half","price":1}]}"#, 403, 422),
      ]
      for row in table {
        #expect(try await restaurant.status(.till, row.method, row.path, row.body) == row.till, "\(row)")
        #expect(try await restaurant.status(.manager, row.method, row.path, row.body) == row.manager, "\(row)")
      }
      // A manager's special price is not repeated.
      let special = try await restaurant.operators(
        "POST \(Self.base)/orders", order(#""dishName":"Lobster","price":1"#), status: 201)
      let till = try #require(restaurant.staff[.till])
      let again = try await till("POST \(Self.base)/orders/\(try #require(special["id"].string))/reorder", status: 201)
      #expect(again["total"] == 2500)
    }
  }

  @Test("a stream ends by itself when its key, session, member or operator's code has ended on another node")
  func streams() async throws {
    #expect(KnownKeys.streamTrust + EventFeed.pauseInterval < KnownKeys.trust)
    let clock = Clock()
    try await withRestaurant(clock) { restaurant in
      let directory = restaurant.server.directory
      let key = try await directory.credentials.issueKey("t", label: "website")
      let (ravi, mina) = (
        try await directory.staff.add("t", name: "Ravi", role: .till),
        try await directory.staff.add("t", name: "Mina", role: .till)
      )
      let (ravis, minas) = (
        try await directory.staff.signIn(with: ravi.code.text, on: "x"),
        try await directory.staff.signIn(with: mina.code.text, on: "x")
      )
      let code = try AdminToken(Self.operatorToken).code(until: clock.now().advanced(by: .seconds(3600)))
      var streams: [EventReader] = []
      for token in [key.text.text, ravis.token.text, minas.token.text, code, Self.operatorToken] {
        streams.append(try await EventReader(restaurant.server.port, ["Authorization: Bearer \(token)"]))
        #expect(try await streams.last?.next().type == "stream.opened")
      }
      _ = try await directory.credentials.revokeKey("t", key.key.id)
      _ = try await directory.staff.remove("t", ravi.member.id)
      try await directory.staff.endSession("t", minas.session.id)
      clock.ahead.withLock { $0 = .seconds(3601) }
      for stream in streams.dropLast() { try await stream.end() }
      _ = try await restaurant.operators("PATCH \(Self.base)/settings", #"{"name":"U"}"#)
      #expect(try await streams.last?.next().type == "settings.updated")
    }
  }

  @Test("a stream tells nothing more once this process has revoked its key")
  func atOnce() async throws {
    try await withRestaurant { restaurant in
      let key = try await restaurant.server.directory.credentials.issueKey("t", label: "website")
      let connection = try await RawConnection.open(restaurant.server.port)
      connection.send(HTTPText.request("GET \(Self.base)/events HTTP/1.1", ["Authorization: Bearer \(key.text.text)"]))
      func read(until end: String) async throws -> String {
        try await connection.take(end) { buffer, _ -> String? in
          let text = buffer.getString(at: buffer.readerIndex, length: buffer.readableBytes) ?? ""
          return text.contains(end) ? text : nil
        }
      }
      _ = try await read(until: "stream.opened")
      _ = try await restaurant.operators("DELETE \(Self.base)/keys/\(key.key.id)")
      _ = try await restaurant.operators("PATCH \(Self.base)/settings", #"{"name":"U"}"#)
      #expect(try await !read(until: "\r\n0\r\n\r\n").contains("settings.updated"))
    }
  }
}
