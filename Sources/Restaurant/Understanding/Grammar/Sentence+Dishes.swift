/// Step 2: which phrases name dishes.
///
/// `raita` may be a dish, an option of the biryani before it, or something that the guest does not want. `onion` may be
/// short for the onion salad. The words before it and the dishes around it decide.
extension Sentence {
  /// What the words before a phrase make of it.
  private enum Lead { case none, counted, wanted, graded, declined }

  mutating func findDishes() {
    for index in phrases.indices where phrases[index].dish != nil { joinInterruptedName(endingAt: index) }
    var found: [Int] = []
    for index in phrases.indices where phrases[index].cue == nil {
      let lead = lead(of: index)
      if lead == .counted || lead == .none && !isInDeclinedList(index) {
        completeName(at: index, after: found.last, isCounted: lead == .counted)
      }
      if lead == .wanted, let last = found.last { narrow(last, by: index) }
      guard phrases[index].dish != nil else { continue }
      if isDish(index, lead: lead, after: found) { found.append(index) } else { phrases[index].dish = nil }
    }
    doubtNeighbours(among: found)
  }

  private func lead(of index: Int) -> Lead {
    var (before, isCounted, isDirect) = (index, false, true)
    while let next = self.index(before: before, skipping: { isIdle($0) || cue($0) == .unit }) {
      before = next
      switch cue(next) {
      case .article: isCounted = true
      case .number, .another, .rest: return cue(next - 1) == .remove ? .declined : .counted
      case .no, .without, .remove: return isDirect ? .declined : isCounted ? .counted : .wanted
      case _ where isCounted: return .counted
      case .with, .on:
        // `don't add raita`
        if !isDirect || cue(next - 1)?.declines != true { return .wanted }
      case .more, .little, .less:
        if !isDirect || cue(next - 1)?.declines != true { return isDirect ? .graded : .wanted }
      case nil where isSize(next) && isDirect: isCounted = true
      // Further on in a list: `with onion and tomato`.
      case .and, .or: isDirect = false
      case nil where phrases[next].dish == nil: isDirect = false
      default: return .none
      }
    }
    return isCounted || cue(index - 1) == .unit ? .counted : .none
  }

  /// Whether the guest takes back the dish of this phrase, or does not want it.
  func isDeclined(_ index: Int) -> Bool {
    lead(of: index) == .declined || !hasBorder(before: index + 1) && [.noBehind, .undo].contains(cue(index + 1))
  }

  private func isDish(_ index: Int, lead: Lead, after found: [Int]) -> Bool {
    guard let match = phrases[index].dish, !describesNextDish(index, isFirst: found.isEmpty && lead != .counted) else {
      return false
    }
    let range = phrases[index].words
    // `a bowl of dal`
    if heard[range].allSatisfy({ $0.role == .weak }), cue(index + 1) == .filler, plain(index + 1) == "of" {
      return false
    }
    let offer = variants.contains(index) ? nil : offer(of: index, by: found.last.flatMap { phrases[$0].dish })
    let isIngredient = all(range, areIn: FoodWords.ingredients)
    if isDeclined(index) {
      let isFood = isIngredient || namesFood(index) && cue(index - 1) != .the
      return offer == nil && !isFood && isTakenBack(index, after: found)
    }
    // In `rice do plate curry patta nahi` the number is the rice's.
    let followsCountOfLast =
      found.last.map { counter(of: $0) == nil && counter(of: index) == $0 + 1 && !hasBorder(before: $0 + 1) } ?? false
    if followsCountOfLast, match.owners.count > 1, continues(at: index + 1), isUnknown(index + 1),
      isInRemark(index, after: found.last)
    {
      return false
    }
    if lead != .counted || namesFood(index) && isSubject(index),
      isInDeclinedList(index) || isOnlyMentioned(index) || isInRemark(index, after: found.last)
    {
      return false
    }
    if match.isWhole {
      if lead == .counted || cue(index + 1) == .aside { return true }
      // `with butter` is a wish, but `with mint chutney` and `with ice cream` have their prices.
      if offer == nil { return !isIngredient || lead == .none || found.isEmpty || lead == .wanted && range.count > 1 }
      return offer == .part && lead == .none && cue(index - 1)?.corrects != true
    }
    if offer == .whole || offer == .part && !(lead == .counted && match.hasHead) { return false }
    if words[range].allSatisfy({ FoodWords.tastes.contains($0.plain) || FoodWords.sizes.contains($0.plain) }) {
      return false
    }
    // `4 people` want no Papad (4 pcs).
    if words[range].allSatisfy({ $0.number != nil }) { return false }
    // In `four butter roti` the rotis are counted, also if none of them has butter.
    if isIngredient, match.owners.count > 1, continues(at: index + 1),
      phrases[index + 1].dish?.isWhole == true
    {
      return false
    }
    if cue(index + 1)?.grades == true, !continues(at: index + 2) || isIngredient { return false }
    switch lead {
    case .counted: return true
    case .graded, .declined: return false
    case .wanted, .none:
      if found.isEmpty { return lead == .none || phrases[index].detail?.isWhole != true }
      if isIngredient || found.suffix(4).contains(where: { self.offer(of: index, by: phrases[$0].dish) == .whole }) {
        return false
      }
      return lead == .none || match.hasHead || range.count > 1
    }
  }

  /// `cancel the lassi` is about a line, `a thali without raita` about the thali.
  private func isTakenBack(_ index: Int, after found: [Int]) -> Bool {
    guard let match = phrases[index].dish else { return false }
    guard let last = found.last else { return match.isWhole || match.hasHead }
    // `egg curry, no curry leaves`
    if !match.isWhole, continues(at: index + 1), isUnknown(index + 1) || namesFood(index + 1) { return false }
    let isOrdered = found.contains { phrases[$0].dish?.owners.contains(where: match.owners.contains) == true }
    guard let word = self.index(before: index, skipping: { cue($0)?.declines != true }), lead(of: index) == .declined
    else { return isOrdered }
    switch cue(word) {
    case .remove: return isOrdered
    case .no where isOrdered: return word != last + 1 || hasBorder(before: word) || plain(word) != "no"
    case .no: return match.isWhole && isSibling(index, of: last)
    default: return false
    }
  }

  /// Whether two names end alike: `butter naan, no, garlic naan`.
  func isSibling(_ index: Int, of other: Int) -> Bool {
    words[phrases[index].words.upperBound - 1].plain == words[phrases[other].words.upperBound - 1].plain
  }

  /// `paneer` in `a paneer and corn pizza`.
  private func describesNextDish(_ index: Int, isFirst: Bool) -> Bool {
    guard let match = phrases[index].dish else { return false }
    for next in phrases.indices[(index + 1)...].prefix(12) {
      if border(before: next) == .stop { return false }
      if let dish = phrases[next].dish, dish.isWhole || dish.hasHead || next == index + 1 && isSize(index),
        let offer = offer(of: index, by: dish)
      {
        let isApart = cue(next - 1) != nil || hasBorder(before: next)
        return match.isWhole ? offer == .whole && !isApart : !isApart || offer == .whole
      }
      if phrases[next].dish?.isWhole == true, phrases[next].detail == nil { return false }
      guard let cue = cue(next) else { continue }
      guard cue == .and || cue == .link || cue.grades || isFirst && !match.isWhole else { return false }
    }
    return false
  }

  private func wholeName(_ first: Range<Int>, _ second: Range<Int>) -> Match? {
    // A word that is repeated completes nothing, and trying is dear if many names have it.
    guard words[first.lowerBound].plain != words[second.lowerBound].plain else { return nil }
    var both = Array(heard[first] + heard[second])
    both[first.count].isAfterBorder = false
    return names.dishes.match(both[...]).flatMap { $0.isWhole && $0.isSure ? $0 : nil }
  }

  /// `masala cheese dosa` is a masala dosa with cheese, and `paneer half tikka` a paneer tikka.
  private mutating func joinInterruptedName(endingAt index: Int) {
    var start = index - 1
    while start > 0, index - start <= 2, continues(at: start), continues(at: start + 1), phrases[start].detail != nil {
      start -= 1
      let first = phrases[start]
      guard first.dish.map({ !$0.isWhole }) ?? (first.cue == .more), first.detail?.isWhole != true,
        let name = wholeName(first.words, phrases[index].words), offer(of: start + 1, by: name) == .whole
      else { continue }
      phrases[index].dish = name
      phrases[start] = Phrase(words: first.words, cue: .filler)
      return
    }
  }

  /// Takes the rest of a name from a neighbour: `one butter and one garlic naan`, `two lassis, one sweet`.
  private mutating func completeName(at index: Int, after last: Int?, isCounted: Bool) {
    guard phrases[index].dish?.isWhole == false, !continues(at: index + 1) else { return }
    func name(with other: Int) -> Match? {
      let range = phrases[other].words
      // Beside a garlic naan, `one cheese` is the cheese naan rather than the cheese garlic naan.
      let starts = Array(range.dropFirst().suffix(3)) + [range.lowerBound]
      return starts.compactMap { wholeName(phrases[index].words, $0..<range.upperBound) }.first
    }
    let before = last.flatMap { phrases[$0].dish }
    guard isCounted || offer(of: index, by: before) == nil else { return }
    if cue(index + 1) == .and, !hasBorder(before: index + 1), continues(at: index + 2),
      let dish = phrases[index + 2].dish, offer(of: index, by: dish) == nil, phrases[index + 2].words.count > 1,
      isCounted || last == nil, let name = wholeName(phrases[index].words, phrases[index + 2].words)
    {
      // `a cheese and garlic naan`
      phrases[index + 2].dish = name
      for passed in index...index + 1 { phrases[passed] = Phrase(words: phrases[passed].words, cue: .filler) }
    } else if let next = phrases.indices[(index + 1)...].prefix(3).first(where: { cue($0) == nil }),
      (index + 1..<next).allSatisfy({ cue($0) == .and || cue($0)?.counts == true }), phrases[next].words.count > 1,
      let dish = phrases[next].dish, dish.isWhole, offer(of: index, by: dish) == nil, let name = name(with: next)
    {
      phrases[index].dish = name
    } else if let last, offer(of: index, by: before) != .whole,
      let base = variants.contains(last) ? phrases[..<last].indices.last(where: isBase) : last,
      let name = name(with: base)
    {
      if isCounted {
        phrases[index].dish = name
        variants.insert(index)
      } else if before?.isWhole == false, (last + 1..<index).allSatisfy(isIdle) {
        // `a lassi, sweet`
        phrases[last].dish = name
        phrases[index] = Phrase(words: phrases[index].words, cue: .filler)
      }
    }
  }

  /// `a biryani with chicken` is a chicken biryani.
  private mutating func narrow(_ last: Int, by index: Int) {
    guard index == last + 2, cue(last + 1) == .with, let own = phrases[index].dish, let before = phrases[last].dish,
      offer(of: index, by: before) == nil, let name = wholeName(phrases[index].words, phrases[last].words),
      own.isWhole ? name.owners == own.owners : !before.isWhole
    else { return }
    phrases[last].dish = name
    phrases[index] = Phrase(words: phrases[index].words, cue: .filler)
  }

  private func isBase(_ index: Int) -> Bool { phrases[index].dish != nil && !variants.contains(index) }

  /// A part of a name beside another dish or an unknown word is probably a dish that the menu lacks: `mutton biryani`
  /// is not the only biryani that there is.
  private mutating func doubtNeighbours(among found: [Int]) {
    for index in found {
      guard var match = phrases[index].dish, !match.isWhole else { continue }
      if continues(at: index + 1), let next = phrases[index + 1].dish, !next.isWhole {
        phrases[index + 1].dish?.owners = next.owners + match.owners.filter { !next.owners.contains($0) }
        phrases[index + 1].dish?.isSure = false
        phrases[index + 1].words = phrases[index].words.lowerBound..<phrases[index + 1].words.upperBound
        let start = phrases[index].words.lowerBound
        phrases[index] = Phrase(words: start..<start, cue: .filler)
        continue
      }
      func isStrange(_ other: Int) -> Bool {
        cue(other) == nil && !isSize(other) && !FoodWords.measures.contains(plain(other))
          && words[phrases[other].words.lowerBound].number == nil && offer(of: other, by: match) == nil
          && (other < index && phrases[index].words.count == 1 || !all(phrases[other].words, areIn: FoodWords.tastes))
          && cue(other + 1) != .noBehind && cue(other + 1)?.grades != true
      }
      let isAfterStrange = !hasBorder(before: index) && isStrange(index - 1)
      if isAfterStrange || continues(at: index + 1) && isStrange(index + 1) { match.isSure = false }
      phrases[index].dish = match
    }
  }
}
