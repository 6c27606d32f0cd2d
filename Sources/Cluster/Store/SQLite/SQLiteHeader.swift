/// The header of an SQLite file, its first 100 bytes.
///
/// Source: https://www.sqlite.org/fileformat2.html#the_database_header
struct SQLiteHeader: Equatable {
  static let size = 100

  private let bytes: [UInt8]

  /// - Parameter bytes: the beginning of the file. Returns nil if it is too short.
  init?(_ bytes: some Collection<UInt8>) {
    guard bytes.count >= Self.size else { return nil }
    self.bytes = Array(bytes.prefix(Self.size))
  }

  /// Whether the file is in WAL mode. Copies made by `VACUUM INTO` or from a dump are not.
  var usesLog: Bool { bytes[18] == 2 }
  /// Counts changes of this page, at most one per write.
  var changes: UInt32 { bytes.number(at: 24) }
  /// The file's size.
  var pages: UInt32 { bytes.number(at: 28) }
  /// Counts changes of the schema.
  var schema: UInt32 { bytes.number(at: 40) }
  /// `PRAGMA user_version`, which each start sets to a random value: see `SQLiteFile.mark`.
  var mark: UInt32 { bytes.number(at: 60) }

  /// The other fields.
  private var rest: [UInt8] { Array(bytes[..<24] + bytes[28..<60] + bytes[64..<92]) }

  /// Whether the log of a file with this header may begin with `next`.
  func canBecome(_ next: SQLiteHeader) -> Bool {
    guard next.changes &- changes <= 1 else { return false }
    // Only VACUUM makes a file shorter, and it also changes the schema's counter.
    guard pages <= next.pages || schema != next.schema else { return false }
    // Setting the mark changes nothing else.
    return next.mark == mark || next.rest == rest
  }
}

extension [UInt8] {
  /// A big-endian number.
  func number(at offset: Int) -> UInt32 { self[offset..<offset + 4].reduce(0) { $0 << 8 | UInt32($1) } }
}
