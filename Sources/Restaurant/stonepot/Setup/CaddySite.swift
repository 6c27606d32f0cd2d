import ArgumentParser
import Foundation
import Server

/// What Caddy needs to serve a domain. The site has a file of its own, which the Caddyfile imports, so that other sites
/// stay as they are.
struct CaddySite {
  let name: HostName
  /// Whether Caddy's own authority signs the certificate.
  let isPrivate: Bool
  let httpsPort: Int
  let httpPort: Int

  static let usualPorts = (https: 443, http: 80)
  static let fileName = "stonepot.caddy"
  /// Where Debian's service keeps the certificate of its own authority.
  static let ownAuthority = "/var/lib/caddy/.local/share/caddy/pki/authorities/local/root.crt"
  /// The site's file while no domain is served. It stays, because the Caddyfile imports it.
  static let unused = "# Written by `stonepot setup`. Stonepot serves only the local network, without Caddy.\n"

  private static let importLine = "import \(fileName)"
  static let tokenHeader = "Sec-Websocket-Protocol"
  /// Caddy logs a failed request with its headers and query, in which WebSockets have their tokens.
  private static let logFilter = """
    log {
    \tformat filter {
    \t\twrap json
    \t\tfields {
    \t\t\trequest>headers>\(tokenHeader) delete
    \t\t\trequest>uri query {
    \t\t\t\tdelete token
    \t\t\t}
    \t\t}
    \t}
    }
    """
  private static let debianDefault = [":80 {", "root * /usr/share/caddy", "file_server", "}"]

  init(_ name: HostName, isPrivate: Bool, httpsPort: Int, httpPort: Int) throws {
    guard name.ip == nil else {
      throw ValidationError("\(name) is an address, and HTTPS needs a name. Without a name, choose the local network")
    }
    let isLocal = [".local", ".localhost", ".lan", ".internal", ".home.arpa"].contains { "\(name)".hasSuffix($0) }
    guard isPrivate || "\(name)".contains(".") && !isLocal else {
      throw ValidationError(
        "\(name) is not a name on the internet, so no public authority gives it a certificate. "
          + "Use a name like orders.example.com, the local network, or --private-certificate")
    }
    (self.name, self.isPrivate, self.httpsPort, self.httpPort) = (name, isPrivate, httpsPort, httpPort)
  }

  var url: String { "https://\(name)" + (httpsPort == Self.usualPorts.https ? "" : ":\(httpsPort)") }

  /// The site's file. By itself Caddy passes WebSockets and bodies of any size, and does not buffer streams of events.
  func text(serverPort: Int) -> String {
    """
    # Written by `stonepot setup`, which replaces changes.
    \(url) {
    \(isPrivate ? "\ttls internal\n\n" : "")\t# For operators, on the server's own address.
    \trespond /metrics* 404

    \t# Keeps the admin token's cluster routes off the internet.
    \t# The operators' page sends the code of its link, which the server checks.
    \t@withoutLink {
    \t\tpath /v1/cluster*
    \t\tnot header Authorization "Bearer spo_*"
    \t}
    \trespond @withoutLink 404

    \treverse_proxy 127.0.0.1:\(serverPort) {
    \t\t# A server in open mode refuses requests with this header.
    \t\theader_up Stonepot-Public 1
    \t\t# Requests wait while the server restarts.
    \t\tlb_try_duration 5s
    \t\ttransport http {
    \t\t\t# Less than the server's --http-idle, which is 75 s.
    \t\t\tkeepalive 60s
    \t\t}
    \t}
    }

    """
  }

  /// The Caddyfile that imports the site. One that has anything of the owner's only gets a line at its end.
  func caddyfile(from present: String?) throws -> String {
    let lines = Self.directives(in: present ?? "")
    let isOwn = lines.allSatisfy { line in
      line == Self.importLine || Self.directives(in: Self.logFilter).contains(line)
        || line.wholeMatch(of: /[{}]|https?_port [0-9]+|skip_install_trust/) != nil
    }
    guard let present, !isOwn, lines != Self.debianDefault else {
      if let present, lines == Self.directives(in: ownCaddyfile) { return present }
      return ownCaddyfile
    }
    guard httpPort == Self.usualPorts.http || lines.contains("http_port \(httpPort)") else {
      throw StartFailure(
        message: "--http-port would change the other sites in the Caddyfile. If you want that, "
          + "put `http_port \(httpPort)` into its global options")
    }
    if lines.contains(Self.importLine) { return present }
    return present + (present.hasSuffix("\n") ? "" : "\n") + "\n\(Self.importLine)\n"
  }

  private var ownCaddyfile: String {
    var options = Self.logFilter.split(separator: "\n").map(String.init)
    if httpPort != Self.usualPorts.http { options.append("http_port \(httpPort)") }
    if httpsPort != Self.usualPorts.https { options.append("https_port \(httpsPort)") }
    // Whom this machine trusts is for its owner to decide.
    if isPrivate { options.append("skip_install_trust") }
    let global = "{\n\(options.map { "\t\($0)\n" }.joined())}\n\n"
    return "# Written by `stonepot setup`. You may add other sites below.\n\(global)\(Self.importLine)\n"
  }

  /// The Caddyfile with the site in place of its import, to validate both before either is written.
  static func joining(_ caddyfile: String, _ site: String) -> String {
    caddyfile.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline)
      .map { directives(in: String($0)) == [importLine] ? site : String($0) }.joined(separator: "\n")
  }

  /// - Parameter configuration: the JSON that `caddy adapt` prints.
  func isServed(by configuration: String) -> Bool {
    configuration.lowercased().split(separator: #""host":["#).dropFirst().contains { rest in
      rest.prefix { $0 != "]" }.contains("\"\(name)\"")
    }
  }

  /// The lines without comments and surplus blanks.
  private static func directives(in text: String) -> [String] {
    text.split(whereSeparator: \.isNewline).map { line in
      line.split(whereSeparator: \.isWhitespace).prefix { !$0.hasPrefix("#") }.joined(separator: " ")
    }.filter { !$0.isEmpty }
  }
}
