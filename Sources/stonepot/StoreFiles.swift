import CoreFoundation
import Foundation

/// The files of an SQLite store and their owner. A service usually has its own user, and root looks after it.
struct StoreFiles {
  let path: String

  private var folder: String { URL(fileURLWithPath: path).deletingLastPathComponent().path }
  private var present: [String] {
    ["", "-wal", "-shm", ".lock", ".key"].map { path + $0 }.filter { access($0, F_OK) == 0 }
  }

  /// The first file or folder that this process may not write; nil if there is none.
  var forbidden: String? {
    var isFolder: ObjCBool = false
    if FileManager.default.fileExists(atPath: path, isDirectory: &isFolder), isFolder.boolValue { return path }
    return ([folder] + present).first { access($0, R_OK | W_OK) != 0 }
  }

  /// The command that gives the files to this process's user; nil if that would not help.
  var remedy: String? {
    guard let forbidden, forbidden != folder, access(forbidden, R_OK | W_OK) != 0 else { return nil }
    return "this process may not write \(forbidden): as root, chown --reference=\(folder) \(path)*"
  }

  /// Whether the store is a symbolic link of somebody else than root or this process's user. Whoever may write the folder
  /// can point one at any file.
  var isForeignLink: Bool {
    var status = stat()
    return lstat(path, &status) == 0 && status.st_mode & S_IFMT == S_IFLNK && ![0, geteuid()].contains(status.st_uid)
  }

  /// Whether the name is taken, even by a link that leads nowhere.
  static func exists(_ file: String) -> Bool {
    var status = stat()
    return lstat(file, &status) == 0
  }

  /// Gives files that root has created to the owner of the store or its folder. If that fails, the next process reports
  /// it. The only link that it follows is root's own to the store.
  func giveToOwnerOfFolder() {
    var status = stat()
    guard geteuid() == 0, !isForeignLink else { return }
    if stat(path, &status) != 0 || status.st_uid == 0, stat(folder, &status) != 0 { return }
    _ = chown(path, status.st_uid, status.st_gid)
    for file in present where file != path { _ = lchown(file, status.st_uid, status.st_gid) }
  }
}
