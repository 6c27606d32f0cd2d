import Foundation
import SystemPackage

extension StoreFiles {
  /// Whether the store is a symbolic link of somebody else than root or this process's user. Whoever may write the folder
  /// can point one at any file.
  package var isForeignLink: Bool {
    guard let status = try? FilePath(path).stat(followTargetSymlink: false) else { return false }
    return status.type == .symbolicLink && ![0, geteuid()].contains(status.userID.rawValue)
  }

  /// Whether the name is taken, even by a link that leads nowhere.
  package static func exists(_ file: String) -> Bool {
    (try? FilePath(file).stat(followTargetSymlink: false)) != nil
  }

  /// Gives files that root has created to the owner of the store or its folder. If that fails, the next process reports
  /// it. The only link that it follows is root's own to the store.
  ///
  /// - Parameter replaced: the store whose place these files will take.
  package func giveToOwnerOfFolder(replacing replaced: String? = nil) {
    guard geteuid() == 0, !isForeignLink else { return }
    let ofStore = (try? FilePath(replaced ?? path).stat()).flatMap { $0.userID.rawValue == 0 ? nil : $0 }
    guard let status = ofStore ?? (try? FilePath(folder).stat()) else { return }
    let (user, group) = (status.userID.rawValue, status.groupID.rawValue)
    _ = chown(path, user, group)
    for file in present where file != path { _ = lchown(file, user, group) }
  }
}
