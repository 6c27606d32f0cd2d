import ArgumentParser
import Foundation
import Gateway
import Link
package import Membership

/// Parses and normalizes single settings. Values that could never match are refused, with the option's name.
package enum SettingForms {
  package static func listenAddress(_ text: String) throws -> PeerAddress {
    let colon = text.lastIndex(of: ":") ?? text.endIndex
    // An IPv6 address may have no brackets here.
    let isBare = !text.hasPrefix("[") && text[..<colon].contains(":")
    guard let address = PeerAddress((isBare ? "[\(text[..<colon])]\(text[colon...])" : text).lowercased()),
      address.host.wholeMatch(of: /[a-z0-9._:%-]+/) != nil
    else {
      throw ValidationError(
        "--listen must be host:port, like 127.0.0.1:1999, or 0.0.0.0:1999 for all addresses; \(text) is not")
    }
    return address
  }

  /// Origins in the form that browsers send (RFC 6454 section 6.2): lowercase, without path or default port.
  ///
  /// - Returns: an empty set if any origin is allowed.
  static func origins(_ texts: [String]) throws -> Set<String> {
    let origins = Set(try texts.filter { $0 != "*" }.map(origin))
    return texts.contains("*") ? [] : origins
  }

  static func proxies(_ texts: [String]) throws -> TrustedProxies {
    TrustedProxies(
      try texts.map { text in
        guard let network = TrustedProxies.Network(text) else {
          throw ValidationError(
            "--trusted-proxies has \(text): write each as an address, like 10.0.0.7 or ::1, or as the first address of "
              + "a range and its bits, like 10.0.0.0/8")
        }
        return network
      })
  }

  private static func origin(_ text: String) throws -> String {
    let lowercased = text.lowercased()
    // Sent by pages without an origin, and by files.
    if ["null", "file://"].contains(lowercased) { return lowercased }
    let form = /([a-z][a-z0-9+.-]*):\/\/([a-z0-9._-]+|\[[0-9a-f:.]+\])(?::([0-9]{1,5}))?\/?/
    guard let parts = lowercased.wholeMatch(of: form)?.output else {
      throw ValidationError(
        "--origins has \(text), which no browser sends: write each as https://app.example.com, or * alone for any")
    }
    let scheme = ["ws": "http", "wss": "https"][parts.1] ?? String(parts.1)
    let port = parts.3.flatMap { Int($0) }
    let isDefault = port == nil || port == ["http": 80, "https": 443][scheme]
    return "\(scheme)://\(parts.2)" + (isDefault ? "" : ":\(port ?? 0)")
  }

  /// The base URL for clients' WebSockets.
  package static func publicURL(_ text: String) throws -> String {
    guard let parts = text.wholeMatch(of: /(?i)(http|ws)(s?):\/\/([A-Za-z0-9.:\[\]_-]+)\/?/)?.output else {
      throw ValidationError("--public-url must be like wss://app.example.com, without a path; \(text) is not")
    }
    let url = "ws\(parts.2)://\(parts.3)".lowercased()
    // Without the default port, as browsers write it.
    let ownPort = parts.2.isEmpty ? ":80" : ":443"
    return url.hasSuffix(ownPort) ? String(url.dropLast(ownPort.count)) : url
  }

}
