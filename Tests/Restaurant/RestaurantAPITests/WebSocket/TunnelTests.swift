import Logging
import Membership
import Orders
import RoomCore
import Rooms
import Store
import StoreTesting
import Synchronization
import TestSupport
import Testing

@testable import Link

@Suite("Rooms of a node that is only reachable through another")
struct TunnelTests {
  private static let room: RoomID = {
    guard let room = RoomID("room") else { preconditionFailure("not a room's name") }
    return room
  }()
  private static let features = [PeerHello.tunnels, StoreHistory.feature("h")]

  private struct StoppedScheduler: LinkScheduler {
    func run(after delay: Duration, _ body: @escaping @Sendable () -> Void) {}
  }

  private final class Subscriber: RoomSubscriber {
    let isLive = Mutex(false)
    func deliver(_ output: RoomOutput) {
      if output.items.contains(where: \.opensSession) { isLive.withLock { $0 = true } }
    }
  }

  /// One end of a connection that delivers at once.
  private final class Line: PeerLine {
    let peer: PeerHello
    let direction: PeerConnection.Direction
    let router: PeerRouter
    let state = Mutex<(other: Line?, sent: Int, isOverloaded: Bool)>((nil, 0, false))

    init(at own: Peer, to other: Peer, _ direction: PeerConnection.Direction) {
      (router, peer, self.direction) = (own.router, other.hello, direction)
    }

    var isOverloaded: Bool { state.withLock { $0.isOverloaded } }

    func send(_ frame: PeerFrame) -> PeerConnection.Sending {
      guard let other = state.withLock({ $0.other }) else { return .closed }
      state.withLock { $0.sent += 1 }
      other.router.received(frame, on: other)
      return .queued
    }

    func cut(_ reason: PeerDisconnection) {
      guard let other = state.withLock({ $0.other.take() }) else { return }
      router.disconnected(self, reason)
      other.cut(.closedByPeer)
    }
  }

  /// A process that takes the node `target` for the room's owner.
  private struct Peer {
    let hello: PeerHello
    let agent: ClusterAgent
    let router: PeerRouter
    let rooms: RoomServer

    init(_ name: String, _ server: TestServer, features: [String] = TunnelTests.features) {
      let (node, registry) = (NodeID(name), OrderRooms(server.registry))
      let table = RoutingTable(me: node, local: nil) { .zero }
      table.update([SlotRecord(slot: Slot(of: room), epoch: Epoch(1), owner: NodeID("target"))])
      hello = PeerHello(cluster: "c", node: node, name: name, kind: .node, features: features)
      rooms = RoomServer(registry: registry, numbers: server.numbers) { table.owner(of: $0) }
      agent = ClusterAgent(
        own: Member(node: node, name: name, address: PeerAddress(host: name, port: 1), kind: .node(weight: 1)),
        seeds: [], incarnation: 1, seed: 1, table: table,
        link: ClusterLink(routing: table, scheduler: StoppedScheduler()),
        rooms: .init(registry: registry, store: server.store, server: rooms), store: nil, witness: nil,
        clock: { .zero }, logger: Logger(label: "test") { _ in SwiftLogNoOpLogHandler() })
      router = PeerRouter(for: agent)
    }

    @discardableResult
    func dial(_ other: Peer) -> Line {
      let own = Line(at: self, to: other, .outgoing(to: PeerAddress(host: other.hello.name, port: 1)))
      let accepted = Line(at: other, to: self, .incoming)
      own.state.withLock { $0.other = accepted }
      accepted.state.withLock { $0.other = own }
      other.rooms.connected(accepted)
      _ = agent.table.add(RemoteNode(own))
      return own
    }

    func findOwner(isVerified: Bool = true) -> (any RoomNode)? {
      _ = agent.table.node(for: room)
      agent.tunnels.tick { _ in isVerified }
      return agent.table.node(for: room)
    }
  }

  enum Ending: CaseIterable { case firstHop, secondHop, overload, direct, otherStore }

  @Test("a tunnel carries sessions and requests, and leaves nothing behind", arguments: Ending.allCases)
  func life(ending: Ending) async throws {
    try await withServer { server async throws in
      let (origin, relay, target) = (Peer("origin", server), Peer("relay", server), Peer("target", server))
      let (first, second) = (origin.dial(relay), relay.dial(target))
      for number in 1..<PeerTunnels.maxAttempts { origin.dial(Peer("cut-off-\(number)", server)) }
      let owner = try #require(origin.findOwner())
      #expect(await owner.read(Self.room, for: nil) == .empty)
      let subscriber = Subscriber()
      let opening = SessionOpening(session: SessionNumber(1), participant: nil, dialect: .delta, since: nil)
      _ = owner.send(.open(opening), to: Self.room, from: subscriber)
      try await eventually("the session to be live") { subscriber.isLive.withLock { $0 } }
      #expect(target.rooms.sessionCount == 1 && relay.router.isInUse(second))

      switch ending {
      case .firstHop: first.cut(.silent)
      case .secondHop: second.cut(.silent)
      case .overload: second.state.withLock { $0.isOverloaded = true }
      case .direct: origin.dial(target)
      case .otherStore: #expect(origin.findOwner(isVerified: false) == nil)
      }
      #expect(await owner.read(Self.room, for: nil) == nil)
      #expect(target.rooms.sessionCount == 0 && !origin.router.isInUse(first) && !relay.router.isInUse(second))
      #expect((origin.agent.table.node(for: Self.room) != nil) == (ending == .direct))
    }
  }

  @Test(
    "only a tunnel that is used ends the connection that its origin has given up, so that nothing arrives late on it")
  func replacesConnection() async throws {
    try await withServer { server async throws in
      let (origin, relay, target) = (Peer("origin", server), Peer("relay", server), Peer("target", server))
      let old = origin.dial(target)
      _ = origin.agent.table.remove(old)
      origin.dial(relay)
      relay.dial(target)
      let owner = try #require(origin.findOwner())
      #expect(old.state.withLock { $0.other != nil })
      #expect(await owner.read(Self.room, for: nil) == .empty)
      #expect(old.send(.ping(0)) == .closed)
    }
  }

  @Test(
    "no tunnel leads to an earlier release or another history, and attempts are bounded",
    arguments: [[StoreHistory.feature("h")], [PeerHello.tunnels, StoreHistory.feature("other")]])
  func refused(features: [String]) async throws {
    try await withServer { server async throws in
      let (origin, target) = (Peer("origin", server), Peer("target", server, features: features))
      let lines = (0..<10).map { number in
        let relay = Peer("relay-\(number)", server)
        relay.dial(target)
        return origin.dial(relay)
      }
      // Nobody has needed the room yet.
      origin.agent.tunnels.tick { _ in true }
      #expect(origin.findOwner() == nil)
      #expect(lines.map { line in line.state.withLock { $0.sent } }.reduce(0, +) == PeerTunnels.maxAttempts)
    }
  }
}
