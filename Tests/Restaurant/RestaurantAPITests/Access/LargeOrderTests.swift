import Gateway
import Load
import Testing

@Suite("Lists of very large orders", .timeLimit(.minutes(10)))
struct LargeOrderTests {
  private static let browser = "the-secret-of-a-browser"
  private static let restaurant = "/v1/restaurants/test"

  @Test("pages without a key end early and lose nothing, and the tenant's are full")
  func pages() async throws {
    try await withServer {
      $0.gateway.messagesPerSecond = 0
    } _: { server async throws in
      let tenant = Caller(connection: try await RawConnection.open(server.port))
      _ = try await tenant("POST /v1/tenants/test/customers", #"{"phone":"9876543210","name":"Asha"}"#, status: 201)
      let link = try await tenant("POST /v1/tenants/test/customers/9876543210/links", status: 201)
      let code = String(try #require(link["url"].string?.split(separator: "#").last))
      var visitor = tenant.bearing(Self.browser)
      visitor.headers.append("Stonepot-Customer-Link: \(code)")
      let created = try await visitor("POST \(Self.restaurant)/circles", #"{"name":"Family"}"#, status: 201)
      let circle = "\(Self.restaurant)/circles/\(try #require(created["id"].string))"
      var rooms: [JSON] = []
      for _ in 0..<4 { rooms.insert(try await place(visitor("POST \(circle)/order"), server), at: 0) }

      for (call, path) in [(visitor, "\(circle)/orders"), (tenant.bearing(code), "/v1/me/orders")] {
        var pages = [try await call("GET \(path)")]
        while let token = pages.last?["nextPageToken"].string {
          pages.append(try await call("GET \(path)?page_token=\(token)"))
        }
        let found = pages.map { $0["orders"].elements.map { $0["sessionId"] } }
        #expect(found.count > 1 && found.flatMap(\.self) == rooms, "\(path)")
      }
      let count = try await tenant("GET /v1/tenants/test/customers/9876543210/orders")["orders"].elements.count
      #expect(count == 4)
    }
  }

  @Test("a browser's visits and circles come with the orders that fit")
  func searches() async throws {
    try await withServer {
      $0.gateway.messagesPerSecond = 0
    } _: { server async throws in
      let call = Caller(connection: try await RawConnection.open(server.port)).bearing(Self.browser)
      var rooms: [String] = []
      for _ in 0..<3 {
        let created = try await call(
          "POST \(Self.restaurant)/circles", #"{"name":"Family","memberName":"Asha"}"#, status: 201)
        let entry = try await call("POST \(Self.restaurant)/circles/\(try #require(created["id"].string))/order")
        rooms.append(try #require(try await place(entry, server).string))
      }
      let body = #"{"sessionIds":\#(rooms)}"#
      let visits = try await call("POST \(Self.restaurant)/visits", body)["visits"].elements.map {
        $0["sessionId"].string
      }
      #expect(visits == [rooms[1], rooms[0]])
      let circles = try await call("POST \(Self.restaurant)/circles/search", body)["circles"].elements.map {
        $0["orders"].elements.count
      }
      #expect(circles == [1, 0, 0])
    }
  }

  /// Places a cart of a megabyte.
  ///
  /// - Returns: its room.
  private func place(_ entry: JSON, _ server: TestServer) async throws -> JSON {
    let (id, room) = (try #require(entry["participantId"].string), try #require(entry["sessionId"].string))
    let client = try await RoomClient.open(server.port, "/parties/main/\(room)?v=2")
    let note = String(repeating: "🌶", count: 500)
    let item = RoomClient.dish("Dal").dropLast() + #","customization":"\#(note)"}"#
    for _ in 0..<500 {
      client.send("add_item", as: id, data: String(item))
      _ = try await client.next("item_added")
    }
    client.send("finalize", as: id)
    _ = try await client.next("order_finalized")
    _ = try await RawConnection.open(server.port).get("/v1/rooms/\(room)/orders?participantId=\(id)")
    return entry["sessionId"]
  }
}
