import Ordering
import RecordsTesting
import RoomCore
import StoreTesting
import Testing

@testable import Billing
@testable import Orders
@testable import RecordCore
@testable import RecordTypes

@Suite("How a sitting ends, and what comes too late for it", .timeLimit(.minutes(10)))
struct SittingEndTests {
  @Test("a round that is placed while the last share is paid keeps the table", arguments: Engine.allCases)
  func roundWhilePaying(engine: Engine) async throws {
    try await TableScene.with(engine) { scene in
      let first = try await scene.round(("asha", 100), ("bela", 200))
      let second = try await scene.scan("bela")
      try await scene.fill(second, [("bela", 40)])
      try await scene.take(from: nil, first)
      #expect(try await scene.sitting(first).sitting.ending == .paid)
      try await scene.place(second, as: "bela")
      #expect(try await scene.owed(first, "asha", "bela") == [0, 40])
      #expect(try await scene.scan("asha").name == "\(first):3")
      try await scene.take(from: "bela", first)
      #expect(try await scene.sitting(first).sitting.ending == .paid)
      #expect(try await scene.faults() == [])
    }
  }

  @Test("a late round stays on its party's bill, and takes the table from nobody", arguments: [false, true])
  func lateRound(isCleared: Bool) async throws {
    try await TableScene.with { scene in
      let first = try await scene.round(("asha", 100))
      let second = try await scene.scan("asha")
      try await scene.fill(second, [("asha", 40)])
      try await scene.take(from: nil, first)
      let next = try await scene.scan("esha")
      if isCleared { try await scene.directory.sittings.clearTable("t", "4") }
      scene.wait(minutes: isCleared ? 15 : 1)
      try await scene.place(second, as: "asha")
      #expect(try await scene.owed(first, "asha") == [40])
      #expect(try await scene.sitting(first).sitting.ending == .paid)
      let now = try await scene.scan("farid")
      #expect(now.sitting != first.name && (now == next) != isCleared)
      #expect(try await scene.faults() == [])
    }
  }

  @Test("the next party, which has scanned too early, gets a bill of its own and sees the old one no more")
  func earlyParty() async throws {
    try await TableScene.with { scene in
      let first = try await scene.round(("asha", 100))
      let early = try await scene.scan("esha")
      let esha = scene.id("esha", in: early)
      try await scene.take(from: nil, first)
      #expect(
        try await scene.refusal { _ = try await scene.guests.sitting(of: early, nil, for: esha) } == "sitting_not_found"
      )
      #expect(
        try await scene.refusal { _ = try await scene.directory.bills.get(in: early, nil, for: esha) }
          == "bill_not_found")
      try await scene.fill(early, [("esha", 70)])
      try await scene.place(early, as: "esha")
      let own = try await scene.directory.bills.get(in: early, try await scene.guests.order(in: early), for: esha).bill
      #expect(own.people == [esha] && own.placedAt != nil)
      #expect(try await scene.sitting(first).bill?.status == .settled)
      #expect(try await scene.faults() == [])
    }
  }

  @Test("a payment that is taken back after the end is owed again without a deadline, and soon without the table")
  func takenBack() async throws {
    try await TableScene.with { scene in
      let room = try await scene.round(("asha", 100))
      // A slip at the till is undone with the table.
      let slip = try #require(try await scene.take(from: nil, room).payments.first?.id)
      _ = try await scene.directory.bills.change("t", room.name) { try $0.reject(slip, at: $1) }
      #expect(try await scene.scan("asha").name == "\(room):2")
      let payment = try #require(try await scene.take(from: nil, room, in: .upi).payments.first { $0.id != slip }?.id)
      scene.wait(minutes: 1)
      let bill = try await scene.directory.bills.change("t", room.name) { try $0.reject(payment, at: $1) }.bill
      #expect(bill.status == .open && bill.dueAt == nil)
      #expect(try await scene.scan("esha").sitting != room.name)
      try await scene.take(from: "asha", room)
      #expect(try await scene.directory.sittings.listOpen(of: "t").entries.map(\.rounds.count) == [0])
      #expect(try await scene.faults() == [])
    }
  }

  @Test(
    "clearing a table or withdrawing its code ends the sitting, and leaves its bill",
    arguments: ["clear", "replace", "withdraw"])
  func clearing(way: String) async throws {
    try await TableScene.with { scene in
      let room = try await scene.round(("asha", 100))
      let (sitting, asha) = (try await scene.sitting(room).sitting, scene.id("asha", in: room))
      let unused = try await scene.guests.nextRound(of: sitting, for: asha)
      switch way {
      case "clear": try await scene.directory.sittings.clearTable("t", "4")
      case "replace": _ = try await scene.directory.invitations.replaceCode("t", ofTable: "4")
      default: _ = try await scene.directory.invitations.withdraw("t", scene.code.id)
      }
      #expect(try await scene.directory.sittings.listOpen(of: "t").entries.isEmpty)
      #expect(
        try await scene.refusal { _ = try await scene.guests.nextRound(of: sitting, for: asha) } == "sitting_ended")
      #expect(
        try await scene.refusal { _ = try await scene.guests.comeBack(to: unused, key: "asha") } == "order_not_found")
      #expect(try await scene.directory.bills.get(in: room, nil, for: asha).bill.owed.minorUnits == 10_000)
      #expect(try await scene.faults() == [])
    }
  }

  @Test(
    "after a quiet time a stranger who scans begins a new sitting, and the party does not",
    arguments: [(false, false, 45), (false, true, 5), (true, false, 120), (true, true, 30)])
  func stranger(hasBill: Bool, isRequested: Bool, minutes: Int) async throws {
    try await TableScene.with(payments: hasBill ? #"{"ways": ["till"]}"# : nil) { scene in
      let room = try await scene.round(("asha", 100))
      if isRequested {
        try await scene.directory.sittings.requestBill("t", ofSitting: room.name, by: scene.id("asha", in: room))
      }
      scene.wait(minutes: minutes - 1)
      #expect(try await scene.scan("dev").sitting == room.name)
      scene.wait(minutes: 1)
      #expect(try await scene.scan("asha").sitting == room.name)
      #expect(try await scene.scan("esha").sitting != room.name)
      #expect(try await scene.sitting(room).sitting.ending == .left)
    }
  }

  @Test("parties that follow each other quickly do not keep one sitting alive")
  func busyTable() async throws {
    try await TableScene.with(payments: nil) { scene in
      var rounds: [Int] = []
      for party in 1...5 {
        rounds.append(try await scene.round(("party \(party)", 100)).round)
        scene.wait(minutes: 30)
      }
      #expect(rounds == [1, 2, 3, 1, 2])
    }
  }

  @Test("a sitting ends by itself, but not while somebody is choosing", arguments: Engine.allCases)
  func overdue(engine: Engine) async throws {
    try await TableScene.with(engine, payments: nil) { scene in
      let room = try await scene.scan("asha")
      func isOpen(after minutes: Int) async throws -> Bool {
        scene.wait(minutes: minutes)
        try await scene.node.orders.endOverdueSittings(of: "t")
        return try await scene.sitting(room).sitting.isOpen
      }
      #expect(try await isOpen(after: 50))
      try await scene.fill(room, [("asha", 100)])
      #expect(try await isOpen(after: 20))
      try await scene.place(room, as: "asha")
      #expect(try await isOpen(after: 119))
      #expect(try await !isOpen(after: 1))
      #expect(try await scene.directory.sittings.listOverdue(of: "t").isEmpty)
    }
  }
}
