import Foundation
import NIOCore

/// A guest's place in a room: the answer to `POST /v1/guests`.
struct GuestSeat: Decodable, Sendable {
  let sessionId: String
  let participantId: String
  let roomUrl: String
  let invitation: Invitation?

  struct Invitation: Decodable, Sendable {
    let id: String
    let url: String

    var code: String { url.split(separator: "#").last.map(String.init) ?? "" }
  }

  /// Nil in open mode.
  var token: String? { URLComponents(string: roomUrl)?.queryItems?.first { $0.name == "token" }?.value }
}

/// A guest's WebSocket. It stays open until the guest leaves: if it is lost, the guest connects to the next gateway and
/// repeats the operation that has no answer. All calls must be on one event loop.
final class OrderGuest: DialedClient {
  private struct Operation {
    let number: Int
    let type: String
    let data: String
    /// The last position that the guest had seen when it first sent the operation.
    var after: Int?
    let answer: EventLoopPromise<Void>
  }

  private static let nobody = ParticipantNames(prefix: "")

  let seat: GuestSeat
  let token: String?
  private let tenant: String
  var handler: WebSocketChannelHandler<OrderGuest>?
  private(set) var gateway: Int
  private let gateways: OrderGateways
  private let board: OrderBoard
  private var pending: Operation?
  private var made = 0
  private var attempts = 0
  /// Nil until the present connection has brought the room's state.
  private var position: Int?
  private var lastTrouble = "no answer"
  private var ending: OrderFailure?
  /// Not nil while the guest waits for its food.
  private var waiting: EventLoopPromise<Void>?
  /// Whether the last `progress` had no data, so that the guest must poll.
  private var isProgressUnavailable = false
  private var isPolling = false

  init(_ seat: GuestSeat, tenant: String, gateway: Int, gateways: OrderGateways, board: OrderBoard) {
    self.seat = seat
    self.tenant = tenant
    self.gateway = gateway
    self.gateways = gateways
    self.board = board
    token = seat.token
    connect()
  }

  /// - Returns: completed by the room's ack. The next operation must wait for that.
  func perform(_ type: String, _ data: String) -> EventLoopFuture<Void> {
    if let ending { return board.eventLoop.makeFailedFuture(ending) }
    made += 1
    let operation = Operation(number: made, type: type, data: data, answer: board.eventLoop.makePromise())
    pending = operation
    send()
    return operation.answer.futureResult
  }

  /// Asks to be told what becomes of the order.
  ///
  /// - Returns: completed when the guest has heard that it is served, or that its gateway is too old to tell.
  func waitForFood() -> EventLoopFuture<Void> {
    if let ending { return board.eventLoop.makeFailedFuture(ending) }
    let promise = board.eventLoop.makePromise(of: Void.self)
    waiting = promise
    send()
    return promise.futureResult
  }

  func leave() { end(.gaveUp("\(pending?.type ?? "a guest's progress") in room \(seat.sessionId): \(lastTrouble)")) }

  private func end(_ failure: OrderFailure) {
    guard ending == nil else { return }
    ending = failure
    handler?.disconnect()
    handler = nil
    pending.take()?.answer.fail(failure)
    waiting.take()?.fail(failure)
  }

  private func connect() {
    guard ending == nil else { return }
    gateway = gateways.firstReady(from: gateway)
    let dialer = gateways.dialers[gateway % gateways.dialers.count]
    dialer.connect(self, to: seat.sessionId, query: attempts == 0 ? "&affinity=\(tenant)" : "", token: token) {
      channel in
      if self.ending != nil { channel.close(promise: nil) }
    }
  }

  private func comeBack(because reason: String) {
    (handler, position) = (nil, nil)
    guard ending == nil else { return }
    lastTrouble = reason
    board.retried("socket " + reason)
    gateway += 1
    gateways.again(after: attempts, connect)
    attempts += 1
  }

  private func send() {
    guard let position else { return }
    if waiting != nil { write(#"{"type":"follow","participantId":"\#(seat.participantId)"}"#) }
    guard let operation = pending else { return }
    let after = operation.after ?? position
    pending?.after = after
    let sender = #""participantId":"\#(seat.participantId)","participantName":"Guest""#
    let text =
      #"{"type":"\#(operation.type)",\#(sender),"opId":"\#(operation.number)","after":\#(after),"data":\#(operation.data)}"#
    write(text)
  }

  private func write(_ text: String) { handler?.send(ClientFrameEncoder().encode(.text, payload: text.utf8)) }

  func webSocketOpened(_ response: UpgradeResponse) {}

  func webSocketFailed(_ error: any Error) {
    guard case WebSocketClientError.refused(let upgrade) = error else { return comeBack(because: "failed") }
    let response = WebResponse(status: upgrade.status, body: Array(upgrade.body.utf8))
    guard response.isWorthRetrying else {
      return end(.refused("room \(seat.sessionId): \(response.inShort)", code: response.code))
    }
    comeBack(because: OrderGateways.reason(of: .success(response)))
  }

  func webSocketClosed(_ closure: WebSocketClosure) { comeBack(because: "closed \(closure.code ?? 0)") }

  func webSocketReceived(_ event: WebSocketDecoder.Event) {
    guard ending == nil, case .text(let payload) = event else { return }
    var text: String { String(String(buffer: payload).prefix(300)) }
    guard let reply = payload.withUnsafeReadableBytes({ DrillReply(scanning: $0, names: Self.nobody) }) else {
      return end(.unreadable(text))
    }
    switch reply.kind {
    case .state(let head):
      let isFirst = position == nil
      (position, attempts) = (head, 0)
      if isFirst { send() }
    case .event(let event): position = position.map { max($0, event.position) }
    case .acknowledged(let number, _): if number == pending?.number { pending.take()?.answer.succeed() }
    case .refused(let number, let code, let isRetryable):
      if number == nil || number == pending?.number { refused(text, code: code, isRetryable: isRetryable) }
    case .other: payload.withUnsafeReadableBytes(readProgress)
    case .resumed: break
    }
  }

  private func refused(_ text: String, code: String, isRetryable: Bool) {
    if isRetryable {
      lastTrouble = code
      board.retried("operation " + code)
      gateways.again(after: 2) { [made] in if self.made == made { self.send() } }
    } else if let operation = pending.take() {
      operation.answer.fail(OrderFailure.refused(text, code: code))
    } else if code == "unknown_type" {
      waiting.take()?.succeed()
    } else {
      waiting.take()?.fail(OrderFailure.refused(text, code: code))
    }
  }

  private func readProgress(_ message: UnsafeRawBufferPointer) {
    guard JSONMembers.value(at: "type", in: message)?.equals("progress") == true else { return }
    board.history.progressMessages += 1
    isProgressUnavailable = JSONMembers.value(at: "data", in: message)?.equals("null") == true
    readOrders(JSONMembers.value(at: "data", "outcome", "orders", in: message))
    poll()
  }

  /// Requests the order's status over HTTP while the WebSocket has none, as the protocol asks of clients.
  private func poll() {
    guard isProgressUnavailable, waiting != nil, !isPolling else { return }
    isPolling = true
    let headers = token.map { [("authorization", "Bearer \($0)")] } ?? []
    let request = WebRequest("GET", "/v1/rooms/\(seat.sessionId)/orders", headers: headers)
    gateways.send(request, via: gateway, until: .distantFuture).assumeIsolated().whenComplete { [self] result in
      switch result {
      case .success(let response): response.body.withUnsafeBytes { readOrders(JSONMembers.value(at: "orders", in: $0)) }
      case .failure(let error): lastTrouble = "\(error)"
      }
      gateways.again(after: 2) {
        self.isPolling = false
        self.poll()
      }
    }
  }

  private func readOrders(_ list: UnsafeRawBufferPointer?) {
    guard let list, let order = JSONMembers.elements(of: list)?.first,
      let status = JSONMembers.value(at: "status", in: order)?.text
    else { return }
    lastTrouble = "the last said \(status)"
    if status == "delivered" { waiting.take()?.succeed() }
  }
}
