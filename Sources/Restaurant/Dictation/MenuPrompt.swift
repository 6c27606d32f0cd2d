import Ordering

/// The names that a transcription server is told to expect. With them it writes "paneer tikka", and not "pan ear ticker".
///
/// Whisper reads about 220 tokens of a prompt, and some servers refuse longer ones. If the names of the dishes do not fit,
/// their words take their place, the most frequent first: large menus combine few words in many ways. Sizes and options
/// fill what is left.
///
/// Whisper takes its prompt for the speech before the recording, and continues in that style. After an open list it
/// may write bare names, without sizes and wishes. So the prompt ends with a question, to which an order is the answer.
struct MenuPrompt: Sendable {
  let entries: [String]

  static let maxBytes = 700
  static let question = "What would you like to order?"
  private static let separator = ", "
  /// The last entry's separator makes room for the full stop and the blank before the question.
  private static let maxEntryBytes = maxBytes - question.utf8.count

  /// Recognizers spell these without help.
  private static let plainWords: Set<String> = [
    "and", "with", "the", "our", "special", "fresh", "hot", "cold", "sweet", "spicy", "plain", "mixed", "fried",
    "grilled", "chicken", "fish", "egg", "rice", "soup", "salad", "cheese", "butter", "garlic", "onion", "tomato",
    "potato", "sauce", "cream", "ice", "tea", "coffee", "juice", "water", "milk", "chocolate", "pizza", "burger",
    "sandwich", "small", "medium", "large", "half", "full", "extra",
  ]

  var text: String { "\(entries.joined(separator: Self.separator)). \(Self.question)" }

  /// Sold-out dishes count, too: people ask for them, and must be told.
  init(_ menu: Menu) {
    let names = menu.dishes.map(\.name)
    let fits = names.reduce(0) { $0 + $1.utf8.count + Self.separator.utf8.count } <= Self.maxEntryBytes
    let choices = menu.dishes.flatMap { $0.sizes.map(\.name) + $0.allOptions.map(\.name) }
    var (entries, room, taken): ([String], Int, Set<String>) = ([], Self.maxEntryBytes, [])
    for entry in (fits ? names : Self.byFrequency(names.flatMap(Self.unusualWords))) + Self.byFrequency(choices) {
      let size = entry.utf8.count + Self.separator.utf8.count
      guard size <= room, taken.insert(entry.lowercased()).inserted else { continue }
      entries.append(entry)
      room -= size
    }
    self.entries = entries
  }

  private static func unusualWords(of name: String) -> [String] {
    name.split { !$0.isLetter }.map { String($0) }.filter { $0.utf8.count > 2 && !plainWords.contains($0.lowercased()) }
  }

  /// Each text once. Equally frequent ones keep the menu's order.
  private static func byFrequency(_ texts: [String]) -> [String] {
    var found: [String: (place: Int, count: Int)] = [:]
    for (place, text) in texts.enumerated() { found[text.lowercased(), default: (place, 0)].count += 1 }
    return found.values.sorted { ($1.count, $0.place) < ($0.count, $1.place) }.map { texts[$0.place] }
  }
}
