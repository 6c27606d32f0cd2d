import ArgumentParser
import Foundation

/// From where guests reach the server.
enum Reach {
  case domain(CaddySite)
  /// With this machine's address there, if the owner has named it.
  case localNetwork(HostName?)
}

/// A DNS name or an IPv4 address. It has only `a-z 0-9 . -`, so it is one word in a Caddyfile, a URL and a terminal.
struct HostName: Equatable, CustomStringConvertible {
  let description: String

  /// Also takes a name as it is copied from a browser: `https://Orders.Example.com/`.
  init(_ typed: String) throws {
    guard typed.utf8.allSatisfy({ $0 < 0x80 }) else {
      throw ValidationError("Write a name with other letters than a to z as your registrar shows it, with xn--")
    }
    var name = Substring(typed.trimmingCharacters(in: .whitespaces).lowercased())
    for scheme in ["https://", "http://"] where name.hasPrefix(scheme) { name = name.dropFirst(scheme.count) }
    for end in ["/", "."] where name.hasSuffix(end) { name = name.dropLast() }
    let labels = name.split(separator: ".", omittingEmptySubsequences: false)
    let isNumeric = labels.last?.allSatisfy(\.isNumber) == true
    guard name.count <= 253, labels.allSatisfy({ $0.wholeMatch(of: /[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?/) != nil }),
      !isNumeric || IPv4(String(name)) != nil
    else {
      throw ValidationError(
        "\(String(typed.prefix(80)).debugDescription) is not a name like orders.example.com. "
          + "It may have letters, digits, hyphens and dots, and no port or path")
    }
    description = String(name)
  }

  var ip: IPv4? { IPv4(description) }
}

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

  /// Also not link-local, and not of the range that carriers and VPNs share (RFC 6598).
  var isPublic: Bool {
    !(isLoopback || isPrivate || bytes[0] == 169 && bytes[1] == 254 || bytes[0] == 100 && (64...127).contains(bytes[1]))
  }
}
