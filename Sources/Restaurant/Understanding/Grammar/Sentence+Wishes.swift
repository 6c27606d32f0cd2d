/// Something that is said about a dish: a size, an option, or other words.
struct Wish {
  enum Attitude: Equatable {
    case mentioned
    /// After `with`.
    case wanted
    case declined
    /// With `Cue.more`, `little` or `less`.
    case graded(Cue)
  }

  var words: Range<Int>
  /// Its owners are places in the dish's details.
  var detail: Match?
  var attitude = Attitude.mentioned
  /// The words that decline or grade it, before or after it.
  var cue: Range<Int>?
  /// `two scoops of`
  var helpings: (count: Int, words: Range<Int>)?
}

/// Step 5: reads the phrases that describe a dish, now with only that dish's sizes and options.
extension Sentence {
  func wishes(in range: Range<Int>, for details: MenuNames.Details) -> [Wish] {
    var reader = WishReader(sentence: self, details: details, phrases: redivided(range, by: details.table))
    for index in reader.phrases.indices { reader.read(index) }
    reader.endScope()
    return reader.wishes
  }

  private func redivided(_ range: Range<Int>, by table: NameTable) -> [Phrase] {
    var result: [Phrase] = []
    var start = range.lowerBound
    while start < range.upperBound {
      let end = phrases[start..<range.upperBound].firstIndex { !$0.isDescription } ?? range.upperBound
      if end > start {
        result += divide(phrases[start].words.lowerBound..<phrases[end - 1].words.upperBound, details: table)
      } else if !phrases[start].words.isEmpty {
        result.append(phrases[start])
      }
      start = max(end, start + 1)
    }
    return result
  }
}

/// Follows how far a `with`, a `no` or an `extra` reaches.
private struct WishReader {
  let sentence: Sentence
  let details: MenuNames.Details
  let phrases: [Phrase]
  var wishes: [Wish] = []

  private var attitude = Wish.Attitude.mentioned
  private var refusal: Range<Int>?
  /// Whether the refusal has met what it declines. Until then it reaches over anything: `don't put any ghee`.
  private var hasDeclined = false
  private var grade: (words: Range<Int>, cue: Cue)?
  private var helpings: (count: Int, words: Range<Int>)?

  init(sentence: Sentence, details: MenuNames.Details, phrases: [Phrase]) {
    (self.sentence, self.details, self.phrases) = (sentence, details, phrases)
  }

  private func border(_ index: Int) -> Word.Border { sentence.words[phrases[index].words.lowerBound].border }

  private func isThing(_ index: Int) -> Bool {
    index < phrases.count && phrases[index].isDescription && border(index) == .none
  }

  /// Whether the last wish ends right before this phrase, and has no cue yet.
  private func followsWish(_ index: Int) -> Bool {
    wishes.last?.words.upperBound == phrases[index].words.lowerBound && border(index) == .none
      && wishes.last?.cue == nil
  }

  /// A number that counted nothing is shown to the guest.
  mutating func endScope() {
    if let helpings { wishes.append(Wish(words: helpings.words)) }
    (attitude, refusal, hasDeclined, grade, helpings) = (.mentioned, nil, false, nil, nil)
  }

  private mutating func endRefusal() {
    if hasDeclined { (attitude, refusal, hasDeclined) = (.mentioned, nil, false) }
  }

  /// `don't brush it with butter`
  private var declinesVerb: Bool {
    guard let refusal, let last = wishes.last, last.detail == nil, !sentence.isFood(last.words) else { return false }
    return ["dont", "not", "never", "shouldnt", "mustnt"].contains(sentence.words[refusal.upperBound - 1].plain)
  }

  mutating func read(_ index: Int) {
    let phrase = phrases[index]
    if border(index) == .stop { endScope() }
    switch phrase.cue {
    case nil: if phrase.dish == nil { readThing(index) } else { endScope() }
    case .no, .without, .remove:
      if followsWish(index), phrase.cue == .without, index == phrases.count - 1 { return declineLast(index) }
      // `don't skip the cheese`
      let isDouble = attitude == .declined && !hasDeclined && phrase.cue != .no
      (attitude, refusal, hasDeclined) = isDouble ? (.wanted, nil, false) : (.declined, phrase.words, false)
    case .noBehind: declineLast(index)
    case .more, .little, .less: readGrade(index)
    case .with, .on:
      if !declinesVerb || sentence.words[phrase.words.lowerBound].plain == "but" || border(index) != .none {
        endRefusal()
      }
      if attitude == .mentioned { attitude = .wanted }
    case .number(let count):
      if let helpings { wishes.append(Wish(words: helpings.words)) }
      helpings = (count, phrase.words)
    // `no onion on it or cheese`
    case .or where wishes.last?.attitude == .declined:
      (attitude, refusal, hasDeclined) = (.declined, wishes.last?.cue, true)
    case .and, .or, .the, .unit, .also: break
    case .correction, .hesitation: endScope()
    default:
      // `a lot of`
      if let earlier = grade, sentence.words[phrase.words.lowerBound].plain == "of" {
        grade?.words = earlier.words.lowerBound..<phrase.words.upperBound
      }
      if !declinesVerb || border(index) != .none { endRefusal() }
    }
  }

  /// `pyaaz nahi`, `pyaaz aur lehsun mat daalna`
  private mutating func declineLast(_ index: Int) {
    var before = index - 1
    for place in wishes.indices.reversed() {
      while before >= 0, phrases[before].cue.map({ $0 != .noBehind && $0 != .with }) == true { before -= 1 }
      guard before >= 0, phrases[before].words.upperBound == wishes[place].words.upperBound, !isSize(wishes[place])
      else { break }
      if wishes[place].attitude == .declined { break }
      // `zyada teekha nahi`
      if let cue = wishes[place].cue, cue.upperBound == wishes[place].words.lowerBound {
        wishes[place].words = cue.lowerBound..<wishes[place].words.upperBound
        wishes[place].detail = nil
      }
      let wasWanted = wishes[place].attitude == .wanted
      (wishes[place].attitude, wishes[place].cue) = (.declined, phrases[index].words)
      while before >= 0, phrases[before].words.lowerBound >= wishes[place].words.lowerBound { before -= 1 }
      let isListed =
        before >= 0
        && (phrases[before].cue?.joins
          ?? (border(before + 1) == .comma && place > 0 && wishes[place - 1].attitude == .mentioned))
      guard !wasWanted, isListed else { break }
    }
  }

  private mutating func readGrade(_ index: Int) {
    let (words, cue) = (phrases[index].words, phrases[index].cue ?? .more)
    endRefusal()
    // `mirchi kam`; but in `with cheese less salt` it is about the salt.
    let isHindi =
      !sentence.words[words.lowerBound].plain.utf8.allSatisfy { $0 < 0x80 }
      || ["kam", "zyada", "jyada", "zada"].contains(sentence.words[words.lowerBound].plain)
    let goesOn = isThing(index + 1) || !isHindi && phrases[(index + 1)...].prefix(3).contains(where: \.isDescription)
    if grade == nil, followsWish(index), let last = wishes.last, !isSize(last),
      !goesOn || isHindi && last.attitude == .mentioned
    {
      (wishes[wishes.count - 1].attitude, wishes[wishes.count - 1].cue) = (.graded(cue), words)
    } else if let earlier = grade, earlier.words.upperBound == words.lowerBound {
      grade = (earlier.words.lowerBound..<words.upperBound, cue)
    } else {
      grade = (words, cue)
    }
  }

  private func isSize(_ wish: Wish) -> Bool {
    wish.detail.map {
      $0.owners.contains { details.all[$0].isSize } && !sentence.all(wish.words, areIn: DietaryWords.foods)
    }
      ?? sentence.all(wish.words, areIn: FoodWords.sizes)
  }

  private mutating func readThing(_ index: Int) {
    var wish = Wish(words: phrases[index].words, detail: phrases[index].detail)
    // `hot` is a wish, and not short for hot peppers.
    if wish.detail?.isWhole == false, sentence.all(wish.words, areIn: FoodWords.tastes), !isListed(index) {
      wish.detail = nil
    }
    if wish.detail?.isWhole == false, sentence.all(wish.words, areIn: FoodWords.adjectives), isThing(index + 1) {
      wish.detail = nil
    }
    if wish.detail?.isSure == false { wish.detail = nil }
    if wish.detail == nil, !isSize(wish), grade == nil, let last = wishes.last, last.detail == nil, !isSize(last),
      last.words.upperBound == wish.words.lowerBound, border(index) == .none,
      last.cue != nil || isTaste(last) == isTaste(wish) || sentence.words[wish.words.lowerBound].plain == "free"
    {
      wishes[wishes.count - 1].words = last.words.lowerBound..<wish.words.upperBound
      return
    }
    // An option like `extra cheese` or `no ice` is not declined by what came before it.
    if sentence.heard[wish.words.lowerBound].role == .grammar || isSize(wish) { endRefusal() }
    (wish.attitude, wish.cue, wish.helpings) = (attitude, refusal, helpings)
    if attitude == .declined {
      hasDeclined = true
      // `no extra cheese`
      if let grade { (wish.words, wish.detail) = (grade.words.lowerBound..<wish.words.upperBound, nil) }
    } else if let grade {
      (wish.attitude, wish.cue) = (.graded(grade.cue), grade.words)
    }
    (grade, helpings) = (nil, nil)
    wishes.append(wish)
  }

  private func isTaste(_ wish: Wish) -> Bool { sentence.all(wish.words, areIn: FoodWords.tastes) }

  /// `black` in `black and green olives`
  private func isListed(_ index: Int) -> Bool {
    index + 2 < phrases.count && phrases[index + 1].cue == .and && phrases[index + 2].words.count > 1
      && phrases[index + 2].detail != nil
  }
}
