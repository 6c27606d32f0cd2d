import NIOCore

/// All rooms and clients of a drill. All calls must be on one event loop.
final class DrillWorker: LoadWorking {
  /// Enough to keep a server busy, and few enough for any listen queue.
  private static let maxConnecting = 32
  private static let maxReading = 32

  let scenario: DrillScenario
  let gateways: [LoadDialer]
  /// The store's history id that clients received last.
  var storeHistory: String?
  var tally = LoadTally()
  private(set) var isClosing = false
  /// Errors other than those that the audit finds.
  private(set) var errors = LoadErrors()
  /// The options of the limits that clients have met.
  private(set) var rateLimits: Set<String> = []
  /// Called with each operation's first response, and with the size of each event that a client gets.
  var onResponse: ((DrillClient, _ due: UInt64) -> Void)?
  var onEvent: ((_ bytes: Int) -> Void)?
  private(set) var readsJournals = true

  private let eventLoop: any EventLoop
  private var rooms: [DrillRoom] = []
  private var channels: [any Channel] = []
  /// Only its first result counts.
  private let ready: EventLoopPromise<Void>
  /// Whether any server has accepted a client.
  private var hasMetServer = false
  private var unauthorizedGateways: Set<Int> = []
  /// Why the last client could not connect.
  private var lastFailure = "no server has answered"
  private var unprepared: Int
  private var unconnected: ArraySlice<DrillClient> = []
  private var isIssuing = false
  private var issued = 0
  private var unread: ArraySlice<DrillRoom> = []
  private var reading = 0
  private var lastRead: UInt64 = 0
  /// Whether the load has ended and no client changes anything any more.
  private var isFinal = false

  init(scenario: DrillScenario, gateways: [LoadDialing], eventLoop: any EventLoop) {
    self.scenario = scenario
    self.eventLoop = eventLoop
    self.gateways = gateways.map {
      LoadDialer($0, dialect: .deltas, tenant: DrillOperation.tenant, eventLoop: eventLoop)
    }
    ready = eventLoop.makePromise()
    unprepared = scenario.clients
    rooms = (0..<scenario.rooms + scenario.quietRooms).map { number in
      DrillRoom(number: number, participants: number < scenario.rooms ? scenario.participantsPerRoom : 1, worker: self)
    }
  }

  func later(_ pause: TimeAmount, _ body: @escaping () -> Void) {
    eventLoop.assumeIsolated().scheduleTask(in: pause, body)
  }

  func connect(_ client: some DialedClient, to room: String, via gateway: Int, query: String) {
    // Without a token, a library's rules know a client only by this.
    let name = scenario.commands == nil ? "" : "&participantId=\(client.participant)"
    gateways[gateway % gateways.count].connect(client, to: room, query: query + name) { self.opened($0) }
  }

  func parse(_ message: ByteBuffer) -> DrillReply? {
    let hasViews = scenario.commands?.hasViews == true
    return message.withUnsafeReadableBytes { DrillReply(scanning: $0, names: DrillRoom.names, hasViews: hasViews) }
  }

  private func opened(_ channel: any Channel) {
    if isClosing { return channel.close(promise: nil) }
    // Forget closed connections.
    if channels.count > 2 * scenario.clients + 1000 { channels.removeAll { !$0.isActive } }
    channels.append(channel)
  }

  func failed(_ text: String) {
    guard !isClosing else { return }
    errors.note(text)
    ready.fail(LoadFailure.setup(text))
  }

  // MARK: Setting up

  var readiness: (ready: Int, all: Int) { (scenario.clients - unprepared, scenario.clients) }

  /// Connects all clients; each joins and adds an item.
  func setUp() -> EventLoopFuture<Void> {
    unconnected = ArraySlice(rooms.flatMap(\.clients))
    later(.milliseconds(Int64(scenario.setupTimeoutSeconds * 1000))) {
      self.failSetup("\(self.unprepared) clients were not ready in time")
    }
    // Gateways may still be starting. But if none answers, fail early.
    later(.milliseconds(Int64(scenario.patienceSeconds * 1000))) {
      guard !self.hasMetServer else { return }
      self.failSetup("no client could connect: \(self.lastFailure)")
    }
    for _ in 0..<Self.maxConnecting { connectNext() }
    return ready.futureResult
  }

  func connectNext() { unconnected.popFirst()?.connect() }

  func metServer() { hasMetServer = true }

  func missedServer(_ error: any Error, at gateway: Int) {
    lastFailure = "\(error)"
    met(RateLimit(upgradeError: error))
    guard !hasMetServer, case WebSocketClientError.refused(let response) = error, response.status == 401 else { return }
    unauthorizedGateways.insert(gateway)
    if unauthorizedGateways.count == gateways.count {
      failSetup("no client could connect: \(error). Put the servers' token secret into --token-secret-file")
    }
  }

  func met(_ limit: RateLimit?) { if let limit { rateLimits.insert(limit.rawValue) } }

  /// Does nothing once the load has begun.
  func failSetup(_ reason: String) {
    let cause = rateLimits.isEmpty ? "" : ". They have met a rate limit: \(RateLimit.remedy(for: rateLimits.sorted()))"
    ready.fail(LoadFailure.setup(reason + cause))
  }

  func prepared() {
    unprepared -= 1
    if unprepared == 0 { ready.succeed() }
  }

  // MARK: Running

  /// Issues operations until `stop`. It takes the rooms in turn, so that the operations of each are evenly spaced.
  func run(_ window: LoadWindow) {
    isIssuing = true
    var schedule = OpenLoopSchedule(start: window.start, rate: scenario.operationsPerSecond)
    func issue() {
      guard isIssuing else { return }
      let now = NIODeadline.now().uptimeNanoseconds
      while let due = schedule.next(until: now) {
        tally.waits.arrive(due: due.time, at: now)
        let room = rooms[due.number % scenario.rooms]
        room.clients[due.number / scenario.rooms % room.clients.count].operationDue(at: due.time)
        issued += 1
      }
      later(.milliseconds(1), issue)
    }
    issue()
  }

  /// Operations a second while each client sends its next one as soon as it has a response, after a warm-up.
  func measureCapacity() -> EventLoopFuture<Double> {
    let window = LoadWindow(start: DrillRunner.now + 500_000_000, end: DrillRunner.now + 2_500_000_000)
    var count = 0
    readsJournals = false
    onResponse = { client, _ in
      let now = DrillRunner.now
      if window.contains(now) { count += 1 }
      if now < window.end { client.operationDue(at: now) }
    }
    for client in rooms.flatMap(\.clients) { client.operationDue(at: DrillRunner.now) }
    return drain().assumeIsolated().map { Double(count) * 1e9 / Double(window.end - window.start) }.nonisolated()
  }

  func stop() { isIssuing = false }

  /// How many operations were due so far, and how many of them have no answer yet.
  var progress: (issued: Int, unanswered: Int) { (issued, unanswered) }

  private var unanswered: Int { rooms.reduce(0) { $0 + $1.clients.reduce(0) { $0 + $1.unanswered } } }

  /// Waits until all operations are answered, or until the time limit.
  func drain() -> EventLoopFuture<Void> {
    eventLoop.wait(lookingEvery: .milliseconds(20), for: .ofSeconds(scenario.patienceSeconds)) { self.unanswered == 0 }
  }

  // MARK: Reading the journals

  func consider(_ room: DrillRoom) {
    let read = room.reader.outcome.journal.count
    // All rooms grow at the same rate. Different first pieces keep them from being read at the same time, which would
    // be an additional load.
    let piece = read == 0 ? scenario.journalPiece * (1 + room.number % 64) / 64 : scenario.journalPiece
    guard readsJournals, room.head - read >= max(1, piece), !room.isToBeRead, !isClosing else { return }
    room.isToBeRead = true
    unread.append(room)
    readMore()
  }

  /// Reads the rest of all journals, and the final states.
  ///
  /// - Parameter timeout: after so long without a journal the others are not tried. Each would take as long to fail.
  func readAll(timeout: TimeAmount = .minutes(2)) -> EventLoopFuture<Void> {
    unread = rooms[...]
    isFinal = true
    lastRead = DrillRunner.now
    return eventLoop.wait(lookingEvery: .milliseconds(10)) {
      if DrillRunner.now - self.lastRead > timeout.nanoseconds {
        while let room = self.unread.popFirst() { room.reader.skip(because: "no other journal could be read") }
      }
      self.readMore()
      return self.reading == 0 && self.unread.isEmpty
    }
  }

  private func readMore() {
    while reading < Self.maxReading, let room = unread.popFirst() {
      guard room.reader.isIdle else {
        // Its reader is still busy. Try again later.
        unread.append(room)
        return
      }
      reading += 1
      room.reader.read(withState: isFinal) {
        self.reading -= 1
        if room.reader.outcome.complaint == nil { self.lastRead = DrillRunner.now }
        room.isToBeRead = false
        room.sendHeld()
        if !self.isClosing { self.readMore() }
      }
    }
  }

  // MARK: Ending

  var histories: [RoomHistory] {
    rooms.map { room in
      var outcome = room.reader.outcome
      if outcome.head == nil, outcome.complaint == nil { outcome.complaint = "the run has ended before it was read" }
      return RoomHistory(
        name: room.name, clients: room.clients.map(\.history), outcome: outcome, commands: scenario.commands)
    }
  }

  func closeAll() -> EventLoopFuture<Void> {
    isClosing = true
    isIssuing = false
    ready.fail(LoadFailure.setup("given up"))
    let allClosed = EventLoopFuture<Void>.andAllComplete(channels.closeAll(), on: eventLoop)
    allClosed.assumeIsolated().whenComplete { _ in
      for room in self.rooms { room.takeApart() }
      // An empty slice still holds its array.
      (self.rooms, self.unread, self.unconnected) = ([], [], [])
    }
    return allClosed
  }
}
