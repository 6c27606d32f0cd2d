import ArgumentParser
import Foundation
import Gateway
import Link
import Membership
import Ordering
import RecordTypes

/// Parses and normalizes single settings. Values that could never match are refused, with the option's name.
enum SettingForms {
  static func listenAddress(_ text: String) throws -> PeerAddress {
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

  /// `stripe=http://127.0.0.1:8420`
  static func paymentServers(_ texts: [String]) throws -> [String: String] {
    var servers: [String: String] = [:]
    for text in texts {
      let parts = text.split(separator: "=", maxSplits: 1).map(String.init)
      guard parts.count == 2, PaymentWay(rawValue: parts[0])?.method?.hasProvider == true, parts[1].contains("://")
      else {
        throw ValidationError("--payment-servers has \(text): write each as stripe=http://127.0.0.1:8420")
      }
      servers[parts[0]] = parts[1].hasSuffix("/") ? String(parts[1].dropLast()) : parts[1]
    }
    return servers
  }

  private static func origin(_ text: String) throws -> String {
    let lowercased = text.lowercased()
    // Sent by pages without an origin, and by files.
    if ["null", "file://"].contains(lowercased) { return lowercased }
    let form = /([a-z][a-z0-9+.-]*):\/\/([a-z0-9._-]+|\[[0-9a-f:.]+\])(?::([0-9]{1,5}))?\/?/
    guard let parts = lowercased.wholeMatch(of: form)?.output else {
      throw ValidationError(
        "--origins has \(text), which no browser sends: write each as https://order.example.com, or * alone for any")
    }
    let scheme = ["ws": "http", "wss": "https"][parts.1] ?? String(parts.1)
    let port = parts.3.flatMap { Int($0) }
    let isDefault = port == nil || port == ["http": 80, "https": 443][scheme]
    return "\(scheme)://\(parts.2)" + (isDefault ? "" : ":\(port ?? 0)")
  }

  /// The base URL for clients' WebSockets.
  static func publicURL(_ text: String) throws -> String {
    guard let parts = text.wholeMatch(of: /(?i)(http|ws)(s?):\/\/([A-Za-z0-9.:\[\]_-]+)\/?/)?.output else {
      throw ValidationError("--public-url must be like wss://orders.example.com, without a path; \(text) is not")
    }
    let url = "ws\(parts.2)://\(parts.3)".lowercased()
    // Without the default port, as browsers write it.
    let ownPort = parts.2.isEmpty ? ":80" : ":443"
    return url.hasSuffix(ownPort) ? String(url.dropLast(ownPort.count)) : url
  }

  /// - Parameter folder: its files replace those of the built-in order page.
  static func page(_ folder: String) throws -> OrderPage {
    do throws(OrderPage.Unusable) {
      return try OrderPage(replacedBy: URL(filePath: folder))
    } catch {
      throw ValidationError("--page cannot be used: \(error)")
    }
  }

  static func currency(_ text: String) throws -> Currency {
    let parts = text.split(separator: "/")
    guard parts.count == 2, parts[0].count == 3, parts[0].allSatisfy({ $0.isASCII && $0.isUppercase }),
      let digits = Int(parts[1]), (0...4).contains(digits)
    else { throw ValidationError("--currency must be a code and its number of decimals, like INR/2") }
    return Currency(code: String(parts[0]), minorDigits: digits)
  }
}
