extension PostgresResult {
  func records() throws(StoreError) -> [RecordRow] {
    let names = count == 0 ? [] : names
    return try rows.map { row throws(StoreError) in
      let values = try (0..<columns).map { column throws(StoreError) in
        isNull(row, column) ? .null : try RecordValue(bytes(row, column), type: type(column))
      }
      return RecordRow(names: names, values: values)
    }
  }

  /// A `record[]` in the first row. The format is that of `array_send` and `record_send` in the server's source.
  func rowArray(_ column: Int32) throws(StoreError) -> [[RecordValue]] {
    defer { withExtendedLifetime(self) {} }
    var rest = bytes(0, column)
    func take(_ count: Int64) throws(StoreError) -> UnsafeRawBufferPointer {
      guard count <= rest.count else { throw .corrupt("an array of rows is truncated") }
      defer { rest = UnsafeRawBufferPointer(rebasing: rest.dropFirst(Int(count))) }
      return UnsafeRawBufferPointer(rebasing: rest.prefix(Int(count)))
    }
    func int32() throws(StoreError) -> Int64 { try take(4).bigEndianInteger }

    // The header: dimensions, flags and type, and then size and lower bound unless it is empty.
    _ = try take(int32() == 0 ? 8 : 16)
    var rows: [[RecordValue]] = []
    while !rest.isEmpty {
      let (_, columns) = try (int32(), int32())
      let values = try (0..<max(0, columns)).map { _ throws(StoreError) -> RecordValue in
        let (type, length) = try (int32(), int32())
        return length < 0 ? .null : try RecordValue(take(length), type: type)
      }
      rows.append(values)
    }
    return rows
  }
}

extension RecordValue {
  fileprivate init(_ bytes: UnsafeRawBufferPointer, type: Int64) throws(StoreError) {
    switch type {
    case 20, 21, 23: self = .integer(bytes.bigEndianInteger)
    case 25, 1043, 19: self = .text(String(decoding: bytes, as: UTF8.self))
    default: throw .refused("a column has the unsupported type \(type)")
    }
  }
}
