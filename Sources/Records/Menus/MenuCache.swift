package import Logging
package import Ordering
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
    /// Nil if the tenant has no record.
    var settingsVersion: Int64?
    /// The number of refreshes since a room has used it.
    var idleLooks = 0
  }

  private static let lookInterval = Duration.milliseconds(500)
  private static let mostIdleLooks = 1200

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
      context.menu = try await directory.menuIfAny(tenant)
      if let menu = context.menu { context.currency = menu.currency }
      let known = try await directory.tenantIfAny(tenant)
      let schedule = Schedule(known?.settings ?? .none)
      context.closure = schedule.closure(at: directory.now())
      entries.withLock { [context] entries in
        entries[tenant] = Entry(
          context: context, schedule: schedule, settingsVersion: known?.version,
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
      let (menus, settings) = try await directory.versions(of: Array(known.keys))
      let now = directory.now()
      for (tenant, old) in known {
        let isNewMenu = menus[tenant] != old.context.menu?.version
        let isOutdated = settings[tenant] != old.settingsVersion || old.schedule.closure(at: now) != old.context.closure
        guard isNewMenu || isOutdated else { continue }
        await fetch(tenant)
        guard let new = entries.withLock({ $0[tenant] }) else { continue }
        if isNewMenu || new.context.closure != old.context.closure || new.schedule.service != old.schedule.service {
          change.yield(tenant)
        }
      }
    } catch {
      logger.warning("the versions of menus cannot be read", metadata: ["reason": "\(error)"])
    }
  }

  package var contexts: TenantContexts<TenantContext> {
    TenantContexts(known: { self.context(of: $0) }, fetch: { await self.fetch($0) })
  }
}

extension Directory {
  private static let versionsAtOnce = 20
  private static let someTenants = (1...versionsAtOnce).map { "$\($0)" }.joined(separator: ", ")
  private static let versionsOfSome = """
    SELECT tenant, version, 1 AS is_menu FROM menus WHERE tenant IN (\(someTenants))
    UNION ALL SELECT id, version, 0 FROM tenants WHERE id IN (\(someTenants))
    """

  /// The versions of these tenants' menus and settings.
  fileprivate func versions(
    of tenants: [TenantID]
  ) async throws -> (menus: [TenantID: Int64], settings: [TenantID: Int64]) {
    try await store.readRecords { records in
      var (menus, settings) = ([TenantID: Int64](), [TenantID: Int64]())
      if let sampleMenu { menus[sampleMenu.tenant] = sampleMenu.version }
      for start in stride(from: 0, to: tenants.count, by: Self.versionsAtOnce) {
        var some = Array(tenants[start...].prefix(Self.versionsAtOnce))
        while let last = some.last, some.count < Self.versionsAtOnce { some.append(last) }
        for row in try records.run(Self.versionsOfSome, with: some) {
          let (tenant, version): (TenantID, Int64) = try (row["tenant"], row["version"])
          if try row["is_menu"] as Bool { menus[tenant] = version } else { settings[tenant] = version }
        }
      }
      return (menus: menus, settings: settings)
    }
  }
}
