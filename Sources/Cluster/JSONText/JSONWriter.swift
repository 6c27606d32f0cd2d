/// Writes JSON text without building a tree.
///
/// It adds commas itself. The caller must match brackets and give each key one value. It is not copyable because it
/// owns its memory; an array would check for unique ownership at each byte.
public struct JSONWriter: ~Copyable {
  @usableFromInline var start: UnsafeMutableRawPointer
  @usableFromInline var capacity: Int
  @usableFromInline var count = 0
  @usableFromInline var needsComma = false
  @usableFromInline var ownsMemory = true

  public init(reservingCapacity capacity: Int = 512) {
    self.capacity = max(capacity, 64)
    start = .allocate(byteCount: self.capacity, alignment: 1)
  }

  /// Uses this memory until it is full.
  @usableFromInline
  init(borrowing memory: UnsafeMutableBufferPointer<UInt8>) {
    guard let base = memory.baseAddress else { preconditionFailure("an array has an address") }
    start = UnsafeMutableRawPointer(base)
    capacity = memory.count
    ownsMemory = false
  }

  deinit { if ownsMemory { start.deallocate() } }

  /// The text so far.
  public var bytes: [UInt8] { Array(UnsafeRawBufferPointer(start: start, count: count)) }

  /// What `write` writes. If that fits into `capacity`, it takes one allocation and no copy.
  @inlinable @inline(__always)
  public static func bytes(reservingCapacity capacity: Int, _ write: (inout JSONWriter) -> Void) -> [UInt8] {
    var grown: [UInt8]?
    let bytes = [UInt8](unsafeUninitializedCapacity: capacity) { memory, count in
      var writer = JSONWriter(borrowing: memory)
      write(&writer)
      if writer.ownsMemory { grown = writer.bytes } else { count = writer.count }
    }
    return grown ?? bytes
  }

  public mutating func beginObject() { open(UInt8(ascii: "{")) }
  public mutating func endObject() { close(UInt8(ascii: "}")) }
  public mutating func beginArray() { open(UInt8(ascii: "[")) }
  public mutating func endArray() { close(UInt8(ascii: "]")) }

  /// A key of ASCII characters that need no escapes.
  @inlinable @inline(__always)
  public mutating func key(_ key: StaticString) {
    var cursor = beginToken(maxBytes: key.utf8CodeUnitCount &+ 3)
    cursor.put("\"")
    cursor.put(key)
    cursor.put("\":")
    endToken(at: cursor, needsComma: false)
  }

  /// A key that is data, such as a participant's id.
  public mutating func key(dynamic key: String) {
    string(key)
    var cursor = reserve(1)
    cursor.put(":")
    endToken(at: cursor, needsComma: false)
  }

  public mutating func string(_ value: String) {
    // Only strings that are not stored as UTF-8 are copied.
    if value.utf8.withContiguousStorageIfAvailable({ string(utf8: $0) }) != nil { return }
    var value = value
    value.withUTF8 { string(utf8: $0) }
  }

  /// - Parameter prefix: must need no escapes.
  public mutating func string(_ value: String, prefix: StaticString) {
    var value = value
    value.withUTF8 { string(utf8: $0, prefix: prefix) }
  }

  @inline(__always)
  private mutating func string(utf8 text: UnsafeBufferPointer<UInt8>, prefix: StaticString = "") {
    var cursor = beginToken(maxBytes: prefix.utf8CodeUnitCount + text.count + 2)
    cursor.put("\"")
    cursor.put(prefix)
    if !cursor.put(ifPlain: UnsafeRawBufferPointer(text)) { cursor = escape(text, at: cursor) }
    cursor.put("\"")
    endToken(at: cursor)
  }

  /// - Returns: a cursor with space for one more byte.
  @inline(never)
  private mutating func escape(_ text: UnsafeBufferPointer<UInt8>, at cursor: WriteCursor) -> WriteCursor {
    var cursor = cursor
    for byte in text {
      endToken(at: cursor)
      cursor = reserve(7)
      cursor.put(escaping: byte)
    }
    return cursor
  }

  /// A string that needs no escapes, such as an enumeration's value.
  public mutating func word(_ value: StaticString) {
    var cursor = beginToken(maxBytes: value.utf8CodeUnitCount + 2)
    cursor.put("\"")
    cursor.put(value)
    cursor.put("\"")
    endToken(at: cursor)
  }

  public mutating func integer(_ value: Int64) {
    var cursor = beginToken(maxBytes: 21)
    if value < 0 { cursor.put("-") }
    cursor.put(digitsOf: value.magnitude)
    endToken(at: cursor)
  }

  public mutating func integer(_ value: Int) { integer(Int64(value)) }

  /// A string of lower-case hexadecimal digits, without leading zeros.
  public mutating func hexadecimal(_ value: UInt64) {
    var cursor = beginToken(maxBytes: 18)
    cursor.put("\"")
    let digits = max(1, (67 - value.leadingZeroBitCount) / 4)
    for place in (0..<digits).reversed() { cursor.put(hexDigit: UInt8(value &>> UInt64(place * 4) & 15)) }
    cursor.put("\"")
    endToken(at: cursor)
  }

  public mutating func bool(_ value: Bool) {
    var cursor = beginToken(maxBytes: 5)
    if value { cursor.put("true") } else { cursor.put("false") }
    endToken(at: cursor)
  }

  public mutating func null() {
    var cursor = beginToken(maxBytes: 4)
    cursor.put("null")
    endToken(at: cursor)
  }

  /// `units / 10^digits` without trailing zeros: 29950 with 2 digits is `299.5`.
  ///
  /// - Parameter digits: 0 to 18.
  public mutating func decimal(units: Int64, digits: Int) {
    precondition((0...18).contains(digits), "\(digits) decimal digits")
    var cursor = beginToken(maxBytes: 41)
    if units < 0 { cursor.put("-") }
    var divisor: UInt64 = 1
    for _ in 0..<digits { divisor *= 10 }
    var (whole, fraction) = units.magnitude.quotientAndRemainder(dividingBy: divisor)
    cursor.put(digitsOf: whole)
    if fraction > 0 { cursor.put(".") }
    while fraction > 0 {
      divisor /= 10
      (whole, fraction) = fraction.quotientAndRemainder(dividingBy: divisor)
      cursor.put(byte: UInt8(ascii: "0") + UInt8(whole))
    }
    endToken(at: cursor)
  }

  /// A value that already is JSON text.
  public mutating func verbatim(_ text: some Collection<UInt8>) {
    var cursor = beginToken(maxBytes: text.count)
    UnsafeMutableRawBufferPointer(start: cursor.position, count: text.count).copyBytes(from: text)
    cursor.position += text.count
    endToken(at: cursor)
  }

  // MARK: - Fields

  @inlinable @inline(__always)
  public mutating func field(_ key: StaticString, _ value: String) {
    self.key(key)
    string(value)
  }

  /// Writes nothing if the value is nil.
  @inlinable @inline(__always)
  public mutating func field(_ key: StaticString, _ value: String?) {
    if let value { field(key, value) }
  }

  @inlinable @inline(__always)
  public mutating func field(_ key: StaticString, word value: StaticString) {
    self.key(key)
    word(value)
  }

  @inlinable @inline(__always)
  public mutating func field(_ key: StaticString, _ value: Int64) {
    self.key(key)
    integer(value)
  }

  @inlinable @inline(__always)
  public mutating func field(_ key: StaticString, _ value: Int) { field(key, Int64(value)) }

  @inlinable @inline(__always)
  public mutating func field(_ key: StaticString, _ value: Bool) {
    self.key(key)
    bool(value)
  }

  // MARK: - Memory

  @inlinable @inline(__always)
  mutating func reserve(_ additional: Int) -> WriteCursor {
    if capacity &- count < additional { grow(by: additional) }
    return WriteCursor(start + count)
  }

  @usableFromInline @inline(never)
  mutating func grow(by additional: Int) {
    capacity = max(capacity * 2, count + additional)
    let target = UnsafeMutableRawPointer.allocate(byteCount: capacity, alignment: 1)
    target.copyMemory(from: start, byteCount: count)
    if ownsMemory { start.deallocate() }
    (start, ownsMemory) = (target, true)
  }

  /// Writes a comma if one is needed.
  @inlinable @inline(__always)
  mutating func beginToken(maxBytes: Int) -> WriteCursor {
    var cursor = reserve(maxBytes + 1)
    if needsComma { cursor.put(",") }
    return cursor
  }

  @inlinable @inline(__always)
  mutating func endToken(at cursor: WriteCursor, needsComma: Bool = true) {
    count = cursor.position - start
    self.needsComma = needsComma
  }

  private mutating func open(_ bracket: UInt8) {
    var cursor = beginToken(maxBytes: 1)
    cursor.put(byte: bracket)
    endToken(at: cursor, needsComma: false)
  }

  private mutating func close(_ bracket: UInt8) {
    var cursor = reserve(1)
    cursor.put(byte: bracket)
    endToken(at: cursor)
  }

  // MARK: - Objects and arrays

  /// The text of an object whose fields `fields` writes, without spare capacity.
  @inlinable
  public static func object(_ fields: (inout JSONWriter) -> Void) -> [UInt8] {
    var writer = JSONWriter()
    writer.beginObject()
    fields(&writer)
    writer.endObject()
    return writer.bytes
  }

  /// What `write` writes, as a string.
  public static func text(_ write: (inout JSONWriter) -> Void) -> String {
    var writer = JSONWriter()
    write(&writer)
    return String(decoding: writer.bytes, as: UTF8.self)
  }

  /// A field with an object, whose fields `fields` writes.
  public mutating func object(_ key: StaticString, _ fields: (inout JSONWriter) -> Void) {
    self.key(key)
    beginObject()
    fields(&self)
    endObject()
  }

  /// A field with an array.
  @inlinable
  public mutating func array<Element>(
    _ key: StaticString, _ elements: some Sequence<Element>, _ write: (inout JSONWriter, Element) -> Void
  ) {
    self.key(key)
    beginArray()
    for element in elements { write(&self, element) }
    endArray()
  }

  /// A field with an array of objects, whose fields `fields` writes.
  @inlinable
  public mutating func objects<Element>(
    _ key: StaticString, _ elements: some Sequence<Element>, _ fields: (inout JSONWriter, Element) -> Void
  ) {
    array(key, elements) { writer, element in
      writer.beginObject()
      fields(&writer, element)
      writer.endObject()
    }
  }
}
