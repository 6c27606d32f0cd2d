import Foundation
import RoomCore

/// All stored properties of a value, to compare it with another. Its JSON would omit what `CodingKeys` omits, and list a
/// set in any order. Its own `==` may be missing, or ignore properties.
struct Reflection: Hashable {
  private var leaf: AnyHashable?
  private var properties: [String: Reflection] = [:]
  private var elements: [Reflection] = []
  /// Of a dictionary or a set.
  private var entries: [Reflection: Reflection] = [:]

  /// - Parameter roundsDates: to milliseconds, as the store does.
  init(room: some Room, roundsDates: Bool) {
    self.init(room, roundsDates: roundsDates, inside: [])
    properties["deadline"] = Reflection(room.deadline as Any, roundsDates: roundsDates, inside: [])
  }

  private init(_ value: Any, roundsDates: Bool, inside objects: [ObjectIdentifier]) {
    var objects = objects
    func reflect(_ child: Any) -> Reflection { Reflection(child, roundsDates: roundsDates, inside: objects) }
    let kind = type(of: value)
    if kind == Date.self, roundsDates, let date = value as? Date {
      leaf = Timestamp(date).millis
      return
    }
    // Equal values of Foundation, such as a `Decimal` or a `URL`, may differ inside.
    if kind == Int.self || kind == String.self || String(reflecting: kind).hasPrefix("Foundation") {
      if !(kind is AnyClass) { leaf = value as? AnyHashable }
      return
    }
    let mirror = Mirror(reflecting: value)
    let children = mirror.children
    switch mirror.displayStyle {
    case .optional: if let child = children.first { self = reflect(child.value) }
    case .collection: elements = children.map { reflect($0.value) }
    case .set: for child in children { entries[reflect(child.value)] = reflect(true) }
    case .dictionary:
      for pair in children.map({ Array(Mirror(reflecting: $0.value).children) }) where pair.count == 2 {
        entries[reflect(pair[0].value)] = reflect(pair[1].value)
      }
    case .class:
      // Other objects are tools, such as a formatter, and objects may refer to each other.
      guard value is any Encodable, !objects.contains(ObjectIdentifier(value as AnyObject)) else { return }
      objects.append(ObjectIdentifier(value as AnyObject))
      fallthrough
    default:
      for (index, child) in children.enumerated() { properties[child.label ?? "\(index)"] = reflect(child.value) }
      if children.isEmpty { leaf = "\(value)" }
    }
  }

  /// The paths at which the values differ, such as `.players[].score`. They have no keys or indexes.
  func differences(from other: Reflection, at path: String = "") -> Set<String> {
    if self == other { return [] }
    guard leaf == other.leaf, properties.keys == other.properties.keys, elements.count == other.elements.count,
      entries.keys == other.entries.keys
    else { return [path] }
    var pairs: [(String, Reflection, Reflection?)] = properties.map { (".\($0)", $1, other.properties[$0]) }
    pairs += entries.map { ("[]", $1, other.entries[$0]) }
    pairs += zip(elements, other.elements).map { ("[]", $0, $1) }
    return Set(pairs.flatMap { step, mine, theirs in theirs?.differences(from: mine, at: path + step) ?? [] })
  }
}
