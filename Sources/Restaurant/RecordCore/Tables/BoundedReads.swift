package import Store

/// A transaction that counts the bytes which it reads, for callers without a key. They choose how large their orders are, so
/// a number of rows bounds nothing.
///
/// Its pages end early, with a token for the rest. Any other loop over orders asks `isSpent`.
package final class BoundedReads: RecordTransaction {
  /// Hundreds of ordinary orders, or two of the largest.
  package static let maxBytes = 2 << 20
  /// A page reads so many rows with one statement, because their size is not known before.
  static let batchSize = 4

  private let records: any RecordTransaction
  private(set) var remainingBytes: Int

  package init(_ records: any RecordTransaction, maxBytes: Int = BoundedReads.maxBytes) {
    (self.records, remainingBytes) = (records, maxBytes)
  }

  package var isSpent: Bool { remainingBytes <= 0 }
  package var catalog: String { records.catalog }

  package func expect(_ reads: (any RecordTransaction) throws -> Void) throws { try records.expect(reads) }

  package func indexedIn(_ subquery: String) -> String { records.indexedIn(subquery) }

  package func execute(_ sql: String, _ parameters: [RecordValue]) throws -> [RecordRow] {
    let rows = try records.execute(sql, parameters)
    for row in rows { remainingBytes -= row.textBytes }
    return rows
  }
}

extension RecordRow {
  var textBytes: Int { values.reduce(0) { $0 + ($1.text?.utf8.count ?? 0) } }
}

extension Directory {
  /// Like `readRecords`, for a list that somebody without a key asks for.
  package func readBounded<Value: Sendable>(
    _ body: @escaping @Sendable (BoundedReads) throws -> Value
  ) async throws -> Value {
    try await store.readRecords { try body(BoundedReads($0)) }
  }
}
