internal import RoomCore

/// An SQL statement, prepared on each connection at its first use.
struct PostgresStatement: Sendable {
  /// Contains a hash of the SQL. A pooler may give one session to several connections, where equal names would collide.
  let name: String
  let sql: String

  init(_ name: String, _ sql: String) {
    var hasher = StableHasher()
    hasher.combine(bytesOf: sql)
    self.name = "\(name)_\(String(hasher.finish(), radix: 36))"
    self.sql = sql
  }
}

/// A statement's parameters in PostgreSQL's binary format, in one buffer.
///
/// https://www.postgresql.org/docs/current/protocol-overview.html#PROTOCOL-FORMAT-CODES: numbers are big-endian. An
/// array has its dimensions, a flag for NULLs, the element type, and each element with its length (`array_recv` in the
/// server's source).
struct PostgresParameters {
  private enum TypeID {
    static let int8: Int32 = 20
    static let int4: Int32 = 23
    static let text: Int32 = 25
  }

  private(set) var bytes: [UInt8] = []
  /// The position of each value; nil for NULL.
  private(set) var places: [Range<Int>?] = []

  init(reserving capacity: Int = 0) { bytes.reserveCapacity(capacity) }

  init(_ values: [RecordValue]) { add(each: values) }

  mutating func add(each values: [RecordValue]) {
    for value in values {
      switch value {
      case .null: places.append(nil)
      case .integer(let number): add(number)
      case .text(let text): add(text)
      }
    }
  }

  mutating func add(_ value: Int64?) {
    guard let value else { return places.append(nil) }
    add { $0.put(value) }
  }

  mutating func add(_ value: Int32) { add { $0.put(value) } }
  mutating func add(_ text: String?) {
    guard let text else { return places.append(nil) }
    add { $0.bytes += text.utf8 }
  }
  mutating func add(_ text: [UInt8]) { add { $0.bytes += text } }

  mutating func add(_ values: some Collection<Int64>) {
    addArray(of: TypeID.int8, values) { parameters, value in
      parameters.put(8 as Int32)
      parameters.put(value)
    }
  }

  mutating func add(_ values: some Collection<Int32>) {
    addArray(of: TypeID.int4, values) { parameters, value in
      parameters.put(4 as Int32)
      parameters.put(value)
    }
  }

  mutating func add(_ texts: some Collection<[UInt8]>) {
    addArray(of: TypeID.text, texts) { parameters, text in
      parameters.put(Int32(text.count))
      parameters.bytes += text
    }
  }

  mutating func add(_ texts: some Collection<String>) {
    addArray(of: TypeID.text, texts) { parameters, text in
      parameters.put(Int32(text.utf8.count))
      parameters.bytes += text.utf8
    }
  }

  /// An array with the values of one column.
  mutating func add(column values: [RecordValue], isInteger: Bool) {
    addArray(of: isInteger ? TypeID.int8 : TypeID.text, values, mayHaveNulls: true) { parameters, value in
      switch value {
      case .null: parameters.put(-1 as Int32)
      case .integer(let number):
        parameters.put(8 as Int32)
        parameters.put(number)
      case .text(let text):
        parameters.put(Int32(text.utf8.count))
        parameters.bytes += text.utf8
      }
    }
  }

  private mutating func addArray<Values: Collection>(
    of type: Int32, _ values: Values, mayHaveNulls: Bool = false,
    put: (inout PostgresParameters, Values.Element) -> Void
  ) {
    add { parameters in
      parameters.put((values.isEmpty ? 0 : 1) as Int32)
      parameters.put((mayHaveNulls ? 1 : 0) as Int32)
      parameters.put(type)
      guard !values.isEmpty else { return }
      parameters.put(Int32(values.count))
      parameters.put(1 as Int32)
      for value in values { put(&parameters, value) }
    }
  }

  private mutating func add(_ put: (inout PostgresParameters) -> Void) {
    let start = bytes.count
    put(&self)
    places.append(start..<bytes.count)
  }

  private mutating func put(_ value: some FixedWidthInteger) {
    withUnsafeBytes(of: value.bigEndian) { bytes.append(contentsOf: $0) }
  }
}
