internal import JSONText
package import RoomCore

// For tools that replay rooms outside of a node, where a crash would not be recorded.

extension [RoomCrash] {
  /// Whether these crashes of one room show that replaying it may end the process.
  package func forbidLoading(at now: Timestamp) -> Bool {
    guard let status = QuarantineStatus(self, now: now) else { return false }
    return status == .room || contains { $0.cause == .loading }
  }
}

extension CrashStore {
  package func roomsNotToLoad(at now: Timestamp) async throws -> Set<RoomID> {
    Set(Dictionary(grouping: try await crashes(), by: \.room).filter { $0.value.forbidLoading(at: now) }.keys)
  }
}

extension RoomCrash {
  package static let notLoaded = "it was not replayed, because it has crashed nodes: see admin quarantine"

  /// Nil for any other row, and for a damaged one, which no node can act on.
  package init?(_ row: StoredRow) {
    guard row.table == CopiedSchema.meta, case .text(let key) = row.values["key"],
      key.hasPrefix(CopiedSchema.crashPrefix),
      case .text(let text) = row.values["value"], let crash = try? JSONReader.read(Array(text.utf8), RoomCrash.read)
    else { return nil }
    self = crash
  }
}
