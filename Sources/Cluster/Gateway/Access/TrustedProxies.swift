/// The proxies whose `X-Forwarded-For` is believed.
///
/// Each proxy appends the address that it got the request from, and the client may have written anything before that.
/// So the list is read from the right, and only as long as the entry's writer is trusted.
package struct TrustedProxies: Sendable {
  /// An address, or all with the same first bits (RFC 4632 section 3.1, RFC 4291 section 2.3).
  package struct Network: Sendable {
    private let first: ClientAddress
    /// The number of bits at the end that may differ.
    private let freeBits: Int

    /// Reads `10.0.0.7`, `10.0.0.0/8` or `fd00::/8`. Nil for `10.0.0.7/8`, which may mean either.
    package init?(_ text: String) {
      let parts = text.utf8.split(separator: UInt8(ascii: "/"), omittingEmptySubsequences: false)
      guard parts.count <= 2, let first = ClientAddress(parts[0]) else { return nil }
      let width = parts[0].contains(UInt8(ascii: ":")) ? 128 : 32
      guard let length = parts.count == 2 ? number(parts[1]) : width, length <= width,
        first.bits.trailingZeroBitCount >= width - length
      else { return nil }
      self.first = first
      freeBits = width - length
    }

    func contains(_ address: ClientAddress) -> Bool {
      address.isV4 == first.isV4 && address.bits >> freeBits == first.bits >> freeBits
    }

    /// Whether it has all addresses of IPv4 or IPv6.
    package var isEverybody: Bool { freeBits == (first.isV4 ? 32 : 128) }
  }

  package let networks: [Network]

  package init(_ networks: [Network] = []) { self.networks = networks }

  package var isEmpty: Bool { networks.isEmpty }

  func contains(_ address: ClientAddress) -> Bool { networks.contains { $0.contains(address) } }

  /// The client that a trusted proxy names.
  ///
  /// - Parameters:
  ///   - peer: the other end of the connection.
  ///   - lines: the values of `X-Forwarded-For`, in the request's order.
  /// - Returns: the last address that is not a trusted proxy's. If there is none, or something else stands in its place,
  ///   the first proxy after that. Nil if that is `peer`, or if `peer` is not trusted.
  func client(behind peer: ClientAddress?, forwardedFor lines: @autoclosure () -> [String]) -> ClientAddress? {
    guard let peer, contains(peer) else { return nil }
    var client: ClientAddress?
    for line in lines().reversed() {
      for entry in Array(line.utf8).split(separator: UInt8(ascii: ",")).reversed() {
        let words = entry.split { $0 == UInt8(ascii: " ") || $0 == UInt8(ascii: "\t") }
        // RFC 9110 section 5.6.1.2: empty elements of a list are ignored.
        guard let word = words.first else { continue }
        guard words.count == 1, let address = Self.address(word) else { return client }
        guard contains(address) else { return address }
        client = address
      }
    }
    return client
  }

  /// Some proxies add the port: `192.0.2.7:4711`, `[2001:db8::7]:4711`.
  private static func address(_ word: ArraySlice<UInt8>) -> ClientAddress? {
    if let address = ClientAddress(word) { return address }
    var host = word
    if let colon = word.lastIndex(of: UInt8(ascii: ":")), number(word[(colon + 1)...]) != nil { host = word[..<colon] }
    if host.first == UInt8(ascii: "["), host.last == UInt8(ascii: "]") {
      return ClientAddress(host.dropFirst().dropLast())
    }
    return host.contains(UInt8(ascii: ":")) ? nil : ClientAddress(host)
  }
}

/// One to five decimal digits.
private func number(_ text: some Collection<UInt8>) -> Int? {
  let digits = UInt8(ascii: "0")...UInt8(ascii: "9")
  guard (1...5).contains(text.count), text.allSatisfy(digits.contains) else { return nil }
  return text.reduce(0) { $0 * 10 + Int($1 - digits.lowerBound) }
}
