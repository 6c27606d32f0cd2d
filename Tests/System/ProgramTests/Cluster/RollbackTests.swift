import Foundation
import Load
import StoreTesting
import TestSupport
import Testing

@testable import RestaurantAPITests

@Suite("The way back from an upgrade", .timeLimit(.minutes(10)))
struct RollbackTests {
  private static let asOfTheLastRelease = [
    "DROP INDEX order_contacts_by_source", "ALTER TABLE circles DROP COLUMN profiles_until",
    "ALTER TABLE circle_members DROP COLUMN needs_acceptance", "ALTER TABLE circle_members DROP COLUMN invited_as",
    "ALTER TABLE circle_members DROP COLUMN profile", "ALTER TABLE circle_guests DROP COLUMN profile",
    "ALTER TABLE order_contacts DROP COLUMN audience", "ALTER TABLE order_contacts DROP COLUMN address_source",
    "ALTER TABLE order_contacts DROP COLUMN is_hidden", "UPDATE meta SET value = '36' WHERE key = 'records_version'",
    "UPDATE meta SET value = '5' WHERE key = 'feature_level'",
  ]

  /// Runs a server until it has logged this text.
  private func serve(_ file: String, until text: String = "listening") async throws {
    let server = try ChildProcess(
      ChildProcess.stonepot, ["serve", "--listen", "127.0.0.1:0", "--store", "sqlite:\(file)"])
    _ = try await server.errorLine { $0.contains(text) }
    server.kill(SIGTERM)
    #expect(await server.exit == .code(0))
  }

  /// - Returns: all output of `stonepot store …`.
  private func store(_ file: String, _ command: String...) async throws -> String {
    let result = try await ChildProcess.run(["store"] + command + ["--store", "sqlite:\(file)"])
    return result.output + result.errors
  }

  @Test("while the level is held, a migrated store looks to 0.5.0 like its own")
  func hold() async throws {
    try await withPrograms { directory async throws in
      let file = directory.file("rooms.sqlite")
      func versions() throws -> [String] {
        try RawDatabase(file).query(
          "SELECT value FROM meta WHERE key IN ('feature_level', 'records_version') ORDER BY key")
      }
      _ = try await store(file, "hold")
      #expect(!FileManager.default.fileExists(atPath: file))
      try await serve(file)
      for sql in Self.asOfTheLastRelease { _ = try RawDatabase(file).query(sql) }

      #expect(try await store(file, "hold").contains("feature level 5 is held"))
      #expect(try await store(file, "migrate", "--dry-run").contains("migration 37"))
      try await serve(file, until: "the feature level is held")
      #expect(try versions() == ["5", "36"])
      #expect(try await store(file, "migrate").contains("no migration is due"))

      #expect(try await store(file, "finalize").contains("feature level 5 is not held"))
      try await serve(file, until: "the upgrade is complete")
      #expect(try await store(file, "finalize").contains("feature level 6 since 20"))
    }
  }

  @Test("what 0.4.0 exports from a migrated store is imported")
  func export() async throws {
    try await withPrograms { directory async throws in
      let (file, export) = (directory.file("rooms.sqlite"), directory.file("store.jsonl"))
      try await serve(file)
      _ = try RawDatabase(file).query("INSERT INTO feature_levels VALUES (5, 7)")
      // It writes all tables that it finds, under its own version.
      try await store(file, "export").replacing(/"records":\d+/, with: #""records":33"#, maxReplacements: 1)
        .write(toFile: export, atomically: true, encoding: .utf8)
      #expect(try await store(file + ".new", "import", export).contains("imported"))
      #expect(try RawDatabase(file + ".new").query("SELECT raised_at FROM feature_levels") == ["7"])
    }
  }

  @Test("the next release's migrations are accepted, and its feature level is not")
  func nextRelease() async throws {
    try await withPrograms { directory async throws in
      let file = directory.file("rooms.sqlite")
      try await serve(file)
      _ = try RawDatabase(file).query("UPDATE meta SET value = '99' WHERE key = 'records_version'")
      try await serve(file)
      _ = try RawDatabase(file).query("UPDATE meta SET value = '99' WHERE key = 'feature_level'")
      #expect(try await store(file, "migrate").contains("use the newer program"))
    }
  }
}
