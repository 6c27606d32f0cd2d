import JSONText
import RoomCore
import Store

/// All that a store has, as text: a JSON object a line.
///
///     {"stonepot":"store","version":1,"records":5,"at":1795375745210}
///     {"room":"…","timer":…,"snapshot":{…},"journal":[…]}            as `RoomExport` has it
///     {"table":"customers","row":{"tenant":"…","phone":"…",…}}
///     {"end":{"rooms":12,"rows":340}}
///
/// The last line says that nothing is missing before it, and nothing comes behind it.
enum StoreText {
  /// The version of this format. Later programs read all earlier ones.
  static let version: Int64 = 1

  enum Line {
    /// The version of the records' schema, when this was written, and the store's `roomProgram`.
    case beginning(records: Int, at: Timestamp, program: String?)
    case entry(StoredEntry)
    case end(Count)
  }

  struct Count: Equatable {
    var rooms: Int64 = 0
    var rows: Int64 = 0

    mutating func add(_ entry: StoredEntry) {
      switch entry {
      case .room: rooms += 1
      case .row: rows += 1
      }
    }
  }

  // MARK: Writing

  static func text(of line: Line) -> [UInt8] {
    if case .entry(.room(let room, let content, let at)) = line {
      return RoomExport.text(of: room, content, snapshotAt: at)
    }
    return JSONWriter.object { writer in
      switch line {
      case .beginning(let records, let time, let program):
        writer.field("stonepot", "store")
        writer.field("version", version)
        writer.field("records", records)
        writer.field("at", time.millis)
        writer.field("program", program)
      case .entry(.row(let row)):
        writer.field("table", row.table)
        writer.object("row") { writer in
          for (column, value) in row.values.sorted(by: { $0.key < $1.key }) {
            writer.key(dynamic: column)
            switch value {
            case .null: writer.null()
            case .integer(let number): writer.integer(number)
            case .text(let text): writer.string(text)
            }
          }
        }
      case .entry(.room): break
      case .end(let count):
        writer.object("end") { writer in
          writer.field("rooms", count.rooms)
          writer.field("rows", count.rows)
        }
      }
    }
  }

  // MARK: Reading

  static func read(_ text: [UInt8]) throws(JSONError) -> Line {
    switch try firstKey(of: text) {
    case "stonepot": return try JSONReader.read(text) { reader throws(JSONError) in try beginning(&reader) }
    case "table": return .entry(.row(try JSONReader.read(text) { reader throws(JSONError) in try row(&reader) }))
    case "end": return .end(try JSONReader.read(text) { reader throws(JSONError) in try count(&reader) })
    default:
      let (room, content, at) = try RoomExport.read(text)
      return .entry(.room(room, content, snapshotAt: at))
    }
  }

  private static func firstKey(of text: [UInt8]) throws(JSONError) -> String? {
    let key = text.withUnsafeBytes { text in
      Result { () throws(JSONError) -> String? in
        var reader = JSONReader(borrowing: text)
        try reader.beginObject()
        return try reader.nextKey()?.string()
      }
    }
    return try key.get()
  }

  private static func beginning(_ reader: inout JSONReader) throws(JSONError) -> Line {
    let line = try JSONTree.read(from: &reader)
    guard line["stonepot"] == .string("store") else { throw reader.failure("this is not an exported store") }
    let form = line["version"]?.integer ?? 0
    guard (1...version).contains(form) else {
      throw reader.failure("it has the form \(form), but this program only supports up to \(version)")
    }
    guard let records = line["records"]?.integer, let at = line["at"]?.integer else {
      throw reader.failure("the first line says of which version the records are, and when it was written")
    }
    return .beginning(records: Int(clamping: records), at: Timestamp(millis: at), program: line["program"]?.text)
  }

  private static func row(_ reader: inout JSONReader) throws(JSONError) -> StoredRow {
    var table = ""
    var values: [String: RecordValue] = [:]
    try reader.beginObject()
    while let key = try reader.nextKey() {
      switch key {
      case "table": table = try reader.string()
      case "row":
        try reader.beginObject()
        while let column = try reader.nextKey() { values[try column.string()] = try value(&reader) }
      default: try reader.skip()
      }
    }
    return StoredRow(table: table, values: values)
  }

  private static func value(_ reader: inout JSONReader) throws(JSONError) -> RecordValue {
    switch try reader.peek() {
    case .string: return .text(try reader.string())
    case .number: return .integer(try reader.integer())
    default:
      guard try reader.null() else { throw reader.failure("a column has a text, a whole number or null") }
      return .null
    }
  }

  private static func count(_ reader: inout JSONReader) throws(JSONError) -> Count {
    let end = try JSONTree.read(from: &reader)["end"]
    guard let rooms = end?["rooms"]?.integer, let rows = end?["rows"]?.integer else {
      throw reader.failure("the last line counts rooms and rows")
    }
    return Count(rooms: rooms, rows: rows)
  }
}
