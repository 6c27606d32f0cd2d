import Store

extension Directory {
  /// A secret that all processes share: the first one that was stored under this name.
  ///
  /// - Parameter made: stored if there is none yet.
  package func secret(_ name: String, otherwise made: String) async throws -> String {
    try await store.writeRecords { records in
      if let known = try records.first(String.self, "SELECT value FROM secrets WHERE name = $1", name) { return known }
      try records.run("INSERT INTO secrets (name, value) VALUES ($1, $2)", name, made)
      return made
    }
  }
}
