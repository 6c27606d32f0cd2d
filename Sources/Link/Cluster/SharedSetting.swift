import Crypto

/// A setting on which all processes that have it must agree.
package struct SharedSetting: Sendable, Equatable {
  /// The option, as operators know it.
  let name: String
  /// The value, or the fingerprint of the key with which the process signs or encrypts. Empty if it only verifies.
  let used: String
  /// What others may use. During a rotation there are several.
  let accepted: [String]

  func agrees(with other: SharedSetting) -> Bool { accepts(other) && other.accepts(self) }

  private func accepts(_ other: SharedSetting) -> Bool { other.used.isEmpty || accepted.contains(other.used) }
}

extension SharedSetting {
  package init(_ name: String, value: String) { self.init(name: name, used: value, accepted: [value]) }

  package init(_ name: String, key: [UInt8]) { self.init(name, value: Self.fingerprint(key)) }

  package init(_ name: String, key: [UInt8]?, accepting keys: [[UInt8]]) {
    self.init(name: name, used: key.map(Self.fingerprint) ?? "", accepted: keys.map(Self.fingerprint))
  }

  /// 24 bits: enough to notice a mistake, and too few to identify a key.
  private static func fingerprint(_ key: [UInt8]) -> String {
    let code = HMAC<SHA256>.authenticationCode(for: Array("stonepot fingerprint".utf8), using: SymmetricKey(data: key))
    return String(code.prefix(3).reduce(0) { $0 << 8 | Int($1) }, radix: 16)
  }
}
