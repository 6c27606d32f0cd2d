import Foundation
import Link
import Logging
package import Ordering
package import Orders
package import RecordCore
package import RoomCore
package import Rooms
package import Store
package import StoreTesting
import Synchronization
package import Tenants
import Wire

/// A process with rooms and records. Later ones can open the same data.
package final class TestNode: Sendable {
  package let store: any RoomStore & RecordStore
  package let directory: Directory
  package let registry: OrderRegistry
  /// On which all rooms run.
  package let lane: any RoomLane = TestRoomLane()
  package let link: WatchedLink
  package let projector: Projector
  package let menuCache: MenuCache
  package let orders: CollaborativeOrders
  /// The files are deleted with the last reference.
  private let place: RecordPlace
  private let work: Task<Void, Never>

  /// - Parameters:
  ///   - projects: whether reports are processed as they arrive.
  ///   - time: the rooms' clock.
  ///   - now: the records' clock, if it is another one.
  ///   - clock: for the projector's pauses.
  package init(
    _ place: RecordPlace, tenant: TenantContext = TenantContext(), projects: Bool = true,
    time: any TimeSource = TimeOfDay(), now: (@Sendable () -> Timestamp)? = nil,
    clock: any Clock<Duration> = ContinuousClock(), makeID: @escaping @Sendable () -> String = { UUID().uuidString }
  ) async throws {
    self.place = place
    store = try await place.open()
    directory = Directory(store: WatchedPlans(store), now: now ?? { time.now() }, makeID: makeID)
    let logger = Logger(label: "test") { _ in SwiftLogNoOpLogHandler() }
    let projector = Projector(directory: directory, logger: logger)
    let menuCache = MenuCache(directory: directory, base: tenant, logger: logger)
    let claims = try await store.slots().map { SlotClaim(slot: $0.slot, expected: $0.epoch) }
    let ownership = SlotOwnership(try await store.claim(claims, for: NodeID(UUID().uuidString)))
    registry = OrderRegistry(
      store: store, encoder: OrderEncoder(history: "history"), settings: RoomSettings(), time: time,
      lanes: [lane], ownership: ownership, logger: logger,
      reported: { if projects { projector.reported($0, of: $1, isBeginning: $2) } },
      contexts: menuCache.contexts)
    link = WatchedLink(LocalLink(to: OrderRooms(registry)))
    orders = CollaborativeOrders(
      directory: directory, link: link, projector: projector, makeName: { UUID().uuidString })
    self.projector = projector
    self.menuCache = menuCache
    work = Task {
      guard projects else { return }
      await projector.run(clock: clock)
    }
  }

  package func stop() async {
    work.cancel()
    await work.value
    await registry.stop()
    await store.close()
  }
}

package struct TimeOfDay: TimeSource {
  package init() {}

  package func now() -> Timestamp { Timestamp(millis: Int64(Date().timeIntervalSince1970 * 1000)) }
}

private final class TestRoomLane: RoomLane {
  private let queue = DispatchQueue(label: "rooms")

  func post(_ work: @escaping @Sendable () -> Void) { queue.async(execute: work) }
}
