/// The phrases about one dish, or about some pieces of one: `one without onion`.
struct Clause {
  var phrases: Range<Int>
  /// The phrase that names the dish.
  var dish: Int?
  /// The phrase that counts it, before its name.
  var counter: Int?
  /// The quantity that was said. Several if the guest must be asked.
  var quantities: [Int] = []
}

/// Step 3: where the words about one dish end and those about the next begin.
///
/// Transcripts often have no punctuation. So each dish takes the words before it that can describe it, back to its
/// quantity, and the rest stays with the dish before.
extension Sentence {
  mutating func clauses() -> [Clause] {
    let dishes = phrases.indices.filter { phrases[$0].dish != nil }
    let countsBehind = countsBehind(dishes)
    var clauses: [Clause] = []
    func open(at start: Int, dish: Int? = nil, counter: Int? = nil) {
      if let last = clauses.last { clauses[clauses.count - 1].phrases = last.phrases.lowerBound..<start }
      clauses.append(Clause(phrases: start..<phrases.count, dish: dish, counter: counter))
    }
    open(at: 0)
    var floor = 0
    for dish in dishes + [phrases.count] {
      let head =
        dish < phrases.count ? head(of: dish, from: floor, countsBehind: countsBehind) : (start: dish, counter: nil)
      for index in floor..<head.start {
        if opensClause(index, before: head.start, isFirst: floor == 0) {
          open(at: index, counter: index)
        } else if cue(index)?.corrects == true || cue(index) == .undo {
          open(at: index)
        } else if cue(index) == .both || cue(index) == .all, cue(index - 1) != .with, cue(index - 1)?.declines != true {
          open(at: index)
        }
      }
      if dish < phrases.count { open(at: head.start, dish: dish, counter: head.counter) }
      floor = dish + 1
    }
    clauses.removeAll { $0.phrases.isEmpty }
    for index in clauses.indices { count(&clauses[index], countsBehind: countsBehind) }
    return clauses
  }

  /// Whether this is a list like `naan 2 lassi 1`.
  private func countsBehind(_ dishes: [Int]) -> Bool {
    guard let first = dishes.first, let last = dishes.last, first != last else { return false }
    return !(0..<first).contains { cue($0)?.counts == true }
      && [first, last].allSatisfy { dish in
        index(after: dish, skipping: { isSize($0) || cue($0) == .times }).flatMap(cue)?.number != nil
      }
  }

  /// The first phrase of a dish's clause, and its counter. Walks back from the dish while the words can describe it.
  private func head(of dish: Int, from floor: Int, countsBehind: Bool) -> (start: Int, counter: Int?) {
    let match = phrases[dish].dish
    let before = floor > 0 ? phrases[floor - 1].dish : nil
    // Where the clause begins if it has no counter.
    var start = dish
    // After an `and` or a comma, words belong to this dish only if a counter or a size leads them.
    var isShared = false
    var index = dish
    scan: while index > floor {
      let isListed = index < dish && cue(index).map(\.grades) ?? true
      if hasBorder(before: index) {
        if !isShared || before == nil { start = index }
        isShared = true
        guard isListed, border(before: index) == .comma, cue(index - 1) == nil else { break }
      }
      index -= 1
      switch cue(index) {
      case .number where countsBehind && !hasBorder(before: index) && cue(index - 1) != .and: break scan
      case .number where cue(index - 1) == .times && cue(index - 2)?.number == nil: break scan
      case .number, .article, .another, .rest: return (widened(index, from: floor, dish: dish), index)
      case .and:
        if !isShared || before == nil { start = index + 1 }
        isShared = true
        guard isListed, cue(index - 1) == nil else { break scan }
      case .among where cue(index - 1)?.counts != true: return (index, nil)
      case .the: return (widened(index, from: floor, dish: dish), nil)
      case .link: if !isShared { start = widened(index + 1, from: floor, dish: dish) }
      case .filler, .also, .unit, .times, .more, .little, .less, .among, .each: break
      case .no, .without, .remove, .noBehind: if index + 1 == dish, isDeclined(dish) { return (index, nil) }
      case nil:
        let fitsBefore = offer(of: index, by: before) != nil
        // Right after the dish before, a size may be that one's: `dal half naan`.
        let isOwnSize = isSize(index) && (hasBorder(before: index) || cue(index - 1) != nil)
        if offer(of: index, by: match) == nil,
          isShared || (fitsBefore || placeInAvoidedList(index) != nil) && !isOwnSize
        {
          break scan
        }
        let isWish = cue(index - 1).map { $0.declines || $0.grades || $0 == .with } == true
        let leads = index + 1 == start && (index > floor || hasBorder(before: index)) && !fitsBefore && !isWish
        if isOwnSize || !isShared && (isSize(index) || leads) {
          start = index
        }
      default: break scan
      }
    }
    return (min(start, dish), nil)
  }

  /// Adds what stands before a counter and belongs to its dish: `half a`, `two or`, `no onion on the`, `bina pyaaz ka`.
  private func widened(_ start: Int, from floor: Int, dish: Int) -> Int {
    guard start > floor, !hasBorder(before: start) else { return start }
    if isDeclined(dish), let word = index(before: start + 1, skipping: { cue($0)?.declines != true }), word >= floor {
      return word
    }
    if cue(start - 1) == .or, cue(start - 2)?.number != nil { return start - 2 }
    let isLinked =
      cue(start - 1) == .link
      || cue(start) == .the && (cue(start - 1) == .on || plain(start - 1) == "to" || isUnknown(start - 1))
    var index = start
    while index > floor, !hasBorder(before: index), cue(index - 1) != .and {
      index -= 1
      guard isLinked || isSize(index) || cue(index)?.number != nil && cue(start)?.number != nil else { return start }
      if cue(index)?.declines == true || cue(index) == .with { return index }
    }
    return index > floor || hasBorder(before: index) ? index : start
  }

  /// Whether a counter without a dish begins a clause: `one with cheese` does, `with two scoops of ice` does not.
  private func opensClause(_ index: Int, before end: Int, isFirst: Bool) -> Bool {
    guard let counter = cue(index), counter.counts else { return false }
    if counter == .another || counter == .rest { return true }
    let before = self.index(before: index, skipping: isIdle).flatMap(cue)
    if !isFirst, let before, before == .with || before == .on || before == .times || before.declines { return false }
    let next = phrases.indices[(index + 1)..<end].first { !isIdle($0) && cue($0) != .unit && cue($0) != .link }
    guard let next, !hasBorder(before: index + 1) || hasBorder(before: index) else { return false }
    if isSize(next) || isFirst && cue(next) == nil { return true }
    let isApart = before == .and || hasBorder(before: index)
    if counter == .article { return isApart && cue(next) == nil && phrases[next].detail == nil }
    // `naan 2 without butter`
    if !isApart, index > 0, phrases[index - 1].dish != nil, !isCounted(index - 1) { return false }
    guard let cue = cue(next) else {
      let isHelping = counter != .number(1) && ["extra", "एक्स्ट्रा"].contains(plain(next))
      return phrases[next].detail == nil || !isHelping && self.cue(index + 1) != .unit
    }
    return cue == .with || cue == .among || cue == .on || cue.declines || cue.grades && counter == .number(1)
  }

  private func isCounted(_ dish: Int) -> Bool {
    index(before: dish, skipping: { phrases[$0].isDescription || isIdle($0) || cue($0) == .unit })
      .flatMap(cue)?.counts == true
  }

  /// Reads a clause's quantity, and makes fillers of its words. Other numbers stay: they count options, or are unknown.
  private mutating func count(_ clause: inout Clause, countsBehind: Bool) {
    var leading: [Int] = []
    if let counter = clause.counter {
      for index in clause.phrases.lowerBound...counter {
        guard let number = cue(index)?.number else { continue }
        if !leading.contains(number) { leading.append(number) }
        phrases[index].cue = .filler
      }
    }
    clause.quantities = leading
    let first = clause.dish ?? clause.phrases.lowerBound
    guard clause.dish != nil || clause.counter != nil || cue(first)?.corrects == true else { return }
    for index in first..<clause.phrases.upperBound {
      guard let number = cue(index)?.number else { continue }
      let next = self.index(after: index, skipping: { cue($0) == .unit || isIdle($0) || cue($0)?.grades == true })
      if let next, next < clause.phrases.upperBound, phrases[next].detail != nil, !isSize(next) { continue }
      // `table 5`
      if !hasBorder(before: index), isUnknown(index - 1) { continue }
      phrases[index].cue = .filler
      // In Hindi, `lassi do` also means "give a lassi".
      let mayBeVerb =
        FoodWords.twoOrGive.contains(plain(index)) && clause.dish != nil && ![.unit, .each].contains(cue(index + 1))
      if mayBeVerb, !clause.quantities.isEmpty || clause.counter != nil { continue }
      let isDoubtful = mayBeVerb && !countsBehind && !continuesWithVerb(index) || plain(index - 1) == "for"
      if isDoubtful, clause.quantities.isEmpty { clause.quantities = [1] }
      if !clause.quantities.contains(number) { clause.quantities.append(number) }
    }
    if clause.quantities.isEmpty, clause.counter == nil, let (number, word) = misheardNumber(before: clause) {
      clause.quantities = [number, 1]
      clause.phrases = min(clause.phrases.lowerBound, word)..<clause.phrases.upperBound
      phrases[word].cue = .article
    }
  }

  /// `lassi do chahiye`
  private func continuesWithVerb(_ index: Int) -> Bool {
    !hasBorder(before: index + 1)
      && ["chahiye", "dena", "de", "dedo", "dijiye", "kar", "चाहिए", "देना", "दे", "दीजिए", "कर"].contains(plain(index + 1))
  }

  /// Recognizers write `to butter naan`.
  private func misheardNumber(before clause: Clause) -> (number: Int, word: Int)? {
    guard let dish = clause.dish, let word = index(before: dish, skipping: isSize),
      phrases[word].words.count == 1, let number = ["to": 2, "too": 2, "for": 4][plain(word)],
      hasBorder(before: word) || cue(word - 1) == .and
        || ["want", "like", "have", "get", "me"].contains(plain(word - 1))
    else { return nil }
    return (number, word)
  }
}
