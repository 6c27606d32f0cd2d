import Crypto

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
