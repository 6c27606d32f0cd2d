import JSONText
import Ordering
import RecordsTesting
import RoomCore
import Store
import TestSupport
import Testing

@testable import Billing
@testable import BillingTests
@testable import Customers
@testable import Orders
@testable import RecordCore
@testable import RecordTypes

/// A restaurant in which guests and staff do anything that changes a sale.
struct RandomDay {
  enum Action: CaseIterable {
    case scanTable, placeRound, staffRound, groupOrder, counterOrder, directOrder
    case split, requestBill, clearTable, wait
    case payCash, payOnline, refundAtProvider, rejectPayment, cover, vouch, writeOff, cancelBill, cancelAsHost
    case deliver, cancelOrder, undoStatus, removeLine, replaceLine, issueInvoice
  }

  private typealias Evening = RandomSittingTests.Evening
  private var evening: Evening
  private var scene: TableScene { evening.scene }
  private var directory: Directory { scene.directory }
  private static let phone = DirectoryHarness.phone(1)

  init(_ scene: TableScene, seed: Int) async throws {
    evening = Evening(scene: scene, random: SplitMix64(seed: UInt64(seed)))
    try await scene.offer(Evening.prices)
    _ = try await directory.customers.upsert("t", Self.phone, CustomerChange(name: "Meera"))
  }

  mutating func nextAction() -> Action {
    pick(Action.allCases + [.scanTable, .groupOrder, .payCash, .payCash, .cancelOrder, .undoStatus, .removeLine])
  }

  mutating func perform(_ action: Action) async throws {
    scene.clock.advance(by: .seconds(7))
    switch action {
    case .scanTable: try await evening.choose()
    case .placeRound: try await evening.placeCart()
    case .staffRound: try await scene.takeRound(pick(Evening.prices))
    case .groupOrder: try await placeGroupOrder()
    case .counterOrder:
      let body = #"{"orderType": "takeaway", "items": [{"dishName": "Dish 7"}, {"dishName": "Dish 100"}]}"#
      _ = try await directory.orders.placeAtCounter("t", try CounterRequest(Array(body.utf8)), rule: .tenDigits)
    case .directOrder:
      let item = PlacedOrder.Item(dishName: "Dish 7", quantity: 2, price: Money(minorUnits: 700))
      _ = try await directory.orders.create(
        "t", Self.phone, OrderDraft(kind: .dineIn, items: [item, item]), currency: .inr)
    case .split:
      let view = try await directory.sittings.get("t", recent("sittings"))
      try await scene.split(view.sitting.id, evening.split(of: view), by: pick(Evening.names))
    case .requestBill:
      try await directory.sittings.requestBill("t", ofSitting: recent("sittings"), by: ParticipantID("any"))
    case .clearTable: try await directory.sittings.clearTable("t", "4")
    case .wait:
      for _ in 0..<2 {
        scene.wait(minutes: pick([1, 1, 1, 1, 200]))
        let late = try await directory.bills.listOverdue(of: "t").map(\.id).sorted()
        for id in late { try await directory.bills.expire("t", id, isCertain: true) }
      }
      try await scene.node.orders.endOverdueSittings(of: "t")
    case .payCash, .payOnline, .refundAtProvider, .rejectPayment, .cover, .vouch, .writeOff:
      try await changeBill(action)
    case .cancelBill:
      _ = try await directory.bills.cancel("t", recent(pick(["bills", "collaborative_orders"])), because: "closing")
    case .cancelAsHost: _ = try await directory.bills.cancelAsHost("t", recent("bills"))
    case .deliver, .cancelOrder, .undoStatus, .removeLine, .replaceLine: try await changeOrder(action)
    case .issueInvoice: _ = try await directory.invoices.issue("t", for: recent("orders"))
    }
  }

  private mutating func pick<Element>(_ elements: [Element]) -> Element { evening.random.pick(elements) }

  /// The id of one of the rows that have changed last, so that much happens to one sale.
  private mutating func recent(_ table: String) async throws -> String {
    let rows: [(time: Int64, id: String)] = try await scene.node.store.readRecords {
      try $0.run("SELECT updated_at, id FROM \(table)").map { try ($0["updated_at"], $0["id"]) }
    }
    return evening.one(of: rows.sorted(by: >).prefix(2).map(\.id)) ?? "none"
  }

  private mutating func placeGroupOrder() async throws {
    let room = try #require(RoomID(directory.makeID()))
    try await scene.fill(room, Evening.names.prefix(pick([1, 2, 3])).map { ($0, pick(Evening.prices)) })
    try await scene.send(.updateSplit(pick([.equal, .itemized])), as: "asha", in: room)
    try await scene.send(.setCharges(.init(tip: .init(amount: pick([0, 10])))), as: "asha", in: room)
    try await scene.place(room, as: "asha", pick([.group, .individual]))
  }

  private mutating func changeBill(_ action: Action) async throws {
    let old = try await directory.bills.get("t", recent("bills")).bill
    let (person, payment) = (evening.one(of: old.people) ?? old.host, evening.one(of: old.payments)?.id ?? "none")
    let (id, paysAll) = (directory.makeID(), pick([true, false]))
    _ = try await directory.bills.change("t", old.id) { bill, now in
      switch action {
      case .payCash where paysAll: try bill.take(TillPayment(in: .cash), id: id, at: now)
      case .payCash: try bill.take(TillPayment(from: person, in: .cash), id: id, at: now)
      case .payOnline:
        let new = try bill.beginPayment(by: person, with: .stripe, id: id, at: now)
        try bill.changePayment(new.id, at: now) { $0.checkout = new.id }
        if paysAll { try bill.paid(at: new.id, new.id, new.amount, fee: Money(minorUnits: 9), at: now) }
      case .refundAtProvider: try bill.learn(.refund(id, of: payment, for: nil, 50), at: now)
      case .rejectPayment: try bill.reject(payment, at: now)
      case .cover: bill.cover(at: now)
      case .vouch: try bill.vouch(at: now)
      default: try bill.writeOff(at: now)
      }
    }
  }

  private mutating func changeOrder(_ action: Action) async throws {
    let order = try await directory.orders.get("t", recent("orders"))
    switch action {
    case .deliver:
      for status in [.confirmed, .preparing, .ready, .delivered] as [PlacedOrder.Status] {
        _ = try await directory.orders.updateStatus("t", order.id, to: status)
      }
    case .cancelOrder: _ = try await directory.orders.updateStatus("t", order.id, to: .cancelled, because: "sold out")
    case .undoStatus:
      let previous = order.timeline.dropLast().last?.status ?? .pending
      _ = try await directory.orders.updateStatus("t", order.id, to: previous, isUndo: true)
    default: try await scene.change(line: 0, of: order, to: action == .removeLine ? nil : pick(Evening.prices))
    }
  }
}
