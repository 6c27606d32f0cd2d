public import RoomCore

/// A part of a store's data that another store can import, whatever its engine.
///
/// Data about the store itself is not included: its history, schema, nodes and slot owners.
public enum StoredEntry: Sendable, Equatable {
  /// A room with its whole journal, and the time of its snapshot's last event.
  case room(RoomID, StoredRoom, snapshotAt: Timestamp?)
  case row(StoredRow)
}

/// A row of a table outside of the rooms' own.
public struct StoredRow: Sendable, Equatable {
  public let table: String
  /// By column.
  public let values: [String: RecordValue]

  public init(table: String, values: [String: RecordValue]) {
    self.table = table
    self.values = values
  }
}

/// Tables that are treated specially.
enum CopiedSchema {
  /// Copied as whole rooms, because their numbers differ in each store.
  static let rooms: Set<String> = ["rooms", "journal", "snapshots", "timers"]
  /// Not copied.
  static let own: Set<String> = ["slots", "nodes", "heartbeats"]
  /// Columns that the store numbers itself, in the order of writing.
  static let numbers = ["outbox": "id"]

  /// The store's data about itself. Only other keys in this table are copied.
  static let meta = "meta"
  private static let ownWords: Set<String> = [
    "cluster", "slots", "history", "feature_level", "probe", "schema_version", "records_version", "timeline", "origin",
  ]
  /// The beginning of the keys of `PostgresMark`s.
  static let markPrefix = "mark "
  /// Of other facts about this store. They look like marks, because the export of 0.4.0 would copy any other new key.
  static let notePrefix = markPrefix + "-"
  /// Of the tokens that changes of slots leave in PostgreSQL.
  static let slotTokenPrefix = "slots "
  /// Of `RoomCrash`es. They are copied before the rooms, so that a reader knows which rooms it must not replay.
  static let crashPrefix = "crash "

  static func isOwn(word: String) -> Bool {
    ownWords.contains(word) || word.hasPrefix(markPrefix) || word.hasPrefix(slotTokenPrefix)
  }

  static func isCopied(_ table: StoredTable) -> Bool { !rooms.contains(table.name) && !own.contains(table.name) }
}
