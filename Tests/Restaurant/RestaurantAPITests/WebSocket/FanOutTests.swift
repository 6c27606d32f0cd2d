import Membership
import Orders
import RoomCore
import Rooms
import Synchronization
import TestSupport
import Testing

@testable import Link

/// A room sends each change over the link once for each gateway, however many clients the gateway has.
@Suite("Messages from a room to remote gateways")
struct FanOutTests {
  /// A gateway's connection to the node. The test acts as the gateway.
  private final class GatewayLine: PeerLine {
    let peer: PeerHello
    let direction = PeerConnection.Direction.incoming
    let isOverloaded = false
    let isCut = Mutex(false)
    private let frames = Mutex<[PeerFrame]>([])

    init(_ name: String) {
      peer = PeerHello(cluster: "c", node: NodeID("\(name)/1"), name: name, kind: .gateway)
    }

    func send(_ frame: PeerFrame) -> PeerConnection.Sending {
      frames.withLock { $0.append(frame) }
      return .queued
    }

    func cut(_ reason: PeerDisconnection) { isCut.withLock { $0 = true } }

    private var items: [RoomOutput.Item] {
      frames.withLock { $0 }.flatMap { frame -> [RoomOutput.Item] in
        if case .output(_, let output) = frame { output.items } else { [] }
      }
    }

    /// How many sessions receive changes.
    var liveCount: Int { items.count { if case .to(_, .sync) = $0 { true } else { false } } }

    /// The broadcasts, with the texts of both dialects.
    var broadcasts: [(full: String, delta: String)] {
      items.compactMap { item in
        guard case .broadcast(_, let full, let delta) = item else { return nil }
        return (String(decoding: full ?? [], as: UTF8.self), String(decoding: delta ?? [], as: UTF8.self))
      }
    }
  }

  @Test("a command that the node cannot decode ends its gateway's connection and sessions")
  func undecodable() async throws {
    try await withServer { server async throws in
      let rooms = RoomServer(registry: OrderRooms(server.registry), numbers: server.numbers) { _ in
        PeerOwner(epoch: nil, node: nil)
      }
      let (line, session, room) = (GatewayLine("later"), SessionNumber(1), try #require(RoomID("room")))
      rooms.connected(line)
      rooms.received(
        .open(SessionOpening(session: session, participant: nil, dialect: .delta, since: nil)), ordinal: 0, for: room,
        on: line)
      let id = OperationID(participant: ParticipantID("a"), value: "1")
      let operation = Operation(id: id, after: nil, command: AnyCommand.encoded([255]))
      rooms.received(.operation(operation, session: session, opId: nil), ordinal: 1, for: room, on: line)
      #expect(line.isCut.withLock { $0 })
      #expect(rooms.sessionCount == 0)
    }
  }

  @Test("each gateway gets a change once, with one text for each dialect that its clients use")
  func once() async throws {
    try await withServer { server async throws in
      let asha = try await RoomClient.joined(server.port, as: "asha")
      let rooms = RoomServer(registry: OrderRooms(server.registry), numbers: server.numbers) { _ in
        PeerOwner(epoch: nil, node: nil)
      }
      let (both, delta) = (GatewayLine("both"), GatewayLine("delta"))
      for line in [both, delta] { rooms.connected(line) }
      let room = try #require(RoomID("room"))
      for session in UInt64(1)...40 {
        let line = session % 2 == 0 ? both : delta
        let dialect: Dialect = line === both && session % 4 == 0 ? .full : .delta
        let opening = SessionOpening(
          session: SessionNumber(session), participant: nil, dialect: dialect, since: nil)
        rooms.received(.open(opening), ordinal: 0, for: room, on: line)
      }
      try await eventually("all to be live") { both.liveCount == 20 && delta.liveCount == 20 }
      asha.add("Dal", as: "asha")
      _ = try await asha.next("item_added")
      try await eventually("both to hear of it") { !both.broadcasts.isEmpty && !delta.broadcasts.isEmpty }
      // When the second change has arrived, nothing of the first can still be on its way.
      asha.add("Naan", as: "asha")
      _ = try await asha.next("item_added")
      try await eventually("both to hear of the next") { both.broadcasts.count > 1 && delta.broadcasts.count > 1 }
      for line in [both, delta] {
        #expect(line.broadcasts.count == 2)
        #expect(line.broadcasts.map { $0.delta.contains("Dal") } == [true, false])
      }
      #expect(both.broadcasts.allSatisfy { $0.full.contains("orderState") })
    }
  }
}
