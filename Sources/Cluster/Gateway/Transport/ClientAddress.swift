import Foundation
import NIOCore

/// The IP address of a client or a proxy.
struct ClientAddress: Sendable, Equatable {
  /// An IPv4 address is mapped, as on a dual-stack socket (RFC 4291 section 2.5.5.2).
  let bits: UInt128

  private static let mapped: UInt128 = 0xFFFF << 32
  /// `ffff:ffff:ffff:ffff:ffff:ffff:255.255.255.255`
  private static let maxBytes = 45

  /// Formatting a number takes longer than all else that an address needs.
  private static let decimals = (0...255).map { String($0) }

  private init(bits: UInt128) { self.bits = bits }

  /// Reads `192.0.2.7` or `2001:db8::7`. Nil for anything else, also with a zone or with zeros before a decimal number.
  init?(_ text: some Collection<UInt8>) {
    guard text.count <= Self.maxBytes, !text.contains(0) else { return nil }
    let isV6 = text.contains(UInt8(ascii: ":"))
    var bytes = [UInt8](repeating: 0, count: isV6 ? 16 : 4)
    guard inet_pton(isV6 ? AF_INET6 : AF_INET, String(decoding: text, as: UTF8.self), &bytes) == 1 else { return nil }
    bits = bytes.reduce(0) { $0 << 8 | UInt128($1) } | (isV6 ? 0 : Self.mapped)
  }

  /// Nil for a client without an address.
  init?(of socket: SocketAddress?) {
    if case .v4(let v4) = socket {
      self.init(bits: Self.mapped | UInt128(UInt32(bigEndian: v4.address.sin_addr.s_addr)))
    } else {
      self.init((socket?.ipAddress ?? "").utf8)
    }
  }

  var isV4: Bool { bits >> 32 == Self.mapped >> 32 }
  var isLoopback: Bool { isV4 ? UInt8(truncatingIfNeeded: bits >> 24) == 127 : bits == 1 }

  /// The key for limits by address: the IPv4 address, or the first 64 bits of the IPv6 address, which one household
  /// shares.
  var rateLimitKey: String {
    guard isV4 else {
      return [112, 96, 80, 64].map { String(UInt16(truncatingIfNeeded: bits >> $0), radix: 16) }.joined(separator: ":")
    }
    return [24, 16, 8, 0].map { Self.decimals[Int(UInt8(truncatingIfNeeded: bits >> $0))] }.joined(separator: ".")
  }
}
