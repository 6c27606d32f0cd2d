internal import CPostgres
internal import RoomCore

/// The rows of a statement, in binary format.
final class PostgresResult {
  private let pointer: OpaquePointer
  let count: Int32

  init(_ pointer: OpaquePointer) {
    self.pointer = pointer
    count = PQntuples(pointer)
  }

  deinit { PQclear(pointer) }

  var rows: Range<Int32> { 0..<count }

  var columns: Int32 { PQnfields(pointer) }

  var names: [String] { (0..<columns).map { PQfname(pointer, $0).map { String(cString: $0) } ?? "" } }

  func type(_ column: Int32) -> Int64 { Int64(PQftype(pointer, column)) }

  func isNull(_ row: Int32, _ column: Int32) -> Bool { PQgetisnull(pointer, row, column) != 0 }

  /// An integer of any width.
  func int64(_ row: Int32, _ column: Int32) -> Int64 {
    bytes(row, column).bigEndianInteger
  }

  func optional(_ row: Int32, _ column: Int32) -> Int64? { isNull(row, column) ? nil : int64(row, column) }
  func int(_ row: Int32, _ column: Int32) -> Int { Int(int64(row, column)) }
  func bool(_ row: Int32, _ column: Int32) -> Bool { int64(row, column) != 0 }
  func text(_ row: Int32, _ column: Int32) -> [UInt8] { Array(bytes(row, column)) }
  func string(_ row: Int32, _ column: Int32) -> String { String(decoding: bytes(row, column), as: UTF8.self) }

  /// Valid as long as the result.
  func bytes(_ row: Int32, _ column: Int32) -> UnsafeRawBufferPointer {
    UnsafeRawBufferPointer(start: PQgetvalue(pointer, row, column), count: Int(PQgetlength(pointer, row, column)))
  }
}

extension PostgresResult {
  /// A column of the first row, from a result in text format.
  func asText(_ column: Int32) -> String? {
    count > 0 && !isNull(0, column) ? string(0, column) : nil
  }
}

extension UnsafeRawBufferPointer {
  /// Signed, of any width up to 8 bytes.
  var bigEndianInteger: Int64 {
    let value = reduce(0 as UInt64) { $0 << 8 | UInt64($1) }
    let unused = 64 - 8 * Swift.min(8, count)
    return Int64(bitPattern: value << unused) >> unused
  }
}
