package import Logging
package import Ordering
package import RecordCore
package import RoomCore
package import Rooms
import Store
import Synchronization

/// Caches tenants' settings for the rooms of this process, so that a room decides without waiting.
///
/// A tenant is loaded when one of its rooms first needs it, and refreshed twice a second. So a new menu, a pause
/// or the closing time takes effect within a second on every node. After ten minutes without use a tenant is dropped.
package final class MenuCache: Sendable {
  private struct Entry {
    var context: TenantContext
    var schedule: Schedule
    var versions: MenuService.Versions
    /// When the menu or the settings were last stored.
    var updatedAt: Timestamp?
    /// The number of refreshes since a room has used it.
    var idleLooks = 0
  }

  private static let lookInterval = Duration.milliseconds(500)
  private static let mostIdleLooks = 1200
  /// Longer than a failover. Clients load the menu when they hear of a change, so older changes are not repeated.
  private static let recentChangeWindow = Duration.seconds(60)

  private let directory: Directory
  private let base: TenantContext
  private let logger: Logger
  private let entries = Mutex<[TenantID: Entry]>([:])
  /// Tenants whose menu, service or closure has changed.
  package let changes: AsyncStream<TenantID>
  private let change: AsyncStream<TenantID>.Continuation

  /// - Parameter base: the settings shared by all tenants.
  package init(directory: Directory, base: TenantContext, logger: Logger) {
    self.directory = directory
    self.base = base
    self.logger = logger
    (changes, change) = AsyncStream.makeStream(bufferingPolicy: .bufferingNewest(1000))
  }

  /// - Returns: nil if it must be loaded with `fetch` first. A room without a tenant has no menu.
  package func context(of tenant: TenantID?) -> TenantContext? {
    guard let tenant else { return base }
    return entries.withLock { entries in
      guard let entry = entries[tenant] else { return nil }
      if entry.idleLooks > 0 { entries[tenant]?.idleLooks = 0 }
      return entry.context
    }
  }

  /// Loads a tenant. It stays unknown if the records cannot be read.
  package func fetch(_ tenant: TenantID?) async {
    guard let tenant else { return }
    do {
      var context = base
      let stored = try await directory.menus.find(tenant)
      context.menu = stored ?? directory.menus.sample(of: tenant)
      let known = try await directory.tenants.find(tenant)
      context.currency = context.menu?.currency ?? known?.currency ?? base.currency
      context.hasRecords = known != nil || context.menu != nil
      if let known { context.phoneRule = known.settings.phoneRule(base.phoneRule.form) }
      let schedule = Schedule(known?.settings ?? .none)
      context.closure = schedule.closure(at: directory.now())
      entries.withLock { [context] entries in
        entries[tenant] = Entry(
          context: context, schedule: schedule,
          versions: MenuService.Versions(menu: stored?.version ?? 0, settings: known?.version ?? 0),
          updatedAt: [stored?.updatedAt, known?.updatedAt].compactMap(\.self).max(),
          idleLooks: entries[tenant]?.idleLooks ?? 0)
      }
    } catch {
      logger.warning("a tenant's menu cannot be read", metadata: ["tenant": "\(tenant)", "reason": "\(error)"])
    }
  }

  /// Lets a change that this process has made apply in its rooms at once, without waiting for the next look.
  package func refresh(_ tenant: TenantID) async {
    guard entries.withLock({ $0[tenant] != nil }) else { return }
    await fetch(tenant)
    change.yield(tenant)
  }

  /// Keeps tenants whose guests only look at the menu, so that they hear of changes.
  package func keep(_ tenants: Set<TenantID>) {
    entries.withLock { entries in for tenant in tenants { entries[tenant]?.idleLooks = 0 } }
  }

  /// Refreshes all entries until the task is cancelled.
  package func run(clock: some Clock<Duration>) async {
    await clock.repeatEvery(Self.lookInterval) { await look() }
  }

  package func look() async {
    let known = entries.withLock { entries in
      for tenant in entries.keys { entries[tenant]?.idleLooks += 1 }
      entries = entries.filter { $0.value.idleLooks <= Self.mostIdleLooks }
      return entries
    }
    guard !known.isEmpty else { return }
    do {
      let changed = try await directory.menus.tenants(differingFrom: known.mapValues(\.versions))
      let now = directory.now()
      for (tenant, old) in known {
        guard changed.contains(tenant) || old.schedule.closure(at: now) != old.context.closure else { continue }
        await fetch(tenant)
        guard let new = entries.withLock({ $0[tenant] }) else { continue }
        let isNewMenu = new.versions.menu != old.versions.menu
        if isNewMenu || new.context.closure != old.context.closure || new.schedule.service != old.schedule.service {
          change.yield(tenant)
        }
      }
    } catch {
      logger.warning("the versions of menus cannot be read", metadata: ["reason": "\(error)"])
    }
  }

  /// Judges by the stored times, because this node may have loaded the tenant only after the change.
  package func hasRecentChange(_ tenant: TenantID) -> Bool {
    guard let entry = entries.withLock({ $0[tenant] }) else { return false }
    let start = directory.now().advanced(by: .zero - Self.recentChangeWindow)
    return entry.updatedAt.map { $0 >= start } == true || entry.schedule.closure(at: start) != entry.context.closure
  }

  package var contexts: TenantContexts<TenantContext> {
    TenantContexts(
      known: { self.context(of: $0) }, fetch: { await self.fetch($0) }, hasRecentChange: { self.hasRecentChange($0) })
  }
}

extension MenuService {
  /// 0 stands for a missing record.
  fileprivate struct Versions {
    let menu: Int64
    let settings: Int64
  }

  private static let comparison = """
    SELECT name FROM (\(RowList.select("$1", "name text", "menu int8", "settings int8"))) AS known
    WHERE known.menu <> coalesce((SELECT version FROM menus WHERE tenant = known.name), 0)
      OR known.settings <> coalesce((SELECT version FROM tenants WHERE id = known.name), 0)
    """

  /// The tenants whose menus or settings have other versions than these.
  fileprivate func tenants(differingFrom known: [TenantID: Versions]) async throws -> Set<TenantID> {
    let list = RowList(known.map { [$0.key, $0.value.menu, $0.value.settings] }).text
    return Set(try await directory.store.readWithOneStatement { try $0.values(TenantID.self, Self.comparison, list) })
  }
}
