import JSONText
import Ordering
import RecordsTesting
import RoomCore
import Store
import StoreTesting
import Testing

@testable import BackOffice
@testable import Billing
@testable import Customers
@testable import Orders
@testable import RecordCore
@testable import RecordTypes

@Suite("The rounds of a sitting, and its one bill", .timeLimit(.minutes(10)))
struct SittingTests {
  @Test("three rounds are three tickets and one bill, and paying it frees the table", arguments: Engine.allCases)
  func evening(engine: Engine) async throws {
    try await TableScene.with(engine) { scene in
      let first = try await scene.round(("asha", 100), ("bela", 200), ("chitra", 60))
      scene.wait(minutes: 20)
      let second = try await scene.round(("bela", 300), ("asha", 250))
      let third = try await scene.round(("dev", 80))
      #expect([second.name, third.name] == ["\(first):2", "\(first):3"])
      let shown = try await scene.sitting(third)
      #expect(
        shown.rounds.flatMap(\.placed).map { [$0.table, $0.sitting] } == Array(repeating: ["4", first.name], count: 3))
      #expect(try await scene.directory.bills.list("t", in: .open).entries.map(\.bill.id) == [first.name])
      #expect(try await scene.owed(first, "asha", "bela", "chitra", "dev") == [350, 500, 60, 80])
      // Programs that know no sittings ask for the bill of an order.
      #expect(try await scene.directory.bills.get("t", shown.rounds[1].order.id).bill.id == first.name)

      scene.wait(minutes: 70)
      #expect(try await scene.directory.bills.listOverdue(of: "t").isEmpty)
      #expect(try await scene.told(.due).isEmpty)
      try await scene.directory.sittings.requestBill("t", ofSitting: first.name, by: scene.id("asha", in: first))
      #expect(try await scene.told(.due) == Set(["bela", "chitra", "dev"].map { scene.id($0, in: first) }))
      try await scene.pay(first, for: "dev", as: "chitra")
      #expect(try await scene.owed(first, "asha", "bela", "chitra", "dev") == [350, 500, 140, 0])
      try await scene.take(from: "asha", first, in: .card)
      try await scene.take(from: "bela", first)
      #expect(try await scene.sitting(first).sitting.isOpen)
      try await scene.take(from: "chitra", first, in: .upi)
      #expect(try await scene.sitting(first).sitting.ending == .paid)
      #expect(try await scene.directory.invoices.list("t", ofOrder: shown.rounds[0].placed[0].id).count == 1)

      let next = try await scene.scan("esha")
      let seen = try await scene.guests.sitting(of: next, nil, for: scene.id("esha", in: next)).shown
      #expect(seen.sitting.id != first && seen.rounds.isEmpty && seen.bill == nil)
      #expect(try await scene.faults() == [])
    }
  }

  @Test("guests who start a round at once get the same room, and the others hear of it", arguments: Engine.allCases)
  func atOnce(engine: Engine) async throws {
    try await TableScene.with(engine) { scene in
      let first = try await scene.round(("asha", 100), ("bela", 200), ("chitra", 60))
      let (sitting, asha) = (try await scene.sitting(first).sitting, scene.id("asha", in: first))
      let rooms = try await withThrowingTaskGroup(of: RoomID.self) { group in
        for _ in 1...4 {
          group.addTask { try await scene.guests.nextRound(of: sitting, for: asha) }
          group.addTask { try await scene.scan("dev") }
        }
        return try await group.reduce(into: Set<RoomID>()) { $0.insert($1) }
      }
      #expect(rooms.map(\.round) == [2])
      let second = try #require(rooms.first)
      try await scene.fill(second, [("bela", 300)])
      try await scene.node.orders.update(second)
      #expect(try await scene.told(.round) == [asha, scene.id("chitra", in: first)])
      #expect(try await scene.guests.sitting(of: first, nil, for: asha).next?.room == second)
      // The notice leads to a room that they have not joined.
      #expect(try await scene.guests.comeBack(to: second, key: "asha").participant == asha)
      #expect(try await scene.refusal { _ = try await scene.guests.comeBack(to: second, key: "esha") } == "not_joined")

      try await scene.fill(second, [("bela", 0), ("asha", 50)])
      try await scene.send(.removeParticipant(asha, removeItems: true), as: "bela", in: second)
      #expect(try await scene.refusal { _ = try await scene.guests.nextRound(of: sitting, for: asha) } == "removed")
      #expect(try await scene.refusal { _ = try await scene.guests.comeBack(to: second, key: "asha") } == "not_joined")

      // The records have not read its report yet.
      try await scene.send(.finalize(), as: "bela", in: second)
      #expect(try await scene.guests.sitting(of: first, nil, for: asha).shown.rounds.count == 2)
    }
  }

  @Test("the split covers all rounds, and stays once somebody has paid", arguments: Engine.allCases)
  func splitting(engine: Engine) async throws {
    try await TableScene.with(engine) { scene in
      let first = try await scene.round(("asha", 100), ("bela", 200))
      try await scene.split(first, .equal)
      let second = try await scene.round(("chitra", 100))
      #expect(try await scene.owed(first, "asha", "bela", "chitra") == [133.34, 133.33, 133.33])
      #expect(try await scene.refusal { try await scene.split(first, .itemized, by: "esha") } == "not_joined")
      #expect(try await scene.refusal { try await scene.split(first, .custom([:])) } == "invalid_split")
      #expect(
        try await scene.refusal { try await scene.pay(first, for: "esha", as: "asha") } == "participant_not_found")

      let paid = try await scene.take(from: "asha", first)
      #expect(try await scene.refusal { try await scene.split(first, .itemized) } == "split_fixed")
      #expect(try await scene.refusal { try await scene.pay(first, for: "bela", as: "chitra") } == "split_fixed")
      try await scene.round(("bela", 60))
      #expect(try await scene.owed(first, "asha", "bela", "chitra") == [0, 193.33, 133.33])

      // What was divided among all comes back to all.
      let placed = try #require(try await scene.sitting(second).rounds[1].placed.first)
      _ = try await scene.directory.orders.updateStatus("t", placed.id, to: .cancelled)
      #expect(try await scene.owed(first, "bela", "chitra") == [160, 100])
      #expect(try await scene.sitting(first).bill?.refunds.map(\.amount.minorUnits) == [3334])
      _ = try await scene.directory.orders.updateStatus("t", placed.id, to: .pending, isUndo: true)
      #expect(try await scene.sitting(first).bill?.refunds == [])

      let payment = try #require(paid.payments.first?.id)
      _ = try await scene.directory.bills.change("t", first.name) { try $0.reject(payment, at: $1) }
      try await scene.split(first, .itemized)
      #expect(try await scene.owed(first, "asha", "bela", "chitra") == [100, 260, 100])
      #expect(try await scene.faults() == [])
    }
  }

  @Test("a cheaper dish lowers the share of whose it is, and what they have paid too much goes back")
  func replacing() async throws {
    try await TableScene.with { scene in
      try await scene.offer([100, 300, 400])
      let room = try await scene.round(("asha", 100), ("bela", 400))
      try await scene.round(("asha", 400))
      try await scene.take(from: "bela", room)
      let placed = try await scene.sitting(room).rounds.flatMap(\.placed)
      try await scene.change(line: 1, of: placed[0], to: 300)
      try await scene.change(line: 0, of: placed[1], to: 300)
      #expect(try await scene.owed(room, "asha", "bela") == [420, 0])
      let refunds = try await scene.sitting(room).bill?.refunds
      #expect(refunds?.map(\.participant) == [scene.id("bela", in: room)] && refunds?[0].amount.minorUnits == 10_500)
      #expect(try await scene.faults() == [])
    }
  }

  @Test("a later round does not swallow what goes back to somebody who has paid for its guest")
  func refundBesideLaterRound() async throws {
    try await TableScene.with { scene in
      let room = try await scene.round(("asha", 100), ("bela", 300), ("chitra", 50))
      try await scene.pay(room, for: "bela", as: "asha")
      try await scene.take(from: "asha", room)
      try await scene.round(("bela", 300))
      try await scene.change(line: 1, of: try await scene.sitting(room).rounds[0].placed[0], to: nil)
      #expect(try await scene.owed(room, "asha", "bela", "chitra") == [0, 300, 50])
      #expect(try await scene.sitting(room).bill?.refunds.map(\.amount.minorUnits) == [300_00])
    }
  }

  @Test("removing somebody's dish does not move their tip to one who has paid")
  func tipStays() async throws {
    try await TableScene.with { scene in
      let room = try await scene.scan("asha")
      try await scene.fill(room, [("asha", 100), ("bela", 400)])
      try await scene.send(.updateSplit(.equal), as: "asha", in: room)
      try await scene.send(.setCharges(.init(tip: .init(amount: 50))), as: "asha", in: room)
      try await scene.place(room, as: "asha")
      try await scene.split(room, .itemized)
      try await scene.take(from: "asha", room)
      try await scene.change(line: 1, of: try await scene.sitting(room).rounds[0].placed[0], to: nil)
      #expect(try await scene.owed(room, "asha", "bela") == [0, 40])
    }
  }

  @Test("a round's id cancels only that round", arguments: [0, 1])
  func cancellingOneRound(index: Int) async throws {
    try await TableScene.with { scene in
      let room = try await scene.round(("asha", 100))
      try await scene.round(("bela", 200))
      _ = try await scene.directory.bills.cancel("t", try await scene.sitting(room).rounds[index].order.id)
      #expect(try await scene.sitting(room).rounds.map(\.isCancelled) == [index == 0, index == 1])
      #expect(try await scene.owed(room, "asha", "bela") == (index == 0 ? [0, 200] : [100, 0]))
      #expect(try await scene.faults() == [])
    }
  }

  @Test("who has left after a cancelled round pays nothing of the next party's", arguments: [1, 10])
  func leftAfterCancelling(minutes: Int) async throws {
    try await TableScene.with { scene in
      let first = try await scene.round(("asha", 100))
      _ = try await scene.directory.bills.cancel("t", first.name)
      scene.wait(minutes: minutes)
      let room = try await scene.round(("bela", 100), ("chitra", 200))
      try await scene.split(room, .equal, by: "bela")
      #expect(try await scene.owed(room, "bela", "chitra") == [150, 150])
      #expect((room.sitting == first.sitting) == (minutes < 10))
    }
  }

  @Test("a round that staff take opens the table, and adds nobody to an equal split")
  func staff() async throws {
    try await TableScene.with(service: #"{"staffOpenTables": true}"#) { scene in
      try await scene.offer([100, 300])
      let taken = try await scene.takeRound(300)
      let room = try await scene.round(("asha", 100), ("bela", 0))
      #expect(room.round == 2 && taken.sitting == room.sitting)
      #expect(try await scene.directory.bills.get("t", taken.collaborativeOrder ?? "").bill.id == room.sitting)
      try await scene.split(room, .equal)
      #expect(try await scene.owed(room, "asha", "bela") == [210, 210])
    }
  }

  @Test("amounts that people have chosen stay when another round comes")
  func custom() async throws {
    try await TableScene.with { scene in
      let first = try await scene.round(("asha", 100), ("bela", 200))
      try await scene.split(first, .custom([scene.id("asha", in: first): 250, scene.id("bela", in: first): 50]))
      try await scene.round(("bela", 60))
      #expect(try await scene.owed(first, "asha", "bela") == [250, 110])
    }
  }

  @Test("by what each had also divides a round that was placed with an equal split")
  func itemizing() async throws {
    try await TableScene.with { scene in
      let room = try await scene.scan("asha")
      try await scene.fill(room, [("asha", 100), ("bela", 200)])
      try await scene.send(.updateSplit(.equal), as: "asha", in: room)
      try await scene.place(room, as: "asha")
      #expect(try await scene.owed(room, "asha", "bela") == [150, 150])
      try await scene.split(room, .itemized)
      #expect(try await scene.owed(room, "asha", "bela") == [100, 200])
    }
  }

  @Test("the till takes everything once, but for a payment that waits to be checked")
  func everything() async throws {
    try await TableScene.with { scene in
      let room = try await scene.round(("asha", 100), ("bela", 200), ("chitra", 50))
      let chitra = scene.id("chitra", in: room)
      func take(_ amount: DecimalNumber, in method: PaymentMethod = .card) async throws {
        _ = try await scene.directory.bills.change("t", room.name) {
          try $0.take(TillPayment(in: method, seen: amount), id: "all", at: $1)
        }
      }
      _ = try await scene.directory.bills.change("t", room.name) { bill, now in
        _ = try bill.beginPayment(by: chitra, with: .upi, id: "upi", at: now)
        try bill.claim("upi", reference: "123456789012", at: now)
      }
      #expect(try await scene.refusal { try await take(350) } == "amount_changed")
      try await take(300)
      try await scene.round(("asha", 40))
      try await take(300)
      #expect(try await scene.refusal { try await take(40, in: .cash) } == "idempotency_conflict")
      #expect(try await scene.owed(room, "asha", "bela", "chitra") == [40, 0, 50])
    }
  }

  @Test("a cancelled bill cancels all rounds, and the table can order again")
  func cancelling() async throws {
    try await TableScene.with { scene in
      let room = try await scene.round(("asha", 100), ("bela", 200))
      try await scene.round(("asha", 50))
      try await scene.take(from: "bela", room)
      let bill = try await scene.directory.bills.cancel("t", room.name).bill
      #expect(bill.status == .cancelled && bill.refunds.map(\.amount.minorUnits) == [20_000])
      try await scene.round(("asha", 70))
      let shown = try await scene.sitting(room)
      #expect(shown.rounds.map(\.isCancelled) == [true, true, false] && shown.bill?.dueAt == nil)
      #expect(try await scene.owed(room, "asha", "bela") == [70, 0])
      #expect(try await scene.faults() == [])
    }
  }

  @Test("the audit finds a bill that asks for other shares than its sitting has")
  func audit() async throws {
    try await TableScene.with { scene in
      let room = try await scene.round(("asha", 100), ("bela", 200))
      try await scene.directory.store.writeRecords {
        _ = try $0.run(
          "UPDATE sittings SET division = replace(division, '\"parts\":{', '\"parts\":{},\"x\":{') WHERE id = $1", room)
      }
      let faults = try await scene.faults()
      #expect(faults.contains("its shares add up to 0.00 INR, and its rounds to 300.00 INR"), "\(faults)")
      #expect(faults.contains("\(scene.id("asha", in: room)) owes 100.00 INR, and their share is 0.00 INR"))
    }
  }

  @Test("a customer of one round is one in the later ones, and is erased from all", arguments: Engine.allCases)
  func erasing(engine: Engine) async throws {
    try await TableScene.with(engine) { scene in
      let phone = try PhoneNumber("9876543210")
      _ = try await scene.directory.customers.upsert("t", phone, CustomerChange(name: "Zorro"))
      let first = try await scene.round(("asha", 100), ("Zorro", 50))
      try await scene.directory.invitations.note(
        Entry(tenant: "t", room: try await scene.scan("Zorro"), key: "Zorro"), is: phone)
      for _ in 1...2 { try await scene.round(("Zorro", 60)) }
      #expect(try await scene.directory.orders.list("t", of: phone).entries.count == 2)
      scene.wait(minutes: 90)
      try await scene.take(from: nil, first)
      try await scene.node.orders.eraseCustomer("t", phone)
      let left = try await scene.node.store.readRecords { records in
        try ["sittings", "events", "orders", "collaborative_orders", "invoices"].filter { table in
          "\(try records.execute("SELECT * FROM \(table)", []).map(\.values))".contains("Zorro")
        }
      }
      #expect(left == [])
      #expect(try await scene.faults() == [])
    }
  }

  @Test("a kitchen that waits for payments has each round paid by itself, unless the restaurant says otherwise")
  func eachRound() async throws {
    try await TableScene.with(payments: #"{"ways": ["till"], "kitchenBegins": "paid"}"#) { scene in
      let rooms = [try await scene.round(("asha", 100)), try await scene.round(("asha", 50))]
      #expect(rooms[0].sitting != rooms[1].sitting)
      #expect(try await scene.directory.bills.list("t", in: .open).entries.map(\.bill.placedAt) == [nil, nil])
      #expect(
        try await scene.refusal { _ = try await scene.guests.sitting(of: rooms[1], nil, for: nil) }
          == "sitting_not_found")

      // As after an upgrade: an order runs at the table, and has no sitting.
      let running = try await scene.scan("asha")
      try await scene.fill(running, [("asha", 30)])
      try await scene.set(service: #"{"tablesPay": "atEnd"}"#)
      #expect(try await scene.scan("bela") == running)
      try await scene.place(running, as: "asha")
      let own = try await scene.directory.bills.get(in: running, try await scene.guests.order(in: running)).bill
      #expect(own.dueAt != nil && own.owed.minorUnits == 3000)
      let shown = try await scene.sitting(try await scene.round(("asha", 20)))
      #expect(shown.rounds.map(\.placed.count) == [1] && shown.bill?.owed.minorUnits == 2000)
    }
  }

  @Test("a guest who has chosen the till is shown no deadline where each round has one")
  func noDeadline() async throws {
    try await TableScene.with(service: #"{"tablesPay": "eachRound"}"#) { scene in
      let room = try await scene.round(("asha", 100), ("bela", 200))
      let (asha, bela) = (scene.id("asha", in: room), scene.id("bela", in: room))
      let id = try await scene.directory.bills.get(in: room, try await scene.guests.order(in: room)).bill.id
      let shown = try await scene.directory.bills.change("t", id) { bill, now in
        _ = try bill.beginPayment(by: bela, with: .cash, id: "till", at: now)
      }
      let texts = [asha, bela].map { guest in JSONWriter.object { $0.bill(shown, for: .guest(guest)) } }
      #expect(texts.map { String(decoding: $0, as: UTF8.self).contains(#""hasDeadline":true"#) } == [true, false])
    }
  }

  @Test("where staff open tables, a code works only from then until the end", arguments: ["atEnd", "eachRound"])
  func opening(pay: String) async throws {
    try await TableScene.with(service: #"{"staffOpenTables": true, "tablesPay": "\#(pay)"}"#) { scene in
      func scan() async throws -> String? { try await scene.refusal { _ = try await scene.scan("asha") } }
      #expect(try await scan() == "table_closed")
      let opened = try await scene.directory.sittings.openTable("t", "4").sitting
      #expect(try await scene.directory.sittings.openTable("t", "4").sitting == opened)
      try await scene.round(("asha", 100))
      #expect(try await scan() == nil)
      try await scene.directory.sittings.clearTable("t", "4")
      #expect(try await scan() == "table_closed")
      _ = try await scene.directory.sittings.openTable("t", "4")
      scene.wait(minutes: 239)
      #expect(try await scan() == nil)
      scene.wait(minutes: 1)
      #expect(try await scan() == "table_closed")
      #expect(
        try await scene.refusal { _ = try await scene.directory.sittings.openTable("t", "5") } == "invitation_not_found"
      )
    }
  }

  @Test("changing the split again and again does not grow the ledger", arguments: Engine.allCases)
  func manySplits(engine: Engine) async throws {
    try await TableScene.with(engine) { scene in
      let room = try await scene.round(("asha", 100), ("ravi", 200), ("mina", 400), ("dev", 500))
      let dev = scene.id("dev", in: room)
      try await scene.split(room, .equal)
      _ = try await scene.directory.bills.change("t", room.sitting ?? "") { $0.cover(dev, at: $1) }
      for number in 0...40 { try await scene.split(room, number % 2 == 0 ? .itemized : .equal) }
      #expect(try #require(try await scene.sitting(room).bill).entries.count < 100)
      #expect(try await scene.owed(room, "asha", "ravi", "mina", "dev") == [400, 200, 400, 200])
      #expect(try await scene.faults() == [])
    }
  }
}
