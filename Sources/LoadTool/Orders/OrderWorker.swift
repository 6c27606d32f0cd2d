import NIOCore

/// Lets parties arrive, for a load or a drill. All calls must be on one event loop.
final class OrderWorker: LoadWorking {
  private let scenario: OrderScenario
  private let board: OrderBoard
  private let load: OrderLoad
  private let arriving: ArrivingWork
  private(set) var verdict: OrderVerdict?
  private var settingUp, draining: EventLoopFuture<Void>?

  init(scenario: OrderScenario, gateways: [LoadDialing], eventLoop: any EventLoop) {
    self.scenario = scenario
    board = OrderBoard(scenario, eventLoop: eventLoop)
    load = OrderLoad(scenario, gateways: gateways, board: NIOLoopBound(board, eventLoop: eventLoop))
    arriving = ArrivingWork(
      on: eventLoop, atOnce: scenario.fillsFirst ? .max : scenario.ordersAtOnce,
      patience: .ofSeconds(scenario.patienceSeconds))
  }

  var tally: LoadTally {
    get { board.tally }
    set { board.tally = newValue }
  }

  var readiness: (ready: Int, all: Int) { (board.ready, board.history.desks.count + scenario.cartsFilledFirst) }

  func setUp() -> EventLoopFuture<Void> {
    let done = board.eventLoop.makeFutureWithTask { [load] in try await load.setUp() }
    settingUp = done
    return done
  }

  func run(_ window: LoadWindow) {
    board.window = window
    arriving.arrive(in: window, perSecond: scenario.partiesPerSecond, warp: scenario.warp) { [self] number, due in
      board.tally.waits.arrive(scenario.orders(ofParty: number), due: due)
      board.eventLoop.makeFutureWithTask { [load] in await load.serve(party: number, due: due) }
        .assumeIsolated().whenComplete { _ in self.arriving.done() }
    } leftOut: { [self] number, due in
      board.tally.waits.arrive(scenario.orders(ofParty: number), due: due, isSent: false)
      board.history.unfinished.note("\(scenario.ordersAtOnce) parties were in progress; another one was skipped")
    }
  }

  /// No more parties arrive.
  func stop() { arriving.stop() }

  /// Waits for the last parties, reads the records, waits for the last events, and judges.
  func drain() -> EventLoopFuture<Void> {
    if let draining { return draining }
    let done = arriving.drained().assumeIsolated().flatMap { _ in self.dismiss() }
      .flatMap { self.board.eventLoop.makeFutureWithTask { [load = self.load] in try await load.conclude() } }
      .map { self.verdict = OrderVerdict(on: self.board.history, from: self.board.window.start) }.nonisolated()
    draining = done
    return done
  }

  /// Deletes the run's webhooks, and judges what is known.
  func interrupt() -> EventLoopFuture<Void>? {
    stop()
    // The setup fails if it was still running.
    let setup = (settingUp ?? board.eventLoop.makeSucceededVoidFuture()).recover { _ in }
    return board.eventLoop.makeFutureWithTask { [load] in await load.interrupt() }.and(setup)
      .assumeIsolated().flatMap { _ in self.drain() }.nonisolated()
  }

  func closeAll() -> EventLoopFuture<Void> {
    stop()
    return dismiss().flatMap { [load, eventLoop = board.eventLoop] in
      eventLoop.makeFutureWithTask { try await load.close() }
    }
  }

  /// Makes the remaining parties give up. They run on the event loop, so they must end before it does.
  private func dismiss() -> EventLoopFuture<Void> {
    board.eventLoop.makeFutureWithTask { [load] in await load.dismissParties() }.assumeIsolated().flatMap {
      self.board.eventLoop.wait(lookingEvery: .milliseconds(5)) { self.arriving.open == 0 }
    }.nonisolated()
  }
}
