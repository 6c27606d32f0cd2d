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

  func name(_ column: Int32) -> String { PQfname(pointer, column).map { String(cString: $0) } ?? "" }

  /// - Throws: if the column is neither an integer nor text.
  func value(_ row: Int32, _ column: Int32) throws(StoreError) -> RecordValue {
    if isNull(row, column) { return .null }
    switch PQftype(pointer, column) {
    case 20, 21, 23: return .integer(int64(row, column))
    case 25, 1043, 19: return .text(string(row, column))
    case let type: throw .refused("a column has the unsupported type \(type)")
    }
  }

  func isNull(_ row: Int32, _ column: Int32) -> Bool { PQgetisnull(pointer, row, column) != 0 }

  /// An integer of any width.
  func int64(_ row: Int32, _ column: Int32) -> Int64 {
    var value: UInt64 = 0
    let bytes = bytes(row, column)
    for byte in bytes { value = value << 8 | UInt64(byte) }
    let unused = UInt64(64 - 8 * min(8, bytes.count))
    return bytes.isEmpty ? 0 : Int64(bitPattern: value << unused) >> Int64(unused)
  }

  func optional(_ row: Int32, _ column: Int32) -> Int64? { isNull(row, column) ? nil : int64(row, column) }
  func int(_ row: Int32, _ column: Int32) -> Int { Int(int64(row, column)) }
  func bool(_ row: Int32, _ column: Int32) -> Bool { int64(row, column) != 0 }
  func text(_ row: Int32, _ column: Int32) -> [UInt8] { Array(bytes(row, column)) }
  func string(_ row: Int32, _ column: Int32) -> String { String(decoding: bytes(row, column), as: UTF8.self) }

  /// Valid as long as the result.
  private func bytes(_ row: Int32, _ column: Int32) -> UnsafeRawBufferPointer {
    UnsafeRawBufferPointer(start: PQgetvalue(pointer, row, column), count: Int(PQgetlength(pointer, row, column)))
  }
}

extension PostgresResult {
  /// A column of the first row, from a result in text format.
  func asText(_ column: Int32) -> String? {
    count > 0 && !isNull(0, column) ? string(0, column) : nil
  }
}
