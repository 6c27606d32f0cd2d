import Foundation
import NIOCore

/// The steps of a run of whole orders: this file has its beginning and its end, the extensions a party's visit and the
/// reading of the records.
///
/// The actor runs on the event loop of its board. So it can call guests, desks and gateways directly, and a step costs
/// no change of threads.
actor OrderLoad {
  struct Restaurant: Sendable {
    let tenant: String
    let menu: OrderMenu
    let takesPayments: Bool

    var path: String { "/v1/tenants/\(tenant)" }
  }

  /// Requests and carts of the setup that are in progress at once.
  private static let requestsAtOnce = 8
  private static let cartsAtOnce = 64
  /// Pushes have no numbers. They count as complete when none has come for this long.
  private static let pushSilence: UInt64 = 1_500_000_000
  /// An interrupted run stops deleting its leftovers after this time without a response. Supervisors kill it after 10 s.
  private static let cleanupTimeout = TimeAmount.seconds(3)

  let scenario: OrderScenario
  private let bound: NIOLoopBound<OrderBoard>
  private let executor: any SerialExecutor
  private let dialings: [LoadDialing]
  /// Parties have their own, so that their requests can be ended while desks and the audit go on.
  lazy var ofParties = OrderGateways(dialings, board: board)
  lazy var ofStaff = OrderGateways(dialings, board: board)
  lazy var receiver = OrderReceiver(board: board)
  private(set) var restaurants: [Int: Restaurant] = [:]
  /// Those who are connected, by their party.
  var guests: [Int: [OrderGuest]] = [:]
  /// Paths of webhooks and tables' codes that the run has made and must delete.
  var leftovers: Set<String> = []

  init(_ scenario: OrderScenario, gateways: [LoadDialing], board: NIOLoopBound<OrderBoard>) {
    self.scenario = scenario
    dialings = gateways
    bound = board
    executor = board.eventLoop.executor
  }

  nonisolated var unownedExecutor: UnownedSerialExecutor { executor.asUnownedSerialExecutor() }

  var board: OrderBoard { bound.value }
  private var patience: TimeAmount { .ofSeconds(scenario.patienceSeconds) }

  // MARK: Requests

  /// A request of the setup or the audit.
  @discardableResult
  func ask(_ request: WebRequest) async throws -> WebResponse {
    guard !board.history.isPartial || request.method == "DELETE" else { throw CancellationError() }
    return try await ofStaff.send(request, via: 0, until: .now() + patience).get()
  }

  func request(_ method: String, _ path: String, _ json: (any Encodable)? = nil) throws -> WebRequest {
    try WebRequest(method, path, bearer: ofStaff.key, json: json)
  }

  /// Calls `body` with each number below `count`. After a failure no more calls begin.
  func each(_ count: Int, atOnce: Int = requestsAtOnce, _ body: @escaping @Sendable (Int) async throws -> Void)
    async throws
  {
    try await withThrowingTaskGroup(of: Void.self) { group in
      for number in 0..<count {
        if number >= atOnce { try await group.next() }
        group.addTask { try await body(number) }
      }
      try await group.waitForAll()
    }
  }

  func pause(_ time: TimeAmount) async throws { try await board.eventLoop.scheduleTask(in: time) {}.futureResult.get() }

  /// - Returns: whether the condition became true within the time limit.
  @discardableResult
  private func wait(lookingEvery interval: TimeAmount, until isSo: () -> Bool) async throws -> Bool {
    let deadline = NIODeadline.now() + patience
    while !isSo() {
      guard .now() < deadline, !board.history.isPartial else { return false }
      try await pause(interval)
    }
    return true
  }

  // MARK: The beginning

  func setUp() async throws {
    ofParties.startHealthChecks()
    do {
      if let (host, port) = scenario.receiverAddress {
        try await receiver.listen(host: host, port: port, url: scenario.receiverURL).get()
      }
      let tenants = scenario.tenantNames
      try await each(tenants.count) { try await self.open(tenants[$0], as: $0) }
      if scenario.fillsFirst { try await fillAll() }
    } catch {
      throw LoadFailure.setup("\(error)")
    }
  }

  private func open(_ tenant: String, as number: Int) async throws {
    struct Settings: Decodable { let ways: [String] }
    struct Webhook: Decodable { let id: String }
    let path = "/v1/tenants/\(tenant)"
    if scenario.createsRestaurants {
      try await ask(request("PUT", path, ["name": tenant, "guests": "anybody"]))
      var menu = try request("PUT", path + "/menu", [String: String]())
      menu.body = OrderMenu.usual
      try await ask(menu)
      try await ask(request("PATCH", path + "/payment-settings", ["ways": ["till"]]))
    }
    let menu = try OrderMenu(json: await ask(request("GET", path + "/menu")).body)
    guard !menu.items.isEmpty else { throw OrderFailure.gaveUp("\(tenant), where everything is sold out") }
    let settings: Settings = try await ask(request("GET", path + "/payment-settings")).decoded()
    restaurants[number] = Restaurant(tenant: tenant, menu: menu, takesPayments: !settings.ways.isEmpty)
    if !scenario.receiver.isEmpty {
      var request = try request("POST", path + "/webhooks", receiver.webhook)
      request.headers.append(("idempotency-key", UUID().uuidString))
      let webhook: Webhook = try await ask(request).decoded()
      leftovers.insert("\(path)/webhooks/\(webhook.id)")
    }
    for index in 0..<scenario.desksPerRestaurant {
      let desk = OrderDesk(index, of: number, tenant: tenant, gateways: ofStaff, board: board)
      desk.follow()
      guard try await wait(lookingEvery: .milliseconds(10), until: { desk.hasOpened }) else {
        throw OrderFailure.gaveUp("the events of \(tenant): \(desk.lastFailure)")
      }
    }
    board.ready += 1
  }

  private func fillAll() async throws {
    // Parties never give up by themselves.
    let watch = Task {
      var ready = -1
      while ready != board.ready {
        ready = board.ready
        try await Task.sleep(for: .seconds(scenario.patienceSeconds))
      }
      dismissParties()
    }
    var failure: (any Error)?
    do {
      try await each(scenario.cartsFilledFirst, atOnce: Self.cartsAtOnce) { try await self.fillFirst(party: $0) }
    } catch {
      failure = error
    }
    watch.cancel()
    _ = await watch.result
    if let failure { throw failure }
    // The records should have nothing left to do when the measurement begins. The audit reports what is missing.
    try await wait(lookingEvery: .milliseconds(50)) { board.history.carts.keys.allSatisfy(board.hasStarted) }
  }

  // MARK: The end

  func dismissParties() {
    _ = ofParties.closeAll()
    board.endWaiting()
    for guest in guests.values.joined() { guest.leave() }
  }

  /// No more requests begin, except those that clean up.
  func interrupt() {
    board.history.isPartial = true
    dismissParties()
    let staff = ofStaff
    var responses = staff.responses
    board.eventLoop.repeatedly(every: Self.cleanupTimeout) {
      defer { responses = staff.responses }
      if staff.responses == responses { _ = staff.closeAll() }
      return !staff.isClosed
    }
  }

  /// Completes the history after the last party.
  func conclude() async throws {
    if scenario.checksRecords {
      do {
        board.history.records = try await readRecords()
      } catch {
        board.history.areRecordsUnreadable = true
        if !board.history.isPartial { board.history.errors.note("the records cannot be read: \(error)") }
      }
    }
    try await wait(lookingEvery: .milliseconds(250)) {
      DrillRunner.now - board.lastPushAt > Self.pushSilence
        && !OrderAudit(of: board.history).violations.contains(where: \.kind.mayBeLate)
    }
    await deleteLeftovers()
  }

  private func deleteLeftovers() async {
    // Webhooks first: they cause requests for as long as they are left.
    let paths = leftovers.sorted { $0.contains("/webhooks/") && !$1.contains("/webhooks/") }
    do {
      try await each(paths.count) { try await self.delete(paths[$0]) }
    } catch {
      let left = paths.filter(leftovers.contains).abridged.joined(separator: ", ")
      board.history.errors.note("a webhook or a table of the run may be left (\(left)): \(error)")
    }
    leftovers = []
  }

  private func delete(_ path: String) async throws {
    do {
      try await ask(request("DELETE", path))
    } catch let failure as OrderFailure where failure.code == "webhook_not_found" {
      // An earlier attempt has deleted it.
    }
    leftovers.remove(path)
  }

  func close() async throws {
    await deleteLeftovers()
    try await ofStaff.closeAll().get()
    try await receiver.closeAll().get()
  }
}

extension WebResponse {
  func decoded<Value: Decodable>() throws(OrderFailure) -> Value {
    do { return try JSONDecoder().decode(Value.self, from: Data(body)) } catch {
      throw .unreadable("\(inShort): \(error)")
    }
  }
}
