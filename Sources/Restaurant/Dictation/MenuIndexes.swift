import Dispatch
import Ordering
import RoomCore
import Synchronization
import Tenants
import Understanding

/// A menu with what is made of it once for each version.
struct PreparedMenu: Sendable {
  let index: MenuIndex
  let prompt: MenuPrompt

  init(_ menu: Menu) {
    index = MenuIndex(menu)
    prompt = MenuPrompt(menu)
  }
}

/// Keeps the prepared menus that this process has used last.
final class MenuIndexes: Sendable {
  /// Tells a tenant's menus apart. Versions alone do not: they begin anew after a tenant was deleted.
  struct Edition: Equatable {
    let version: Int64
    let updatedAt: Timestamp
  }

  private struct Entry {
    /// Nil for the sample menu.
    let edition: Edition?
    /// Requests that come while a menu is being prepared wait for the same task.
    let task: Task<PreparedMenu?, any Error>
    var weight = 0
    var lastUse: Int
  }

  private struct State {
    var entries: [TenantID: Entry] = [:]
    var uses = 0
  }

  /// The names of dishes, sizes and options and the aliases that are kept together. Less: busy tenants' menus are
  /// prepared again and again. More: memory.
  private let mostNames: Int
  private let state = Mutex(State())
  /// A large menu takes long enough to delay all else on a shared thread.
  private let thread = DispatchQueue(label: "stonepot.menus")

  /// What a menu weighs without any name, so that the number of menus has a limit, too.
  static let emptyWeight = 100

  init(mostNames: Int = 200_000) { self.mostNames = mostNames }

  /// - Parameter read: returns this edition or a later one. It is not called if the edition is at hand.
  func menu(
    of tenant: TenantID, _ edition: Edition?, read: @escaping @Sendable () async throws -> Menu?
  ) async throws -> PreparedMenu? {
    let task = state.withLock { state in
      state.uses += 1
      var entry =
        state.entries[tenant].flatMap { $0.edition == edition ? $0 : nil }
        ?? Entry(edition: edition, task: Task { try await self.prepare(tenant, edition, read) }, lastUse: 0)
      entry.lastUse = state.uses
      state.entries[tenant] = entry
      return entry.task
    }
    return try await task.value
  }

  private func prepare(
    _ tenant: TenantID, _ edition: Edition?, _ read: @Sendable () async throws -> Menu?
  ) async throws -> PreparedMenu? {
    var weight: Int?
    defer { settle(tenant, edition, weight: weight) }
    guard let menu = try await read() else { return nil }
    let (prepared, names): (PreparedMenu, Int) = await withCheckedContinuation { continuation in
      thread.async { continuation.resume(returning: (PreparedMenu(menu), menu.nameCount)) }
    }
    weight = Self.emptyWeight + names
    return prepared
  }

  /// Makes room for a menu, or forgets one that could not be read.
  private func settle(_ tenant: TenantID, _ edition: Edition?, weight: Int?) {
    state.withLock { state in
      guard let entry = state.entries[tenant], entry.edition == edition else { return }
      guard let weight else {
        state.entries[tenant] = nil
        return
      }
      state.entries[tenant]?.weight = weight
      var total = state.entries.values.reduce(0) { $0 + $1.weight }
      guard total > mostNames else { return }
      for (other, entry) in state.entries.sorted(by: { $0.value.lastUse < $1.value.lastUse })
      where total > mostNames && other != tenant {
        state.entries[other] = nil
        total -= entry.weight
      }
    }
  }
}

extension Menu {
  fileprivate var nameCount: Int {
    dishes.reduce(0) { $0 + 1 + $1.sizes.count + $1.allOptions.count + $1.allAliases.count }
  }
}
