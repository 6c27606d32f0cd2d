import Logging
import NIOCore
import Synchronization

/// Counts the connections of each client address.
///
/// A trusted proxy's connections carry many clients' requests, and are not counted. In their place each request counts
/// for its client until it is answered, and each WebSocket until it closes.
final class AddressConnections: Sendable {
  /// One connection. It counts until this is released, so that no way out of a handshake can forget it.
  final class Place: Sendable {
    private let address: String
    private let owner: AddressConnections

    fileprivate init(of address: String, in owner: AddressConnections) {
      self.address = address
      self.owner = owner
    }

    deinit { owner.leave(address) }

    func keep(whileOpen channel: any Channel) {
      channel.closeFuture.whenComplete { _ in withExtendedLifetime(self) {} }
    }
  }

  private let limit: Int?
  private let metrics: GatewayMetrics
  private let logger: Logger
  private let counts = Mutex<[String: Int]>([:])
  private let logLimit = LogLimit()

  init(limit: Int?, metrics: GatewayMetrics, logger: Logger) {
    self.limit = limit
    self.metrics = metrics
    self.logger = logger
  }

  /// - Returns: nil if there is no limit, or no client.
  /// - Throws: `Problem.addressFull`.
  func enter(_ client: ClientAddress?) throws(Problem) -> Place? {
    guard let limit, let address = client?.rateLimitKey else { return nil }
    let isAdmitted = counts.withLock { counts in
      guard counts[address, default: 0] < limit else { return false }
      counts[address, default: 0] += 1
      return true
    }
    if isAdmitted { return Place(of: address, in: self) }
    metrics.refusedConnections.increment(.address)
    if logLimit.take() {
      logger.warning(
        """
        a connection was refused: its address has as many as --address-limits allows; if that is a proxy's address, \
        name it in --trusted-proxies
        """, metadata: ["address": "\(address)", "limit": "\(limit)"])
    }
    throw .addressFull
  }

  private func leave(_ address: String) {
    counts.withLock { counts in counts[address] = counts[address].flatMap { $0 > 1 ? $0 - 1 : nil } }
  }
}

extension Problem {
  static let addressFull = Problem(status: 429, code: "limit_exceeded", title: "This address has too many connections")
}
