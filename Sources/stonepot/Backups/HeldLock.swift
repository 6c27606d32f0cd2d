import Foundation

/// An exclusive lock on a file, until `release` or the end of the process.
struct HeldLock {
  private let descriptor: Int32

  /// - Returns: nil if somebody else has it.
  init?(_ path: String) throws {
    let file = try BackupFailure.unless("open \(path)") {
      open(path, O_RDONLY | O_CREAT | O_NOFOLLOW | O_CLOEXEC, 0o644)
    }
    guard flock(file, LOCK_EX | LOCK_NB) == 0 else {
      let code = errno
      close(file)
      if code == EWOULDBLOCK { return nil }
      throw BackupFailure(.other, "cannot lock \(path): \(String(cString: strerror(code)))")
    }
    descriptor = file
  }

  func release() {
    // A child process that is being started also has the descriptor.
    flock(descriptor, LOCK_UN)
    close(descriptor)
  }
}
