package import FoundationEssentials
import JSONText
import JWTKit
package import Link
package import RoomCore

/// The identity in a token.
package struct TokenIdentity: Sendable, Equatable {
  package let participant: ParticipantID
  package let tenant: TenantID?
  /// The start of 1970 if the token does not say.
  package let issuedAt: Timestamp

}

/// Verifies and signs room tokens: JSON Web Tokens (RFC 7519) with HS256 or EdDSA.
///
/// Claims: `sub`, the participant; `room`, the only room that the token opens; `exp`, required; `nbf`; `iat`; `aud`, required
/// if this server has an audience; `tenant`, if the participant may join only for that one. A token's `kid` names its
/// key in the key file. A token without `kid` is checked with the secret only.
package struct RoomTokens: Sendable {
  /// The secret as given, which signs tokens, and without surrounding blanks or quotes.
  private let secrets: [(key: TokenKey, collection: JWTKeyCollection)]
  let keyFile: TokenKeyFile?
  private let audience: String?
  private let now: @Sendable () -> Date

  /// The claims of tokens that this server signs.
  private struct Claims: JWTPayload {
    let sub: SubjectClaim
    let room: String
    let exp: ExpirationClaim
    /// With milliseconds, because a guest may be invited again in the second of their removal.
    let iat: Double
    let aud: String?
    let tenant: String?

    func verify(using algorithm: some JWTAlgorithm) async throws {}
  }

  /// Accepts any claims, for checking the signature only.
  private struct AnyClaims: JWTPayload {
    func verify(using algorithm: some JWTAlgorithm) async throws {}
  }

  /// - Parameters:
  ///   - secret: at least 32 bytes, as RFC 7518 section 3.2 requires for HS256; nil: all tokens must have a `kid`.
  ///   - keys: nil: no token may have a `kid`.
  ///   - audience: the required `aud`; nil: `aud` is not checked.
  package init(
    secret: String?, keys: TokenKeyFile? = nil, audience: String? = nil,
    now: @escaping @Sendable () -> Date = { Date() }
  ) async throws(WeakSecret) {
    self.audience = audience
    self.now = now
    var own: [(key: TokenKey, collection: JWTKeyCollection)] = []
    for spelling in secret.map({ Array($0.utf8).spellings(minBytes: TokenKey.minSecretBytes) }) ?? [] {
      let key = try TokenKey(secret: spelling)
      own.append((key, await key.collection()))
    }
    secrets = own
    keyFile = keys
  }

  package struct WeakSecret: Error, CustomStringConvertible {
    package var description: String { "the token secret must have at least 32 bytes" }
  }

  package var hasFile: Bool { keyFile != nil }

  package var sharedSettings: [SharedSetting] {
    let file = keyFile?.value
    return [
      SharedSetting(
        "--token-secret or --token-keys", key: (file?.signer ?? secrets.first?.key)?.identity,
        accepting: ((file?.keys ?? []) + secrets.map(\.key)).map(\.identity)),
      SharedSetting("--token-audience", key: Array((audience ?? "").utf8)),
    ]
  }

  /// The public keys as a JSON Web Key Set.
  var publicKeys: [UInt8] { (keyFile?.value ?? TokenKeySet()).publicText }

  /// - Parameter text: the token, with or without `Bearer`.
  /// - Throws: why the token is refused.
  package func verify(_ text: String, for room: RoomID) async throws(TokenRefusal) -> TokenIdentity {
    var words = text.split(whereSeparator: \.isWhitespace)
    if words.count == 2, words[0].lowercased() == "bearer" { words.removeFirst() }
    guard words.count == 1 else { throw .malformed }
    let token = String(words[0])
    let header = try TokenHeader(of: token)
    try await checkSignature(of: token, header)
    let claims = try TokenClaims(header.claims)
    let now = now().timeIntervalSince1970
    try claims.check(at: now, as: audience)
    guard claims.room == room.name else { throw .otherRoom }
    return TokenIdentity(participant: claims.participant, tenant: claims.tenant, issuedAt: claims.issuedAt(now: now))
  }

  private func checkSignature(of token: String, _ header: TokenHeader) async throws(TokenRefusal) {
    var candidates = secrets
    if let name = header.key {
      guard let key = keyFile?.value[name] else { throw .faulty("this server has no key of the token's kid") }
      candidates = [(key, await key.collection())]
    }
    guard let algorithm = candidates.first?.key.algorithm else {
      throw .faulty("the token has no kid, and this server has only keys with one")
    }
    guard TokenKey.Algorithm(named: header.algorithm) == algorithm else {
      throw .faulty("the token's alg must be \(algorithm.rawValue), as its key's")
    }
    for (_, collection) in candidates {
      do {
        _ = try await collection.verify(token, as: AnyClaims.self)
        return
      } catch {
        // Try the other form of the secret.
        continue
      }
    }
    throw .invalid
  }

  package struct NoSigner: Error, CustomStringConvertible {
    package var description: String { "no token key can sign" }
  }

  /// Signs a token with the first key in the file that can sign, or with the secret.
  ///
  /// - Throws: `NoSigner`.
  package func sign(
    participant: ParticipantID, room: RoomID, tenant: TenantID?, expiresAt: Timestamp
  ) async throws -> String {
    let claims = Claims(
      sub: SubjectClaim(value: participant.value), room: room.name,
      exp: ExpirationClaim(value: Date(timeIntervalSince1970: Double(expiresAt.millis / 1000))),
      iat: (now().timeIntervalSince1970 * 1000).rounded(.up) / 1000, aud: audience, tenant: tenant?.value)
    if let key = keyFile?.value.signer {
      return try await key.collection().sign(claims, kid: JWKIdentifier(string: key.name))
    }
    guard let collection = secrets.first?.collection else { throw NoSigner() }
    return try await collection.sign(claims)
  }
}

/// The header of a token, before its signature is checked.
private struct TokenHeader {
  private(set) var algorithm = ""
  private(set) var key: String?
  /// The claims' JSON, not verified yet.
  let claims: [UInt8]

  /// - Throws: if it is malformed, or has a critical extension (RFC 7515 section 4.1.11). Only one encoding of a token
  ///   is accepted.
  init(of token: String) throws(TokenRefusal) {
    let parts = token.utf8.split(separator: UInt8(ascii: "."), omittingEmptySubsequences: false)
      .map { Base64URL.bytes(of: Substring($0)) }
    guard parts.count == 3, let text = parts[0], let claims = parts[1], parts[2] != nil else { throw .malformed }
    self.claims = claims
    do throws(JSONError) {
      try JSONReader.read(text) { reader throws(JSONError) in
        var seen: Set<String> = []
        try reader.beginObject()
        while let name = try reader.nextKey() {
          guard seen.insert(try name.string()).inserted else { throw reader.failure("a field occurs twice") }
          switch name {
          case "alg": algorithm = try reader.string()
          case "kid": key = try reader.string()
          case "crit": throw reader.failure("no extension is known")
          default: try reader.skip()
          }
        }
      }
    } catch {
      throw .faulty("the token's header cannot be read: \(error.reason)")
    }
  }
}

/// Why a token is refused.
package enum TokenRefusal: Error, Equatable {
  case missing, expired, early, otherAudience, otherRoom
  /// Not signed by a known key.
  case invalid
  /// Malformed, or signed with an unknown key; with the reason.
  case faulty(String)

  package static let malformed = faulty("a token is three parts in base64url with dots between them")

  var message: String {
    switch self {
    case .missing: "a room token is required"
    case .invalid: "the token is not valid: it was not signed with a key of this server"
    case .faulty(let fault): fault
    case .expired: "the token has expired"
    case .early: "the token is not valid yet, according to its nbf"
    case .otherAudience: "the token is for another server, according to its aud"
    case .otherRoom: "the token is for another room"
    }
  }

  var status: UInt {
    switch self {
    case .missing, .invalid, .faulty, .expired, .early, .otherAudience: 401
    case .otherRoom: 403
    }
  }
}
