import Link
import Ordering
import Orders
import RoomCore
import Rooms
import Store
import Synchronization
import Wire

/// Several nodes in this process, of which one at a time owns all slots. The test decides when the gateway learns of a
/// new owner.
final class TestOwners: RoomRouting {
  private struct State {
    /// The owner that the gateway knows; nil if it knows none.
    var heard: Int? = 0
    var wrongOwners = 0
    var onNews: @Sendable () -> Void = {}
  }

  private let registries: [OrderRegistry]
  private let nodes: [LocalNode]
  private let store: any RoomStore
  private let state = Mutex(State())

  init(_ registries: [OrderRegistry], in store: any RoomStore) {
    self.registries = registries
    self.store = store
    nodes = registries.map { LocalNode(OrderRooms($0)) }
  }

  // MARK: What the gateway knows

  func node(for room: RoomID) -> (any RoomNode)? { state.withLock { $0.heard }.map { nodes[$0] } }

  func reportWrongOwner(of room: RoomID) { state.withLock { $0.wrongOwners += 1 } }

  /// How often the gateway asked a node that did not own the room.
  var wrongOwnerCount: Int { state.withLock { $0.wrongOwners } }

  /// Tells the gateway who the owner is.
  func tell(_ owner: Int?) {
    let onNews = state.withLock { state in
      state.heard = owner
      return state.onNews
    }
    onNews()
  }

  func onNews(_ body: @escaping @Sendable () -> Void) { state.withLock { $0.onNews = body } }

  // MARK: Changing owners

  /// Claims all slots, even if they have an owner. The previous owner is not told.
  func claim(for node: Int) async throws {
    let claims = try await store.slots().map { SlotClaim(slot: $0.slot, expected: $0.epoch) }
    registries[node].gain(try await store.claim(claims, for: NodeID("node-\(node)")))
  }

  /// Hands off all slots, and lets another node claim them.
  func handOff(from old: Int, to new: Int) async throws {
    let given = await registries[old].handOff(Set(Slot.all)).epochs
    try await store.release(given)
    try await claim(for: new)
  }
}
