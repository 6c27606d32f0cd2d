/// An object whose fields are read by name: `let name = try object.required("name")`.
///
/// Fields may be in any order, and unused ones are skipped. It is fastest to read them in the order in which they
/// usually are, because then nothing has to be remembered.
///
/// `Source` tells who wrote the text, which determines the types of values and errors: `StoredObject` is for this
/// program's own data, `InputObject` for what others send. Valid only as long as the reader's memory.
public struct JSONObject<Source> {
  private struct Member {
    let key: JSONKey
    let value: JSONReader
    var isRead = false
  }

  /// The position of the next field, or of the object's end.
  private var reader: JSONReader
  private var nextKey: JSONKey?
  /// Skipped fields.
  private var passed: [Member] = []
  /// Whether all fields so far were in the expected order; nil if no order is expected.
  private var isInOrder: Bool?
  private let start: JSONReader
  private var marks = NameMarks()

  fileprivate init(_ reader: JSONReader, isInOrder: Bool?) throws(JSONError) {
    start = reader
    self.reader = reader
    self.isInOrder = isInOrder
    try self.reader.beginObject()
    nextKey = try self.reader.nextKey()
  }

  // MARK: - Fields

  /// Reads a field's value; nil if the field is missing or `null`.
  @inline(__always)
  public mutating func value<Value, Failure: JSONFailure>(
    _ name: StaticString, _ read: (inout JSONReader) throws(Failure) -> Value
  ) throws(Failure) -> Value? {
    guard let key = nextKey, name ~= key else { return try search(name, read) }
    return try valueInPlace(read)
  }

  @inline(__always)
  private mutating func valueInPlace<Value, Failure: JSONFailure>(
    _ read: (inout JSONReader) throws(Failure) -> Value
  ) throws(Failure) -> Value? {
    let value = try Failure.wrapping { () throws(JSONError) in try reader.null() } ? nil : read(&reader)
    try Failure.wrapping { () throws(JSONError) in try advance() }
    return value
  }

  @inline(__always)
  private mutating func advance() throws(JSONError) {
    if isInOrder == nil, let nextKey { marks.mark(nextKey) }
    nextKey = try reader.nextKey()
  }

  private mutating func search<Value, Failure: JSONFailure>(
    _ name: StaticString, _ read: (inout JSONReader) throws(Failure) -> Value
  ) throws(Failure) -> Value? {
    if isInOrder != nil { return nil }
    for index in passed.indices where name ~= passed[index].key {
      passed[index].isRead = true
      var value = passed[index].value
      return try Failure.wrapping { () throws(JSONError) in try value.null() } ? nil : read(&value)
    }
    while let key = nextKey {
      if name ~= key { return try valueInPlace(read) }
      try Failure.wrapping { () throws(JSONError) in try pass(key) }
    }
    return nil
  }

  /// Whether the object has this field, even if it is `null`. Must be called before reading the value.
  public mutating func has(_ name: StaticString) throws(JSONError) -> Bool {
    if isNext(name) { return true }
    if passed.contains(where: { name ~= $0.key }) { return true }
    while let key = nextKey {
      if name ~= key { return true }
      try pass(key)
    }
    return false
  }

  /// Whether this field can be read without skipping another.
  public func isNext(_ name: StaticString) -> Bool { nextKey.map { name ~= $0 } ?? false }

  /// The names of all fields.
  public func names() throws(JSONError) -> [String] {
    var (reader, names) = (start, [String]())
    try reader.beginObject()
    while let key = try reader.nextKey() {
      names.append(try key.string())
      try reader.skip()
    }
    return names
  }

  /// The names of the fields that were not read and are not `null`.
  public mutating func unreadNames() throws(JSONError) -> [String] {
    while let key = nextKey { try pass(key) }
    var names: [String] = []
    for member in passed where !member.isRead {
      var value = member.value
      if try !value.null() { names.append(try member.key.string()) }
    }
    return names
  }

  /// Skips an unneeded field if it is the next one. Otherwise it is skipped later, which takes longer.
  public mutating func ignore(_ name: StaticString) throws(JSONError) {
    guard isNext(name) else { return }
    try reader.skip()
    try advance()
  }

  private mutating func pass(_ key: JSONKey) throws(JSONError) {
    passed.append(Member(key: key, value: reader))
    try reader.skip()
    try advance()
  }

  /// The error for a required field that is missing.
  @inline(never)
  public mutating func missing(_ name: StaticString) -> JSONError {
    if isInOrder != nil { isInOrder = false }
    return reader.failure("'\(name)' is missing")
  }

  public func failure(_ reason: String) -> JSONError { reader.failure(reason) }

  // MARK: - The whole

  @inline(__always)
  fileprivate static func read<Value, Failure: JSONFailure>(
    from reader: inout JSONReader, _ body: (inout JSONObject) throws(Failure) -> Value
  ) throws(Failure) -> Value {
    var object = try Failure.wrapping { () throws(JSONError) in try JSONObject(reader, isInOrder: nil) }
    let value = try body(&object)
    reader = try object.end(Failure.self)
    return value
  }

  @inline(__always)
  fileprivate static func readInOrder<Value>(
    from reader: inout JSONReader, _ body: (inout JSONObject) throws(JSONError) -> Value
  ) throws(JSONError) -> Value {
    var object = try JSONObject(reader, isInOrder: true)
    do throws(JSONError) {
      let value = try body(&object)
      if object.nextKey == nil {
        reader = object.reader
        return value
      }
    } catch {
      if object.isInOrder == true { throw error }
    }
    return try read(from: &reader, body)
  }

  /// Skips the remaining fields.
  ///
  /// - Throws: if a field occurs twice, because readers would disagree on which one counts.
  private mutating func end<Failure: JSONFailure>(_: Failure.Type) throws(Failure) -> JSONReader {
    while nextKey != nil {
      try Failure.wrapping { () throws(JSONError) in
        try reader.skip()
        try advance()
      }
    }
    if marks.mayRepeat, let name = try Failure.wrapping({ () throws(JSONError) in try repeatedName() }) {
      throw Failure(repeated: name, reader.failure("'\(name)' is given twice"))
    }
    return reader
  }

  @inline(never)
  private func repeatedName() throws(JSONError) -> String? {
    var known: Set<String> = []
    return try names().first { !known.insert($0).inserted }
  }
}

/// A quick check whether a name may have occurred twice.
private struct NameMarks {
  private var marks = SIMD4<UInt64>()
  private(set) var mayRepeat = false

  @inline(__always)
  mutating func mark(_ key: JSONKey) {
    guard let hash = key.shortHash else {
      mayRepeat = true
      return
    }
    let (word, bit) = (Int(hash >> 6 & 3), UInt64(1) << (hash & 63))
    if marks[word] & bit != 0 { mayRepeat = true }
    marks[word] |= bit
  }
}

/// An error for malformed objects.
public protocol JSONFailure: Error {
  /// The text is not JSON.
  init(_ error: JSONError)
  /// A field occurs twice.
  init(repeated name: String, _ error: JSONError)
}

extension JSONFailure {
  @inline(__always)
  static func wrapping<Value>(_ body: () throws(JSONError) -> Value) throws(Self) -> Value {
    do throws(JSONError) { return try body() } catch { throw Self(error) }
  }
}

extension JSONError: JSONFailure {
  public init(_ error: JSONError) { self = error }
  public init(repeated name: String, _ error: JSONError) { self = error }
}

/// Data that this program has written: a journal, a snapshot, a column.
public enum Stored {}
public typealias StoredObject = JSONObject<Stored>

/// Data that others send.
public enum Input {}
public typealias InputObject = JSONObject<Input>

extension JSONReader {
  /// Reads an object by the names of its fields.
  @inline(__always)
  public mutating func inputObject<Value, Failure: JSONFailure>(
    _ body: (inout InputObject) throws(Failure) -> Value
  ) throws(Failure) -> Value {
    try JSONObject.read(from: &self, body)
  }

  /// The same, optimized for objects whose fields are in the order in which `body` reads them, as in data that this
  /// program has written. If they are not, `body` is called a second time.
  @inline(__always)
  public mutating func storedObject<Value>(
    _ body: (inout StoredObject) throws(JSONError) -> Value
  ) throws(JSONError) -> Value {
    try JSONObject.readInOrder(from: &self, body)
  }
}
