import ArgumentParser
import Foundation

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
