package import Foundation
import SystemPackage

/// Gives a file new content at once: readers, also after a power cut, find the old or the new one. It keeps its mode and
/// owner, and a symbolic link to it stays one.
///
/// - Parameter mode: for a file that does not exist yet.
package func replaceFile(_ path: String, with bytes: [UInt8], mode: mode_t) throws {
  let target = URL(filePath: path).resolvingSymlinksInPath()
  let new = target.deletingLastPathComponent().appending(path: ".\(target.lastPathComponent).\(randomName())").path
  let old = try? FilePath(target.path).stat()
  func check(_ result: Int32) throws { if result != 0 { throw Errno(rawValue: errno) } }
  do {
    // Private until it is complete.
    let file = try FileDescriptor.open(
      FilePath(new), .writeOnly, options: [.create, .exclusiveCreate], permissions: .ownerReadWrite)
    try file.closeAfter {
      try file.writeAll(bytes)
      if let old, geteuid() == 0 { try check(fchown(file.rawValue, old.userID.rawValue, old.groupID.rawValue)) }
      try check(fchmod(file.rawValue, old.map { $0.permissions.rawValue & 0o777 } ?? mode))
      try check(fsync(file.rawValue))
    }
    try check(rename(new, target.path))
  } catch {
    unlink(new)
    throw StartFailure(message: "\(path) cannot be replaced: \(error)")
  }
}
