import Foundation
import Gateway
import Link
import RoomCore
import TestSupport
import Testing

/// Claims of a token (RFC 7519 section 4.1), checked at a fixed time.
@Suite("Claims of room tokens")
struct TokenClaimTests {
  private static let secret = "a secret of at least thirty-two bytes"
  private static let now = 1_800_000_000

  private static func tokens(audience: String? = nil, keys: TokenKeyFile? = nil) async throws -> RoomTokens {
    try await RoomTokens(secret: secret, keys: keys, audience: audience) {
      Date(timeIntervalSince1970: Double(Self.now))
    }
  }

  /// - Returns: why the token is refused; nil if it is accepted.
  private static func refusal(of token: String, by tokens: RoomTokens) async throws -> TokenRefusal? {
    let room = try #require(RoomID("room"))
    do throws(TokenRefusal) {
      let identity = try await tokens.verify(token, for: room)
      #expect(identity.participant == ParticipantID("asha"))
      return nil
    } catch {
      return error
    }
  }

  private static func token(_ claims: String) -> String {
    ForgedToken(header: #"{"alg":"HS256"}"#, claims: "{\(claims)}").signed(secret: secret.utf8)
  }

  private static let whole = #""sub":"asha","room":"room","exp":\#(now + 60)"#

  @Test(
    "a token is valid from nbf until exp, with some seconds of tolerance for nbf",
    arguments: [
      (whole, nil), (#""sub":"asha","room":"room","exp":\#(now + 1)"#, nil),
      (#""sub":"asha","room":"room","exp":\#(now).5"#, nil),
      (#""sub":"asha","room":"room","exp":\#(now + 60)000"#, nil),
      (#""sub":"asha","room":"room","exp":\#(now)"#, .expired), (#""sub":"asha","room":"room","exp":0"#, .expired),
      (whole + #","nbf":\#(now)"#, nil), (whole + #","nbf":\#(now + 5),"iat":\#(now + 5)"#, nil),
      (whole + #","nbf":\#(now + 31)"#, .early), (whole + #","nbf":\#(now + 3600).5"#, .early),
      (whole + #","nbf":null,"tenant":null,"aud":null,"more":{"a":[1]}"#, nil),
    ] as [(String, TokenRefusal?)])
  func times(claims: String, refusal: TokenRefusal?) async throws {
    #expect(try await Self.refusal(of: Self.token(claims), by: try await Self.tokens()) == refusal)
  }

  @Test(
    "if the server has an audience, a token's aud must contain it; otherwise aud is ignored",
    arguments: [
      (#","aud":"rooms""#, nil), (#","aud":["billing","rooms"]"#, nil), (#","aud":"billing""#, .otherAudience),
      (#","aud":["billing"]"#, .otherAudience), (#","aud":[]"#, .otherAudience), ("", .otherAudience),
    ] as [(String, TokenRefusal?)])
  func audience(claim: String, refusal: TokenRefusal?) async throws {
    let token = Self.token(Self.whole + claim)
    #expect(try await Self.refusal(of: token, by: try await Self.tokens(audience: "rooms")) == refusal)
    #expect(try await Self.refusal(of: token, by: try await Self.tokens()) == nil)
  }

  @Test("the server's own tokens contain its audience")
  func ownTokens() async throws {
    let tokens = try await Self.tokens(audience: "rooms")
    let token = try await tokens.sign(
      participant: ParticipantID("asha"), room: try #require(RoomID("room")), tenant: "inn",
      expiresAt: Timestamp(millis: Int64(Self.now + 60) * 1000))
    #expect(try await Self.refusal(of: token, by: tokens) == nil)
    #expect(try await Self.refusal(of: token, by: try await Self.tokens(audience: "others")) == .otherAudience)
  }

  @Test(
    "a refusal names the claim that is missing or has the wrong type",
    arguments: [
      (#""room":"room","exp":1"#, "sub"), (#""sub":42,"room":"room","exp":1"#, "sub"),
      (#""sub":"","room":"room","exp":1"#, "sub"), (#""sub":"asha","exp":1"#, "room"),
      (#""sub":"asha","room":["room"],"exp":1"#, "room"), (#""sub":"asha","room":"room""#, "exp"),
      (#""sub":"asha","room":"room","exp":null"#, "exp"), (#""sub":"asha","room":"room","exp":"\#(now + 60)""#, "exp"),
      (#""sub":"asha","room":"room","exp":1e999"#, "exp"), (whole + #","nbf":"later""#, "nbf"),
      (whole + #","aud":7"#, "aud"), (whole + #","aud":[7]"#, "aud"), (whole + #","tenant":7"#, "tenant"),
    ])
  func faults(claims: String, word: String) async throws {
    guard case .faulty(let fault) = try await Self.refusal(of: Self.token(claims), by: try await Self.tokens()) else {
      Issue.record("another refusal, or none")
      return
    }
    #expect(fault.contains(" \(word)"), "\(fault)")
  }

  @Test("a token copied with Bearer or a line break is accepted, and a malformed one is refused as such")
  func copies() async throws {
    let (tokens, token) = (try await Self.tokens(), Self.token(Self.whole))
    for text in [token, "Bearer \(token)", "bearer  \(token)\r\n", " \(token) "] {
      #expect(try await Self.refusal(of: text, by: tokens) == nil, "\(text)")
    }
    for text in ["", "Bearer", "Bearer \(token) \(token)", "Basic \(token)", "\(token)=", String(token.dropLast(44))] {
      #expect(try await Self.refusal(of: text, by: tokens) == .malformed, "\(text)")
    }
    let other = ForgedToken(header: #"{"alg":"HS256"}"#, claims: "{}").signed(secret: "another secret".utf8)
    // A refusal does not mention claims if the signature is invalid.
    #expect(try await Self.refusal(of: other, by: tokens) == .invalid)
  }

  @Test("EdDSA with Ed25519 has two names (RFC 9864), in keys and in tokens")
  func names() async throws {
    let directory = try TemporaryDirectory()
    let keys = try TestTokenKeys(in: directory)
    let claims = "{\(Self.whole)}"
    for name in ["EdDSA", "Ed25519"] {
      try keys.write([keys.ed.replacing("EdDSA", with: name)])
      let tokens = try await Self.tokens(keys: try keys.load())
      for (alg, isRight) in [("EdDSA", true), ("Ed25519", true), ("Ed448", false), ("HS256", false)] {
        let token = try ForgedToken(header: #"{"alg":"\#(alg)","kid":"ed"}"#, claims: claims).signed(by: keys.pair)
        #expect(try await (Self.refusal(of: token, by: tokens) == nil) == isRight, "\(alg) with a key for \(name)")
      }
    }
  }

  @Test("unsupported keys are ignored, stay in the file, and are not published (RFC 7517 section 5)")
  func otherKeys() throws {
    let directory = try TemporaryDirectory()
    let keys = try TestTokenKeys(in: directory)
    let others = [
      #"{"kty":"RSA","n":"AQAB","e":"AQAB","d":"c2VjcmV0","oth":[{"r":"x"}]}"#,
      #"{"kty":"EC","crv":"P-256","kid":"ed","x":"AA","y":"AA","alg":"ES256"}"#,
      #"{"kty":"OKP","crv":"X25519","kid":"x","x":"AA"}"#, keys.hs.replacing("}", with: #","use":"enc"}"#),
      keys.hs.replacing("HS256", with: "HS512"),
    ]
    try keys.write(others + [keys.ed])
    var set = try TokenKeySet(Array(try Data(contentsOf: URL(fileURLWithPath: keys.path))))
    #expect(set.names == ["ed"])
    let old = try #require(set["ed"])
    let wasThere = set.remove("ed")
    #expect(wasThere)
    try set.add(old)
    let text = String(decoding: set.text, as: UTF8.self)
    for other in others { #expect(text.contains(other)) }
    #expect(try TokenKeySet(set.text).names == ["ed"])
    let known = String(decoding: set.publicText, as: UTF8.self)
    #expect(known.contains(keys.x) && !known.contains("RSA") && !known.contains("c2VjcmV0"))
  }
}
