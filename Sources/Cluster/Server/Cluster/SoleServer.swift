import Link
import Logging
import RoomCore
import Rooms
import ServiceLifecycle
import Store
import Synchronization

/// The slots of a server alone, which owns all.
///
/// For a file, a lock ensures that there is no other server. For a database, the latest server wins.
final class SoleClaims: Sendable {
  private let store: any RoomStore
  let node: NodeID
  /// The latest epoch of each slot that this server has claimed. It may have lost a slot since and claimed it again.
  private let latest = Mutex<[Slot: Epoch]>([:])

  init(in store: any RoomStore, as node: NodeID) {
    self.store = store
    self.node = node
  }

  /// All slots, with the epochs at which this server has claimed them.
  var slots: [SlotRecord] {
    let latest = latest.withLock { $0 }
    return Slot.all.map { SlotRecord(slot: $0, epoch: latest[$0] ?? .zero, owner: latest[$0] == nil ? nil : node) }
  }

  func claimAll() async throws(StoreError) -> [Slot: Epoch] {
    let claims = try await store.slots().map { SlotClaim(slot: $0.slot, expected: $0.epoch) }
    let won = try await store.claim(claims, for: node)
    latest.withLock { $0.merge(won) { max($0, $1) } }
    return won
  }

  /// Claims all slots again, because the store may have lost the claims.
  func claimAnew(for registry: any HostedRooms, _ logger: Logger) async {
    while true {
      do throws(StoreError) {
        return registry.gain(try await claimAll())
      } catch {
        logger.warning("the slots cannot be claimed again", metadata: ["reason": "\(error.message)"])
        if error == .closed { return }
      }
      // Never cancelled; it ends with the store.
      try? await Task.sleep(for: .seconds(1))
    }
  }

  /// Whether another server has claimed a slot since.
  ///
  /// A restored store may contain earlier servers with their epochs, which do not count.
  func areTaken() async throws(StoreError) -> Bool {
    let slots = try await store.slots()
    return latest.withLock { latest in
      slots.contains { record in
        guard let owner = record.owner, owner != node else { return false }
        return latest[record.slot].map { $0 < record.epoch } ?? true
      }
    }
  }
}

/// Stops a server alone when another one has claimed its slots.
struct SoleService: Service {
  let claims: SoleClaims

  func run() async throws {
    if await cancelWhenGracefulShutdown({ await areTaken() }) {
      throw Superseded(
        description: "another server uses the database now, so this one stops. Servers that share a database need "
          + "--peer-listen, and one another's addresses")
    }
  }

  private func areTaken() async -> Bool {
    while true {
      do { try await Task.sleep(for: .seconds(2)) } catch { return false }
      do throws(StoreError) {
        if try await claims.areTaken() { return true }
      } catch {
        // Other parts report that the store is unavailable.
      }
    }
  }
}
