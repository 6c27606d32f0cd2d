import Foundation

/// An API key, or for Vertex the JSON of a service account's key. It is never printed.
package struct VoiceKey: Sendable, CustomStringConvertible, CustomReflectable {
  package struct Invalid: Error {
    /// What a key must be like. It does not quote the key.
    package let message: String
  }

  enum Secret: Sendable {
    case text(String)
    case account(ServiceAccount)
  }

  let secret: Secret

  package var description: String { "a key" }
  package var customMirror: Mirror { Mirror(self, children: [:]) }

  var account: ServiceAccount? { if case .account(let account) = secret { account } else { nil } }

  /// Checking a service account's key takes milliseconds, so it should not happen on an event loop.
  package init(_ text: String, for provider: VoiceProvider) throws(Invalid) {
    guard provider != .vertex else {
      secret = .account(try ServiceAccount(json: text))
      return
    }
    let key = text.trimmingCharacters(in: .whitespacesAndNewlines)
    guard Self.fitsHeader(key) else {
      throw Invalid(message: "the key must have 1 to 4096 characters of ASCII without spaces")
    }
    secret = .text(key)
  }

  static func fitsHeader(_ secret: String) -> Bool {
    (1...4096).contains(secret.utf8.count) && secret.utf8.allSatisfy { 0x21...0x7E ~= $0 }
  }

  /// A provider's text without the words that quote a secret, whole or with stars for its middle.
  static func hiding(_ secrets: [String], in text: String) -> String {
    let ends = secrets.flatMap { [$0.prefix(8), $0.suffix(8)] }
    return text.split(separator: " ")
      .map { word in word.contains("**") || ends.contains { word.contains($0) } ? "[key]" : word }
      .joined(separator: " ")
  }
}
