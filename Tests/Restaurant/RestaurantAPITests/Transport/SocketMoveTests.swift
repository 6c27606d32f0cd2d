import Load
import NIOCore
import NIOEmbedded
import RoomCore
import Rooms
import TestSupport
import Testing

@testable import Gateway

@Suite("Sockets move to their room's event loop", .timeLimit(.minutes(10)))
struct SocketMoveTests {
  /// A room of each loop.
  private static let rooms = (0..<2).compactMap { lane in
    (0..<100).compactMap { RoomID("room-\($0)") }.first { Slot(of: $0).lane(among: 2) == lane }
  }

  private func sessionCounts(in room: RoomID, of server: TestServer) async throws -> [Int] {
    var counts: [Int] = []
    for handle in server.gateway.routes.hub.loops {
      let count = handle.loop.submit {
        (1...1000).count { (number: UInt64) in handle.onLoop.session(SessionNumber(number), in: room) != nil }
      }
      counts.append(try await count.get())
    }
    return counts
  }

  @Test("with the frames that follow the request, also after an earlier request", arguments: [false, true])
  func moves(isReused: Bool) async throws {
    try await withServer { server async throws in
      var connections: [RawConnection] = []
      for (lane, room) in Self.rooms.enumerated() {
        for guest in 0..<6 {
          let connection = try await RawConnection.open(server.port)
          connections.append(connection)
          if isReused { #expect(try await connection.get("/healthz").status == 200) }
          // More than the first read takes, so that the old and the new channel each get a part.
          let payloads = (0..<40).map { "<\(guest) \($0) \(String(repeating: "x", count: 100))>" }
          var bytes = ByteBuffer(string: HTTPText.upgrade("/parties/main/\(room)"))
          for payload in payloads {
            bytes.writeImmutableBuffer(ClientFrameEncoder().encode(.ping, payload: payload.utf8))
          }
          connection.send(bytes)
          #expect(try await connection.response().status == 101)
          for payload in payloads {
            let pong = try await connection.take("a pong") { buffer, _ in buffer.readBytes(length: 2 + payload.count) }
            #expect(pong == [0x8A, UInt8(payload.count)] + payload.utf8)
          }
        }
        #expect(try await sessionCounts(in: room, of: server)[lane] == 6)
      }
      for connection in connections { await connection.close() }
    }
  }

  @Test("a large room's further sessions stay where they are")
  func largeRoom() async throws {
    try await withServer { server async throws in
      let (hub, room) = (server.gateway.routes.hub, Self.rooms[1])
      for _ in 0..<SocketMove.maxSessions { _ = hub.enter(room, loopAt: 1) }
      try await eventually("a session on the other loop") {
        let connection = try await RawConnection.open(server.port)
        connection.send(HTTPText.upgrade("/parties/main/\(room)"))
        #expect(try await connection.response().status == 101)
        let counts = try await sessionCounts(in: room, of: server)
        await connection.close()
        return counts[0] > 0
      }
    }
  }

  @Test("a gateway that stops during a move waits for it, and tells the new channel", arguments: [true, false])
  func stopping(succeeds: Bool) async throws {
    final class Closer: ChannelInboundHandler, Sendable {
      typealias InboundIn = ByteBuffer

      func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
        if event is ChannelShouldQuiesceEvent { context.close(promise: nil) }
      }
    }
    try await withServer { server async throws in
      let connections = server.gateway.routes.hub.connections
      let (old, new) = (NIOAsyncTestingChannel(), await NIOAsyncTestingChannel(handler: Closer()))
      #expect(connections.admit(old) == nil)
      connections.beginMove(from: old)
      try await old.close()
      connections.quiesce()
      connections.endMove(from: old, to: succeeds ? new : nil)
      if !succeeds { try await new.close() }
      for channel in [old, new] {
        try await channel.testingEventLoop.executeInContext {}
        await channel.testingEventLoop.run()
        try await channel.closeFuture.get()
      }
      await connections.allClosed()
    }
  }

  @Test("a moved connection counts once, until it closes", arguments: [429, 503])
  func limits(status: Int) async throws {
    try await withServer {
      if status == 429 { $0.gateway.connectionsPerAddress = 8 } else { $0.gateway.maxConnections = 8 }
    } _: { server async throws in
      var connections: [RawConnection] = []
      func open() async throws -> Int {
        let connection = try await RawConnection.open(server.port)
        connection.send(HTTPText.upgrade("/parties/main/\(Self.rooms[connections.count / 4 % 2])"))
        let response = try await connection.response()
        if response.status == 101 { connections.append(connection) } else { await connection.close() }
        return response.status
      }
      for _ in 0..<8 { #expect(try await open() == 101) }
      #expect(try await open() == status)
      for connection in connections { await connection.close() }
      for _ in 0..<8 { try await eventually("a free place") { try await open() == 101 } }
      for connection in connections { await connection.close() }
    }
  }
}
