import Foundation
import NIOCore

/// The gateways of a deployment. A request that fails at one is sent to the next. All calls must be on one event loop.
final class OrderGateways {
  /// Longer than a stream of events is ever quiet.
  private static let silence = TimeAmount.seconds(20)

  let dialers: [LoadDialer]
  /// An API key or the admin token.
  let key: String?
  private let clients: [HTTP1Client]
  private let board: OrderBoard
  /// Those whose last response to `/readyz` was 503.
  private var unready: Set<Int> = []
  private(set) var isClosed = false
  private(set) var responses = 0

  init(_ dialings: [LoadDialing], board: OrderBoard) {
    self.board = board
    key = dialings.first?.target.recordsKey
    dialers = dialings.map { LoadDialer($0, dialect: .deltas, eventLoop: board.eventLoop) }
    clients = dialings.map { HTTP1Client($0, silence: Self.silence, eventLoop: board.eventLoop) }
  }

  func client(_ number: Int) -> HTTP1Client { clients[number % clients.count] }

  /// Checks `/readyz` of each gateway once a second, as a load balancer does, until they are closed.
  func startHealthChecks() {
    if clients.count > 1 { clients.indices.forEach(checkHealth) }
  }

  private func checkHealth(of number: Int) {
    guard !isClosed else { return }
    clients[number].send(WebRequest("GET", "/readyz")).assumeIsolated().whenComplete { [self] result in
      // A gateway that does not respond still gets requests, so that the report shows their waits.
      if case .success(let response) = result, response.status == 503 {
        unready.insert(number)
      } else {
        unready.remove(number)
      }
      board.eventLoop.assumeIsolated().scheduleTask(in: .seconds(1)) { self.checkHealth(of: number) }
    }
  }

  /// - Returns: `number` if none is ready.
  func firstReady(from number: Int) -> Int {
    let ready = (number..<number + clients.count).first { !unready.contains($0 % clients.count) } ?? number
    if ready != number { board.retried("gateway not ready") }
    return ready
  }

  /// Calls `body` after a pause that grows with the attempts, from 50 ms to a second.
  func again(after attempts: Int, _ body: @escaping () -> Void) {
    board.eventLoop.assumeIsolated().scheduleTask(in: .milliseconds(min(1000, 50 << min(attempts, 5))), body)
  }

  /// Sends a request until it gets an answer that a retry would not change. It must be safe to repeat.
  ///
  /// - Parameters:
  ///   - gateway: the first to try, modulo their number. If it is not ready, the next one that is takes its place.
  ///   - affinity: the tenant, for a load balancer. Retries leave it out, to reach another gateway.
  ///   - failsIfShed: whether a refusal by load shedding is final.
  /// - Returns: a response with a status below 300, or an `OrderFailure`.
  func send(
    _ request: WebRequest, via gateway: Int, affinity: String? = nil, until deadline: NIODeadline,
    failsIfShed: Bool = false
  )
    -> EventLoopFuture<WebResponse>
  {
    let answer = board.eventLoop.makePromise(of: WebResponse.self)
    let name = "\(request.method) \(request.path)"
    func attempt(_ attempts: Int) {
      let began = DrillRunner.now
      var request = request
      if let affinity, attempts == 0 { request.path += "?affinity=\(affinity)" }
      client(firstReady(from: gateway + attempts)).send(request).assumeIsolated().whenComplete { [self] result in
        if case .success(let response) = result, !response.isWorthRetrying {
          responses += 1
          if board.window.contains(began) {
            board.tally.record(.response, nanoseconds: DrillRunner.now - began, isMain: false)
          }
          if response.status < 300 { return answer.succeed(response) }
          return answer.fail(OrderFailure.refused("\(name): \(response.inShort)", code: response.code))
        }
        if failsIfShed, case .success(let response) = result, response.isShed {
          return answer.fail(OrderFailure.shed)
        }
        guard !isClosed, .now() < deadline else {
          let reason =
            switch result {
            case .success(let response): response.inShort
            case .failure(let error): "\(error)"
            }
          return answer.fail(OrderFailure.gaveUp("\(name): \(reason)"))
        }
        board.retried("request " + Self.reason(of: result))
        again(after: attempts) { attempt(attempts + 1) }
      }
    }
    attempt(0)
    return answer.futureResult
  }

  static func reason(of result: Result<WebResponse, any Error>) -> String {
    switch result {
    case .success(let response): response.status == 200 ? "ended" : "\(response.status) \(response.code)"
    case .failure: "failed"
    }
  }

  func closeAll() -> EventLoopFuture<Void> {
    isClosed = true
    return .andAllComplete(clients.flatMap { $0.closeAll() }, on: board.eventLoop)
  }
}

extension WebResponse {
  var isWorthRetrying: Bool { status >= 500 || status == 429 }

  /// Limits of connections and memory have the same code.
  var isShed: Bool {
    code == "overloaded" && field("detail")?.hasPrefix("load shedding") == true
  }

  /// The code of a problem; empty if the body has none.
  var code: String { field("code") ?? "" }
}

extension WebRequest {
  /// - Parameter json: the body; nil for none.
  init(_ method: String, _ path: String, bearer: String?, json: (any Encodable)? = nil) throws {
    self.init(method, path, headers: bearer.map { [("authorization", "Bearer \($0)")] } ?? [])
    guard let json else { return }
    headers.append(("content-type", "application/json"))
    body = Array(try JSONEncoder().encode(json))
  }
}
