package import RecordTypes

/// The providers that a tenant can choose. A new one is a type, its tests, and its name here.
package enum PaymentProviders {
  package static let all: [any PaymentProvider.Type] = [StripeProvider.self, RazorpayProvider.self]

  /// - Parameters:
  ///   - name: as in `PaymentProvider.name`.
  ///   - keys: the tenant's, by name.
  ///   - url: another server with the provider's API; nil: its own.
  /// - Throws: `invalid_field` if there is no such provider, or if a key is missing or malformed.
  package static func make(
    _ name: String, keys: [String: String], url: String? = nil, send: @escaping ProviderServer.Send
  ) throws(RecordRejection) -> any PaymentProvider {
    guard let provider = all.first(where: { $0.name == name }) else {
      throw RecordRejection(.invalidField, "there is no payment provider \(name)")
    }
    for key in provider.keys { try key.require(keys[key.name], of: name) }
    return provider.init(keys: keys, url: url ?? provider.url, send: send)
  }
}

/// A key that a tenant gets from a provider.
package struct ProviderKey: Sendable, Equatable {
  /// The field in the settings.
  package let name: String
  /// What it can begin with, to notice when somebody has copied another key.
  package let beginnings: [String]

  private static let maxLength = 255

  init(_ name: String, beginnings: [String] = []) {
    (self.name, self.beginnings) = (name, beginnings)
  }

  fileprivate func require(_ value: String?, of provider: String) throws(RecordRejection) {
    let rule: String
    if let value {
      // Keys become headers.
      let isPlain = (1...Self.maxLength).contains(value.utf8.count) && value.utf8.allSatisfy { 0x21...0x7E ~= $0 }
      if isPlain, beginnings.isEmpty || beginnings.contains(where: value.hasPrefix) { return }
      rule =
        isPlain
        ? "must begin with \(beginnings.joined(separator: " or "))"
        : "must have 1 to \(Self.maxLength) characters of ASCII without spaces"
    } else {
      rule = "is missing"
    }
    throw RecordRejection(.invalidField, "\(provider).\(name) \(rule)")
  }
}
