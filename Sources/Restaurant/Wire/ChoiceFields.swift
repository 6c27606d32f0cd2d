package import JSONText
package import Ordering

/// Reads an item's `size` and `options`. An option is a name, or `{group?, name}`.
extension DishChoice {
  /// - Returns: nil if both are missing.
  package init?(from item: inout InputObject) throws(WireError) {
    let size: String? = try item.optional("size", .invalidItem, emptyIsAbsent: true)
    let chosen: ChosenOptions? = try item.optional("options", .invalidItem)
    guard size != nil || chosen != nil else { return nil }
    self.init(size: size, options: chosen?.options ?? [])
  }
}

private struct ChosenOptions: FieldValue {
  static let rule = "an array of at most \(Menu.maxOptions) names, or objects with 'name' and 'group'"
  let options: [DishChoice.Option]

  static func read(_ kind: JSONReader.Kind, from reader: inout JSONReader) throws(WireError) -> ChosenOptions? {
    guard case .array = kind else { return nil }
    let options = try reader.elements(atMost: Menu.maxOptions) { index, reader throws(WireError) in
      try option(index, &reader)
    }
    return options.map { ChosenOptions(options: $0) }
  }

  private static func option(_ index: Int, _ reader: inout JSONReader) throws(WireError) -> DishChoice.Option? {
    let kind = try reader.kind()
    if let name = try String.read(kind, from: &reader) { return DishChoice.Option(name: name) }
    guard case .object = kind else { return nil }
    do throws(WireError) {
      return try reader.inputObject { option throws(WireError) in
        let name: String = try option.required("name", .invalidItem)
        return DishChoice.Option(
          group: try option.optional("group", .invalidItem, emptyIsAbsent: true), name: name)
      }
    } catch {
      throw error.inElement(index, called: nil)
    }
  }
}

extension JSONWriter {
  /// Writes `size` and `options` if there are any.
  package mutating func choice(_ choice: DishChoice?) {
    guard let choice else { return }
    field("size", choice.size)
    guard !choice.options.isEmpty else { return }
    objects("options", choice.options) { writer, option in
      writer.field("group", option.group)
      writer.field("name", option.name)
    }
  }
}
