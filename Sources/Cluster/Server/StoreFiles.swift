import Foundation

/// The files of an SQLite store and their owner. A service usually has its own user, and root looks after it.
package struct StoreFiles {
  package let path: String

  package init(path: String) { self.path = path }

  package var folder: String { URL(fileURLWithPath: path).deletingLastPathComponent().path }
  package var present: [String] {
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

}
