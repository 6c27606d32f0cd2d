import Crypto
import JSONText
import JWTKit
import Outgoing
import RoomCore

/// The key of a service account at Google, which is exchanged for access tokens (RFC 7523).
struct ServiceAccount: Sendable {
  struct Token: Sendable {
    let text: String
    let lifetime: Duration
  }

  private struct Claims: JWTPayload {
    let iss: String
    let scope: String
    let aud: String
    let iat: Int64
    let exp: Int64

    func verify(using algorithm: some JWTAlgorithm) async throws {}
  }

  private static let googleURL = "https://oauth2.googleapis.com/token"
  private static let maxBytes = 16 << 10

  /// Tells keys apart. The account's name would not do, because anybody can write it into a key.
  let digest: [UInt8]
  let project: String
  private let email: String
  private let keyID: String?
  private let key: JWTKit.Insecure.RSA.PrivateKey
  private let tokenURL: String?

  init(json text: String) throws(VoiceKey.Invalid) {
    let invalid = VoiceKey.Invalid(
      message: "the key must be a service account's JSON file, with project_id, client_email and private_key")
    guard text.utf8.count <= Self.maxBytes else { throw invalid }
    let file: JSONTree
    do { file = try JSONTree(parsing: Array(text.utf8)) } catch { throw invalid }
    guard file["type"]?.text == "service_account", let email = file["client_email"]?.text,
      let pem = file["private_key"]?.text, let project = file["project_id"]?.text,
      VoiceEndpoint.isName(project, others: ":")
    else { throw invalid }
    do {
      key = try JWTKit.Insecure.RSA.PrivateKey(pem: pem)
    } catch {
      throw VoiceKey.Invalid(message: "the key's private_key must be an RSA key of at least 2048 bits, as PEM")
    }
    digest = Array(SHA256.hash(data: Array(text.utf8)))
    (self.project, self.email) = (project, email)
    (keyID, tokenURL) = (file["private_key_id"]?.text, file["token_uri"]?.text)
  }

  /// A tenant writes the file, so its `token_uri` counts only if it leads to the server that the operator has named.
  func tokenURL(beside server: OutgoingURL) -> String {
    let origin = "\(server.isSecure ? "https" : "http")://\(server.hostField)/token"
    return tokenURL == origin ? origin : Self.googleURL
  }

  /// - Throws: `ProviderFault`.
  func token(_ outgoing: OutgoingClient, beside server: OutgoingURL, now: Timestamp) async throws -> Token {
    let (url, seconds) = (tokenURL(beside: server), now.millis / 1000)
    let claims = Claims(
      iss: email, scope: "https://www.googleapis.com/auth/cloud-platform", aud: Self.googleURL, iat: seconds,
      exp: seconds + 3600)
    let kid = keyID.map { JWKIdentifier(string: $0) }
    let assertion = try await JWTKeyCollection().add(rsa: key, digestAlgorithm: .sha256, kid: kid)
      .sign(claims, kid: kid)
    let request = OutgoingRequest(
      .post, try OutgoingURL(parsing: url), headers: [("Content-Type", "application/x-www-form-urlencoded")],
      body: Array("grant_type=urn%3Aietf%3Aparams%3Aoauth%3Agrant-type%3Ajwt-bearer&assertion=\(assertion)".utf8),
      keptBytes: Self.maxBytes)
    switch await outgoing.send(request, isTrusted: true) {
    case .failure(let failure): throw ProviderFault(.unavailable, "no access token: \(failure)")
    case .success(let answer): return try Self.token(in: answer)
    }
  }

  private static func token(in answer: HTTPAnswer) throws(ProviderFault) -> Token {
    guard answer.status == 200 else {
      let fault = ProviderFault(status: answer.status, body: answer.body)
      // Google answers 400 to a key that was deleted.
      throw ProviderFault(answer.status == 400 ? .keyRefused : fault.kind, "no access token: \(fault.detail)")
    }
    let unreadable = ProviderFault(.unavailable, "no access token: the answer has none")
    let body: JSONTree
    do { body = try JSONTree(parsing: answer.body) } catch { throw unreadable }
    guard let text = body["access_token"]?.text, VoiceKey.fitsHeader(text), let seconds = body["expires_in"]?.integer
    else { throw unreadable }
    return Token(text: text, lifetime: .seconds(min(max(seconds, 0), 3600)))
  }
}
