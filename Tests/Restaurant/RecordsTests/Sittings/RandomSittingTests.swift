import JSONText
import Ordering
import RecordsTesting
import RoomCore
import Store
import TestSupport
import Testing

@testable import BackOffice
@testable import Billing
@testable import Orders
@testable import RecordCore
@testable import RecordTypes

@Suite("Sittings to which anything happens in any order", .timeLimit(.minutes(10)))
struct RandomSittingTests {
  struct Evening {
    let scene: TableScene
    var random: SplitMix64
    /// Filled and not placed yet. Their sitting may end meanwhile.
    var carts: [RoomID] = []
    var sittings: [String] = []

    static let names = ["asha", "bela", "chitra", "dev"]
    static let prices: [Int64] = [7, 100, 263]

    mutating func one<Element>(of elements: [Element]) -> Element? { elements.isEmpty ? nil : random.pick(elements) }

    mutating func step() async throws {
      let choice = random.below(20)
      guard choice > 2, let id = random.once(in: 4) ? one(of: sittings) : sittings.last else {
        return try await choose()
      }
      let shown = try await scene.directory.sittings.get("t", id)
      let (room, name, other) = (shown.sitting.id, random.pick(Self.names), random.pick(Self.names))
      switch choice {
      case 3, 4, 5, 6: try await placeCart()
      case 7: try await scene.split(room, split(of: shown), by: name)
      case 8: try await scene.pay(room, for: other, as: name, !random.once(in: 3))
      case 9, 10:
        try await scene.take(from: random.once(in: 4) ? nil : name, room, in: random.pick([.cash, .card, .upi]))
      case 11: try await changeBill(of: shown)
      case 12, 13, 14, 15: if let order = one(of: shown.rounds.flatMap(\.placed)) { try await change(order) }
      case 16: try await scene.takeRound(random.pick(Self.prices))
      case 17:
        guard let order = one(of: shown.rounds.flatMap(\.placed)) else { return }
        let request = try DiscountRequest(Array(#"{"percent": \#(random.pick([0, 15, 100])), "reason": "late"}"#.utf8))
        _ = try await scene.directory.orders.setDiscount("t", order.id, request)
      case 18:
        let payment = TillPayment(in: .cash, part: random.pick([nil, 5]), tip: random.pick([nil, 3]))
        _ = try await scene.directory.bills.take("t", id, payment, as: scene.directory.makeID())
      default:
        if random.once(in: 3) { try await scene.directory.sittings.clearTable("t", "4") }
        scene.wait(minutes: random.pick([1, 10, 130]))
        try await scene.node.orders.endOverdueSittings(of: "t")
      }
    }

    mutating func choose() async throws {
      let names = Self.names.shuffled(using: &random).prefix(1 + random.below(3))
      let room = try await scene.scan(names[0])
      if let id = room.sitting, !sittings.contains(id) { sittings.append(id) }
      try await scene.fill(room, names.map { ($0, random.pick([0] + Self.prices)) })
      if random.once(in: 3) { try await scene.send(.updateSplit(.equal), as: names[0], in: room) }
      if !carts.contains(room) { carts.append(room) }
      if random.once(in: 2) { try await placeCart() }
    }

    mutating func placeCart() async throws {
      guard let room = carts.popLast(), let order = try await scene.guests.order(in: room),
        let host = order.participants.first(where: { $0.id == order.owner })
      else { return }
      try await scene.place(room, as: host.name, random.once(in: 3) ? .individual : .group)
    }

    mutating func split(of shown: SittingView) -> OrderCommand.SplitRequest {
      let people = shown.rounds.people
      switch random.below(4) {
      case 0: return .equal
      case 1: return .itemized
      case 2:
        return .shares(
          Dictionary(uniqueKeysWithValues: people.map { ($0, DecimalNumber(significand: Int64(random.below(4)))) }))
      default:
        let total = DecimalNumber(significand: shown.rounds.total.minorUnits, exponent: -2)
        return .custom(one(of: people).map { [$0: total] } ?? [:])
      }
    }

    mutating func changeBill(of shown: SittingView) async throws {
      let (payment, refund) = (one(of: shown.bill?.payments ?? []), one(of: shown.bill?.refunds ?? []))
      let choice = random.below(4)
      _ = try await scene.directory.bills.change("t", shown.sitting.id.name) { bill, now in
        if choice == 0, let payment { return try bill.reject(payment.id, at: now) }
        if choice == 1, let refund { return try bill.refundedByHand(refund.id, at: now) }
        if choice == 2 { return try bill.writeOff(at: now) }
        bill.cover(at: now)
      }
    }

    mutating func change(_ order: PlacedOrder) async throws {
      let isCancelled = order.status == .cancelled
      if !isCancelled, !random.once(in: 3), let line = one(of: Array(order.items.indices)) {
        return try await scene.change(line: line, of: order, to: random.once(in: 3) ? nil : random.pick(Self.prices))
      }
      _ = try await scene.directory.orders.updateStatus(
        "t", order.id, to: isCancelled ? .pending : .cancelled, isUndo: isCancelled)
    }

    func check() async throws {
      try #require(try await scene.faults() == [])
      var sold = Money.zero
      for status in PlacedOrder.Status.allCases where status != .cancelled {
        for order in try await scene.directory.orders.list("t", in: status, size: 200).entries { sold += order.total }
      }
      let bills = try await scene.directory.audits.bills(of: nil, after: "").map(\.bill)
      let asked = bills.reduce(Money.zero) { $0 + $1.earned + $1.writtenOff - $1.tips }
      try #require(asked == sold, "the bills ask for what the kitchen has got")
      try #require(bills.allSatisfy { !$0.terms.isOfSitting || $0.dueAt == nil })
      try #require(try await scene.unexplainedSales() == .zero, "the report explains all that was not received")
      if let id = sittings.last {
        let shown = try await scene.directory.sittings.get("t", id)
        let supply = Sale(shown).supply
        let error = abs(supply.tax.minorUnits * 20 - supply.taxableValue.minorUnits) / 20
        try #require(error <= 2 * shown.rounds.count, "the invoice's tax is 5 % of its taxable value, but for rounding")
        let (key, data) = ("\(id)/\(shown.sitting.version)", JSONWriter.object { $0.sitting(shown) })
        let event = RecordEvent(.sittingUpdated, tenant: "t", key: key, at: shown.sitting.updatedAt, data: data)
        let told = try await scene.directory.store.readRecords {
          try $0.first(String.self, "SELECT data FROM events WHERE id = $1", event.id)
        }
        try #require(told == String(decoding: data, as: UTF8.self), "desks have heard how the sitting stands")
      }
      let present = try await scene.directory.invitations.get(withCode: scene.code.code).room
      let open = try await scene.directory.sittings.listOpen(of: "t").entries.map(\.sitting.id.name)
      try #require(
        present == nil || open == [present?.sitting].compactMap(\.self), "the code leads to the open sitting")
    }
  }

  @Test(
    "bills and invoices add up to what was ordered, and a code never leads to an ended sitting",
    arguments: 0..<(6 * rounds))
  func walk(seed: Int) async throws {
    try await TableScene.with(payments: #"{"ways": ["till"], "cashRounding": 1}"#) { scene in
      try await scene.offer(Evening.prices)
      var evening = Evening(scene: scene, random: SplitMix64(seed: UInt64(seed)))
      for _ in 0..<60 {
        // Guests and staff try what they may not do.
        _ = try await scene.refusal { try await evening.step() }
        try await evening.check()
      }
      #expect(try await scene.directory.audits.bills(of: nil, after: "").contains { $0.bill.entries.count > 6 })
    }
  }
}
