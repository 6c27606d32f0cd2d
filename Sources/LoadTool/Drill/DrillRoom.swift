/// One room of a drill.
final class DrillRoom {
  static let names = ParticipantNames(prefix: "drill-")

  let number: Int
  let name: String
  private(set) var clients: [DrillClient] = []
  /// The highest position that any of its clients has seen.
  private(set) var head = 0
  let reader: JournalReader
  var isToBeRead = false
  private let worker: DrillWorker
  private var waiting: [DrillClient] = []
  private var hasBegun = false
  private var inFlight = 0
  /// Whether operations wait for the journal's reader.
  private var isHolding = false

  init(number: Int, participants: Int, worker: DrillWorker) {
    self.number = number
    self.worker = worker
    name = "\(worker.scenario.roomPrefix)-\(number)"
    reader = JournalReader(room: name, participants: participants, worker: worker)
    clients = (0..<participants).map { DrillClient(number: $0, room: self, worker: worker) }
  }

  /// The first client creates the order. The others join when it exists.
  func connected(_ client: DrillClient) {
    if client.number == 0 || hasBegun { prepare(client, done: 0) } else { waiting.append(client) }
  }

  /// - Parameter done: how many of the client's operations have a response.
  func prepare(_ client: DrillClient, done: Int) {
    if done < worker.scenario.preparations(of: client.number) {
      client.operationDue(at: DrillRunner.now)
    } else {
      worker.prepared()
    }
    guard client.number == 0, done == worker.scenario.commands?.setup.count ?? 1 else { return }
    hasBegun = true
    for other in waiting { prepare(other, done: 0) }
    waiting = []
  }

  /// Whether another operation may be sent. A library's room replays few events, so the burst after an outage must wait for
  /// the journal's reader. That counts as latency. A quarter is left for the events of timers and presence.
  func reserveReplay() -> Bool {
    if let commands = worker.scenario.commands, worker.readsJournals, !reader.hasMissedEvents {
      let unread = head - reader.outcome.journal.count + (inFlight + 1) * commands.maxEventsPerCommand
      if unread > CommandScenario.maxReplayedEvents * 3 / 4 { isHolding = true }
    }
    if !isHolding { inFlight += 1 }
    return !isHolding
  }

  func settled() {
    inFlight -= 1
    sendHeld()
  }

  func sendHeld() {
    guard isHolding else { return }
    isHolding = false
    for client in clients.sorted(by: { $0.oldestDue ?? .max < $1.oldestDue ?? .max }) where !isHolding {
      client.sendHeld()
    }
    worker.consider(self)
  }

  func reached(_ position: Int) {
    head = max(head, position)
    worker.consider(self)
  }

  func takeApart() {
    for client in clients { client.end() }
    reader.end()
    clients = []
  }
}
