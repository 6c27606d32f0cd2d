package import NIOCore
import NIOPosix

/// TCP proxies on the links of a cluster's processes, which cut and delay them without root.
package struct LinkProxies: Sendable {
  private let network: NIOLoopBoundBox<ProxyNetwork>

  package init() {
    let eventLoop = MultiThreadedEventLoopGroup.singleton.next()
    network = .makeBoxSendingValue(ProxyNetwork(on: eventLoop), eventLoop: eventLoop)
  }

  /// - Parameter address: where the process's peers connect, or where it connects to the store.
  package func listen(
    for link: NetworkLink, of name: String, at address: SocketAddress, target: SocketAddress
  ) async throws {
    try await onLoop { $0.listen(.init(link: .init(name: name, kind: link), address: address, target: target)) }.get()
  }

  package func cut(_ link: NetworkLink, of name: String) async throws {
    try await onLoop {
      $0.cuts.insert(.init(name: name, kind: link))
      $0.dropped[name] = 0
    }
  }

  package func mend(_ name: String) async throws {
    try await onLoop { network in
      network.cuts = network.cuts.filter { $0.name != name }
      for connection in network.connections.values { connection.advance() }
    }
  }

  package func delayStore(of name: String, seconds: Double) async throws {
    try await onLoop { $0.delays[.init(name: name, kind: .store)] = .ofSeconds(seconds) }
  }

  /// How many reads were held back since the process's last cut began.
  package func dropped(of name: String) async throws -> Int { try await onLoop { $0.dropped[name] ?? 0 } }

  /// The store's sessions whose process has closed them during a cut: how many there were, and how many are still open.
  func deadSessions() async throws -> (total: Int, open: Int) {
    try await onLoop { ($0.deadSessionCount, $0.connections.values.count(where: \.isDeadSession)) }
  }

  package func close() async throws { try await onLoop { $0.close() }.get() }

  private func onLoop<Value: Sendable>(_ body: @escaping @Sendable (ProxyNetwork) -> Value) async throws -> Value {
    try await network.eventLoop.submit { body(network.value) }.get()
  }
}
