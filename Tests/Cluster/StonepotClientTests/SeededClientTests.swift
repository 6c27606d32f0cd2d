import StonepotRules
import TestSupport
import Testing

@testable import StonepotClient

/// A client, a model of a room with a short dedup window, and a network that loses and delays messages.
private struct World {
  typealias Message = (number: Int, opId: String, after: Int)
  static let dedupWindow = 6

  var random: SplitMix64
  var client = Harness()
  var log: [Int] = []
  var isOpen = false
  var toClient: [String] = []
  /// Copies on connections that the client has given up. They may arrive at any time.
  var stragglers: [Message] = []
  var hasFaults = true

  mutating func append(_ number: Int) {
    log.append(number)
    if isOpen { toClient.append(event(number, at: log.count, opId: "p-\(number)")) }
  }

  mutating func respond(to message: Message) -> String {
    let fault = hasFaults ? random.below(12) : nil
    if fault == 0 { return failure("rate_limited", nil, isRetryable: true) }
    if fault == 1 { return failure("overloaded", message.opId, isRetryable: true) }
    if let index = log.suffix(Self.dedupWindow).firstIndex(of: message.number) {
      return ack(message.opId, at: index + 1)
    }
    if message.after < log.count - Self.dedupWindow { return failure("operation_expired", message.opId) }
    if fault == 2 { return failure("against_the_rules", message.opId) }
    if fault != 3 { append(message.number) }
    if fault == 5 {
      // The room's owner dies, and the gateway sends the command to the next one, after those of other clients.
      for _ in 0..<random.below(10) { append(-1) }
      if isOpen, random.once(in: 2) { toClient = toClient.filter { !$0.contains("event") } + [sync(log)] }
      hasFaults = false
      defer { hasFaults = true }
      return respond(to: message)
    }
    if fault == 3 || fault == 4 { return failure("outcome_unknown", message.opId, isRetryable: true) }
    return ack(message.opId, at: log.count)
  }

  /// One step of the network or the clock.
  mutating func advance() throws {
    if client.hasSocket, !isOpen {
      isOpen = true
      client.handle(.socket(.opened))
      if let since = client.requests.last?.position.map({ Int($0.seq) }), !random.once(in: 4) {
        toClient = [resumed(at: log.count)] + log.indices.dropFirst(since).map { event(log[$0], at: $0 + 1) }
      } else {
        toClient = [sync(log)]
      }
    } else if !client.sent.isEmpty, toClient.isEmpty || random.once(in: 2) {
      let response = respond(to: client.sent.removeFirst())
      toClient.append(response)
    } else if !toClient.isEmpty {
      client.receive(toClient.removeFirst())
    } else {
      try client.wait()
      if isOpen, client.hasSocket { client.handle(.socket(.pong)) }
    }
  }

  mutating func run(commands count: Int) throws {
    var submitted = 0
    while submitted < count {
      client.jitter = .random(in: 0...1, using: &random)
      switch random.below(40) {
      case 0..<4:
        submitted += 1
        try client.submit(submitted)
      case 4 where client.hasSocket: client.drop()
      case 5: client.handle(.cancel(id: submitted - random.below(4)))
      case 6: for _ in 0..<random.below(10) { append(-1) }
      case 7 where !stragglers.isEmpty: _ = respond(to: stragglers.remove(at: random.below(stragglers.count)))
      case 8: try client.wait()
      default: try advance()
      }
      #expect(client.sent.count <= 1)
      if !client.hasSocket { (stragglers, client.sent, toClient, isOpen) = (stragglers + client.sent, [], [], false) }
    }
    hasFaults = false
    for message in exchange(&stragglers, with: []) { _ = respond(to: message) }
    for _ in 0..<(20 * count + log.count) { try advance() }
  }
}

@Suite struct SeededClientTests {
  @Test func eachOutcomeIsTrueAndEachStateWasTheRooms() throws {
    let (seed, count) = (Seed.next(), 60)
    var kinds: Set<String> = []
    for run in 0..<UInt64(50 * rounds) {
      var world = World(random: SplitMix64(seed: seed + run))
      try world.run(commands: count)
      var lastSeq: Int64 = 0
      for number in 1...count {
        let outcome = try #require(world.client.outcomes[number], "seed \(seed + run)")
        let places = world.log.indices.filter { world.log[$0] == number }.map { Int64($0 + 1) }
        kinds.insert(String(outcome.summary.prefix { $0 != " " }))
        switch outcome {
        case .applied(let seq):
          #expect(places == [seq] && seq > lastSeq, "seed \(seed + run)")
          lastSeq = seq
        case .rejected, .cancelled: #expect(places.isEmpty, "seed \(seed + run)")
        case .unknown: #expect(places.count <= 1, "seed \(seed + run)")
        }
      }
      let states = try world.client.states.map { try $0.get() }
      #expect(states.allSatisfy(world.log.starts) && states.last == world.log, "seed \(seed + run)")
    }
    #expect(kinds == ["applied", "rejected", "cancelled", "unknown"])
  }

  @Test func damagedMessagesLeaveNoCommandWithoutOutcome() throws {
    var random = SplitMix64(seed: Seed.next())
    let messages = [
      sync([1]), resumed(at: .max), event(1, at: 2), event(1, at: .max), ack("p-1", at: .min), failure("no", nil),
    ]
    for _ in 0..<500 * rounds {
      var client = Harness(random.once(in: 2) ? Harness.events : .fullState(mayBeOrder: true))
      try client.submit(1)
      try client.open()
      for _ in 0..<5 where client.hasSocket {
        let text = random.damage(Array(random.pick(messages).utf8), alphabet: Array(#"{}[]",:-09e"#.utf8))
        client.handle(.socket(.received(text)))
      }
      client.handle(.close)
      #expect(client.outcomes.count == 1)
    }
  }
}
