import Foundation
import NIOCore
import NIOPosix
import Outgoing
import Server

/// Asks for the server at its public address, as a guest's phone will.
///
/// It compares the ids of processes and sends no credential, because the name may lead to somebody else.
struct AddressCheck {
  let url: String
  /// Nil in the local network.
  let site: CaddySite?
  /// A PEM file with an authority besides the system's.
  let authority: String?
  /// The id of this machine's server.
  let process: String

  /// How long trouble is given to pass, if it does not usually pass by itself.
  private static let shortWait = Duration.seconds(5)

  /// - Returns: no addresses if the name is unknown.
  static func resolve(_ name: String) async throws -> [String] {
    do {
      return try await NIOThreadPool.singleton.runIfActive { try HostLookup.addresses(of: name, port: 0) }
        .compactMap(\.ipAddress)
    } catch is AttemptFailure {
      return []
    }
  }

  /// Waits until the address answers.
  ///
  /// - Throws: `StartFailure` with the likely cause.
  func run(in network: MachineNetwork, atMost limit: Duration) async throws {
    let start = ContinuousClock.now
    var isWaiting = false
    while true {
      let direct = site == nil ? .ours : try await probe(directly: true)
      let outside = try await probe(directly: false)
      if outside == .ours { return }
      let mayPass = direct != .ours && direct != .stranger && outside != .stranger
      if ContinuousClock.now - start >= (mayPass ? limit : min(limit, Self.shortWait)) {
        let resolved = try await Self.resolve(try OutgoingURL(parsing: url).host)
        let findings = AddressFindings(resolved: resolved, outside: outside, direct: direct, network: network)
        throw StartFailure(message: findings.explanation(of: url, site))
      }
      if mayPass, !isWaiting { say("Waiting for the certificate, up to \(limit.components.seconds) seconds…") }
      isWaiting = isWaiting || mayPass
      try await Task.sleep(for: .milliseconds(500))
    }
  }

  /// - Parameter directly: ask this machine's Caddy, wherever the name leads.
  func probe(directly: Bool) async throws -> AddressFindings.Answer {
    var settings = OutgoingSettings()
    settings.attemptLimit = .seconds(12)
    // Caddy creates its authority when it first needs it.
    if let authority, access(authority, R_OK) == 0 { settings.authority = authority }
    let client = try OutgoingClient(settings: settings, group: MultiThreadedEventLoopGroup.singleton) { host, port in
      if directly { return [try SocketAddress(ipAddress: "127.0.0.1", port: port)] }
      return try HostLookup.addresses(of: host, port: port)
    }
    let request = OutgoingRequest(.get, try OutgoingURL(parsing: url + ProcessAnswer.path), headers: [])
    switch await client.send(request, isTrusted: true) {
    case .success(let answer):
      let isOurs = answer.status == 200 && String(decoding: answer.body, as: UTF8.self).contains("\"\(process)\"")
      return isOurs ? .ours : .stranger
    case .failure(.untrusted): return .untrusted
    case .failure(.malformed): return .stranger
    case .failure: return .closed
    }
  }
}
