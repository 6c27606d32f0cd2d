import FoundationEssentials
package import RecordTypes

/// The secret that signs a webhook's requests: `whsec_` and base64, as in Standard Webhooks.
package struct WebhookSecret: Equatable, Sendable {
  private static let prefix = "whsec_"
  private static let sizes = 24...64

  package let text: String
  /// The key for the HMAC.
  package let bytes: [UInt8]

  /// - Throws: `invalid_field`.
  package init(_ text: String) throws(RecordRejection) {
    guard text.hasPrefix(Self.prefix), let data = Data(base64Encoded: String(text.dropFirst(Self.prefix.count))),
      Self.sizes.contains(data.count)
    else {
      throw RecordRejection(
        .invalidField,
        "secret must be whsec_ and base64 of \(Self.sizes.lowerBound) to \(Self.sizes.upperBound) bytes")
    }
    self.text = text
    bytes = Array(data)
  }

  /// - Parameter random: 24 to 64 unpredictable bytes.
  package init(random: [UInt8]) {
    precondition(Self.sizes.contains(random.count), "a secret of \(random.count) bytes")
    text = Self.prefix + Data(random).base64EncodedString()
    bytes = random
  }
}
