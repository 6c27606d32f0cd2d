import RoomCore
import Rooms
import Synchronization
import Testing

@testable import Link

@Suite("Looking for a room's owner")
struct ClusterLinkTests {
  @Test("An owner that comes and goes between two lookups starts no second chain of retries", arguments: [0, 1, 3])
  func timeout(briefOwners: Int) throws {
    let (gateway, scheduler, node) = (TestGateway(), ManualScheduler(), SilentNode())
    let link = ClusterLink(routing: gateway, scheduler: scheduler)
    let opening = SessionOpening(session: SessionNumber(1), participant: nil, dialect: .delta, since: nil)
    _ = link.open(opening, in: try #require(RoomID("room")), from: gateway)
    scheduler.advance(to: .seconds(1))
    for _ in 0..<briefOwners {
      gateway.state.withLock { $0.owner = node }
      link.ownersChanged()
      scheduler.advance(to: .seconds(1))
      gateway.state.withLock { $0.owner = nil }
      link.lost(node)
    }
    scheduler.advance(to: .seconds(28))
    #expect(gateway.state.withLock { $0.endings } == [])
    scheduler.advance(to: .seconds(32))
    #expect(gateway.state.withLock { $0.endings } == [.unavailable])
  }
}

/// Tells a link the room's owner, and records how the link ends its sessions.
private final class TestGateway: RoomRouting, RoomSubscriber {
  struct State {
    var owner: SilentNode?
    var endings: [RoomEnding] = []
  }

  let state = Mutex(State())

  func node(for room: RoomID) -> (any RoomNode)? { state.withLock { $0.owner } }
  func reportWrongOwner(of room: RoomID) {}

  func deliver(_ output: RoomOutput) {
    for case .ended(let ending) in output.items { state.withLock { $0.endings.append(ending) } }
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
