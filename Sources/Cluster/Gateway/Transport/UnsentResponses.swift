import CoreMetrics
package import Hummingbird
import NIOCore
import Synchronization

/// Bounds the memory of responses that their clients have not read yet.
///
/// Limits for connections do not: a response may have megabytes, and HTTP/2 has a hundred on each connection. No request is
/// refused, because a response's size is only known when the work is done. Older responses are aborted instead.
package final class UnsentResponses: RouterMiddleware {
  /// A smaller response takes no more than its request may.
  private static let minBytes = 16 << 10

  private let budget: Mutex<ResponseBudget<any Channel>>
  private let metrics: GatewayMetrics
  private let isExempt: @Sendable (GatewayContext) -> Bool

  package init(hub: SessionHub, isExempt: @escaping @Sendable (GatewayContext) -> Bool) {
    budget = Mutex(ResponseBudget(maxBytes: hub.settings.unsentResponseBytes))
    metrics = hub.metrics
    self.isExempt = isExempt
  }

  package func handle(
    _ request: Request, context: GatewayContext, next: (Request, GatewayContext) async throws -> Response
  ) async throws -> Response {
    let response = try await next(request, context)
    guard let bytes = response.body.contentLength, bytes >= Self.minBytes, !isExempt(context) else { return response }
    let (channel, address) = (context.channel, context.rateLimitKey ?? "")
    try await channel.eventLoop.submit { self.track(bytes, on: channel, for: address) }.get()
    return response
  }

  private func track(_ bytes: Int, on channel: any Channel, for address: String) {
    guard channel.isActive else { return }
    let (id, evicted) = budget.withLock { $0.add(channel, bytes: bytes, for: address) }
    // A stream of HTTP/2 closes with its response.
    let sent = (channel as? RequestChannel)?.nextResponseSent() ?? channel.closeFuture
    sent.whenComplete { _ in self.budget.withLock { $0.remove(id, of: address) } }
    for channel in evicted {
      metrics.slowClients.increment()
      if let requests = channel as? RequestChannel { requests.abort() } else { channel.close(promise: nil) }
    }
  }
}

/// Decides which responses give way: the oldest of the address that holds the most, so that it hurts itself first.
struct ResponseBudget<Handle: Sendable> {
  private struct Share {
    var responses: [(id: Int, bytes: Int, handle: Handle)] = []
    var bytes = 0
  }

  private let maxBytes: Int
  private var shares: [String: Share] = [:]
  private var lastID = 0
  private(set) var bytes = 0

  init(maxBytes: Int) { self.maxBytes = maxBytes }

  /// The new response always stays, however large it is.
  mutating func add(_ handle: Handle, bytes added: Int, for address: String) -> (id: Int, evicted: [Handle]) {
    var evicted: [Handle] = []
    while bytes + added > maxBytes, let largest = shares.max(by: { $0.value.bytes < $1.value.bytes }) {
      let oldest = largest.value.responses[0]
      evicted.append(oldest.handle)
      remove(oldest.id, of: largest.key)
    }
    lastID += 1
    shares[address, default: Share()].responses.append((lastID, added, handle))
    shares[address]?.bytes += added
    bytes += added
    return (lastID, evicted)
  }

  mutating func remove(_ id: Int, of address: String) {
    guard let index = shares[address]?.responses.firstIndex(where: { $0.id == id }),
      var share = shares.removeValue(forKey: address)
    else { return }
    let freed = share.responses.remove(at: index).bytes
    share.bytes -= freed
    bytes -= freed
    if !share.responses.isEmpty { shares[address] = share }
  }
}
