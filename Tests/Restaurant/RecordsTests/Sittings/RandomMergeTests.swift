import JSONText
import Ordering
import RecordsTesting
import RoomCore
import Store
import TestSupport
import Testing

@testable import BackOffice
@testable import Billing
@testable import Customers
@testable import Orders
@testable import RecordCore
@testable import RecordTypes

@Suite("Tables that are merged while guests order, pay and are erased", .timeLimit(.minutes(10)))
struct RandomMergeTests {
  private struct Guest {
    let name: String
    let phone: PhoneNumber
    let id: ParticipantID
    var rooms: [RoomID]
    var handedOver = Money.zero
    var isErased = false
  }

  private struct Evening {
    let scene: TableScene
    var random: SplitMix64
    var guests: [Guest] = []

    var directory: Directory { scene.directory }

    func sitting(of guest: Guest) async throws -> SittingView {
      try #require(try await directory.sittings.find(of: guest.rooms[0], for: nil)).shown
    }

    /// A customer with an allergy orders a round.
    func order(_ name: String, _ phone: PhoneNumber, at table: String) async throws -> Entry {
      let code = try await directory.invitations.inviteToTable("t", table).invitation.code
      let entry = try await scene.guests.enter(code, key: name, name: nil).entry
      try await directory.invitations.note(entry, is: phone)
      let dish = OrderCommand.NewItem(
        dishName: "Dish", dishType: .veg, quantity: 1, price: 100, customization: "lupin makes \(name) ill")
      for command in [.join(.init(name: name, tenant: "t", circle: "c")), .addItem(dish), .finalize(.group)]
        as [OrderCommand]
      {
        _ = try await scene.node.orders.ask(scene.node.orders.operation(command, by: entry.participant), entry.room)
      }
      try await scene.node.orders.update(entry.room)
      return entry
    }

    mutating func arrive() async throws {
      let (name, phone) = ("Zorro\(guests.count)x", try PhoneNumber("\(9_876_543_200 + guests.count)"))
      _ = try await directory.customers.upsert("t", phone, CustomerChange(name: name))
      let entry = try await order(name, phone, at: random.pick(["4", "5", "6"]))
      guests.append(Guest(name: name, phone: phone, id: entry.participant, rooms: [entry.room]))
    }

    mutating func step() async throws {
      guard guests.count > 3, !random.once(in: 8) else { return try await arrive() }
      let index = random.below(guests.count)
      let (guest, shown) = (guests[index], try await sitting(of: guests[index]))
      let (id, orders) = (shown.sitting.id.name, shown.rounds.flatMap(\.placed))
      switch random.below(8) {
      case 0 where shown.sitting.isOpen && !guest.isErased:
        let entry = try await order(guest.name, guest.phone, at: shown.sitting.table)
        try #require(entry.participant == guest.id)
        guests[index].rooms.append(entry.room)
      case 1, 2:
        let table = random.pick(["4", "5", "6"])
        try await checkPaidUpOweNothing { try await $0.sittings.move("t", sitting: id, to: table, merges: true) }
      case 3:
        let request = try DiscountRequest(Array(#"{"percent": \#(random.pick([0, 10, 15])), "reason": "late"}"#.utf8))
        try await checkPaidUpOweNothing { try await $0.orders.setDiscount("t", orders[0].id, request) }
      case 4:
        let part = random.pick([shown.part(of: guest.id).owed ?? .zero, Money(minorUnits: 12000)])
        let (payer, number) = (
          random.pick([guest.id, guest.id, nil]), DecimalNumber(significand: part.minorUnits, exponent: -2)
        )
        let payment = TillPayment(from: payer, in: .card, part: number, tip: 2)
        _ = try await directory.bills.take("t", id, payment, as: directory.makeID())
        if payer != nil || shown.people.count == 1 { guests[index].handedOver += part + Money(minorUnits: 200) }
      case 5 where !guest.isErased:
        try await scene.node.orders.eraseCustomer("t", guest.phone)
        guests[index].isErased = true
      default: break
      }
    }

    func checkPaidUpOweNothing<Result>(_ change: (Directory) async throws -> Result) async throws {
      var paidUp: [Guest] = []
      for guest in guests where guest.handedOver > .zero {
        if try await sitting(of: guest).part(of: guest.id).owed == .zero { paidUp.append(guest) }
      }
      _ = try await change(directory)
      for guest in paidUp { try #require(try await sitting(of: guest).part(of: guest.id).owed == .zero) }
    }

    func check() async throws {
      try #require(try await scene.faults() == [])
      let stored = try await scene.node.store.readRecords { records in
        try ["sittings", "events", "event_bodies", "orders", "collaborative_orders", "invoices"]
          .map { "\(try records.execute("SELECT * FROM \($0)", []).map(\.values))" }.joined()
      }
      for guest in guests {
        let shown = try await sitting(of: guest)
        try #require(stored.contains(guest.name) != guest.isErased)
        try #require(shown.bill?.paid(by: guest.id) == guest.handedOver)
        try #require(Set(shown.rounds.map(\.number)).count == shown.rounds.count)
        // An erased customer's order loses its room, and with that its round.
        try #require(shown.rounds.allSatisfy { $0.placed[0].session == nil || $0.placed[0].round == $0.number })
        let visits = Visits(scene.guests)
        let found = try await visits.visits(visits.entries("t", to: guest.rooms, key: guest.name))
        try #require(found.count == guest.rooms.count)
      }
    }
  }

  @Test("guests keep their money, orders and rounds, and an erasure leaves no name", arguments: 0..<(4 * rounds))
  func walk(seed: Int) async throws {
    try await TableScene.with { scene in
      var evening = Evening(scene: scene, random: SplitMix64(seed: UInt64(seed)))
      for _ in 0..<30 {
        // Staff try what they may not do.
        _ = try await scene.refusal { try await evening.step() }
        try await evening.check()
      }
    }
  }
}
