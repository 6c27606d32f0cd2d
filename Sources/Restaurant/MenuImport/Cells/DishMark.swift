package import Ordering
import Understanding

/// Whether a dish is vegetarian, as menus mark it: `(V)`, `Non Veg`, `egg`.
///
/// A wrong green sign does harm and a missing one does little, so whatever can be read in two ways is no mark.
package enum DishMark: String, CaseIterable, Sendable {
  case veg
  case vegan
  case egg
  case nonVeg = "non-veg"
  case unmarked

  var isVeg: Bool { self == .veg || self == .vegan }

  /// The mark that says both; nil if they contradict each other.
  func joined(with other: DishMark) -> DishMark? {
    switch Set([self, other]) {
    case [self]: self
    case [.veg, .vegan]: .vegan
    case [.egg, .nonVeg], [.egg, .veg]: .egg
    default: nil
    }
  }
}

extension Menu.Dish {
  package var mark: DishMark {
    get {
      switch diet {
      case .vegan: .vegan
      case .egg: .egg
      case nil: type == .veg ? .veg : isUnmarked ? .unmarked : .nonVeg
      }
    }
    set {
      type = newValue.isVeg ? .veg : .nonVeg
      diet = Menu.Diet(rawValue: newValue.rawValue)
      isUnmarked = newValue == .unmarked
    }
  }
}

// MARK: - Reading

extension DishMark {
  private static let spellings: [(mark: DishMark, words: Set<String>)] = [
    (.veg, vegWords.union(wordSet("v vg ve veggie pureveg purevegetarian onlyveg vegonly jain"))),
    (.veg, translatedVegWords),
    (.vegan, veganWords),
    (.egg, wordSet("egg eggs eggetarian eggitarian eggeterian containsegg containseggs अंडा")),
    (
      .nonVeg,
      wordSet("nv nveg nonveg nonvej nonvegetarian nonvegeterian notveg notvegetarian मांसाहारी माँसाहारी नॉनवेज")
    ),
    (.unmarked, ["unmarked"]),
  ]
  static let translatedVegWords = wordSet(
    "vegetariano vegetariana vegetarisch végétarien végétarienne vegetarisk wegetariańskie vejetaryen")
  static let veganWords = wordSet("vegan vegano vegana végan végane végétalien veganistisch vegansk wegańskie")
  private static let signs: [Character: DishMark] = ["🟢": .veg, "🟩": .veg, "🔴": .nonVeg, "🟥": .nonVeg, "🔺": .nonVeg]
  private static let vegWords = wordSet("veg vej vegetarian vegeterian vegitarian शाकाहारी वेज")
  private static let denials = wordSet("non not no n नॉन")
  private static let doubts = wordSet("nv none nan semi option options optional available request choice also")
  private static let joiners = wordSet("and or with w n in और")

  /// A text that is a mark and nothing else.
  init?(word text: String) {
    guard text.isShort else { return nil }
    let word = text.foldedWords.joined()
    let mark =
      word.isEmpty
      ? text.count == 1 ? text.first.flatMap { Self.signs[$0] } : nil
      : Self.spellings.first { $0.words.contains(word) }?.mark
    guard let mark else { return nil }
    self = mark
  }

  /// A cell with a mark, also among other tags: `V, GF`.
  init?(tags text: String) {
    guard text.isShort else { return nil }
    let tags = text.split { ",;|".contains($0) }.map { String($0) }
    let marks = tags.compactMap(DishMark.init(word:))
    guard let first = marks.first, let mark = marks.reduce(first, { $0?.joined(with: $1) }),
      !mark.isVeg || Meat.named(in: text) == nil
    else { return nil }
    self = mark
  }

  /// `Veg starters` has vegetarian dishes only; `Veg & chicken` and `Veg / non-veg` have others, too.
  init?(ofSection section: String) {
    self.init(title: section) { words, place in
      [place - 1, place + 1].contains { words.indices.contains($0) && Self.joiners.contains(words[$0]) }
    }
  }

  /// `Veg Biryani` is vegetarian; `Steak with Veg` is not.
  init?(ofName name: String) {
    self.init(title: name) { words, _ in words.contains(where: Self.joiners.contains) }
  }

  /// - Parameter isJoined: whether the mark at this place among the words is only one of several things.
  private init?(title: String, isJoined: ([String], Int) -> Bool) {
    if let mark = DishMark(word: title), mark != .unmarked, title.utf8.count > 2 {
      self = mark
      return
    }
    let words = title.map { "&+/,|".contains($0) ? " and " : String($0) }.joined().foldedWords
    var (veg, isNonVeg): ([Int], Bool) = ([], false)
    for (place, word) in words.enumerated() {
      let isDenied = place > 0 && Self.denials.contains(words[place - 1])
      if word.hasPrefix("nonve") || word.utf8.count > 4 && DishMark(word: word) == .nonVeg {
        isNonVeg = true
      } else if Self.vegWords.contains(word) {
        if isDenied { isNonVeg = true } else { veg.append(place) }
      } else if word == "vegan", !isDenied {
        veg.append(place)
      }
    }
    if isNonVeg {
      guard veg.isEmpty else { return nil }
      self = .nonVeg
      return
    }
    guard !veg.isEmpty, !words.contains(where: { $0 == "non" || Self.doubts.contains($0) }),
      Meat.named(in: title) == nil, !veg.contains(where: { isJoined(words, $0) })
    else { return nil }
    self = veg.allSatisfy { words[$0] == "vegan" } ? .vegan : .veg
  }

  /// Takes the marks out of a dish's name: `Dal Makhani  (V)` is `Dal Makhani`.
  static func remove(from name: inout String) -> [DishMark] {
    var found: [DishMark] = []
    name.removeBrackets { text in
      // Guests must still read that a dish is for Jains, or free of gluten.
      guard let mark = DishMark(word: text), text.folded != "jain" else { return false }
      found.append(mark)
      return true
    }
    for sign in [name.first, name.last] where name.count > 1 {
      guard let sign, let mark = signs[sign] else { continue }
      found.append(mark)
      name = name.filter { $0 != sign }.trimmed
    }
    return found
  }
}
