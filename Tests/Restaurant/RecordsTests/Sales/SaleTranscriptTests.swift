import Foundation
import Ordering
import RecordsTesting
import Store
import StoreTesting
import TestSupport
import Testing

@testable import RecordTypes

@Suite("Transcripts of seeded days", .timeLimit(.minutes(10)))
struct SaleTranscriptTests {
  private static let paymentSettings = [
    #"{"ways": ["till"], "minutes": 1}"#,
    #"{"ways": ["till"], "minutes": 1, "kitchenBegins": "paid", "unpaid": "cancel"}"#,
    #"{"ways": ["till"], "minutes": 1, "kitchenBegins": "vouched"}"#,
    nil,
  ]

  @Test("events, ledgers and invoices are those in Golden/day-N.txt", arguments: Engine.allCases, 0..<4)
  func day(engine: Engine, seed: Int) async throws {
    let payments = Self.paymentSettings[seed % Self.paymentSettings.count]
    try await TableScene.with(engine, payments: payments, service: #"{"tablesPay": "atEnd"}"#) { scene in
      var day = try await RandomDay(scene, seed: seed)
      var transcript = Transcript(store: scene.node.store)
      try await transcript.addEvents(of: "setup")
      for step in 1...150 {
        let action = day.nextAction()
        let refusal = try await scene.refusal { try await day.perform(action) }
        try await transcript.addEvents(of: "\(step) \(action)" + (refusal.map { " refused with \($0)" } ?? ""))
      }
      try await transcript.addTables()
      try GoldenFile("../Golden/day-\(seed).txt").compare(transcript.text)
      #expect(try await scene.faults() == [])
      #expect(try await scene.unexplainedSales() == .zero)
    }
  }
}

/// A line for each step with its events, then the ledgers, then digests that cover what those lines leave out.
private struct Transcript {
  let store: any RecordStore
  var text = ""
  var position: Int64 = 0

  private struct Payload: Decodable {
    let kind, status: String?
    let total, owed: Decimal?
  }

  mutating func addEvents(of step: String) async throws {
    var events: [String] = []
    for row in try await rows("position, type, data FROM events WHERE position > \(position) ORDER BY position") {
      position = try row["position"]
      let data = try JSONDecoder().decode(Payload.self, from: Data((row["data"] as String).utf8))
      let fields = [data.kind, data.status, data.total?.description, data.owed.map { "owed \($0)" }]
      events.append("\(try row["type"] as String)(\(fields.compactMap(\.self).joined(separator: " ")))")
    }
    text += ([step] + events).joined(separator: " | ") + "\n"
  }

  mutating func addTables() async throws {
    var ledgers: [String: [String]] = [:]
    for row in try await rows("bill, kind, amount FROM ledger WHERE amount > 0 ORDER BY number") {
      try ledgers[row["bill"], default: []].append("\(row["kind"] as String) \(row["amount"] as Int64)")
    }
    for (bill, entries) in ledgers.sorted(by: { $0.key < $1.key }) {
      text += "ledger \(bill): \(entries.joined(separator: ", "))\n"
    }
    for table in ["events", "ledger", "invoices", "bills", "payments", "refunds", "orders", "sittings", "notices"] {
      let lines = try await rows("* FROM \(table)").map { $0.values.map(DirectoryHarness.text).joined(separator: ",") }
      text += "\(table): \(lines.count) rows, digest \(shortDigest(lines.sorted().joined(separator: "\n")))\n"
    }
  }

  private func rows(_ query: String) async throws -> [RecordRow] {
    try await store.readRecords { try $0.run("SELECT \(query)") }
  }
}
