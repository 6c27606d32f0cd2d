import NIOCore
import NIOPosix

/// One connection through a proxy. All calls must be on its network's event loop.
///
/// During a cut it behaves like a network that loses all packets: data waits, as if TCP sent it again later, and neither
/// end hears that the other has closed. A process that gives up a session of the store meanwhile leaves it dead: the
/// server learns of that only when it sends something.
final class ProxyConnection {
  /// For each direction. Beyond it nothing is read.
  private static let maxHeldBytes = 4 << 20

  private let route: ProxyNetwork.Route
  private let network: ProxyNetwork
  private let (client, server) = (End(), End())
  /// Between peers also that of the client, once its hello is read.
  private var links: [ProxyNetwork.Link]
  private var hasDialed = false
  private var isClosing = false
  private(set) var isDeadSession = false

  init(_ route: ProxyNetwork.Route, in network: ProxyNetwork) {
    (self.route, self.network, links) = (route, network, [route.link])
  }

  var channels: [any Channel] { [client.channel, server.channel].compactMap(\.self) }

  func accept(_ channel: any Channel) throws {
    try client.attach(channel, to: self)
    network.connections[ObjectIdentifier(self)] = self
  }

  /// Does whatever the faults allow now.
  func advance() {
    guard !isClosing else { return }
    defer { for end in [client, server] { end.isReading = end.heldBytes < Self.maxHeldBytes } }
    if client.isClosed, !hasDialed || server.isClosed { return close() }
    guard network.cuts.isDisjoint(with: links) else {
      if route.link.kind == .store, client.isClosed, !isDeadSession {
        isDeadSession = true
        network.deadSessionCount += 1
      }
      return
    }
    if isDeadSession { return server.held.isEmpty ? () : close() }
    guard hasDialed else { return route.link.kind == .store || links.count == 2 ? dial() : () }
    client.forward(to: server)
    server.forward(to: client)
    if client.isDrained || server.isDrained { close() }
  }

  private func received(_ data: ByteBuffer, at end: End) {
    guard !isClosing else { return }
    let delay = end === server ? network.delays[route.link] ?? .zero : .zero
    end.held.append((.now() + delay, data))
    end.heldBytes += data.readableBytes
    if delay > .zero { network.eventLoop.assumeIsolated().scheduleTask(in: delay) { self.advance() } }
    if route.link.kind == .peers, links.count == 1,
      let name = Self.sender(ofHello: end.held.flatMap(\.data.readableBytesView)[...])
    {
      links.append(.init(name: name, kind: .peers))
    }
    for link in links where network.cuts.contains(link) { network.dropped[link.name, default: 0] += 1 }
    advance()
  }

  private func dial() {
    hasDialed = true
    let bound = NIOLoopBound(self, eventLoop: network.eventLoop)
    ClientBootstrap(group: network.eventLoop)
      .channelInitializer { channel in
        channel.eventLoop.makeCompletedFuture { try bound.value.server.attach(channel, to: bound.value) }
      }
      .connect(to: route.target).assumeIsolated().whenComplete { [self] result in
        if case .failure = result { server.isClosed = true }
        advance()
      }
  }

  private func close() {
    isClosing = true
    network.connections[ObjectIdentifier(self)] = nil
    server.close()
    guard route.link.kind == .peers, server.isClosed else { return client.close() }
    network.refuseIfDown(route).assumeIsolated().whenComplete { _ in self.client.close() }
  }

  /// The name in the first frame of docs/internals/peer-protocol.md; nil until it is complete.
  static func sender(ofHello frame: ArraySlice<UInt8>) -> String? {
    var rest = frame.dropFirst(5)
    func number() -> Int? {
      guard let last = rest.prefix(8).firstIndex(where: { $0 < 0x80 }) else { return nil }
      defer { rest = rest[(last + 1)...] }
      return rest[...last].reversed().reduce(0) { $0 << 7 | Int($1 & 0x7F) }
    }
    func text() -> String? {
      guard let count = number(), count <= rest.count else { return nil }
      defer { rest = rest.dropFirst(count) }
      return String(decoding: rest.prefix(count), as: UTF8.self)
    }
    // The magic, two versions, the cluster, its slots, and the member's id come first.
    guard text() != nil, number() != nil, number() != nil, text() != nil, number() != nil, text() != nil else {
      return nil
    }
    return text()
  }

  private final class End: ChannelInboundHandler {
    typealias InboundIn = ByteBuffer

    private(set) var channel: (any Channel)?
    private weak var connection: ProxyConnection?
    /// What was read here and not yet written to the other end.
    var held: [(due: NIODeadline, data: ByteBuffer)] = []
    var heldBytes = 0
    var isClosed = false
    var isReading = true {
      didSet { if isReading != oldValue { _ = channel?.setOption(.autoRead, value: isReading) } }
    }

    var isDrained: Bool { isClosed && held.isEmpty }

    func attach(_ channel: any Channel, to connection: ProxyConnection) throws {
      (self.channel, self.connection) = (channel, connection)
      try channel.pipeline.syncOperations.addHandler(self)
    }

    func forward(to other: End) {
      guard !held.isEmpty, let channel = other.channel, channel.isActive, channel.isWritable else { return }
      let now = NIODeadline.now()
      var data = ByteBuffer()
      let count = held.prefix { $0.due <= now }.count
      for piece in held.prefix(count) { data.writeImmutableBuffer(piece.data) }
      held.removeFirst(count)
      heldBytes -= data.readableBytes
      if count > 0 { channel.writeAndFlush(data, promise: nil) }
    }

    /// After what was written.
    func close() { channel?.writeAndFlush(ByteBuffer()).whenComplete { [channel] _ in channel?.close(promise: nil) } }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
      connection?.received(unwrapInboundIn(data), at: self)
    }

    func channelWritabilityChanged(context: ChannelHandlerContext) { connection?.advance() }

    func channelInactive(context: ChannelHandlerContext) {
      isClosed = true
      connection?.advance()
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) { context.close(promise: nil) }
  }
}
