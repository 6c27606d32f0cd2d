import Crypto
import Foundation

/// Makes tokens for a server in token mode, with the server's secret: JSON Web Tokens with HS256 (RFC 7519), one for
/// each connection.
package struct RoomTokenMaker: Sendable, Equatable {
  private let key: SymmetricKey
  /// Seconds since 1970.
  private let expiry: Int
  private static let header = Data(#"{"alg":"HS256","typ":"JWT"}"#.utf8).base64URL

  /// - Parameter expiry: when all tokens expire, in seconds since 1970. It should be after the end of the run.
  package init(secret: String, expiry: Int) {
    key = SymmetricKey(data: Data(secret.utf8))
    self.expiry = expiry
  }

  /// - Parameters: names that need no escaping in JSON, as those of the driver. Without its tenant in the token, an order
  ///   would become final and never be placed.
  func token(for participant: String, in room: String, of tenant: String) -> String {
    let claims = #"{"sub":"\#(participant)","room":"\#(room)","tenant":"\#(tenant)","exp":\#(expiry)}"#
    let signed = Self.header + "." + Data(claims.utf8).base64URL
    let signature = HMAC<SHA256>.authenticationCode(for: Data(signed.utf8), using: key)
    return signed + "." + Data(signature).base64URL
  }
}

extension Data {
  /// RFC 4648 section 5, without padding.
  var base64URL: String {
    base64EncodedString().replacing("+", with: "-").replacing("/", with: "_").replacing("=", with: "")
  }
}
