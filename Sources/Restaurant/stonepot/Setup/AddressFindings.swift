/// What was seen of an address that does not lead to this server, and the likely cause.
struct AddressFindings {
  enum Answer {
    case ours
    /// From another server.
    case stranger
    /// Without a valid certificate.
    case untrusted
    case closed
  }

  enum Cause {
    case unresolved, elsewhere, caddyAbsent, portTaken, portClosed, noCertificate, notForwarded, noLoopBack
  }

  /// The addresses of the name.
  let resolved: [String]
  /// The answer at those.
  let outside: Answer
  /// The answer of this machine's Caddy.
  let direct: Answer
  let network: MachineNetwork

  var cause: Cause {
    if resolved.isEmpty { return .unresolved }
    if direct == .closed { return .caddyAbsent }
    if direct == .stranger { return .portTaken }
    if resolved.contains(where: network.has) {
      if outside == .stranger { return .elsewhere }
      return direct == .ours ? .portClosed : .noCertificate
    }
    if outside == .stranger || !network.publicAddresses.isEmpty { return .elsewhere }
    // Behind a router. A public authority has reached this machine from outside before it gave the certificate.
    return direct == .ours ? .noLoopBack : .notForwarded
  }

  /// - Parameter site: nil in the local network.
  func explanation(of url: String, _ site: CaddySite?) -> String {
    let reason = site.map(reason) ?? localReason
    return """
      \(url) does not answer as this server.

      \(reason)

      The settings are in place. Run this command again when you have fixed that. If the address opens on your \
      phone, add --skip-check to get your link.
      """
  }

  static func unresolved(_ name: HostName, _ network: MachineNetwork) -> String {
    let target = network.publicAddresses.first ?? "the public address of your router or hosted machine"
    return """
      The name \(name) leads nowhere. Check its spelling. Where you bought the domain, add a record of type A for \
      it, with \(target). That can take an hour to become known.
      """
  }

  private var localReason: String {
    resolved.contains(where: network.has)
      ? "A firewall on this machine probably closes the port. Open it."
      : "That is not an address of this machine. `hostname -I` lists them; name one with --address."
  }

  private func reason(_ site: CaddySite) -> String {
    let addresses = resolved.prefix(4).joined(separator: ", ")
    let ports = "\(site.httpPort) and \(site.httpsPort)"
    let log = "`sudo journalctl -u caddy -n 30`"
    switch cause {
    case .unresolved: return Self.unresolved(site.name, network)
    case .caddyAbsent: return "Caddy does not listen on port \(site.httpsPort). \(log) says why."
    case .portTaken:
      return "Another web server or site has port \(site.httpsPort) of this machine. `sudo ss -ltnp` names it."
    case .portClosed: return "Port \(site.httpsPort) of \(addresses) is closed. Open it in the firewall."
    case .elsewhere:
      let own = network.publicAddresses.first.map { ", which is \($0)" } ?? ""
      return """
        \(site.name) leads to \(addresses), and that seems to be another machine. Where you bought the domain, \
        change its records of type A and AAAA to this machine's public address\(own).
        """
    case .noCertificate where site.isPrivate, .notForwarded where site.isPrivate:
      return "The certificate is not signed by the authority that was expected. Name its file with --authority."
    case .noCertificate:
      return """
        Caddy has no certificate yet. For that, ports \(ports) must be open to the internet: look at the firewall, \
        also your hosting provider's. \(log) has the authority's answer.
        """
    case .notForwarded:
      return """
        Caddy has no certificate yet, so the internet probably does not reach this machine. \(site.name) leads to \
        \(addresses). Check that this is the public address of your router or hosted machine, and that ports \(ports) \
        are open and forwarded to this machine. \(log) has the authority's answer.
        """
    case .noLoopBack:
      return """
        Caddy has its certificate, but this machine does not reach itself at \(addresses). Many routers cannot do that. \
        Try the address on a phone with Wi-Fi switched off. For phones in your Wi-Fi, switch on "NAT loopback" in the \
        router. If the phone fails too, check that the name leads to your router, and port \(site.httpsPort) from \
        there to this machine.
        """
    }
  }
}
