/// Removes from a transcript what Whisper and its like are known to invent.
///
/// They hear "you" or "Thanks for watching" in silence, or repeat their prompt. And they may write the same sentence
/// over and over, which would multiply an order.
enum Transcript {
  private static let heardInSilence: Set<String> = [
    "", "you", "bye", "thank you", "thanks", "thanks for watching", "thank you for watching", "धन्यवाद",
  ]
  /// So many words in the prompt's order are no chance.
  private static let shortestEcho = 12
  private static let question = words(of: MenuPrompt.question).map(\.bare)

  /// - Returns: an empty text if nothing was said.
  static func tidy(_ text: String, prompt: MenuPrompt) -> String {
    var all = words(of: withoutSounds(text))[...]
    while all.lazy.map(\.bare).starts(with: question) { all.removeFirst(question.count) }
    let words = all.prefix(lengthOfOneRound(all.map(\.bare)))
    let bare = words.map(\.bare)
    let isEcho = bare.count >= shortestEcho && Self.words(of: prompt.text).map(\.bare).contains(bare)
    guard !isEcho, !heardInSilence.contains(bare.joined(separator: " ")) else { return "" }
    return words.map(\.written).joined(separator: " ")
  }

  /// Without `[BLANK_AUDIO]` and `[Music]`, and empty for `(wind blowing)` alone. Elsewhere round brackets may be a
  /// part of a name.
  private static func withoutSounds(_ text: String) -> String {
    text.wholeMatch(of: /\s*\([^()]{0,40}\)\s*/) == nil ? text.replacing(/\[[^\[\]]{0,40}\]/, with: " ") : ""
  }

  private static func words(of text: String) -> [(written: Substring, bare: String)] {
    text.split(whereSeparator: \.isWhitespace).map { ($0, $0.lowercased().filter { $0.isLetter || $0.isNumber }) }
  }

  /// The number of words after which the text only repeats itself; all of them if it does not. People say "one naan, one
  /// naan" themselves, so one or two words must come three times.
  private static func lengthOfOneRound(_ words: [String]) -> Int {
    // The longest beginning that is also an end, for each length (Knuth, Morris and Pratt).
    var borders = [Int](repeating: 0, count: words.count)
    for place in words.indices.dropFirst() {
      var length = borders[place - 1]
      while length > 0, words[place] != words[length] { length = borders[length - 1] }
      borders[place] = words[place] == words[length] ? length + 1 : 0
    }
    let period = words.count - (borders.last ?? 0)
    return words.count >= period * (period < 3 ? 3 : 2) ? period : words.count
  }
}
