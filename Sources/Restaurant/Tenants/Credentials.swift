import Crypto
import RecordCore
package import RoomCore
import Store

/// The text of an API key, `spk_<id>_<secret>`, or of the session of a member of staff, `sps_<id>_<secret>`.
///
/// The secret has 32 random bytes, so a fast digest protects it: nobody can try 2²⁵⁶ of them. Salt and a slow hash,
/// which passwords need, would only cost time at each request.
package struct CredentialText: Sendable, Equatable {
  package enum Kind: String, Sendable, CaseIterable {
    case apiKey = "spk_"
    case session = "sps_"

    package func name(_ id: String) -> String { rawValue + id }
  }

  package let kind: Kind
  package let id: String
  private let secret: String

  private static let maxBytes = 200
  /// 32 bytes in base64.
  private static let minSecretBytes = 43

  package init(_ kind: Kind, id: String, secret: [UInt8]) {
    precondition(!id.contains("_"), "the id \(id) would not end where its secret begins")
    self.kind = kind
    self.id = id
    self.secret = Base64URL.text(of: secret)
  }

  /// - Returns: nil if the text is malformed. Whether the credential exists is not checked.
  package init?(_ text: String) {
    guard let kind = Kind.allCases.first(where: { text.hasPrefix($0.rawValue) }), text.isName(maxBytes: Self.maxBytes)
    else { return nil }
    let rest = text.dropFirst(kind.rawValue.count)
    guard let end = rest.firstIndex(of: "_"), end > rest.startIndex else { return nil }
    self.kind = kind
    id = String(rest[..<end])
    secret = String(rest[rest.index(after: end)...])
    guard secret.utf8.count >= Self.minSecretBytes, Base64URL.bytes(of: secret) != nil else { return nil }
  }

  package var text: String { "\(name)_\(secret)" }
  /// All but the secret.
  package var name: String { kind.name(id) }

  var digest: [UInt8] { Array(SHA256.hash(data: Array(secret.utf8))) }

  /// Compares in constant time.
  fileprivate func matches(_ digest: [UInt8]) -> Bool { SHA256.hash(data: Array(secret.utf8)) == digest }
}

/// Who identifies themselves with a credential.
package enum CredentialHolder: Sendable, Equatable {
  case key(ApiKey)
  case staff(StaffSession)

  package var id: String {
    switch self {
    case .key(let key): key.id
    case .staff(let session): session.id
    }
  }

  /// As in its credential.
  package var name: String {
    switch self {
    case .key: CredentialText.Kind.apiKey.name(id)
    case .staff: CredentialText.Kind.session.name(id)
    }
  }

  package func isGood(at now: Timestamp) -> Bool {
    switch self {
    case .key(let key): key.isGood(at: now)
    case .staff(let session): session.isGood(at: now)
    }
  }
}

/// A credential with the digest of its secret.
package struct StoredCredential: Sendable, Equatable {
  package let holder: CredentialHolder
  private let digest: [UInt8]

  package init(holder: CredentialHolder, digest: [UInt8]) {
    self.holder = holder
    self.digest = digest
  }

  package func matches(_ text: CredentialText) -> Bool { text.name == holder.name && text.matches(digest) }
}

extension CredentialService {
  /// Without `_`, which separates it from the secret.
  package func credentialID() -> String { directory.makeID().filter { $0 != "_" } }

  /// - Returns: nil if there is none with this id.
  package func storedCredential(_ text: CredentialText) async throws -> StoredCredential? {
    try await directory.store.readRecords { records in
      let found: (holder: CredentialHolder, digest: String)? =
        switch text.kind {
        case .apiKey: try records.key(text.id).map { (.key($0.key), $0.digest) }
        case .session: try records.sessions("s.id = $1", text.id).first.map { (.staff($0.session), $0.digest) }
        }
      return try found.map { found in
        guard let digest = Base64URL.bytes(of: found.digest), digest.count == SHA256.byteCount else {
          throw StoreError.corrupt("the hash of a credential is none")
        }
        return StoredCredential(holder: found.holder, digest: digest)
      }
    }
  }

  /// Records that a credential was used.
  package func noteUse(of holder: CredentialHolder) async throws {
    let now = directory.now()
    let table =
      switch holder {
      case .key: "api_keys"
      case .staff: "staff_sessions"
      }
    _ = try await directory.store.writeWithOneStatement { records in
      try records.run("UPDATE \(table) SET last_used_at = $1 WHERE id = $2", now, holder.id)
    }
  }
}
