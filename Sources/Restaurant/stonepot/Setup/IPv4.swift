import Outgoing

/// An address in its usual spelling: four numbers without leading zeros.
struct IPv4: Equatable {
  private let bytes: [UInt8]

  init?(_ text: String) {
    let parts = text.split(separator: ".", omittingEmptySubsequences: false)
    bytes = parts.compactMap { part in UInt8(part).flatMap { "\($0)" == part ? $0 : nil } }
    guard parts.count == 4, bytes.count == 4 else { return nil }
  }

  var isLoopback: Bool { bytes[0] == 127 }

  /// RFC 1918.
  var isPrivate: Bool {
    bytes[0] == 10 || bytes[0] == 172 && (16...31).contains(bytes[1]) || bytes[0] == 192 && bytes[1] == 168
  }

  /// Whether the internet may reach it. Reserved ranges count, so that plain HTTP is refused in doubt; link-local
  /// addresses do not, because no router forwards them.
  var isPublic: Bool { AddressKind(bytes) != .local && !bytes.starts(with: [169, 254]) }
}
