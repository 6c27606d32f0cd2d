import Foundation
import Load
import NIOCore
import Synchronization
import Testing

@Suite("LoadRunner", .timeLimit(.minutes(10)))
struct LoadRunnerTests {
  /// Runs until something was measured. A busy machine may need more than a second for that.
  private func run(
    _ fault: TinyRooms.Fault = .none, _ change: (inout LoadScenario) throws -> Void = { _ in }
  ) async throws -> LoadReport {
    for seconds in [1.0, 4, 16] {
      let report = try await run(fault, seconds: seconds, change)
      guard case .rooms(let scenario) = report.scenario else { return report }
      if scenario.kind == .idle || !report.errors.isEmpty || report.operations >= 3 { return report }
    }
    return try await run(fault, seconds: 60, change)
  }

  private func run(
    _ fault: TinyRooms.Fault, seconds: Double, _ change: (inout LoadScenario) throws -> Void
  ) async throws -> LoadReport {
    let server = try await TinyRooms(fault).start()
    var scenario = LoadScenario(roomPrefix: "test")
    scenario.rooms = 3
    scenario.participantsPerRoom = 4
    scenario.warmupSeconds = 0
    scenario.measuredSeconds = seconds
    // On a busy machine answers may be late. Without a fault none may be lost.
    if case .none = fault { scenario.patienceSeconds = 60 }
    try change(&scenario)
    var target = LoadTarget(host: "127.0.0.1", port: server.port)
    target.processIDs = [ProcessInfo.processInfo.processIdentifier]
    let report = try await LoadRunner(.rooms(scenario), target: target).run()
    await server.stop()
    return report
  }

  @Test("a closed loop counts each operation once, and one delivery of it for each participant", arguments: [1, 2])
  func closedLoop(loops: Int) async throws {
    let report = try await run { $0.eventLoops = loops }
    #expect(report.errors == LoadErrors())
    #expect(report.operations > 0)
    // Operations under way at the start and end of the measurement may add one per participant.
    #expect(abs(report.deliveries - 4 * report.operations) <= 4 * 12)
    #expect(report[.others].count == 3 * report[.ownEcho].count)
    #expect(report[.ownEcho].p50Micros > 0)
    #expect(report[.ownEcho].p50Micros <= report[.ownEcho].p999Micros)
    #expect(try #require(report.server).residentAfterKB > 0)
    #expect(try #require(report.server?.perOperation).writeCalls > 0)
    #expect(report.bytesPerDelivery > 60)
  }

  @Test("with dialect 2 the client waits for the ack of each operation")
  func deltas() async throws {
    let report = try await run { $0.dialect = .deltas }
    #expect(report.errors == LoadErrors())
    #expect(report.operations > 0)
  }

  @Test("an open loop keeps its rate, also if it is spread and has ids", arguments: [false, true])
  func openLoop(isSpread: Bool) async throws {
    let report = try await run {
      $0.kind = .openLoop
      ($0.spread, $0.opIds) = (isSpread, isSpread)
      $0.operationsPerSecond = 500
    }
    #expect(report.errors == LoadErrors())
    #expect((1...UInt64(500 * report.seconds + 1)).contains(report[.ownEcho].count))
  }

  @Test(
    "each participant has as many operations under way as the scenario says, in closed and open loops",
    arguments: [nil, 500])
  func inFlight(rate: Double?) async throws {
    // This server answers only after it has got three operations.
    let report = try await run(.answersInThrees) {
      $0.rooms = 1
      $0.participantsPerRoom = 1
      $0.operationsInFlight = 3
      if let rate {
        $0.kind = .openLoop
        $0.operationsPerSecond = rate
      }
      // At the end the server may hold one or two operations without an answer.
      $0.patienceSeconds = 2
    }
    #expect(report.operations >= 3)
  }

  @Test("listeners that have not joined see each operation once, and send none", arguments: [1, 2])
  func listeners(dialect: Int) async throws {
    let report = try await run {
      $0.listenersPerRoom = 3
      $0.dialect = try #require(LoadScenario.Dialect(rawValue: dialect))
    }
    #expect(report.errors == LoadErrors())
    #expect(report.setup?.connections == 3 * 7)
    #expect(report[.ownEcho].count > 0)
    #expect(report[.others].count == 6 * report[.ownEcho].count)
  }

  @Test("changes that a listener misses are reported")
  func listenerMisses() async throws {
    let report = try await run(.losesDelivery(of: 2)) { $0.listenersPerRoom = 1 }
    #expect(report.errors.samples.contains { $0.contains("never came") }, "\(report.errors.samples)")
  }

  @Test("idle participants join and send nothing else")
  func idle() async throws {
    let report = try await run {
      $0.kind = .idle
      $0.itemsPerRoom = 0
    }
    #expect(report.errors == LoadErrors())
    #expect(report.operations == 0 && report.deliveries == 0)
    #expect(report.setup?.connections == 12)
    #expect(report.setup?.connectionsPerSecond ?? 0 > 0)
    #expect(report.setup?.serverCPUSeconds != nil)
  }

  @Test("connections come from as many addresses as requested")
  func sources() async throws {
    let addresses = Mutex<Set<String>>([])
    let rooms = TinyRooms(.none) { peer in
      if let address = peer.channel.remoteAddress?.ipAddress { addresses.withLock { _ = $0.insert(address) } }
    }
    let server = try await rooms.start()
    var scenario = LoadScenario(roomPrefix: "test")
    scenario.rooms = 1
    scenario.warmupSeconds = 0
    scenario.measuredSeconds = 0.1
    var target = LoadTarget(host: "127.0.0.1", port: server.port)
    target.sourceAddresses = 2
    let report = try await LoadRunner(.rooms(scenario), target: target).run()
    await server.stop()
    #expect(report.errors == LoadErrors())
    #expect(addresses.withLock { $0 } == ["127.0.0.1", "127.0.0.2"])
  }

  @Test("a report can be encoded as JSON and decoded")
  func codable() async throws {
    let report = try await run()
    let again = try JSONDecoder().decode(LoadReport.self, from: JSONEncoder().encode(report))
    #expect(again.scenario == report.scenario && again.latencies == report.latencies && again.server == report.server)
  }

  @Test(
    "errors of the server are reported",
    arguments: [
      (.losesDelivery(of: 2), "never came"),
      (.refuses(2), "not today"),
      (.hangsUp(at: 2), "the server closed a connection"),
    ] as [(TinyRooms.Fault, String)])
  func faults(fault: TinyRooms.Fault, sample: String) async throws {
    let report = try await run(fault)
    #expect(!report.errors.isEmpty)
    #expect(report.errors.samples.contains { $0.contains(sample) }, "\(report.errors.samples)")
  }

  @Test("a run does not start if its rooms cannot be set up")
  func cannotSetUp() async throws {
    let error = await #expect(throws: LoadFailure.self) { try await run(.refusesJoins) { $0.eventLoops = 2 } }
    #expect("\(String(describing: error))".contains("no seat"))
  }

  @Test("an unreachable server and an invalid scenario are errors")
  func cannotBegin() async throws {
    let server = try await LoopbackServer.start(answering: "")
    let target = LoadTarget(host: "127.0.0.1", port: server.port)
    await server.stop()
    var scenario = LoadScenario(roomPrefix: "test")
    scenario.rooms = 2
    await #expect(throws: LoadFailure.self) { try await LoadRunner(.rooms(scenario), target: target).run() }
    scenario.rooms = 0
    await #expect(throws: LoadFailure.scenario("rooms must be 1 to 100000")) {
      try await LoadRunner(.rooms(scenario), target: target).run()
    }
  }
}

@Suite("DrillRunner", .timeLimit(.minutes(10)))
struct DrillRunnerTests {
  @Test("without a server a drill gives up after the configured time and says so")
  func nobody() async throws {
    // The port is bound but not listened on, so that no other process can use it.
    let descriptor = socket(AF_INET, Int32(SOCK_STREAM.rawValue), 0)
    defer { close(descriptor) }
    var address = sockaddr_in()
    address.sin_family = sa_family_t(AF_INET)
    address.sin_addr.s_addr = INADDR_LOOPBACK.bigEndian
    var size = socklen_t(MemoryLayout<sockaddr_in>.size)
    withUnsafeMutablePointer(to: &address) { address in
      address.withMemoryRebound(to: sockaddr.self, capacity: 1) { address in
        #expect(bind(descriptor, address, size) == 0 && getsockname(descriptor, address, &size) == 0)
      }
    }
    let port = Int(UInt16(bigEndian: address.sin_port))
    var scenario = DrillScenario(roomPrefix: "test")
    scenario.rooms = 1
    scenario.patienceSeconds = 0.1
    scenario.setupTimeoutSeconds = 3600
    let runner = DrillRunner(scenario: scenario, gateways: [LoadTarget(host: "127.0.0.1", port: port)])
    await #expect {
      _ = try await runner.run { FaultReport() }
    } throws: { error in
      "\(error)".contains("no client could connect")
    }
  }
}
