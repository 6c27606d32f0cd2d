import CoreFoundation
import Foundation

extension StoreFiles {
  /// Whether the store is a symbolic link of somebody else than root or this process's user. Whoever may write the folder
  /// can point one at any file.
  package var isForeignLink: Bool {
    var status = stat()
    return lstat(path, &status) == 0 && status.st_mode & S_IFMT == S_IFLNK && ![0, geteuid()].contains(status.st_uid)
  }

  /// Whether the name is taken, even by a link that leads nowhere.
  package static func exists(_ file: String) -> Bool {
    var status = stat()
    return lstat(file, &status) == 0
  }

  /// Gives files that root has created to the owner of the store or its folder. If that fails, the next process reports
  /// it. The only link that it follows is root's own to the store.
  package func giveToOwnerOfFolder() {
    var status = stat()
    guard geteuid() == 0, !isForeignLink else { return }
    if stat(path, &status) != 0 || status.st_uid == 0, stat(folder, &status) != 0 { return }
    _ = chown(path, status.st_uid, status.st_gid)
    for file in present where file != path { _ = lchown(file, status.st_uid, status.st_gid) }
  }
}
