import JSONText
import RecordTypes
import RecordsTesting
import RoomCore
import Store
import StoreTesting
import Testing

@testable import BackOffice
@testable import Billing
@testable import Ordering
@testable import Orders
@testable import RecordCore
@testable import Tenants

@Suite("Parties that change tables", .timeLimit(.minutes(5)))
struct TableMoveTests {
  /// Asha has moved from table 4 to 5, and Bela has sat down at 4.
  private func seatBoth(in scene: TableScene) async throws -> (asha: RoomID, bela: RoomID, codeOfFive: String) {
    let five = try await scene.directory.invitations.inviteToTable("t", "5").invitation.code
    let asha = try await scene.round(("asha", 100), ("dev", 10))
    try await scene.directory.sittings.move("t", sitting: asha.name, to: "5")
    return (asha, try await scene.round(("bela", 200), ("chitra", 20)), five)
  }

  @Test("tickets, the running cart and the code follow a party, and its old table is free", arguments: Engine.allCases)
  func moved(engine: Engine) async throws {
    try await TableScene.with(engine) { scene in
      let (asha, bela, five) = try await seatBoth(in: scene)
      let next = try await scene.guests.enter(five, key: "asha", name: nil).entry.room
      #expect(next.sitting == asha.name && bela.sitting != asha.name)
      #expect(try await scene.directory.sittings.tableName(of: next, tenant: "t") == "5")
      #expect(try await scene.sitting(asha).rounds.flatMap(\.placed).map(\.table) == ["5"])
      #expect(
        try await scene.refusal { try await scene.directory.sittings.move("t", sitting: bela.name, to: "5") }
          == "table_occupied")
    }
  }

  @Test("merged tables have one bill, and everybody stays who they were", arguments: Engine.allCases, [false, true])
  func merged(engine: Engine, hasMoverPaid: Bool) async throws {
    try await TableScene.with(engine) { scene in
      let (asha, bela, five) = try await seatBoth(in: scene)
      let running = try await scene.scan("bela")
      try await scene.fill(running, [("bela", 3)])
      if hasMoverPaid { try await scene.take(from: "chitra", bela) }
      for _ in 1...2 { try await scene.directory.sittings.move("t", sitting: bela.name, to: "5", merges: true) }
      try await scene.place(running, as: "bela")
      let open = try await scene.directory.sittings.listOpen(of: "t").entries
      #expect(open.map(\.sitting.table) == ["5"] && open.map(\.total.minorUnits) == [33300])
      for (name, room) in [("asha", asha), ("bela", bela)] {
        #expect(try await scene.guests.enter(five, key: name, name: nil).entry.participant == scene.id(name, in: room))
        #expect(try await scene.directory.bills.get(in: room, nil).bill.id == open.first?.sitting.id.name)
      }
      try await scene.take(from: nil, hasMoverPaid ? bela : asha)
      #expect(try await scene.faults() == [])
    }
  }

  @Test("a merged party keeps its subscriptions, in its old rooms and in new ones", arguments: Engine.allCases)
  func subscriptions(engine: Engine) async throws {
    try await TableScene.with(engine) { scene in
      let (asha, bela, _) = try await seatBoth(in: scene)
      let readers = [asha, bela].map { PushReader.participant(scene.id("bela", in: bela), in: $0) }
      _ = try await scene.directory.store.writeRecords { records in
        try records.run(
          "INSERT INTO push_browsers (id, url, key, secret, language, pages, renewed_at) VALUES ('b', $1, '', '', 'en', '', 0)",
          "https://push.example/1")
        try records.run(
          """
          INSERT INTO push_subscriptions (room, participant, tenant, phone, browser, kinds, renewed_at)
          VALUES ($1, $2, $3, $4, 'b', '["due"]', 0)
          """, with: readers[1].columns)
      }
      try await scene.directory.sittings.move("t", sitting: bela.name, to: "5", merges: true)
      let found = try await scene.directory.store.readRecords { try $0.subscriptions(of: Set(readers)) }
      #expect(readers.map { found[$0]?.map(\.browser) } == [["b"], ["b"]])
    }
  }

  @Test("two bills with payments stay apart")
  func bothPaid() async throws {
    try await TableScene.with { scene in
      let (asha, bela, _) = try await seatBoth(in: scene)
      try await scene.take(from: "dev", asha)
      try await scene.take(from: "chitra", bela)
      #expect(
        try await scene.refusal {
          try await scene.directory.sittings.move("t", sitting: bela.name, to: "5", merges: true)
        } == "invalid_transition")
    }
  }

  @Test("nobody moves while an earlier release may use the store")
  func upgrading() async throws {
    try await TableScene.with { scene in
      _ = try await scene.directory.store.writeRecords {
        try $0.run("UPDATE meta SET value = '1' WHERE key = 'feature_level'")
      }
      let refusal = try await scene.refusal { _ = try await seatBoth(in: scene) }
      #expect(refusal == "upgrade_pending")
    }
  }
}
