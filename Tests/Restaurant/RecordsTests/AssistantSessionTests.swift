import Ordering
import RoomCore
import Store
import StoreTesting
import Testing

@testable import BackOffice
@testable import RecordCore
@testable import RecordTypes

@Suite("Agent conversations, in each store", .timeLimit(.minutes(10)))
struct AssistantSessionTests {
  @Test("expired conversations and answered calls are found through an index", arguments: Engine.allCases)
  func plans(engine: Engine) async throws {
    let harness = try await DirectoryHarness(engine)
    try await harness.store.writeRecords { records in
      for number in 0..<5000 {
        try records.run(
          """
          INSERT INTO assistant_sessions (id, tenant, order_state, created_at, updated_at, version)
          VALUES ($1, 't', '{}', $2, $2, 1)
          """, "s-\(number)", number)
        try records.run(
          "INSERT INTO assistant_calls (session, call, number, fingerprint, result) VALUES ($1, $2, $3, 'f', '{}')",
          "s-\(number % 50)", "c-\(number)", number)
      }
      if engine == .postgres {
        for table in ["assistant_sessions", "assistant_calls"] { try records.run("ANALYZE \(table)") }
      }
    }
    for (query, values, index) in [
      (SessionQueries.unused, ["2500", "200"], "assistant_sessions_by_age"),
      (SessionQueries.forgotten, ["'s-1'", "60"], "assistant_calls_by_number"),
    ] {
      var sql = query
      for (place, value) in values.enumerated() { sql = sql.replacing("$\(place + 1)", with: value) }
      let explained = (engine == .sqlite ? "EXPLAIN QUERY PLAN " : "EXPLAIN ") + sql
      let plan = try await harness.store.readRecords { records in
        try records.run(explained).map { $0.values.compactMap(\.text).joined() }.joined(separator: "\n")
      }
      #expect(plan.contains(index), "\(plan)")
      #expect(!plan.lowercased().contains("temp b-tree") && !plan.contains("Seq Scan"), "\(plan)")
    }
    await harness.store.close()
  }

  @Test("only its own tenant can read a conversation, and unused ones are deleted", arguments: Engine.allCases)
  func life(engine: Engine) async throws {
    let harness = try await DirectoryHarness(engine)
    let directory = harness.directory
    let phone = DirectoryHarness.phone(1)
    let made = try await directory.conversations.beginSession("t", phone: phone, orderState: "{\"a\":\"é\"}")
    #expect(try await directory.conversations.session("t", made.id) == made && made.version == 1)
    #expect(
      try await DirectoryHarness.refusal { _ = try await directory.conversations.session("u", made.id) }
        == .sessionNotFound)
    let call = AnsweredCall(id: "c", fingerprint: "f", result: "{}")
    #expect(try await directory.conversations.answer("t", call, in: made.id) { ($0, $1) } == call)
    let (session, answered) = try await directory.conversations.session("t", made.id, answering: "c")
    #expect(answered == call && session.version == 2 && session.updatedAt > made.updatedAt && session.phone == phone)
    #expect(
      try await DirectoryHarness.refusal {
        _ = try await directory.conversations.answer("u", call, in: made.id) { ($0, $1) }
      }
        == .sessionNotFound)
    for _ in 0..<2 { _ = try await directory.conversations.beginSession("t", phone: nil, orderState: "{}") }
    #expect(try await directory.conversations.deleteSessions(unusedFor: .zero, atMost: 2) == 2)
    #expect(try await directory.conversations.deleteSessions(unusedFor: .zero, atMost: 2) == 1)
    await harness.store.close()
  }

  @Test("the end of a connection deletes the conversations that only it has used", arguments: Engine.allCases)
  func connections(engine: Engine) async throws {
    let harness = try await DirectoryHarness(engine)
    let directory = harness.directory
    func isThere(_ id: String) async throws -> Bool {
      try await DirectoryHarness.refusal { _ = try await directory.conversations.session("t", id) } != .sessionNotFound
    }

    let joined = try await directory.conversations.beginSession("t", phone: nil, orderState: "{}").id
    try await directory.conversations.endConnection("t", joined)
    #expect(try await isThere(joined) && !ConversationService.isConnection(joined))

    let empty = try await directory.conversations.beginConnection("t", orderState: "{}")
    let nothing = try await directory.conversations.useConnection("t", empty, orderState: "{}")
    #expect(try await directory.conversations.session("t", empty).id == nothing && nothing != empty)
    #expect(
      try await DirectoryHarness.refusal { try await directory.conversations.endConnection("u", empty) }
        == .sessionNotFound)
    try await directory.conversations.endConnection("t", empty)
    for id in [empty, nothing] { #expect(try await !isThere(id)) }

    let used = try await directory.conversations.beginConnection("t", orderState: "{}")
    let first = try await directory.conversations.useConnection("t", used, orderState: "{}")
    let call = AnsweredCall(id: "c", fingerprint: "f", result: "{}")
    let phone = DirectoryHarness.phone(1)
    #expect(try await directory.conversations.answer("t", call, in: first) { state, _ in (state, phone) } == call)
    let second = try await directory.conversations.renewConversation("t", of: used, orderState: "{}")
    #expect(try await directory.conversations.useConnection("t", used, orderState: "{}") == second)
    // A conversation may be erased or expire while its connection is still in use.
    try await harness.store.writeRecords { try $0.deleteSession(second) }
    let third = try await directory.conversations.useConnection("t", used, orderState: "{}")
    #expect(try await isThere(third) && third != second)
    try await directory.conversations.endConnection("t", used)
    for id in [used, third] { #expect(try await !isThere(id)) }
    let (session, answered) = try await directory.conversations.session("t", first, answering: "c")
    #expect(session.phone == phone && answered == call)
    await harness.store.close()
  }
}
