import Load
import NIOCore
import Testing

@testable import Gateway

@Suite("Responses that clients do not read", .timeLimit(.minutes(10)))
struct UnsentResponseTests {
  @Test("the address that holds the most loses its oldest responses")
  func eviction() {
    var budget = ResponseBudget<String>(maxBytes: 10)
    let first = budget.add("guest 1", bytes: 2, for: "guest")
    let slow = budget.add("slow 1", bytes: 4, for: "slow")
    #expect(budget.add("slow 2", bytes: 4, for: "slow").evicted == [])
    #expect(budget.add("guest 2", bytes: 1, for: "guest").evicted == ["slow 1"])
    budget.remove(slow.id, of: "slow")
    budget.remove(first.id, of: "guest")
    #expect(budget.bytes == 5)
    #expect(budget.add("huge", bytes: 11, for: "other").evicted == ["slow 2", "guest 2"])
  }

  @Test("a response that was read does not count any more")
  func read() async throws {
    try await withServer {
      $0.gateway.unsentResponseBytes = 1
    } _: { server async throws in
      let connection = try await RawConnection.open(server.port)
      for _ in 0..<3 { #expect(try await connection.get("/openapi.json").status == 200) }
    }
  }

  @Test("a stream that waits for its client's window is reset for a newer response")
  func http2() async throws {
    try await withTLSServer {
      $0.gateway.unsentResponseBytes = 1
      $0.gateway.requestWithin = .seconds(3600)
    } _: { server, certificate, _ async throws in
      let connection = try await RawConnection.open(
        server.port, tls: ClientTLS(trusted: certificate.certificate, protocols: ["h2"]))
      connection.send(HTTP2Frames.start)
      connection.send(HTTP2Frames.get("/openapi.json", stream: 1))
      _ = try await connection.frame { $0.type == HTTP2Frames.data }
      connection.send(HTTP2Frames.get("/openapi.json", stream: 3))
      #expect(try await connection.frame { $0.type == HTTP2Frames.reset }?.stream == 1)
      await connection.close()
    }
  }
}
