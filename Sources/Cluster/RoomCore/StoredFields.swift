public import JSONText

extension JSONWriter {
  public mutating func field(_ key: StaticString, _ value: some Storable) {
    self.key(key)
    value.write(to: &self)
  }

  /// Writes nothing if the value is nil.
  public mutating func field(_ key: StaticString, _ value: (some Storable)?) {
    if let value { field(key, value) }
  }
}

/// A value that is stored as an object.
public protocol StorableObject: Storable {
  func writeFields(to writer: inout JSONWriter)
  static func read(from object: inout StoredObject) throws(JSONError) -> Self
}

extension StorableObject {
  @inlinable
  public func write(to writer: inout JSONWriter) {
    writer.beginObject()
    writeFields(to: &writer)
    writer.endObject()
  }

  @inlinable
  public static func read(from reader: inout JSONReader) throws(JSONError) -> Self {
    try reader.storedObject { object throws(JSONError) in try Self.read(from: &object) }
  }
}

extension StoredObject {
  @inline(__always)
  public mutating func required<Value: Storable>(_ name: StaticString) throws(JSONError) -> Value {
    guard let value: Value = try optional(name) else { throw missing(name) }
    return value
  }

  @inline(__always)
  public mutating func optional<Value: Storable>(_ name: StaticString) throws(JSONError) -> Value? {
    try value(name) { reader throws(JSONError) in try Value.read(from: &reader) }
  }

  /// The objects in an array; empty if the field is missing.
  @inlinable
  public mutating func elements<Element>(
    _ name: StaticString, _ element: (inout StoredObject) throws(JSONError) -> Element
  ) throws(JSONError) -> [Element] {
    try value(name) { reader throws(JSONError) in
      var elements: [Element] = []
      try reader.beginArray()
      while try reader.nextElement() { elements.append(try reader.storedObject(element)) }
      return elements
    } ?? []
  }
}

extension Array: Storable where Element: Storable {
  public func write(to writer: inout JSONWriter) {
    writer.beginArray()
    for value in self { value.write(to: &writer) }
    writer.endArray()
  }

  public static func read(from reader: inout JSONReader) throws(JSONError) -> [Element] {
    var values: [Element] = []
    try reader.beginArray()
    while try reader.nextElement() { values.append(try Element.read(from: &reader)) }
    return values
  }
}

/// An object with a field for each participant, sorted so that equal values have equal texts.
extension Dictionary: Storable where Key == ParticipantID, Value: Storable {
  public func write(to writer: inout JSONWriter) {
    writer.beginObject()
    for (participant, value) in sorted(by: { $0.key < $1.key }) {
      writer.key(dynamic: participant.value)
      value.write(to: &writer)
    }
    writer.endObject()
  }

  public static func read(from reader: inout JSONReader) throws(JSONError) -> [ParticipantID: Value] {
    var values: [ParticipantID: Value] = [:]
    try reader.beginObject()
    while let key = try reader.nextKey() {
      let participant = ParticipantID(try key.string())
      values[participant] = try Value.read(from: &reader)
    }
    return values
  }
}

extension String: Storable {
  public func write(to writer: inout JSONWriter) { writer.string(self) }
  public static func read(from reader: inout JSONReader) throws(JSONError) -> String { try reader.string() }
}

extension Bool: Storable {
  public func write(to writer: inout JSONWriter) { writer.bool(self) }
  public static func read(from reader: inout JSONReader) throws(JSONError) -> Bool { try reader.bool() }
}

extension Int64: Storable {
  public func write(to writer: inout JSONWriter) { writer.integer(self) }
  public static func read(from reader: inout JSONReader) throws(JSONError) -> Int64 { try reader.integer() }
}

extension Int: Storable {
  public func write(to writer: inout JSONWriter) { writer.integer(self) }
  public static func read(from reader: inout JSONReader) throws(JSONError) -> Int { Int(try reader.integer()) }
}

extension Timestamp: Storable {
  public func write(to writer: inout JSONWriter) { writer.integer(millis) }
  public static func read(from reader: inout JSONReader) throws(JSONError) -> Timestamp {
    Timestamp(millis: try reader.integer())
  }
}

extension ParticipantID: Storable {
  public func write(to writer: inout JSONWriter) { writer.string(value) }
  public static func read(from reader: inout JSONReader) throws(JSONError) -> ParticipantID {
    ParticipantID(try reader.string())
  }
}

extension TenantID: Storable {
  public func write(to writer: inout JSONWriter) { writer.string(value) }
  public static func read(from reader: inout JSONReader) throws(JSONError) -> TenantID { TenantID(try reader.string()) }
}
