import BackOffice
import Foundation
import Ordering
import RecordCore
import RecordTypes
import RoomCore
import Store
import StoreTesting
import Synchronization
import TestSupport
import Testing

/// A directory with its own store, and a clock that advances by a millisecond at each reading.
struct DirectoryHarness: Sendable {
  let engine: Engine
  private let place: RecordPlace
  let store: any RoomStore & RecordStore
  let directory: Directory

  init(_ engine: Engine) async throws {
    self.engine = engine
    place = try await RecordPlace(engine, records: DirectorySchema.migrations)
    store = try await place.open()
    directory = Self.directory(on: WatchedPlans(store))
  }

  private static func directory(on store: any RecordStore) -> Directory {
    let time = Mutex<Int64>(1_000_000)
    let number = Mutex(0)
    return Directory(store: store) {
      Timestamp(
        millis: time.withLock {
          $0 += 1
          return $0
        })
    } makeID: {
      number.withLock {
        $0 += 1
        return "id-\($0)"
      }
    }
  }

  /// All rows of all tables, including those of rooms, as one line each.
  func everything() async throws -> [(table: String, row: String)] { try await Self.everything(in: store, engine) }

  static func everything(in store: any RecordStore, _ engine: Engine) async throws -> [(table: String, row: String)] {
    try await store.readRecords { records in
      let names = try records.values(
        String.self,
        engine == .sqlite
          ? "SELECT name FROM sqlite_master WHERE type = 'table' AND name NOT LIKE 'sqlite_%'"
          : "SELECT CAST(tablename AS text) FROM pg_tables WHERE schemaname = current_schema()")
      return try names.flatMap { name in
        let sql = engine == .sqlite ? "SELECT * FROM \"\(name)\"" : "SELECT CAST(t AS text) FROM \"\(name)\" AS t"
        return try records.run(sql).map { (name, $0.values.map(text).joined(separator: ", ")) }
      }
    }
  }

  static func text(of value: RecordValue) -> String {
    switch value {
    case .null: "null"
    case .integer(let number): String(number)
    case .text(let text): text.debugDescription
    }
  }

  static func phone(_ number: Int) -> PhoneNumber {
    guard let phone = try? PhoneNumber("\(9_000_000_000 + number)") else { preconditionFailure("\(number)") }
    return phone
  }

  /// The code with which a request was rejected; nil if it was accepted.
  static func refusal(_ body: () async throws -> Void) async throws -> RecordRejection.Code? {
    do {
      try await body()
      return nil
    } catch let rejection as RecordRejection {
      return rejection.code
    }
  }
}

extension Precondition {
  /// A precondition that the record still has this version.
  static func isAt(_ version: Int64) -> Precondition { Precondition(match: .oneOf([version])) }
}
