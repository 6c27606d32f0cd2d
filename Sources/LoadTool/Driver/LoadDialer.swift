import NIOCore
import NIOPosix
import NIOSSL

/// The client of a connection.
protocol DialedClient: WebSocketReceiver {
  /// Nil if there is no connection.
  var handler: WebSocketChannelHandler<Self>? { get set }
  /// The participant that the client's token names, if the server asks for tokens.
  var participant: String { get }
}

extension DialedClient {
  /// For clients that only read.
  var participant: String { "onlooker" }
}

/// The settings that all connections to a server share.
struct LoadDialing: Sendable {
  let target: LoadTarget
  let address: SocketAddress
  private let tls: NIOSSLContext?

  /// Resolves names and reads files.
  ///
  /// - Parameter protocols: the ALPN protocols to offer over TLS.
  init(_ target: LoadTarget, protocols: [String] = ["http/1.1"]) async throws {
    self.target = target
    let found = try await NIOThreadPool.singleton.runIfActive {
      let address = try SocketAddress.makeAddressResolvingHost(target.host, port: target.port)
      guard target.isSecure else { return (address, nil as NIOSSLContext?) }
      var configuration = TLSConfiguration.makeClientConfiguration()
      if let path = target.authorityPath { configuration.trustRoots = .file(path) }
      configuration.applicationProtocols = protocols
      return (address, try NIOSSLContext(configuration: configuration))
    }
    (address, tls) = found
  }

  /// Must be the first handler of the channel's pipeline.
  func addTLS(to channel: any Channel) throws {
    guard let tls else { return }
    // TLS allows only names for server name indication, not IP addresses.
    let isName = (try? SocketAddress(ipAddress: target.host, port: 0)) == nil
    let handler = try NIOSSLClientHandler(context: tls, serverHostname: isName ? target.host : nil)
    try channel.pipeline.syncOperations.addHandler(handler)
  }

  /// - Parameter number: the connection's number. Connections take turns with the source addresses.
  func bootstrap(on eventLoop: any EventLoop, number: Int) throws -> ClientBootstrap {
    let bootstrap = ClientBootstrap(group: eventLoop)
      .connectTimeout(.seconds(10))
      .channelOption(.tcpOption(.tcp_nodelay), value: 1)
    guard target.sourceAddresses > 1 else { return bootstrap }
    return bootstrap.bind(
      to: try SocketAddress(ipAddress: "127.0.0.\(1 + number % target.sourceAddresses)", port: 0))
  }
}

/// Makes connections to a server. Use it on its event loop only.
final class LoadDialer {
  /// The tenant whom the rooms of loads name.
  static let usualTenant = "load"

  private let tenant: String
  private let dialing: LoadDialing
  private let dialect: LoadScenario.Dialect
  private let eventLoop: any EventLoop
  private var dialed = 0

  init(_ dialing: LoadDialing, dialect: LoadScenario.Dialect, tenant: String = usualTenant, eventLoop: any EventLoop) {
    self.tenant = tenant
    self.dialing = dialing
    self.dialect = dialect
    self.eventLoop = eventLoop
  }

  /// Connects to a room and requests the upgrade. Errors before there is a channel are reported to the client by
  /// `webSocketFailed`.
  ///
  /// - Parameters:
  ///   - query: further parameters, as `&name=value`. Dialect 2 only.
  ///   - token: one that the server has issued, instead of one of the target's.
  func connect<Client: DialedClient>(
    _ client: Client, to room: String, query: String = "", token: String? = nil,
    connected: @escaping (any Channel) -> Void
  ) {
    let target = dialing.target
    var path = target.path + room
    if dialect == .deltas { path += "?v=2" + query }
    if let token = token ?? target.tokens?.token(for: client.participant, in: room, of: tenant) {
      path += (dialect == .deltas ? "&" : "?") + "token=" + token
    }
    let request = UpgradeExchange.request(host: target.host, port: target.port, path: path)
    let bound = NIOLoopBound(client, eventLoop: eventLoop)
    defer { dialed += 1 }
    do {
      try dialing.bootstrap(on: eventLoop, number: dialed)
        .channelInitializer { [dialing] channel in
          channel.eventLoop.makeCompletedFuture {
            let handler = WebSocketChannelHandler(request: request, maxMessageBytes: 16 << 20, receiver: bound.value)
            bound.value.handler = handler
            try dialing.addTLS(to: channel)
            try channel.pipeline.syncOperations.addHandler(handler)
          }
        }
        .connect(to: dialing.address).assumeIsolated().whenComplete { result in
          switch result {
          case .success(let channel): connected(channel)
          case .failure(let error): client.webSocketFailed(error)
          }
        }
    } catch {
      client.webSocketFailed(error)
    }
  }
}
