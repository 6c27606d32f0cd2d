import JSONText
import Ordering
import Wire

/// What happens to the fields of an object that a request does not read.
package enum OtherFields: Sendable {
  /// For settings, menus and money, where a field without effect gives a wrong result.
  ///
  /// - Parameter besides: the fields that only answers have, so that an answer can be sent back.
  case refused(besides: Set<String> = [])
  /// For what other systems pass on together with their own data.
  ///
  /// - Parameter unlessLike: fields that are refused with their misspellings, because the sender relies on them.
  case ignored(unlessLike: [String] = [])

  /// What all records have in answers.
  package static let ofRecords: Set<String> = ["id", "tenantId", "createdAt", "updatedAt", "version"]

  fileprivate func refuses(_ name: String) -> Bool {
    switch self {
    case .refused(let besides): return !besides.contains(name)
    case .ignored(let names):
      let letters = Self.letters(of: name)
      return names.contains { Self.areAlike(letters, Self.letters(of: $0)) }
    }
  }

  private static func letters(of name: String) -> ArraySlice<UInt8> {
    name.utf8.filter { !"_- ".utf8.contains($0) }.map { 0x41...0x5A ~= $0 ? $0 + 0x20 : $0 }[...]
  }

  /// Whether at most one letter is missing, added, changed, or swapped with the next. Short words must be the same.
  private static func areAlike(_ one: ArraySlice<UInt8>, _ other: ArraySlice<UInt8>) -> Bool {
    guard other.count > 5 else { return one == other }
    var (one, other) = (one, other)
    while let first = one.first, first == other.first { (one, other) = (one.dropFirst(), other.dropFirst()) }
    while let last = one.last, last == other.last { (one, other) = (one.dropLast(), other.dropLast()) }
    return max(one.count, other.count) <= 1 || one.count == 2 && one.elementsEqual(other.reversed())
  }
}

extension JSONReader {
  /// Reads an object of a request's body.
  mutating func requestObject<Value>(
    others: OtherFields = .refused(), _ read: (inout InputObject) throws(WireError) -> Value
  ) throws(WireError) -> Value {
    var unread: [String] = []
    let value = try inputObject { object throws(WireError) in
      let value = try read(&object)
      do throws(JSONError) { unread = try object.unreadNames() } catch { throw WireError(error) }
      return value
    }
    if let name = unread.first(where: others.refuses) {
      throw WireError(.invalidMessage, "\(String(name.unicodeScalars.prefix(100))) is not a field of this request")
    }
    return value
  }
}
