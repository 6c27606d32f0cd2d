import NIOCore

/// Follows a restaurant's stream of events. When the stream ends, it continues at the next gateway after its last
/// event. All calls must be on one event loop.
final class OrderDesk {
  private let number: Int
  private let restaurant: Int
  private let tenant: String
  private let gateways: OrderGateways
  private let board: OrderBoard
  private var stream = ServerSentEvents()
  private var gateway: Int
  private var attempts = 0
  /// Whether a stream has begun. The desk misses nothing from then on.
  private(set) var hasOpened = false
  private(set) var lastFailure = "no answer"

  init(_ number: Int, of restaurant: Int, tenant: String, gateways: OrderGateways, board: OrderBoard) {
    self.number = number
    self.restaurant = restaurant
    self.tenant = tenant
    self.gateways = gateways
    self.board = board
    gateway = restaurant + number
  }

  func follow() {
    guard !gateways.isClosed else { return }
    stream = ServerSentEvents(lastID: stream.lastID)
    var request = WebRequest("GET", "/v1/tenants/\(tenant)/events" + (attempts == 0 ? "?affinity=\(tenant)" : ""))
    if let key = gateways.key { request.headers.append(("authorization", "Bearer \(key)")) }
    if let id = stream.lastID { request.headers.append(("last-event-id", id)) }
    gateways.client(gateway).send(request, reader: read).assumeIsolated().whenComplete { [self] result in
      guard !gateways.isClosed else { return }
      lastFailure = "\(result.map(\.inShort))"
      board.retried("stream " + OrderGateways.reason(of: result))
      gateway += 1
      gateways.again(after: attempts, follow)
      attempts += 1
    }
  }

  private func read(_ piece: ByteBuffer) throws {
    for event in try stream.read(piece.readableBytesView) {
      if event.name == "stream.opened" {
        (hasOpened, attempts) = (true, 0)
        let hasGap = event.data.withUnsafeBytes { JSONMembers.value(at: "hasGap", in: $0)?.equals("true") }
        if hasGap == true { board.history.gaps += 1 }
      } else {
        board.desk(number, of: restaurant, got: event.data)
      }
    }
  }
}
