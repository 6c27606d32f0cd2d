package import JSONText
import Ordering
import Synchronization
package import Wire

/// Collects the fields of one request's body that nothing reads.
///
///     let unknown = UnknownFields(isStrict: false)
///     let request = try UnknownFields.$current.withValue(unknown) { try CustomerRequest(body) }
///     unknown.ignored  // ["deliveryAddress.street2"]
package final class UnknownFields: Sendable {
  /// Nil: unknown fields are ignored without a record.
  @TaskLocal package static var current: UnknownFields?

  private static let maxPaths = 20
  private static let maxNameLength = 100

  /// Whether an unknown field is an error.
  package let isStrict: Bool
  /// `parents` leads to the object that is being read.
  private let state = Mutex<(parents: [String], ignored: [String])>(([], []))

  package init(isStrict: Bool) { self.isStrict = isStrict }

  /// The first distinct paths, without the indexes of arrays: `dishes.sku`.
  package var ignored: [String] { state.withLock { $0.ignored } }

  /// Records a field of the object that is being read.
  ///
  /// - Throws: if the request is strict.
  package func ignore(_ name: String, because reason: String = "is not a field of this request") throws(WireError) {
    let name = String(name.unicodeScalars.prefix(Self.maxNameLength))
    if isStrict { throw WireError(.invalidMessage, "\(name) \(reason)") }
    state.withLock { state in
      guard state.ignored.count < Self.maxPaths else { return }
      let path = (state.parents + [name]).joined(separator: ".")
      if !state.ignored.contains(path) { state.ignored.append(path) }
    }
  }

  fileprivate func enter(_ field: StaticString) { state.withLock { $0.parents.append("\(field)") } }
  fileprivate func leave() { state.withLock { _ = $0.parents.popLast() } }
}

extension Set<String> {
  /// What all records have in responses.
  package static let recordFields: Self = ["id", "tenantId", "createdAt", "updatedAt", "version"]
}

extension JSONReader {
  /// Reads an object of a request's body.
  ///
  /// - Parameters:
  ///   - field: the field that has the object; nil for the body itself, or if the request is always strict.
  ///   - readOnly: fields that only responses have. They are not unknown, so that a response can be sent back.
  package mutating func requestObject<Value>(
    in field: StaticString?, readOnly: Set<String> = [], _ read: (inout InputObject) throws(WireError) -> Value
  ) throws(WireError) -> Value {
    guard let unknown = UnknownFields.current else { return try inputObject(read) }
    if let field { unknown.enter(field) }
    defer { if field != nil { unknown.leave() } }
    var unread: [String] = []
    let value = try inputObject { object throws(WireError) in
      let value = try read(&object)
      do throws(JSONError) { unread = try object.unreadNames() } catch { throw WireError(error) }
      return value
    }
    for name in unread where !readOnly.contains(name) { try unknown.ignore(name) }
    return value
  }
}
