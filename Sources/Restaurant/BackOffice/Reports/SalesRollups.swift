import Ordering
import Orders
import RecordCore
import RecordTypes
import RoomCore
import Store
import Tenants

/// A cache of each past UTC day's sales facts, so that a year's report reads 365 rows.
///
/// A transaction that changes an old order, bill or invoice deletes the rollups of its days (`StoredRecord.salesDays`).
/// A builder first inserts an empty row, then reads the records, and fills the row only if it is still there. So a change
/// during a build is never missed. Today and yesterday have no rollups, so ordinary orders pay nothing for this.
struct SalesRollups: Sendable {
  /// `facts` is null while `claim` builds it. Any row may be deleted at any time.
  static let migration = RecordMigration(
    number: 28,
    sql: """
      CREATE TABLE sales_rollups (
        tenant text NOT NULL,
        day int8 NOT NULL,
        currency text NOT NULL,
        claim text NOT NULL,
        facts text,
        PRIMARY KEY (tenant, day, currency)
      );
      """)

  private static let daysPerBatch = 8

  let directory: Directory
  let source: SalesSource

  /// What the column `currency` has. With a version of the facts in it, no release reads rollups that lack what it reports.
  private var key: String { "\(source.currency.code)/\(source.currency.minorDigits)/v2" }

  /// Builds what is missing, and passes on the rollups of whole days in order. Some days may have none.
  func forEach(within period: Range<Timestamp>, _ body: (Range<Timestamp>, SalesFacts) async throws -> Void)
    async throws
  {
    let days = try await days(within: period)
    do {
      try await build(days)
    } catch StoreError.unavailable {
      // A store that takes no writes can still report from the records. If it cannot, that fails next.
    }
    for first in stride(from: days.lowerBound, to: days.upperBound, by: Self.daysPerBatch) {
      let rollups: [(Int64, SalesFacts)] = try await source.store.readWithOneStatement { records in
        try select("day, facts", first..<min(days.upperBound, first + Int64(Self.daysPerBatch)), records)
          .map { try ($0["day"], $0["facts"]) }
      }
      for (day, facts) in rollups { try await body(Timestamp(utcDay: day)..<Timestamp(utcDay: day + 1), facts) }
    }
  }

  /// The whole days that may have rollups.
  fileprivate func days(within period: Range<Timestamp>) async throws -> Range<Int64> {
    let first = try await source.store.readRecords { records in
      try records.supports(.salesRollups) ? records.firstOrderTime(of: source.tenant) : nil
    }
    guard let first else { return 0..<0 }
    let start = max(first.utcDay, Timestamp(millis: period.lowerBound.millis - 1).utcDay + 1)
    return start..<max(start, min(period.upperBound.utcDay, directory.now().utcDay - 1))
  }

  private func select(
    _ columns: String, _ days: Range<Int64>, isBuilt: Bool = true, _ records: any RecordTransaction
  ) throws -> [RecordRow] {
    try records.run(
      """
      SELECT \(columns) FROM sales_rollups WHERE tenant = $1 AND day >= $2 AND day < $3 AND currency = $4
        AND facts IS \(isBuilt ? "NOT NULL" : "NULL") ORDER BY day LIMIT $5
      """, source.tenant, days.lowerBound, days.upperBound, key, days.count)
  }

  // MARK: Building

  fileprivate func build(_ days: Range<Int64>) async throws {
    for batch in try await missingBatches(days).reversed() where !Task.isCancelled {
      // Concurrent requests would repeat each other's work.
      try await directory.rollupLocks.withLock(source.tenant) {
        for rest in try await missingBatches(batch) { try await buildBatch(rest) }
      }
    }
  }

  private func missingBatches(_ days: Range<Int64>) async throws -> [Range<Int64>] {
    guard !days.isEmpty else { return [] }
    let built = try await source.store.readWithOneStatement {
      Set(try select("day", days, $0).map { try $0["day"] as Int64 })
    }
    return days.filter { !built.contains($0) }.reduce(into: []) { batches, day in
      if let last = batches.last, last.upperBound == day, last.count < Self.daysPerBatch {
        batches[batches.count - 1] = last.lowerBound..<day + 1
      } else {
        batches.append(day..<day + 1)
      }
    }
  }

  private func buildBatch(_ days: Range<Int64>) async throws {
    let (tenant, key, claim) = (source.tenant, key, directory.makeID())
    let claims: [(Int64, String)] = try await directory.write(tenant) { records in
      for day in days {
        try records.run(
          "INSERT INTO sales_rollups (tenant, day, currency, claim) VALUES ($1, $2, $3, $4) ON CONFLICT DO NOTHING",
          tenant, day, key, claim)
      }
      return try select("day, claim", days, isBuilt: false, records).map { try ($0["day"], $0["claim"]) }
    }
    var facts: [Int64: SalesFacts] = [:]
    let start = Timestamp(utcDay: days.lowerBound)
    try await source.read(start..<Timestamp(utcDay: days.upperBound), since: start) {
      facts[$0, default: SalesFacts()].add($1)
    }
    let rows = claims.map { ($0, $1, facts[$0, default: SalesFacts()].storedText) }
    try await directory.write(tenant) { records in
      for (day, claim, text) in rows {
        try records.run(
          "UPDATE sales_rollups SET facts = $5 WHERE tenant = $1 AND day = $2 AND currency = $3 AND claim = $4", tenant,
          day, key, claim, text)
      }
    }
  }
}

extension ReportService {
  /// Builds the rollups of this year and the last, so that no request has to.
  ///
  /// - Parameter fallback: the currency of tenants without one.
  func buildSalesRollups(of tenant: TenantID, orIn fallback: Currency) async throws {
    try await directory.asReport(of: tenant) {
      let source = SalesSource(
        store: directory.store, tenant: tenant, currency: try await directory.tenants.currency(of: tenant) ?? fallback)
      let (rollups, now) = (SalesRollups(directory: directory, source: source), directory.now())
      try await rollups.build(try await rollups.days(within: Timestamp(utcDay: now.utcDay - 2 * 366 - 31)..<now))
    }
  }
}
