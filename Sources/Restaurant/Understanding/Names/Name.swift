/// A name or an alias, as words of the vocabulary. Its sets of words have one bit for each place.
struct Name {
  typealias Places = UInt32

  /// Later words of a name do not count.
  private static let longest = 24

  private(set) var words: [Vocabulary.ID]
  /// Without these it is only a part of the name.
  private(set) var needed: Places = 0
  /// Without these it is not even a part.
  private(set) var opposites: Places = 0
  private(set) var bracketed: Places = 0
  /// Words that say what kind of dish it is. They may be added: `pizza` for a `Margherita`.
  private(set) var kinds: Places = 0

  init(_ text: String, in vocabulary: inout Vocabulary) {
    let all = Array(Word.all(in: text).prefix(Self.longest))
    words = vocabulary.add(all)
    for (place, word) in all.enumerated() {
      if word.isInBrackets {
        bracketed |= 1 << place
      } else if !FoodWords.joiners.contains(word.plain) {
        needed |= 1 << place
        if FoodWords.opposites.contains(word.plain) { opposites |= 1 << place }
      }
    }
    if needed == 0 { (needed, bracketed) = ((1 << words.count) - 1, 0) }
  }

  /// The last needed word, which mostly says what the thing is.
  var head: Vocabulary.ID? { needed == 0 ? nil : words[Places.bitWidth - 1 - needed.leadingZeroBitCount] }

  mutating func allow(kind: Vocabulary.ID) {
    guard words.count < Places.bitWidth else { return }
    kinds |= 1 << words.count
    words.append(kind)
  }
}

/// What some spoken words name.
struct Match {
  static let mostOwners = 10

  /// The number of spoken words.
  var length: Int
  /// How well they are explained; see `Score`.
  var score: Int
  /// The dishes, sizes or options that fit equally, the likeliest first.
  var owners: [Int]
  /// Whether the words are a whole name, and not a part.
  var isWhole: Bool
  /// Whether they include the last word of a name.
  var hasHead: Bool
  /// If not, the guest is asked even if there is one owner.
  var isSure: Bool
}

/// Decides between ways to divide a text: the highest sum wins.
///
/// A whole name beats a cue, and that a part of a name. One long name beats two short ones, unless its words are in
/// another order or have punctuation between them.
enum Score {
  static let wordOfName = 100
  static let wordOfCue = 90
  static let wordOfPart = 78
  /// For each word after the first.
  static let togetherness = 40
  static let disorder = -50
  static let border = -45
  /// For a word that only says what kind of dish it is.
  static let kind = -30
  /// A part of a dish's name beats two options: `butter chicken`.
  static let partOfDish = 14
}
