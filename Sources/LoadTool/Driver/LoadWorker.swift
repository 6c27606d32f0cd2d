import NIOCore

/// One event loop's share of the rooms. A room and all its connections use the same loop, so that loops share no state.
///
/// All calls must be on that loop.
final class LoadWorker: LoadWorking {
  /// Enough to keep a server busy, and few enough for any listen queue.
  private static let maxConnecting = 32
  /// The time limit for outstanding broadcasts, even if the server is still delivering. An open loop that is faster
  /// than the server can leave any number of them.
  private static let maxDrain = TimeAmount.seconds(30)

  let scenario: LoadScenario
  private(set) var window = LoadWindow(start: .max, end: .max)
  var tally = LoadTally()
  private(set) var isClosing = false

  private let eventLoop: any EventLoop
  private var rooms: [LoadRoom] = []
  private let dialer: LoadDialer
  private var channels: [any Channel] = []
  /// Only its first result counts.
  private let ready: EventLoopPromise<Void>
  /// The clients that are still to connect, in this order.
  private var unconnected: ArraySlice<any LoadClient> = []
  private var connecting = 0
  private var readyRooms = 0
  /// For open loops: whether each operation that was due in the window has been sent.
  private var hasBegunAll = true

  init(
    scenario: LoadScenario, dialing: LoadDialing, rooms numbers: [Int], eventLoop: any EventLoop
  ) {
    self.scenario = scenario
    self.eventLoop = eventLoop
    dialer = LoadDialer(dialing, dialect: scenario.dialect, eventLoop: eventLoop)
    ready = eventLoop.makePromise()
    rooms = numbers.map { LoadRoom(number: $0, worker: self) }
  }

  // MARK: Setting up

  var readiness: (ready: Int, all: Int) { (readyRooms, rooms.count) }

  /// Connects all clients and fills the rooms.
  func setUp() -> EventLoopFuture<Void> {
    unconnected = ArraySlice(rooms.flatMap(\.participants) as [any LoadClient])
    if unconnected.isEmpty { ready.succeed() }
    let expiry = eventLoop.assumeIsolated().scheduleTask(in: .milliseconds(Int64(scenario.setupTimeoutSeconds * 1000)))
    {
      let message = "only \(self.readyRooms) of \(self.rooms.count) rooms were ready in time"
      self.ready.fail(LoadFailure.setup(message))
    }
    ready.futureResult.assumeIsolated().whenComplete { _ in expiry.cancel() }
    connectMore()
    return ready.futureResult
  }

  func connect(_ listeners: [LoadListener]) {
    unconnected += listeners as [any LoadClient]
    connectMore()
  }

  private func connectMore() {
    while connecting < Self.maxConnecting, let client = unconnected.popFirst() {
      connecting += 1
      connect(client)
    }
  }

  private func connect(_ client: some LoadClient) {
    dialer.connect(client, to: client.room.name) { channel in
      self.channels.append(channel)
      if self.isClosing { channel.close(promise: nil) }
    }
  }

  func joined(_ participant: LoadParticipant) {
    connecting -= 1
    participant.room.participantJoined()
    connectMore()
  }

  func listening(_ listener: LoadListener) {
    connecting -= 1
    listener.room.listenerReady()
    connectMore()
  }

  func roomReady() {
    readyRooms += 1
    if readyRooms == rooms.count { ready.succeed() }
  }

  func failed(_ text: String) {
    guard !isClosing else { return }
    tally.errors.note(text)
    ready.fail(LoadFailure.setup(text))
  }

  // MARK: Running

  func run(_ window: LoadWindow) {
    self.window = window
    let participants = rooms.flatMap(\.participants)
    switch scenario.kind {
    case .closedLoop:
      for participant in participants {
        for _ in 0..<scenario.operationsInFlight { participant.operationDue(at: NIODeadline.now().uptimeNanoseconds) }
      }
    case .openLoop:
      let share = scenario.operationsPerSecond * Double(rooms.count) / Double(scenario.rooms)
      guard !participants.isEmpty else { return }
      hasBegunAll = false
      let senders =
        scenario.spread
        ? (0..<scenario.participantsPerRoom).flatMap { index in rooms.map { $0.participants[index] } } : participants
      OpenLoopSchedule(start: NIODeadline.now().uptimeNanoseconds, rate: share)
        .run(on: eventLoop, until: window.end, isPunctual: scenario.spread) { number, due in
          self.tally.waits.arrive(due: due, isSent: false)
          senders[number % senders.count].operationDue(at: due)
        }.assumeIsolated().whenComplete { _ in self.hasBegunAll = true }
    case .idle: break
    }
  }

  /// Counts a broadcast. For latency, the operation must have begun in the window. For throughput, the broadcast must
  /// have been received in it.
  func delivered(size: Int, isOwn: Bool, began: UInt64, now: UInt64) {
    if isOwn {
      tally.waits.end(.operation, due: began, at: now)
      tally.waits.achieve(at: now)
    }
    if window.contains(now) {
      tally.deliveries += 1
      tally.deliveredBytes += size
      if isOwn { tally.operations += 1 }
    }
    guard window.contains(began) else { return }
    tally.record(isOwn ? .ownEcho : .others, nanoseconds: now - began, isMain: isOwn)
  }

  // MARK: Ending

  /// Waits for outstanding broadcasts and acks. Missing ones are counted as errors.
  func drain() -> EventLoopFuture<Void> {
    let drained = eventLoop.makePromise(of: Void.self)
    let patience = TimeAmount.milliseconds(Int64(scenario.patienceSeconds * 1000))
    let start = NIODeadline.now()
    var lastProgress = start
    var lastMissing = missing
    eventLoop.repeatedly(every: .milliseconds(10), promise: drained) {
      let missing = self.missing
      if missing != lastMissing {
        lastMissing = missing
        lastProgress = .now()
      }
      let now = NIODeadline.now()
      guard self.hasBegunAll && missing == 0 || lastProgress + patience < now || start + Self.maxDrain < now else {
        return true
      }
      if missing > 0 { self.tally.errors.note("\(missing) broadcasts or acks never came") }
      drained.succeed()
      return false
    }
    return drained.futureResult
  }

  private var missing: Int {
    rooms.reduce(0) { sum, room in
      let sent = room.participants.reduce(0) { $0 + $1.times.count }
      let received =
        room.participants.reduce(0) { $0 + $1.broadcasts.total } + room.listeners.reduce(0) { $0 + $1.broadcasts.total }
      let acknowledged = room.participants.reduce(0) { $0 + $1.acknowledged }
      let acksMissing = scenario.sendsOpIds ? sent - acknowledged : 0
      return sum + sent * (room.participants.count + room.listeners.count) - received + acksMissing
    }
  }

  func closeAll() -> EventLoopFuture<Void> {
    isClosing = true
    ready.fail(LoadFailure.setup("given up"))
    let allClosed = EventLoopFuture<Void>.andAllComplete(channels.closeAll(), on: eventLoop)
    allClosed.assumeIsolated().whenComplete { _ in self.rooms = [] }
    return allClosed
  }
}

/// When the operations of an open loop are due. They are evenly spaced.
package struct OpenLoopSchedule: Sendable {
  /// Moves a due time, in nanoseconds since the start, for a rate that is not constant.
  package typealias Warp = @Sendable (Double) -> Double

  private let start: UInt64
  private let nanosecondsApart: Double
  private let warp: Warp
  private var issued = 0

  /// - Parameters:
  ///   - start: nanoseconds.
  ///   - rate: operations per second.
  package init(start: UInt64, rate: Double, warp: @escaping Warp = { $0 }) {
    self.warp = warp
    self.start = start
    nanosecondsApart = 1_000_000_000 / rate
  }

  /// The next operation, if it is due by `time`.
  package mutating func next(until time: UInt64) -> (number: Int, time: UInt64)? {
    guard due <= time else { return nil }
    defer { issued += 1 }
    return (issued, due)
  }

  private var due: UInt64 { start + UInt64(warp(Double(issued) * nanosecondsApart)) }

  /// Calls a closure for each operation that is due, usually less than a millisecond late. Call it on the event loop
  /// only.
  ///
  /// - Parameters:
  ///   - end: the last due time, in nanoseconds.
  ///   - isPunctual: whether to wake up for each operation, and not once in a millisecond.
  ///   - isWanted: called after each check; false stops the loop.
  /// - Returns: completed after the last operation. If the event loop is busy, this is later than `end`.
  func run(
    on eventLoop: any EventLoop, until end: UInt64, isPunctual: Bool = false,
    while isWanted: @escaping () -> Bool = { true }, _ begin: @escaping (_ number: Int, _ due: UInt64) -> Void
  ) -> EventLoopFuture<Void> {
    var schedule = self
    let done = eventLoop.makePromise(of: Void.self)
    func beginDue() {
      let now = NIODeadline.now().uptimeNanoseconds
      while let due = schedule.next(until: min(now, end)) { begin(due.number, due.time) }
      guard now < end, isWanted() else { return done.succeed() }
      let next = isPunctual ? .uptimeNanoseconds(min(schedule.due, end)) : NIODeadline.now() + .milliseconds(1)
      eventLoop.assumeIsolated().scheduleTask(deadline: next) { beginDue() }.futureResult.cascadeFailure(to: done)
    }
    beginDue()
    return done.futureResult
  }
}
