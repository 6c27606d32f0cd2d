import JSONText
import RoomCore

/// The claims of a room token (RFC 7519 section 4.1). Read only after the signature has been verified, as errors
/// describe what is wrong.
struct TokenClaims: Sendable {
  /// `sub`.
  let participant: ParticipantID
  let room: String
  let tenant: TenantID?
  /// `exp` and `nbf`, in seconds since 1970.
  private let expiresAt: Double
  private let beginsAt: Double?
  /// `iat`; nil also if it is no number, which refuses no token.
  private let issued: Double?
  /// `aud`.
  private let audience: [String]

  /// Tolerated difference between the clocks of signer and server.
  private static let leewaySeconds = 30.0

  init(_ text: [UInt8]) throws(TokenRefusal) {
    let claims: JSONTree
    do throws(JSONError) {
      claims = try JSONTree(parsing: text)
    } catch {
      throw .faulty("the token's claims cannot be read: \(error.reason)")
    }
    let subject = try Self.text("sub", claims["sub"])
    let room = try Self.text("room", claims["room"])
    let expiry = try Self.seconds("exp", claims["exp"])
    tenant = try Self.text("tenant", claims["tenant"]).map { TenantID($0) }
    beginsAt = try Self.seconds("nbf", claims["nbf"])
    issued = claims["iat"].flatMap(Self.number)
    let audience = claims["aud"] ?? .array([])
    self.audience = try (audience.elements ?? [audience])
      .map { name throws(TokenRefusal) in try Self.text("aud", name) }.compactMap(\.self)
    guard let subject, ParticipantID(subject).isWellFormed else {
      throw .faulty("the token needs a sub: the participant's id")
    }
    guard let room else { throw .faulty("the token needs a room: the name of the room that it opens") }
    guard let expiry else { throw .faulty("the token needs an exp: when it expires, in seconds since 1970") }
    participant = ParticipantID(subject)
    self.room = room
    expiresAt = expiry
  }

  private static func text(_ name: String, _ claim: JSONTree?) throws(TokenRefusal) -> String? {
    guard let claim, claim != .null else { return nil }
    guard let text = claim.text else { throw .faulty("the token's \(name) must be a string") }
    return text
  }

  private static func seconds(_ name: String, _ claim: JSONTree?) throws(TokenRefusal) -> Double? {
    guard let claim else { return nil }
    guard let seconds = number(claim) else {
      throw .faulty("the token's \(name) must be a number, of seconds since 1970")
    }
    return seconds
  }

  private static func number(_ claim: JSONTree) -> Double? {
    // `Double` is infinite for numbers out of its range.
    guard case .number(let number) = claim, let value = Double("\(number.significand)e\(number.exponent)"),
      value.isFinite
    else { return nil }
    return value
  }

  /// A token that names no time in the past counts as older than every removal.
  ///
  /// - Parameter now: in seconds since 1970.
  func issuedAt(now: Double) -> Timestamp {
    guard let issued, issued > 0, issued <= now + Self.leewaySeconds else { return Timestamp(millis: 0) }
    return Timestamp(millis: Int64((issued * 1000).rounded()))
  }

  /// - Parameters:
  ///   - now: in seconds since 1970.
  ///   - audience: the required `aud`; nil: any.
  func check(at now: Double, as audience: String?) throws(TokenRefusal) {
    guard now < expiresAt else { throw .expired }
    if let beginsAt, beginsAt > now + Self.leewaySeconds { throw .early }
    if let audience, !self.audience.contains(audience) { throw .otherAudience }
  }
}
