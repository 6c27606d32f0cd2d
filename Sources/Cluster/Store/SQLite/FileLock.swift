internal import Foundation
internal import Synchronization

/// A lock on a separate file, which the kernel releases when the process ends.
///
/// SQLite's own locks last for a transaction. This one lasts as long as the store is open, so that a second server on
/// the same file is refused at its start. The lock file is never deleted, or two processes could hold locks on two
/// files of the same name.
package final class FileLock: Sendable {
  enum Kind { case exclusive, shared }

  private static let noteBytes = 4096
  /// `F_OFD_SETLK`, which Glibc's module does not export. These locks and those of `flock` do not see each other.
  private static let setRecordLock: Int32 = 37

  private let descriptor: Mutex<Int32>
  private let kind: Kind

  init(path: String, kind: Kind) throws(StoreError) {
    self.kind = kind
    // Root may take the lock in a folder where the server's user can plant a link to any file.
    let descriptor = open(path, O_RDWR | O_CREAT | O_NOFOLLOW | O_CLOEXEC, 0o644)
    guard descriptor >= 0 else {
      throw .unavailable("cannot create the lock file \(path): \(String(cString: strerror(errno)))")
    }
    do throws(StoreError) {
      try Self.lock(descriptor, path: path, kind: kind)
    } catch {
      Foundation.close(descriptor)
      throw error
    }
    self.descriptor = Mutex(descriptor)
  }

  /// - Returns: an exclusive lock; nil if another process has one of either kind.
  package static func ifFree(_ path: String) throws(StoreError) -> FileLock? {
    do {
      return try FileLock(path: path, kind: .exclusive)
    } catch {
      guard case .refused = error else { throw error }
      return nil
    }
  }

  /// Runs `body` while no other holder of a shared lock does. Everything that may write or checkpoint must run here:
  /// SQLite before 3.51.3 can damage a file if one connection commits while another checkpoints
  /// (https://www.sqlite.org/wal.html#walresetbug), and its own locks allow that.
  ///
  /// - Returns: nil after the timeout; `body` has then not run.
  func withWriteAccess<Value, Failure>(
    timeout: Duration, _ body: () throws(Failure) -> Value
  ) throws(Failure) -> Value? {
    guard kind == .shared else { return try body() }
    let wait = BusyWait(timeout)
    var tries = 0
    while !setRecordLock(F_WRLCK) {
      guard wait.nap(after: tries) else { return nil }
      tries += 1
    }
    let acquired = ContinuousClock.now
    defer {
      _ = setRecordLock(F_UNLCK)
      BusyWait.yield(afterHolding: .now - acquired)
    }
    return try body()
  }

  private func setRecordLock(_ type: Int32) -> Bool {
    var request = flock()
    request.l_type = Int16(type)
    return descriptor.withLock { fcntl($0, Self.setRecordLock, &request) == 0 }
  }

  package func release() {
    descriptor.withLock { descriptor in
      guard descriptor >= 0 else { return }
      // A child process that is being started also has the descriptor until it runs its program.
      flock(descriptor, LOCK_UN)
      Foundation.close(descriptor)
      descriptor = -1
    }
  }

  deinit { release() }

  private static func lock(_ descriptor: Int32, path: String, kind: Kind) throws(StoreError) {
    // Never takes more than the required lock, even briefly. Otherwise two processes that share the file could refuse
    // each other.
    if flock(descriptor, (kind == .exclusive ? LOCK_EX : LOCK_SH) | LOCK_NB) == 0 {
      // Notes of earlier holders are removed if nobody else has the lock, or if there are too many.
      if kind == .exclusive || lseek(descriptor, 0, SEEK_END) > noteBytes / 2 { ftruncate(descriptor, 0) }
      note(descriptor)
      return
    }
    let store = path.hasSuffix(".lock") ? String(path.dropLast(5)) : path
    throw .refused("\(store) is in use by \(holders(descriptor)); stop it")
  }

  private static func note(_ descriptor: Int32) {
    lseek(descriptor, 0, SEEK_END)
    let line = Array("\(getpid())\n".utf8)
    _ = line.withUnsafeBytes { write(descriptor, $0.baseAddress, $0.count) }
  }

  private static func holders(_ descriptor: Int32) -> String {
    var buffer = [UInt8](repeating: 0, count: noteBytes)
    let count = buffer.withUnsafeMutableBytes { pread(descriptor, $0.baseAddress, $0.count, 0) }
    let pids = String(decoding: buffer.prefix(max(0, count)), as: UTF8.self).split(separator: "\n").compactMap {
      Int32($0)
    }
    let alive = Set(pids.filter { kill($0, 0) == 0 || errno == EPERM }).sorted()
    return switch alive.count {
    case 0: "another process"
    case 1: "the process \(alive[0])"
    default: "the processes \(alive.map(String.init).joined(separator: ", "))"
    }
  }
}
