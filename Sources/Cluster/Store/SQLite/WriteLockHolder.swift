internal import Foundation

/// Finds the process that holds the write lock, for error messages.
enum WriteLockHolder {
  /// The position of the write lock in the log's index (https://www.sqlite.org/walformat.html#locks).
  private static let writeLockByte = "120"

  /// The process that holds the write lock of the file at `path`; nil if there is none or it cannot be seen.
  ///
  /// This reads the kernel's list of locks and does not open the index, because closing it would release all of this
  /// process's locks on it, SQLite's included.
  static func pid(of path: String) -> Int32? {
    var status = stat()
    guard stat(path + "-shm", &status) == 0, let text = FileManager.default.contents(atPath: "/proc/locks") else {
      return nil
    }
    let inode = ":\(status.st_ino)"
    for line in String(decoding: text, as: UTF8.self).split(separator: "\n") {
      // For example `1: POSIX  ADVISORY  WRITE 4711 fe:00:131 120 120`: process, device and inode, first and last byte.
      let words = line.split(separator: " ")
      guard words.count == 8, words[3] == "WRITE", words[5].hasSuffix(inode), words[6] == writeLockByte else {
        continue
      }
      if let pid = Int32(words[4]), pid > 0 { return pid }
    }
    return nil
  }
}
