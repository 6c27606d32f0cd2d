import CSQLite
import Foundation

/// Copies an SQLite file as it is at one moment, on a connection of its own that only reads. Writers do not wait for it.
///
/// The source is only opened through SQLite: closing another descriptor of it would drop this process's locks.
package final class StoreCopy {
  /// The copy is synced whenever it has grown by this much. One large sync at the end would keep commits from the disk.
  private static let stepBytes: Int64 = 4 << 20

  private let target: String
  private let descriptor: Int32
  private let isStopped: () -> Bool
  private var reserveBytes: Int64 = 0
  private var syncedBytes: Int64 = 0
  /// Why SQLite was told to give up.
  private var obstacle: (any Error)?

  private init(target: String, descriptor: Int32, isStopped: @escaping () -> Bool) {
    self.target = target
    self.descriptor = descriptor
    self.isStopped = isStopped
  }

  /// Blocks until `target`, a new file that only its owner can read, is on the disk. After an error a part may be there.
  ///
  /// - Parameter reserve: the bytes that must stay free, for a copy of so many bytes.
  package static func write(
    _ source: String, to target: String, leaving reserve: (Int64) -> Int64, isStopped: @escaping () -> Bool = { false }
  ) throws {
    let descriptor = try BackupFailure.check("create \(target)") {
      open(target, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0o600)
    }
    defer { close(descriptor) }
    try StoreCopy(target: target, descriptor: descriptor, isStopped: isStopped).write(source, leaving: reserve)
  }

  private func write(_ source: String, leaving reserve: (Int64) -> Int64) throws {
    var connection: OpaquePointer?
    defer { sqlite3_close(connection) }
    func require(_ code: Int32, is expected: Int32 = SQLITE_OK) throws {
      guard code != expected else { return }
      let kind: BackupFailure.Kind =
        code == SQLITE_FULL ? .noSpace : code == SQLITE_CORRUPT || code == SQLITE_NOTADB ? .damaged : .other
      throw obstacle ?? BackupFailure(kind, "cannot copy \(source): \(String(cString: sqlite3_errmsg(connection)))")
    }
    func number(_ sql: String) throws -> Int64 {
      var statement: OpaquePointer?
      defer { sqlite3_finalize(statement) }
      try require(sqlite3_prepare_v2(connection, sql, -1, &statement, nil))
      try require(sqlite3_step(statement), is: SQLITE_ROW)
      return sqlite3_column_int64(statement, 0)
    }
    try require(sqlite3_open_v2(source, &connection, SQLITE_OPEN_READONLY, nil))
    sqlite3_busy_timeout(connection, 5000)
    // A store would open an empty file as a new one.
    guard try number("SELECT count(*) FROM sqlite_schema") > 0 else {
      throw BackupFailure(.damaged, "\(source) is empty")
    }
    let pages = try number("PRAGMA page_count") - number("PRAGMA freelist_count")
    let bytes = try pages * number("PRAGMA page_size")
    reserveBytes = reserve(bytes)
    try requireSpace(for: bytes)
    // Every 200 instructions, which copy some dozen rows.
    sqlite3_progress_handler(
      connection, 200, { copy in copy.map { Unmanaged<StoreCopy>.fromOpaque($0).takeUnretainedValue().step() } ?? 0 },
      Unmanaged.passUnretained(self).toOpaque())
    try withExtendedLifetime(self) {
      try require(sqlite3_exec(connection, "VACUUM INTO '\(target.replacing("'", with: "''"))'", nil, nil, nil))
    }
    try sync()
  }

  /// - Returns: 1 to make SQLite give up.
  private func step() -> Int32 {
    do {
      if isStopped() { throw CancellationError() }
      let bytes = Int64(lseek(descriptor, 0, SEEK_END))
      guard bytes - syncedBytes >= Self.stepBytes else { return 0 }
      try sync()
      syncedBytes = bytes
      // Others use the disk meanwhile, and the store's log grows until the copy is complete.
      try requireSpace(for: 0)
      return 0
    } catch {
      obstacle = error
      return 1
    }
  }

  private func sync() throws { try BackupFailure.check("sync \(target)") { fsync(descriptor) } }

  private func requireSpace(for bytes: Int64) throws {
    let size = try FileManager.default.attributesOfFileSystem(forPath: target)[.systemFreeSize]
    guard let free = (size as? NSNumber)?.int64Value else {
      throw BackupFailure(.other, "cannot find the free space for \(target)")
    }
    guard free < bytes + reserveBytes else { return }
    throw BackupFailure(
      .noSpace,
      "the disk of \(target) has \(free >> 20) MiB free. The copy needs \(bytes >> 20 + 1) MiB, "
        + "and \(reserveBytes >> 20) MiB must stay free")
  }
}
