import Crypto
import JSONText
import JWTKit
package import Link
import RoomCore

/// A key for checking and perhaps signing room tokens, from a JSON Web Key Set (RFC 7517).
package struct TokenKey: Sendable {
  /// The key's `alg`. Its tokens must have the same, so that a public key is never used as a shared secret (RFC 8725
  /// section 3.1).
  package enum Algorithm: String, Sendable, CaseIterable {
    /// Ed25519 (RFC 8037): the public key can check and not sign.
    case edDSA = "EdDSA"
    case hs256 = "HS256"

    /// - Parameter name: `Ed25519` is accepted for `EdDSA` (RFC 9864).
    package init?(named name: String) {
      self.init(rawValue: name == "Ed25519" ? Self.edDSA.rawValue : name)
    }
  }

  private enum Material: Sendable {
    case signing(Curve25519.Signing.PrivateKey)
    case verifying(Curve25519.Signing.PublicKey)
    case secret([UInt8])
  }

  /// Its `kid`.
  package let name: String
  private let material: Material
  /// Whether the key only checks tokens.
  private let isRetired: Bool

  private init(name: String, material: Material, isRetired: Bool) {
    self.name = name
    self.material = material
    self.isRetired = isRetired
  }

  /// As RFC 7518 section 3.2 asks for HS256.
  static let minSecretBytes = 32
  private static let maxNameBytes = 128

  package init(drawing algorithm: Algorithm, name: String) throws(UnusableFiles) {
    guard name.isName(maxBytes: Self.maxNameBytes) else { throw Self.badName }
    let material: Material =
      switch algorithm {
      case .edDSA: .signing(Curve25519.Signing.PrivateKey())
      case .hs256: .secret(SymmetricKey(size: .bits256).withUnsafeBytes { Array($0) })
      }
    self.init(name: name, material: material, isRetired: false)
  }

  /// The secret from the settings, which has no `kid`.
  init(secret: [UInt8]) throws(RoomTokens.WeakSecret) {
    guard secret.count >= Self.minSecretBytes else { throw RoomTokens.WeakSecret() }
    self.init(name: "", material: .secret(secret), isRetired: false)
  }

  package var algorithm: Algorithm { if case .secret = material { .hs256 } else { .edDSA } }

  package var canSign: Bool { if case .verifying = material { false } else { !isRetired } }

  /// What is equal in two keys that verify the same tokens.
  var identity: [UInt8] {
    switch material {
    case .signing(let key): Array(name.utf8) + key.publicKey.rawRepresentation
    case .verifying(let key): Array(name.utf8) + key.rawRepresentation
    case .secret(let bytes): Array(name.utf8) + bytes
    }
  }

  /// This key alone, for JWTKit.
  func collection() async -> JWTKeyCollection {
    let keys = JWTKeyCollection()
    switch material {
    case .signing(let key): await keys.add(eddsa: EdDSA.PrivateKey(backing: key))
    case .verifying(let key): await keys.add(eddsa: EdDSA.PublicKey(backing: key))
    case .secret(let bytes): await keys.add(hmac: HMACKey(from: bytes), digestAlgorithm: .sha256)
    }
    return keys
  }

  private static var badName: UnusableFiles { UnusableFiles("kid must have 1 to \(maxNameBytes) bytes") }
}

// MARK: - As JSON

extension TokenKey {
  fileprivate enum Reading {
    case key(TokenKey)
    /// A key of a kind that this server does not use (RFC 7517 section 5), and the reason.
    case other(String)
  }

  /// - Throws: what is wrong with a key that this server should use.
  fileprivate static func read(from reader: inout JSONReader) throws(JSONError) -> Reading {
    var fields: [String: String] = [:]
    var operations: [String]?
    try reader.beginObject()
    while let key = try reader.nextKey() {
      switch key {
      case "kty", "crv", "kid", "alg", "use", "x", "d", "k":
        guard fields.updateValue(try reader.string(), forKey: try key.string()) == nil else {
          throw reader.failure("a field occurs twice")
        }
      case "key_ops":
        operations = []
        try reader.beginArray()
        while try reader.nextElement() { operations?.append(try reader.string()) }
      default: try reader.skip()
      }
    }
    if let rule = Self.rule(against: fields) { return .other(rule) }
    guard let name = fields["kid"] else { return .other("kid is missing, by which tokens name their key") }
    guard name.isName(maxBytes: Self.maxNameBytes) else {
      throw reader.failure("a key needs a kid of 1 to \(Self.maxNameBytes) bytes")
    }
    let material: Material
    switch fields["kty"] {
    case "OKP":
      material = try Self.pair(fields, reader)
    case "oct":
      guard let bytes = fields["k"].flatMap({ Base64URL.bytes(of: $0) }), bytes.count >= Self.minSecretBytes else {
        throw reader.failure("k must be at least \(Self.minSecretBytes) bytes in base64url")
      }
      material = .secret(bytes)
    default: throw reader.failure("kty must be OKP or oct")
    }
    let key = TokenKey(
      name: name, material: material,
      isRetired: fields["use"] == "verify" || operations.map { !$0.contains("sign") } ?? false)
    guard fields["alg"].map({ Algorithm(named: $0) == key.algorithm }) ?? true else {
      throw reader.failure("alg must be \(key.algorithm.rawValue)")
    }
    return .key(key)
  }

  /// Why a key is of another kind; nil if it is not.
  private static func rule(against fields: [String: String]) -> String? {
    func isOther(_ name: String, than known: [String]) -> Bool { fields[name].map { !known.contains($0) } ?? false }
    if isOther("kty", than: ["OKP", "oct"]) { return "kty must be OKP or oct" }
    if isOther("crv", than: ["Ed25519"]) { return "crv must be Ed25519" }
    if isOther("use", than: ["sig", "verify"]) { return "use must be sig, or verify" }
    if let name = fields["alg"], Algorithm(named: name) == nil { return "alg must be EdDSA, Ed25519 or HS256" }
    return nil
  }

  private static func pair(_ fields: [String: String], _ reader: JSONReader) throws(JSONError) -> Material {
    guard let x = fields["x"].flatMap({ Base64URL.bytes(of: $0) }),
      let key = try? Curve25519.Signing.PublicKey(rawRepresentation: x)
    else { throw reader.failure("x must be 32 bytes in base64url") }
    guard let text = fields["d"] else { return .verifying(key) }
    guard let d = Base64URL.bytes(of: text),
      let own = try? Curve25519.Signing.PrivateKey(rawRepresentation: d),
      own.publicKey.rawRepresentation == key.rawRepresentation
    else { throw reader.failure("d must be the private key of x") }
    return .signing(own)
  }

  /// - Parameter isPublic: leave out private parts. Writes nothing if nothing is left.
  fileprivate func write(to writer: inout JSONWriter, isPublic: Bool) {
    let x: Curve25519.Signing.PublicKey
    switch material {
    case .secret(let bytes):
      if isPublic { return }
      writer.beginObject()
      writer.field("kty", word: "oct")
      writer.field("k", Base64URL.text(of: bytes))
      return finish(&writer, isPublic: isPublic)
    case .signing(let key): x = key.publicKey
    case .verifying(let key): x = key
    }
    writer.beginObject()
    writer.field("kty", word: "OKP")
    writer.field("crv", word: "Ed25519")
    writer.field("x", Base64URL.text(of: x.rawRepresentation))
    if !isPublic, case .signing(let key) = material { writer.field("d", Base64URL.text(of: key.rawRepresentation)) }
    finish(&writer, isPublic: isPublic)
  }

  private func finish(_ writer: inout JSONWriter, isPublic: Bool) {
    writer.field("kid", name)
    writer.field("alg", algorithm.rawValue)
    if isPublic { writer.field("use", word: "sig") } else if isRetired { writer.field("use", word: "verify") }
    writer.endObject()
  }
}

/// A JSON Web Key Set, in its order.
package struct TokenKeySet: Sendable {
  package private(set) var keys: [TokenKey] = []
  /// Unused keys as they are in the file, and why. Others may need them.
  private var others: [(text: [UInt8], rule: String)] = []

  package init() {}

  /// - Throws: if the text is malformed or a key is. One malformed key makes the whole file invalid; otherwise tokens
  ///   would be refused because of a typing error.
  package init(_ text: [UInt8]) throws(UnusableFiles) {
    do throws(JSONError) {
      (keys, others) = try JSONReader.read(text) { reader throws(JSONError) in
        var keys: [TokenKey]?
        var others: [(text: [UInt8], rule: String)] = []
        try reader.beginObject()
        while let key = try reader.nextKey() {
          switch key {
          case "keys" where keys == nil:
            var read: [TokenKey] = []
            try reader.beginArray()
            while try reader.nextElement() {
              var start = reader
              let key: TokenKey
              switch try TokenKey.read(from: &reader) {
              case .key(let known): key = known
              case .other(let rule):
                others.append((try start.verbatim(), rule))
                continue
              }
              guard !read.contains(where: { $0.name == key.name }) else {
                throw reader.failure("two keys have the kid \(key.name)")
              }
              read.append(key)
            }
            keys = read
          default: try reader.skip()
          }
        }
        guard let keys, !keys.isEmpty else {
          throw reader.failure(others.first.map { "there are no usable keys: \($0.rule)" } ?? "there are no keys")
        }
        return (keys, others)
      }
    } catch {
      throw UnusableFiles("this is not a JSON Web Key Set: \(error.reason)")
    }
  }

  package subscript(name: String) -> TokenKey? { keys.first { $0.name == name } }

  package var names: [String] { keys.map(\.name) }

  /// For the log: which keys are used, and why others are not.
  var summary: String {
    let passed =
      others.isEmpty ? "" : "; \(others.count) ignored: \(Set(others.map(\.rule)).sorted().joined(separator: ", "))"
    return names.joined(separator: ", ") + passed
  }

  /// The first key that can sign.
  package var signer: TokenKey? { keys.first { $0.canSign } }

  /// - Parameter isFirst: sign with this key from now on.
  package mutating func add(_ key: TokenKey, isFirst: Bool = false) throws(UnusableFiles) {
    guard self[key.name] == nil else { throw UnusableFiles("there already is a key \(key.name)") }
    keys.insert(key, at: isFirst ? 0 : keys.count)
  }

  /// - Returns: whether the key was there.
  package mutating func remove(_ name: String) -> Bool {
    let count = keys.count
    keys.removeAll { $0.name == name }
    return keys.count < count
  }

  /// With private parts.
  package var text: [UInt8] { text(isPublic: false) }

  /// Without private parts.
  package var publicText: [UInt8] { text(isPublic: true) }

  private func text(isPublic: Bool) -> [UInt8] {
    JSONWriter.object { writer in
      writer.key("keys")
      writer.beginArray()
      for key in keys { key.write(to: &writer, isPublic: isPublic) }
      if !isPublic { for key in others { writer.verbatim(key.text) } }
      writer.endArray()
    }
  }
}

/// The key file, which may be replaced while the process runs.
package typealias TokenKeyFile = ReplaceableFiles<TokenKeySet>

extension TokenKeyFile {
  package convenience init(keySet path: String) throws(UnusableFiles) {
    try self.init([path]) { contents throws(UnusableFiles) in
      do throws(UnusableFiles) {
        return try TokenKeySet(contents[0])
      } catch {
        throw UnusableFiles("\(path) cannot be used: \(error)")
      }
    }
  }
}
