import Crypto
import JSONText
import Outgoing
import RoomCore
import Synchronization

/// The key by which push services recognize this server (RFC 8292). Browsers bind their subscriptions to it, so all
/// processes use the same one, and it never changes.
package struct VapidKey: Sendable {
  /// Push services refuse tokens that are valid for more than a day.
  private static let tokenLife = Duration.seconds(12 * 3600)
  /// How long a token is used. Apple asks for a new one at most once an hour.
  private static let tokenUse = Duration.seconds(6 * 3600)
  /// Browsers name their push services, so there can be any number.
  private static let maxTokens = 256

  /// The present token for each push service and contact.
  private final class Tokens: Sendable {
    let all = Mutex<[[String]: (text: String, madeAt: Timestamp)]>([:])
  }

  /// The private key in base64url, as it is stored.
  package let text: String
  private let key: P256.Signing.PrivateKey
  private let tokens = Tokens()

  /// The public key in base64url, for browsers.
  package var publicText: String { Base64URL.text(of: key.publicKey.x963Representation) }

  /// - Returns: nil if the text is not a private key.
  package init?(_ text: String) {
    guard let bytes = Base64URL.bytes(of: text), let key = try? P256.Signing.PrivateKey(rawRepresentation: bytes)
    else { return nil }
    self.text = text
    self.key = key
  }

  /// A new key, from the system's random number generator.
  package static func draw() -> String { Base64URL.text(of: P256.Signing.PrivateKey().rawRepresentation) }

  /// The value of `Authorization` for a request to a push service.
  ///
  /// - Parameter contact: the address of this server's pages, by which the push service can find the operator.
  func authorization(for url: OutgoingURL, contact: String, at now: Timestamp) throws -> String {
    let audience = "\(url.isSecure ? "https" : "http")://\(url.hostField)"
    // A contact must be `https:` (RFC 8292 section 2.1), and a proxy may hide that the pages are.
    let contact = contact.hasPrefix("http:") ? "https:\(contact.dropFirst("http:".count))" : contact
    return try tokens.all.withLock { all in
      if let known = all[[audience, contact]], now < known.madeAt.advanced(by: Self.tokenUse) { return known.text }
      let text = try sign(for: audience, contact: contact, at: now)
      if all.count >= Self.maxTokens { all.removeAll() }
      all[[audience, contact]] = (text, now)
      return text
    }
  }

  private func sign(for audience: String, contact: String, at now: Timestamp) throws -> String {
    let head = JSONWriter.object { writer in
      writer.field("typ", "JWT")
      writer.field("alg", "ES256")
    }
    let claims = JSONWriter.object { writer in
      writer.field("aud", audience)
      writer.field("exp", now.advanced(by: Self.tokenLife).millis / 1000)
      writer.field("sub", contact)
    }
    let signed = "\(Base64URL.text(of: head)).\(Base64URL.text(of: claims))"
    let signature = try key.signature(for: Array(signed.utf8)).rawRepresentation
    return "vapid t=\(signed).\(Base64URL.text(of: signature)),k=\(publicText)"
  }
}
