import JSONText
import Ordering
import Outgoing
import RecordsTesting
import RoomCore
import Store
import StoreTesting
import Synchronization
import TestSupport
import Testing

@testable import BackOffice
@testable import Billing
@testable import Customers
@testable import Orders
@testable import RecordCore
@testable import RecordTypes
@testable import Tenants

/// Table 4 of a restaurant, with a clock that the test advances. A guest's name is the secret of their browser.
struct TableScene: Sendable {
  let clock: VirtualClock
  let node: TestNode
  let guests: GuestAccess
  let code: Invitation

  var directory: Directory { node.directory }

  /// Reports of rooms are processed when the test says so.
  static func with(
    _ engine: Engine = .sqlite, payments: String? = #"{"ways": ["till"]}"#, service: String = "{}",
    _ body: (TableScene) async throws -> Void
  ) async throws {
    let clock = VirtualClock()
    let ids = Mutex(1000)
    let node = try await TestNode(
      try await RecordPlace(engine, records: DirectorySchema.migrations), projects: false, time: clock.source,
      makeID: { "id\(ids.withLock { exchange(&$0, with: $0 + 1) })" })
    do {
      let scene = TableScene(
        clock: clock, node: node, guests: GuestAccess(node.orders, rule: .invited),
        code: try await node.directory.invitations.inviteToTable("t", "4").invitation)
      if let payments {
        _ = try await Payments(node.directory, box: { nil }, send: { _ in .failure(.cancelled) })
          .change("t", try PaymentSettingsRequest(Array(payments.utf8)))
      }
      try await scene.set(service: service)
      try await body(scene)
    } catch {
      Issue.record(error)
    }
    await node.stop()
  }

  func set(service: String) async throws {
    _ = try await directory.tenants.changeSettings(
      of: "t", try SettingsRequest(Array(#"{"service": \#(service)}"#.utf8)))
  }

  /// Dishes with these prices, and 5 % tax.
  func offer(_ prices: [Int64]) async throws {
    let dishes = prices.map {
      Menu.Dish(id: "\($0)", name: "Dish \($0)", type: .veg, price: Money(minorUnits: $0 * 100))
    }
    _ = try await directory.menus.put("t", dishes, currency: .inr)
    _ = try await directory.menus.putCharges("t", .init(), taxRates: [TaxRate(name: "GST", milliPercent: 5000)])
    await node.menuCache.look()
  }

  /// Staff take a round with one dish.
  @discardableResult
  func takeRound(_ price: Int64) async throws -> PlacedOrder {
    let body = #"{"orderType": "dine-in", "table": "4", "items": [{"dishName": "Dish \#(price)"}]}"#
    return try await directory.orders.placeAtCounter("t", try CounterRequest(Array(body.utf8)), rule: .tenDigits).order
  }

  /// - Parameter price: that of the replacement; nil removes the line.
  func change(line: Int, of order: PlacedOrder, to price: Int64?) async throws {
    let wish = price.map { #""dishName": "Dish \#($0)", "chargesExtra": true"# } ?? #""quantity": 0"#
    let asked = try LineRequest(Array(#"{"reason": "sold out", \#(wish)}"#.utf8))
    _ = try await directory.orders.changeLine("t", order.id, line, asked)
  }

  func wait(minutes: Int) { clock.advance(by: .seconds(60 * minutes)) }

  func id(_ name: String, in room: RoomID) -> ParticipantID { Entry.participant(in: room, key: name) }

  func scan(_ name: String) async throws -> RoomID {
    try await guests.enter(code.code, key: name, name: nil).entry.room
  }

  @discardableResult
  func send(_ command: OrderCommand, as name: String, in room: RoomID) async throws -> CollaborativeOrder? {
    try await node.orders.ask(node.orders.operation(command, by: id(name, in: room)), room).state
  }

  /// People join a room, and each adds a dish with this price. The first is its host.
  func fill(_ room: RoomID, _ dishes: [(name: String, price: Int64)]) async throws {
    for (name, price) in dishes {
      try await send(.join(OrderCommand.Join(name: name, tenant: "t", circle: "c")), as: name, in: room)
      guard price > 0 else { continue }
      let dish = OrderCommand.NewItem(
        dishName: "Dish \(price)", dishType: .veg, quantity: 1, price: DecimalNumber(significand: price))
      try await send(.addItem(dish), as: name, in: room)
    }
    try await send(.updateSplit(.itemized), as: dishes[0].name, in: room)
  }

  func place(_ room: RoomID, as host: String, _ orders: KitchenOrders = .group) async throws {
    try await send(.finalize(orders), as: host, in: room)
    try await node.orders.update(room)
  }

  /// The first of them scans the code, and they order a round.
  @discardableResult
  func round(_ dishes: (name: String, price: Int64)...) async throws -> RoomID {
    let room = try await scan(dishes[0].name)
    try await fill(room, dishes)
    try await place(room, as: dishes[0].name)
    return room
  }

  func sitting(_ room: RoomID) async throws -> SittingView { try await directory.sittings.get("t", room.sitting ?? "") }

  /// What each owes, in rupees.
  func owed(_ room: RoomID, _ names: String...) async throws -> [Double] {
    let bill = try #require(try await sitting(room).bill)
    return names.map { Double(bill.owed(by: id($0, in: room)).minorUnits) / 100 }
  }

  /// - Parameter name: nil for everybody.
  /// - Returns: the bill.
  @discardableResult
  func take(from name: String?, _ room: RoomID, in method: PaymentMethod = .cash) async throws -> OrderBill {
    let (person, payment) = (name.map { id($0, in: room) }, directory.makeID())
    return try await directory.bills.change("t", room.sitting ?? "") { bill, now in
      try bill.take(TillPayment(from: person, in: method), id: payment, at: now)
    }.bill
  }

  func split(_ room: RoomID, _ split: OrderCommand.SplitRequest, by name: String = "asha") async throws {
    try await directory.sittings.split("t", sitting: room.sitting ?? "", split, by: .guest(id(name, in: room)))
  }

  func pay(_ room: RoomID, for guest: String, as name: String, _ isPaying: Bool = true) async throws {
    let payer = id(name, in: room)
    try await directory.sittings.pay(
      "t", sitting: room.sitting ?? "", for: id(guest, in: room), as: payer, isPaying, by: .guest(payer))
  }

  /// Who waits to be told something of this kind.
  func told(_ kind: NoticeKind) async throws -> Set<ParticipantID> {
    let notices = try await directory.store.readRecords { try $0.notices(atMost: 200) }
    return Set(notices.filter { $0.kind == kind }.compactMap { $0.participant?.id })
  }

  /// What the report of all its days leaves unexplained between sales and money received.
  func unexplainedSales() async throws -> Money {
    let (now, days) = (directory.now(), Duration.seconds(10 * 86400))
    let report = try await directory.reports.sales(
      of: "t", from: now.advanced(by: .zero - days), to: now.advanced(by: days), stepMillis: 86_400_000, in: .inr)
    return report.otherPeriods
  }

  func faults() async throws -> [String] {
    let ofBills = try await directory.audits.bills(of: nil, after: "").flatMap(\.faults)
    return ofBills + (try await directory.audits.invoices(of: nil).faults)
  }

  func refusal(_ body: () async throws -> Void) async throws -> String? { try await FulfilmentScene.refusal(body) }
}
