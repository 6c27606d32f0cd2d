package import RoomCore

/// What a column holds.
public enum RecordValue: Sendable, Hashable {
  case null
  case integer(Int64)
  case text(String)
}

/// A row of a result, whose columns are read by name: `let due: Timestamp? = try row["due_at"]`.
public struct RecordRow: Sendable, Hashable {
  package let names: [String]
  public let values: [RecordValue]

  package init(names: [String], values: [RecordValue]) { (self.names, self.values) = (names, values) }

  /// - Throws: `.corrupt` if there is no such column, or if it holds something else.
  package subscript<Value: ColumnValue>(_ name: String) -> Value {
    get throws(StoreError) {
      guard let place = names.lastIndex(of: name) else { throw .corrupt("a result has no column \(name)") }
      return try value(at: place)
    }
  }

  package func value<Value: ColumnValue>(at place: Int) throws(StoreError) -> Value {
    do { return try Value(stored: values[place]) } catch {
      guard case .corrupt(let reason) = error else { throw error }
      throw .corrupt("the column \(names[place]) \(reason)")
    }
  }

  func only<Value: ColumnValue>() throws(StoreError) -> Value {
    guard names.count == 1 else { throw .corrupt("a result has several columns: \(names)") }
    return try value(at: 0)
  }
}

/// A value that can be a parameter of a statement, and be read from a column.
package protocol ColumnValue {
  var stored: RecordValue { get }

  /// - Throws: `misfit` if the column holds something else.
  init(stored: RecordValue) throws(StoreError)
}

extension ColumnValue {
  /// Does not name the value, which may be a phone number.
  package static var misfit: StoreError { .corrupt("holds no \(Self.self)") }
}

extension RecordValue: ColumnValue {
  package var stored: RecordValue { self }
  package init(stored: RecordValue) { self = stored }

  package var text: String? { if case .text(let text) = self { text } else { nil } }
  package var integer: Int64? { if case .integer(let integer) = self { integer } else { nil } }
}

extension Optional: ColumnValue where Wrapped: ColumnValue {
  package var stored: RecordValue { self?.stored ?? .null }

  package init(stored: RecordValue) throws(StoreError) {
    if case .null = stored { self = .none } else { self = .some(try Wrapped(stored: stored)) }
  }
}

/// A value that is stored as text. Enumerations are stored as their raw values.
package protocol TextColumn: ColumnValue {
  var storedText: String { get }
  init(storedText: String) throws(StoreError)
}

extension TextColumn {
  package var stored: RecordValue { .text(storedText) }

  package init(stored: RecordValue) throws(StoreError) {
    guard case .text(let text) = stored else { throw Self.misfit }
    try self.init(storedText: text)
  }
}

extension TextColumn where Self: RawRepresentable<String> {
  package var storedText: String { rawValue }

  package init(storedText: String) throws(StoreError) {
    guard let value = Self(rawValue: storedText) else { throw .corrupt("holds no \(Self.self): \(storedText)") }
    self = value
  }
}

/// A value that is stored as an integer.
package protocol IntegerColumn: ColumnValue {
  var storedInteger: Int64 { get }
  init(storedInteger: Int64)
}

extension IntegerColumn {
  package var stored: RecordValue { .integer(storedInteger) }

  package init(stored: RecordValue) throws(StoreError) {
    guard case .integer(let integer) = stored else { throw Self.misfit }
    self.init(storedInteger: integer)
  }
}

extension String: TextColumn {
  package var storedText: String { self }
  package init(storedText: String) { self = storedText }
}

extension TenantID: TextColumn {
  package var storedText: String { value }
  package init(storedText: String) { self.init(storedText) }
}

extension ParticipantID: TextColumn {
  package var storedText: String { value }
  package init(storedText: String) { self.init(storedText) }
}

extension RoomID: TextColumn {
  package var storedText: String { name }

  package init(storedText: String) throws(StoreError) {
    guard let room = RoomID(storedText) else { throw Self.misfit }
    self = room
  }
}

extension Int64: IntegerColumn {
  package var storedInteger: Int64 { self }
  package init(storedInteger: Int64) { self = storedInteger }
}

extension Int: IntegerColumn {
  package var storedInteger: Int64 { Int64(self) }
  package init(storedInteger: Int64) { self.init(storedInteger) }
}

extension Bool: IntegerColumn {
  package var storedInteger: Int64 { self ? 1 : 0 }
  package init(storedInteger: Int64) { self = storedInteger != 0 }
}

extension Timestamp: IntegerColumn {
  package var storedInteger: Int64 { millis }
  package init(storedInteger: Int64) { self.init(millis: storedInteger) }
}
