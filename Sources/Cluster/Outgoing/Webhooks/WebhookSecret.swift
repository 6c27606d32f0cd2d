import FoundationEssentials

/// The secret that signs a webhook's requests: `whsec_` and base64, as in Standard Webhooks.
package struct WebhookSecret: Equatable, Sendable {
  private static let prefix = "whsec_"
  private static let sizes = 24...64
  /// For error messages.
  package static let form = "\(prefix) and base64 of \(sizes.lowerBound) to \(sizes.upperBound) bytes"

  package let text: String
  /// The key for the HMAC.
  package let bytes: [UInt8]

  package init?(parsing text: String) {
    guard text.hasPrefix(Self.prefix), let data = Data(base64Encoded: String(text.dropFirst(Self.prefix.count))),
      Self.sizes.contains(data.count)
    else { return nil }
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
