import Crypto
package import Link
package import RoomCore

/// The operator's token, of which only digests are kept.
package struct AdminToken: Sendable {
  package struct TooShort: Error, CustomStringConvertible {
    let name: String

    package var description: String { "the \(name) token must have at least \(AdminToken.minBytes) bytes" }
  }

  package static let minBytes = 16
  /// How long a code for the operators' page is valid.
  package static let codeLifetime: Duration = .seconds(12 * 3600)

  private static let codePrefix = "spo"

  private let digest: SHA256.Digest
  /// Signs codes.
  private let signer: Signer

  package init(_ token: String, name: String = "admin") throws(TooShort) {
    guard token.utf8.count >= Self.minBytes else { throw TooShort(name: name) }
    digest = SHA256.hash(data: Array(token.utf8))
    signer = Signer(secret: token, purpose: "operator")
  }

  package var sharedSetting: SharedSetting { SharedSetting("--admin-token", key: Array(digest)) }

  /// A code that is accepted in place of the token until `end`, so that nobody types the token into a browser:
  /// `spo_`, the end in seconds since 1970, `_`, and a signature.
  package func code(until end: Timestamp) -> String {
    let end = "\(end.millis / 1000)"
    return "\(Self.codePrefix)_\(end)_\(signer.signature(of: [end]))"
  }

  /// Whether it is the token, or a code that is still valid. Digests and signatures are compared in constant time.
  package func matches(_ text: String, at now: Timestamp) -> Bool {
    SHA256.hash(data: Array(text.utf8)) == digest || isCode(text, at: now)
  }

  private func isCode(_ text: String, at now: Timestamp) -> Bool {
    let parts = text.split(separator: "_", maxSplits: 2, omittingEmptySubsequences: false)
    guard parts.count == 3, parts[0] == Self.codePrefix, let end = Int64(parts[1]), now.millis / 1000 < end else {
      return false
    }
    return signer.hasSigned([String(parts[1])], as: parts[2])
  }
}

/// A file with the admin token, which may be replaced while the process runs.
package typealias AdminTokenFile = ReplaceableFiles<AdminToken>

extension AdminTokenFile {
  package convenience init(adminToken path: String, name: String = "admin") throws(UnusableFiles) {
    try self.init([path]) { contents throws(UnusableFiles) in
      guard let text = String(validating: contents[0], as: UTF8.self) else {
        throw UnusableFiles("\(path) is not UTF-8")
      }
      do {
        return try AdminToken(text.bare, name: name)
      } catch {
        throw UnusableFiles("\(path) cannot be used: \(error)")
      }
    }
  }
}
