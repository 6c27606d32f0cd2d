internal import JSONText
package import RoomCore

// For tools that replay rooms outside of a node, where a crash would not be recorded.

extension [RoomCrash] {
  /// Whether these crashes of one room show that replaying it may end the process.
  package func forbidLoading(at now: Timestamp) -> Bool {
    guard let status = QuarantineStatus(self, now: now) else { return false }
    return status.isSetAside || contains { $0.cause == .loading }
  }
}

extension CrashStore {
  package func roomsNotToLoad(at now: Timestamp) async throws -> Set<RoomID> {
    Set(Dictionary(grouping: try await crashes(), by: \.room).filter { $0.value.forbidLoading(at: now) }.keys)
  }
}

extension RoomCrash {
  package static let notLoaded = "it was not replayed, because it has crashed nodes: see admin quarantine"

  package struct DamagedRow: Error {
    package let message: String
  }

  /// Nil for any other row.
  package init?(_ row: StoredRow) throws(DamagedRow) {
    guard row.table == CopiedSchema.meta, case .text(let key) = row.values["key"],
      key.hasPrefix(CopiedSchema.crashPrefix), case .text(let text) = row.values["value"]
    else { return nil }
    do {
      self = try JSONReader.read(Array(text.utf8), RoomCrash.read)
    } catch {
      throw DamagedRow(message: "meta '\(key)': the crash cannot be read; admin quarantine release deletes it")
    }
  }
}
