import RoomCore
import StoreTesting
import TestSupport
import Testing

@testable import Store

@Suite("Statements that PostgreSQL gets together", .timeLimit(.minutes(10)))
struct CombinedStatementTests {
  @Test(
    "a statement's outline has every table that it uses",
    arguments: [
      ("SELECT events FROM hooks WHERE orders = $1", ["hooks"], ["events", "orders"]),
      (
        "SELECT 1 FROM (SELECT x FROM a) s, b JOIN c ON b.x = c.x WHERE y IN (SELECT y FROM d)", ["a", "b", "c", "d"],
        ["y"]
      ),
      (
        "SELECT (SELECT 1 FROM a), z FROM b WHERE t = ' FROM q' UNION SELECT v FROM c", ["a", "b", "c"],
        ["z", "q", "v"]
      ),
      ("UPDATE a SET x = (SELECT 1 FROM b) FROM c WHERE y = 1", ["a", "b", "c"], ["x", "y"]),
      ("INSERT INTO a (x) SELECT x FROM (b JOIN c USING (k))", ["a", "b", "c"], ["x"]),
    ] as [(String, Set<String>, Set<String>)])
  func outline(sql: String, used: Set<String>, others: Set<String>) {
    let tables = SQLOutline(sql).tables
    #expect(tables.isSuperset(of: used) && tables.isDisjoint(with: others))
  }

  @Test(
    "a statement with WITH is a read unless a part of it writes",
    arguments: [
      ("WITH w AS (SELECT 'DELETE' FROM a) SELECT * FROM w", SQLOutline.Kind.read),
      ("WITH w AS (DELETE FROM a RETURNING id) SELECT * FROM w", .other),
      ("WITH w AS (SELECT 1) UPDATE a SET x = 1", .other),
    ])
  func commonTableExpression(sql: String, kind: SQLOutline.Kind) { #expect(SQLOutline(sql).kind == kind) }

  private static let tables = ["a", "b", "c"]
  private static let schema = RecordMigration(
    number: 1, sql: tables.map { "CREATE TABLE \($0) (id int8 PRIMARY KEY, name text, count int8);" }.joined())

  private struct Step: Sendable {
    let sql: String
    let parameters: [RecordValue]
    var isOnlyExpected = false

    init(_ random: inout SplitMix64) {
      let (table, other) = (tables[random.below(3)], tables[random.below(3)])
      let id = RecordValue.integer(Int64(random.below(6)))
      let row = [id, random.once(in: 3) ? .null : .text("'\(random.below(9))"), random.once(in: 3) ? .null : id]
      let insert = "INSERT INTO \(table) (id, name, count) VALUES ($1, $2, $3) ON CONFLICT (id) DO"
      switch random.below(9) {
      case 0, 1: (sql, parameters) = ("\(insert) NOTHING", row)
      case 2: (sql, parameters) = ("\(insert) UPDATE SET name = excluded.name", row)
      case 3:
        (sql, parameters) = (
          "UPDATE \(table) SET count = (SELECT count(*) FROM \(other) WHERE id <> $1) WHERE id = $1", [id]
        )
      case 4:
        (sql, parameters) = ("DELETE FROM \(table) WHERE id = $1\(random.once(in: 2) ? " RETURNING name" : "")", [id])
      case 5:
        (sql, parameters) = ("WITH w AS (SELECT id, name FROM \(table)) SELECT name FROM w WHERE id = $1", [id])
      default:
        (sql, parameters) = ("SELECT id, name, count FROM \(table) WHERE id <= $1 ORDER BY id DESC LIMIT 4", [id])
        isOnlyExpected = random.once(in: 2)
      }
    }
  }

  @Test("random transactions give the same rows as in SQLite, which runs each statement by itself")
  func sameResults() async throws {
    let places = [
      try await RecordPlace(.sqlite, records: [Self.schema]), try await RecordPlace(.postgres, records: [Self.schema]),
    ]
    let stores = [try await places[0].open(), try await places[1].open()]
    for seed in 0..<UInt64(150) {
      var random = SplitMix64(seed: seed)
      let steps = (0..<20).map { _ in Step(&random) }
      var results: [[[RecordRow]]] = []
      for store in stores {
        let rows = try await store.writeRecords(inTurnOf: "t") { records in
          try steps.map { step -> [RecordRow] in
            guard step.isOnlyExpected else { return try records.execute(step.sql, step.parameters) }
            try records.expect { _ = try $0.execute(step.sql, step.parameters) }
            return []
          }
        }
        results.append(rows)
      }
      try #require(results[0] == results[1], "seed \(seed)")
    }
    for store in stores { await store.close() }
  }
}
