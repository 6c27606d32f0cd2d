internal import Foundation

/// Checks that a write-ahead log belongs to its file.
///
/// SQLite uses any `PATH-wal` as the log of `PATH`. If a backup was copied over the file of a server that was killed,
/// the log belongs to the old file, and would undo the backup or mix both.
///
/// The file's header shows this. It is written through the log, so the file has the header from the beginning of the
/// log, or from one of the log's transactions. In the first case the log's first header is one change ahead, which the
/// change counter shows: a copy from before the last start is at least two behind (`SQLiteFile.mark`), and a copy made
/// by SQLite starts at 1. If the log contains no header, each of its transactions has the file's number of pages. A
/// file that does not use a log must have none.
enum LogCheck {
  /// - Throws: `.refused` if the log belongs to another file. Nothing has been written then.
  static func run(_ path: String, cluster: String) throws(StoreError) {
    do {
      // A server may be writing, so the data must not have changed while it was read.
      for _ in 0..<20 {
        let before = try beginnings(path)
        guard try isForeign(path) else { return }
        if try beginnings(path) == before { throw StoreError.refused(explanation(path, cluster)) }
      }
    } catch let error as StoreError {
      throw error
    } catch {
      throw .unavailable("\(path) and its -wal cannot be read: \(error.localizedDescription)")
    }
  }

  private static func explanation(_ path: String, _ cluster: String) -> String {
    """
    \(path)-wal is the log of another file than \(path), as after a backup was copied over the file of a server that was \
    killed. To start would damage the backup. If \(path) is what you want, move \(path)-wal and \(path)-shm away, then run \
    \(StoreIdentity.newHistoryCommand(for: cluster))
    """
  }

  private static func isForeign(_ path: String) throws -> Bool {
    guard let log = try open(path + "-wal") else { return false }
    defer { close(log) }
    // SQLite deletes a log without a file.
    guard var reader = try LogReader(log),
      let header = try beginning(path, SQLiteHeader.size).flatMap(SQLiteHeader.init)
    else { return false }
    var isCommitted = false
    /// Headers in the current transaction, which SQLite only recovers if it was committed.
    var images: [SQLiteHeader] = []
    var first: SQLiteHeader?
    var isInLog = false
    var hasOtherSize = false
    while let frame = try reader.next() {
      if frame.page == 1, let image = SQLiteHeader(frame.image) { images.append(image) }
      guard frame.pagesAfterCommit > 0 else { continue }
      guard header.usesLog else { return true }
      isCommitted = true
      first = first ?? images.first
      isInLog = isInLog || images.contains(header)
      images = []
      if first == nil { hasOtherSize = hasOtherSize || frame.pagesAfterCommit != header.pages }
      if isInLog { return false }
      if let first, !hasOtherSize, header.canBecome(first) { return false }
    }
    return isCommitted && (first != nil || hasOtherSize)
  }

  /// Changes with every relevant write.
  private static func beginnings(_ path: String) throws -> [[UInt8]?] {
    [try beginning(path, SQLiteHeader.size), try beginning(path + "-wal", 32)]
  }

  private static func beginning(_ path: String, _ count: Int) throws -> [UInt8]? {
    guard let file = try open(path) else { return nil }
    defer { close(file) }
    return try file.read(upToCount: count).map(Array.init)
  }

  /// Closing a file releases all locks of this process on it, SQLite's included, so this must run before SQLite opens
  /// it.
  private static func open(_ path: String) throws -> FileHandle? {
    guard FileManager.default.fileExists(atPath: path) else { return nil }
    return try FileHandle(forReadingFrom: URL(fileURLWithPath: path))
  }

  private static func close(_ file: FileHandle) {
    do {
      try file.close()
    } catch {
      // Errors do not matter after reading.
    }
  }
}
