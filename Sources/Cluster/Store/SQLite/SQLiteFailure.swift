internal import CSQLite

/// An error of SQLite.
struct SQLiteFailure: Error {
  /// The extended result code.
  let code: Int32
  let message: String

  init(code: Int32, message: String) {
    self.code = code
    self.message = message
  }

  init(code: Int32, connection: OpaquePointer?) {
    self.init(code: code, message: connection.map { String(cString: sqlite3_errmsg($0)) } ?? "out of memory")
  }

  var primaryCode: Int32 { code & 0xFF }

  /// Whether the data to be stored is the cause.
  private var concernsContent: Bool {
    switch primaryCode {
    case SQLITE_CONSTRAINT, SQLITE_TOOBIG, SQLITE_MISMATCH, SQLITE_RANGE: true
    default: false
    }
  }

  /// Whether this may be caused by one entry and not by the file. Then the others are tried without it.
  ///
  /// A damaged page only affects rooms that use it. (SQLite commits no transaction in which it found damage, so a
  /// savepoint would not help.)
  var concernsOneEntry: Bool { concernsContent || primaryCode == SQLITE_CORRUPT }

  /// Whether a failed COMMIT has certainly written nothing.
  ///
  /// BUSY is returned before anything is written. After FULL a frame is incomplete, so its checksum is invalid. For
  /// other errors, such as a failed fsync, it is unknown.
  var leavesCommitUndone: Bool {
    switch primaryCode {
    case SQLITE_BUSY, SQLITE_FULL, SQLITE_READONLY: true
    default: false
    }
  }

  /// Whether the connection's view of the file may be wrong.
  var spoilsConnection: Bool {
    !concernsContent && primaryCode != SQLITE_BUSY && primaryCode != SQLITE_FULL
  }

  var storeError: StoreError {
    switch primaryCode {
    case SQLITE_FULL: .unavailable("the disk is full (\(message)); free some space")
    case SQLITE_IOERR: .unavailable("the disk failed (\(message), code \(code))")
    case SQLITE_READONLY: .unavailable("the file or its directory cannot be written (\(message))")
    case SQLITE_BUSY, SQLITE_LOCKED, SQLITE_PROTOCOL:
      .unavailable("another process holds the file's write lock (\(message))")
    case SQLITE_CANTOPEN, SQLITE_PERM, SQLITE_AUTH: .unavailable("the file cannot be opened (\(message))")
    case SQLITE_CORRUPT, SQLITE_NOTADB, SQLITE_FORMAT: .corrupt(message)
    case _ where concernsContent: .refused("the store cannot hold this: \(message)")
    default: .unavailable("\(message) (SQLite code \(code))")
    }
  }
}

extension StoreError {
  /// The same error as temporary, if no entry is the cause.
  var blamingNobody: StoreError { concernsContent ? .unavailable(message) : self }

  /// Converts an error of a statement, or of the store itself.
  init(_ error: any Error) {
    switch error {
    case let error as StoreError: self = error
    case let error as SQLiteFailure: self = error.storeError
    default: self = .unavailable("\(error)")
    }
  }
}
