import Understanding

extension Meat {
  static func named(in text: String) -> String? { named(among: text.foldedWords) }
}
