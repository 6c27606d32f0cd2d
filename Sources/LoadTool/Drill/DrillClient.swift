import NIOCore

/// A participant of a drill. It names its operations. When it loses its connection, it connects to the next gateway,
/// resumes at its last position and retries the operations that have no answer.
///
/// All calls must be on its worker's event loop.
final class DrillClient: DialedClient {
  private struct Pending {
    let number: Int
    let due: UInt64
    /// The last position that the client had seen when it first sent the operation. Retries repeat it.
    var after: Int?
  }

  private enum Phase {
    case connecting
    /// Connected, but the server has not yet sent a position.
    case opened
    case live
    case ended
  }

  let number: Int
  let room: DrillRoom
  let worker: DrillWorker
  var handler: WebSocketChannelHandler<DrillClient>?
  private(set) var history = ClientHistory()
  /// The last position that the client has seen.
  private(set) var position: Int?

  private var phase = Phase.connecting
  private var pending: [Pending] = []
  private var made = 0
  private var wasLive = false
  private var gateway: Int
  private var attempts = 0
  /// The delay before the next attempt. It differs between clients, so that they do not all reconnect at once.
  private var pause: TimeAmount {
    let most = min(2000, 50 << min(attempts, 6))
    return .milliseconds(Int64(most / 2 + (room.number * 31 + number * 17) % (most / 2 + 1)))
  }

  init(number: Int, room: DrillRoom, worker: DrillWorker) {
    self.number = number
    self.room = room
    self.worker = worker
    gateway = (room.number + number) % worker.gateways.count
  }

  var id: String { DrillRoom.names.id(number) }
  var participant: String { id }
  var unanswered: Int { pending.count }
  var oldestDue: UInt64? { pending.first?.due }

  // MARK: Connections

  func connect() {
    phase = .connecting
    note(.dialed(gateway: gateway))
    var query = ""
    if let position { query = "&since=\(position)" + (worker.storeHistory.map { "&history=\($0)" } ?? "") }
    worker.connect(self, to: room.name, via: gateway, query: query)
  }

  func webSocketOpened(_ response: UpgradeResponse) {
    phase = .opened
    worker.metServer()
    note(.opened)
  }

  func webSocketFailed(_ error: any Error) {
    handler = nil
    worker.missedServer(error, at: gateway)
    note(.failed("\(error)"))
    comeBack()
  }

  func webSocketClosed(_ closure: WebSocketClosure) {
    handler = nil
    guard !worker.isClosing else { return }
    note(.closed(code: closure.code.map(Int.init)))
    comeBack()
  }

  private func comeBack() {
    guard phase != .ended, !worker.isClosing else { return }
    phase = .connecting
    gateway = (gateway + 1) % worker.gateways.count
    worker.later(pause) {
      guard self.phase == .connecting, self.handler == nil, !self.worker.isClosing else { return }
      self.connect()
    }
    attempts += 1
  }

  private func becomeLive() {
    guard phase == .opened else { return }
    phase = .live
    attempts = 0
    for index in pending.indices { send(index) }
    guard !wasLive else { return }
    wasLive = true
    worker.connectNext()
    room.connected(self)
  }

  // MARK: Operations

  /// Sends the operation. Without a connection, it is sent after the next one opens.
  func operationDue(at time: UInt64) {
    history.note(.due(made), at: time)
    pending.append(Pending(number: made, due: time, after: nil))
    worker.tally.waits.begin(.operation, due: time)
    made += 1
    if phase == .live { send(pending.count - 1) }
  }

  private func send(_ index: Int) {
    guard pending[index].after != nil || room.reserveReplay() else { return }
    let after = pending[index].after ?? position ?? 0
    pending[index].after = after
    let number = pending[index].number
    note(.sent(number))
    let text = DrillOperation.text(number, of: self.number, as: id, after: after, commands: worker.scenario.commands)
    handler?.send(ClientFrameEncoder().encode(.text, payload: text.utf8))
  }

  /// Sends what the room has held back.
  func sendHeld() {
    guard phase == .live else { return }
    for index in pending.indices where pending[index].after == nil { send(index) }
  }

  private func sendAgain(_ number: Int) {
    worker.later(.milliseconds(200)) {
      guard self.phase == .live, let index = self.pending.firstIndex(where: { $0.number == number }) else { return }
      self.send(index)
    }
  }

  // MARK: Receiving

  func webSocketReceived(_ event: WebSocketDecoder.Event) {
    guard phase == .opened || phase == .live, case .text(let payload) = event else { return }
    guard let reply = worker.parse(payload) else {
      return worker.failed("a message cannot be parsed: \(String(buffer: payload).prefix(300))")
    }
    if let name = reply.history { worker.storeHistory = name }
    switch reply.kind {
    case .event(let event):
      note(.saw(event))
      position = event.position
      worker.onEvent?(payload.readableBytes)
      room.reached(event.position)
    case .state(let head):
      note(.state(at: head))
      position = head
      room.reached(head)
      becomeLive()
    case .resumed(let since, let head):
      note(.resumed(since: since, head: head))
      becomeLive()
    case .acknowledged(let number, let position):
      note(.acknowledged(number, at: position))
      responded(to: number)
    case .refused(let number?, let code, _) where worker.scenario.commands?.expectedRejections.contains(code) == true:
      note(.rejected(number))
      responded(to: number)
    case .refused(let number, let code, let isRetryable):
      refused(number, code, isRetryable)
    case .other: break
    }
  }

  private func responded(to number: Int) {
    guard let due = settle(number) else { return }
    worker.tally.waits.achieve()
    worker.onResponse?(self, due)
    if number < worker.scenario.preparations(of: self.number) { room.prepare(self, done: number + 1) }
  }

  /// - Returns: when the operation was due; nil for a second response.
  @discardableResult
  private func settle(_ number: Int, isFinished: Bool = true) -> UInt64? {
    guard let index = pending.firstIndex(where: { $0.number == number }) else { return nil }
    defer { room.settled() }
    worker.tally.waits.end(.operation, due: pending[index].due, isFinished: isFinished)
    return pending.remove(at: index).due
  }

  private func refused(_ number: Int?, _ code: String, _ isRetryable: Bool) {
    note(.refused(number, code: code, isFinal: !isRetryable))
    worker.met(RateLimit(errorCode: code, hasOperation: number != nil))
    guard let number else { return isRetryable ? () : worker.failSetup("a client was refused: \(code)") }
    if isRetryable { return sendAgain(number) }
    settle(number, isFinished: false)
    if number < worker.scenario.preparations(of: self.number) {
      worker.failed("an operation of the setup was refused: \(code)")
    }
  }

  private func note(_ what: Observation) {
    history.note(what, at: NIODeadline.now().uptimeNanoseconds)
  }

  func end() {
    phase = .ended
    handler?.disconnect()
    handler = nil
  }
}
