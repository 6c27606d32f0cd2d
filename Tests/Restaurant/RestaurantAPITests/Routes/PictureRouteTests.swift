import Load
import NIOCore
import RoomCore
import Store
import Synchronization
import Tenants
import TestSupport
import Testing
import WebSocketTesting

@testable import Gateway
@testable import RestaurantAPI

@Suite("Pictures over HTTP", .timeLimit(.minutes(10)))
struct PictureRouteTests {
  @Test("a file is served by its content and for ever, whatever else its address has used up")
  func serving() async throws {
    let proxies = TrustedProxies([try #require(TrustedProxies.Network("127.0.0.1"))])
    try await withServer {
      $0.gateway.trustedProxies = proxies
      ($0.api.requestsPerSecond, $0.gateway.connectionsPerAddress) = (1, 1)
    } _: { server async throws in
      let (connection, file) = (try await RawConnection.open(server.port), SamplePictures.bytes(SamplePictures.png))
      let headers = ["Content-Type: text/html", "Content-Length: \(file.count)"]
      connection.send(HTTPText.request("POST /v1/tenants/t/pictures HTTP/1.1", headers))
      connection.send(ByteBuffer(bytes: file))
      let answer = try JSON(parsing: try await connection.response().body)
      let url = try #require(answer["url"].string)
      #expect(answer["width"] == 2 && answer["height"] == 3)

      let guest = ["X-Forwarded-For: 192.0.2.1"]
      let socket = try await RoomClient.open(
        server.port, RoomClient.path + "room", headers: [("X-Forwarded-For", "192.0.2.1")])
      #expect(try await connection.get("/readyz", headers: guest).status == 429)
      for query in Array(repeating: "", count: 25) + ["?size=small"] {
        let response = try await connection.get(url + query, headers: guest)
        #expect(response.status == 200 && response.header("content-type") == "image/png")
        #expect(response.header("cache-control") == "public, max-age=31536000, immutable")
        #expect(response.header("x-content-type-options") == "nosniff")
        #expect(response.header("content-security-policy") == "default-src 'none'; sandbox")
        #expect(response.body.contains("IDAT") && !response.body.contains("Secret"))
      }
      await socket.socket.disconnect()
    }
  }

  /// A store with a picture of 4 KiB for each tenant but `none`.
  private final class Shelf: Sendable {
    let asked = Mutex<[String]>([])
    let now = Atomic<Int64>(0)
    let isStuck = Atomic(false)

    func cache(_ limits: PictureCache.Limits) -> PictureCache {
      PictureCache(limits: limits) {
        Timestamp(millis: self.now.load(ordering: .relaxed))
      } read: { key in
        self.asked.withLock { $0.append(key.address.tenant.value) }
        try await eventually("the store") { !self.isStuck.load(ordering: .relaxed) }
        if key.address.tenant == "down" { throw StoreError.unavailable("down") }
        return key.address.tenant == "none" ? nil : [0xFF, 0xD8, 0xFF] + [UInt8](repeating: 0, count: 4093)
      }
    }
  }

  private static func key(_ name: String) throws -> PictureCache.Key {
    let address = PictureAddress(tenant: TenantID(name), hash: String(repeating: "0", count: 32))
    return PictureCache.Key(address: try #require(address), isSmall: false)
  }

  @Test("guests share one read of a picture, and the cache is limited in bytes, age and waiting reads")
  func caching() async throws {
    let shelf = Shelf()
    let cache = shelf.cache(PictureCache.Limits(bytes: 20_000, reads: 9, readsOfClient: 1))
    let first = try Self.key("a")
    shelf.isStuck.store(true, ordering: .relaxed)
    let guests = (0..<20).map { _ in Task { try await cache.file(first, for: "wifi") } }
    try await eventually("a read") { shelf.asked.withLock { !$0.isEmpty } }
    let refusal = await #expect(throws: Problem.self) { try await cache.file(try Self.key("b"), for: "wifi") }
    #expect(refusal?.code == "overloaded")
    shelf.isStuck.store(false, ordering: .relaxed)
    for guest in guests { #expect(try await guest.value?.bytes.readableBytes == 4096) }

    await #expect(throws: StoreError.self) { try await cache.file(try Self.key("down"), for: "wifi") }
    #expect(try await cache.file(try Self.key("none"), for: "stranger") == nil)
    // Each half has two.
    for name in ["b", "c", "a", "d", "a", "b"] { _ = try await cache.file(try Self.key(name), for: "wifi") }
    shelf.now.store(3_600_000, ordering: .relaxed)
    _ = try await cache.file(first, for: "wifi")
    #expect(shelf.asked.withLock { $0 } == ["a", "down", "none", "b", "c", "d", "b", "a"])
  }

  @Test("an address that asks for invented pictures is slowed down, and no other is")
  func inventing() async throws {
    let shelf = Shelf()
    let cache = shelf.cache(PictureCache.Limits(readsOfClient: 2))
    let (invented, real) = (try Self.key("none"), try Self.key("a"))
    for _ in 0..<2 { #expect(try await cache.file(invented, for: "stranger") == nil) }
    await #expect(throws: Problem.self) { try await cache.file(invented, for: "stranger") }
    for name in ["a", "b", "c"] { #expect(try await cache.file(try Self.key(name), for: "wifi") != nil) }
    #expect(try await cache.file(real, for: "stranger") != nil)
    shelf.now.store(1500, ordering: .relaxed)
    #expect(try await cache.file(invented, for: "stranger") == nil)
    await #expect(throws: Problem.self) { try await cache.file(invented, for: "stranger") }
    #expect(shelf.asked.withLock { $0 } == ["none", "none", "a", "b", "c", "none"])
  }
}
