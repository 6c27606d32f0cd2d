import RoomCore
import Rooms
import Synchronization
import Testing

@testable import Link

@Suite("Looking for a room's owner")
struct ClusterLinkTests {
  @Test("Owners that come and go between two lookups do not shorten the timeout", arguments: [0, 1, 3])
  func timeout(briefOwners: Int) throws {
    let (gateway, node) = (VirtualGateway(), SilentNode())
    let link = ClusterLink(routing: gateway, scheduler: gateway)
    let opening = SessionOpening(session: SessionNumber(1), participant: nil, dialect: .delta, since: nil)
    _ = link.open(opening, in: try #require(RoomID("room")), from: gateway)
    gateway.advance(to: .seconds(1))
    for _ in 0..<briefOwners {
      gateway.state.withLock { $0.owner = node }
      link.ownersChanged()
      gateway.advance(to: .seconds(1))
      gateway.state.withLock { $0.owner = nil }
      link.lost(node)
    }
    gateway.advance(to: .seconds(28))
    #expect(gateway.state.withLock { $0.endings } == [])
    gateway.advance(to: .seconds(32))
    #expect(gateway.state.withLock { $0.endings } == [.unavailable])
  }
}

/// What surrounds a link, in virtual time.
private final class VirtualGateway: RoomRouting, LinkScheduler, RoomSubscriber {
  struct State {
    var owner: SilentNode?
    var now = Duration.zero
    var timers: [(due: Duration, body: @Sendable () -> Void)] = []
    var endings: [RoomEnding] = []
  }

  let state = Mutex(State())

  func node(for room: RoomID) -> (any RoomNode)? { state.withLock { $0.owner } }
  func reportWrongOwner(of room: RoomID) {}

  func run(after delay: Duration, _ body: @escaping @Sendable () -> Void) {
    state.withLock { $0.timers.append(($0.now + delay, body)) }
  }

  func deliver(_ output: RoomOutput) {
    for case .ended(let ending) in output.items { state.withLock { $0.endings.append(ending) } }
  }

  func advance(to time: Duration) {
    while let body = takeTimer(dueBy: time) { body() }
    state.withLock { $0.now = time }
  }

  private func takeTimer(dueBy time: Duration) -> (@Sendable () -> Void)? {
    state.withLock { state in
      guard let first = state.timers.enumerated().min(by: { $0.element.due < $1.element.due }),
        first.element.due <= time
      else { return nil }
      state.now = first.element.due
      return state.timers.remove(at: first.offset).body
    }
  }
}

private final class SilentNode: RoomNode {
  var history: String? { nil }

  func send(_ request: RoomRequest<AnyCommand>, to room: RoomID, from subscriber: any RoomSubscriber) -> Admission {
    .taken
  }

  func ask(_ question: RoomQuestion<AnyCommand>, of room: RoomID) async -> RoomReply<AnyState>? { nil }
  func read(_ room: RoomID, for reader: ParticipantID?) async -> RoomReading? { nil }
  func canOpen(_ room: RoomID) -> Bool { true }
}
