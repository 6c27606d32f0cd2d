import Foundation
import SystemPackage

/// Why a backup could not be made or restored.
package struct BackupFailure: Error, CustomStringConvertible {
  /// What everybody may know about it. The description has paths and names of rooms.
  package enum Kind: String {
    case noSpace = "no_space"
    case damaged
    case other
  }

  package let kind: Kind
  package let description: String

  package init(_ kind: Kind, _ description: String) {
    self.kind = kind
    self.description = description
  }

  /// Makes a system call, which fails with -1.
  @discardableResult
  package static func check(_ what: String, _ call: () -> Int32) throws(BackupFailure) -> Int32 {
    let result = call()
    guard result == -1 else { return result }
    let code = Errno(rawValue: errno)
    throw BackupFailure(code == .noSpace || code == .diskQuotaExceeded ? .noSpace : .other, "cannot \(what): \(code)")
  }
}
