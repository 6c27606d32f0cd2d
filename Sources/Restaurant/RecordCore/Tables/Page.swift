package import RecordTypes
import RoomCore
package import Store

/// A page of a list, and where the next one begins.
package struct Page<Entry: Sendable>: Sendable {
  package let entries: [Entry]
  /// Nil on the last page.
  package let next: PageToken?

  package init(entries: [Entry], next: PageToken? = nil) {
    self.entries = entries
    self.next = next
  }
}

/// The position of a page: after the entry with this time and id.
package struct PageToken: Equatable, Sendable {
  package let time: Int64
  package let id: String

  package init(time: Int64, id: String) {
    self.time = time
    self.id = id
  }

  package var text: String { "\(time).\(id)" }
}

extension PageToken {
  /// - Throws: if the text was not created by `text`.
  package init(text: String) throws(RecordRejection) {
    let parts = text.split(separator: ".", maxSplits: 1, omittingEmptySubsequences: false)
    guard parts.count == 2, let time = Int64(parts[0]), time >= 0, String(parts[1]).isName(maxBytes: 200) else {
      throw RecordRejection(.invalidPageToken, "page_token must come from a previous page")
    }
    self.init(time: time, id: String(parts[1]))
  }
}

extension Page {
  package func map<Other>(_ transform: (Entry) throws -> Other) rethrows -> Page<Other> {
    Page<Other>(entries: try entries.map(transform), next: next)
  }
}

/// A query for a page of a list, newest first. It needs an index that ends with the time and the id.
package struct PageQuery<Entry: Sendable>: Sendable {
  let sql: String
  fileprivate let time, id: String
  fileprivate let read: @Sendable (RecordRow) throws -> Entry

  /// - Parameter condition: SQL with `$1`, `$2`, …
  package init(
    _ select: String, where condition: String?, by time: String, _ id: String,
    read: @escaping @Sendable (RecordRow) throws -> Entry
  ) {
    let last = (1...9).last { condition?.contains("$\($0)") == true } ?? 0
    sql = """
      \(select) WHERE \(condition.map { "\($0) AND " } ?? "")(\(time), \(id)) < ($\(last + 1), $\(last + 2))
      ORDER BY \(time) DESC, \(id) DESC LIMIT $\(last + 3)
      """
    (self.time, self.id, self.read) = (time, id, read)
  }

  fileprivate func position(of row: RecordRow) throws -> PageToken { try PageToken(time: row[time], id: row[id]) }
}

extension StoredRecord {
  package static func pages(
    select: String = sqlTable.select, where condition: String? = nil, by time: String = "created_at",
    _ id: String = "id"
  ) -> PageQuery<Self> {
    PageQuery(select, where: condition, by: time, id) { try Self(row: $0) }
  }
}

extension RecordTransaction {
  /// In `BoundedReads` the page ends with the entry that spends the budget, so it has at least one.
  package func page<Entry>(
    _ query: PageQuery<Entry>, _ parameters: any ColumnValue..., size: Int, after: PageToken? = nil
  ) throws -> Page<Entry> {
    precondition(size > 0, "a page of \(size) entries")
    var remainingBytes = (self as? BoundedReads)?.remainingBytes
    var (entries, position) = ([Entry](), after)
    while true {
      // One more row shows whether there is a next page.
      let limit = min(size + 1 - entries.count, remainingBytes == nil ? .max : BoundedReads.batchSize)
      let rows = try run(query.sql, with: parameters + [position?.time ?? Int64.max, position?.id ?? "", limit])
      for (index, row) in rows.enumerated() {
        guard entries.isEmpty || entries.count < size && (remainingBytes ?? 1) > 0 else {
          return Page(entries: entries, next: index == 0 ? position : try query.position(of: rows[index - 1]))
        }
        entries.append(try query.read(row))
        remainingBytes? -= row.textBytes
      }
      guard rows.count == limit else { return Page(entries: entries) }
      position = try query.position(of: rows[limit - 1])
    }
  }
}
