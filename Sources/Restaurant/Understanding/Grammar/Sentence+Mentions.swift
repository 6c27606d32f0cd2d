/// Tells a dish that is ordered from one that is only mentioned: as an allergen, in a refusal, or in a story.
extension Sentence {
  /// Whether a phrase is what dishes are made of, and no whole name of several words.
  func namesFood(_ index: Int) -> Bool {
    all(phrases[index].words, areIn: DietaryWords.foods)
      && (phrases[index].dish?.isWhole != true || phrases[index].words.count == 1)
  }

  private static let afterOrder = wordSet("please, pls, with, for, chahiye, dena, de, चाहिए, देना, दे")

  /// Whether a phrase plainly orders a dish. Only such a one ends a dietary statement, so this is stricter than `findDishes`.
  func isPlainlyOrdered(_ index: Int, after earlier: [Int]) -> Bool {
    let range = phrases[index].words
    // `butter, chicken`
    guard let match = phrases[index].dish, words[range].dropFirst().allSatisfy({ $0.border == .none }) else {
      return false
    }
    let isAdjective = isSize(index) || isDiet(index) || all(range, areIn: FoodWords.tastes)
    guard match.isWhole || !isAdjective && !isAboutHealth(index) else { return false }
    let (isLongName, isNamed) = (match.isWhole && range.count > 1, match.isWhole || match.hasHead)
    let counter = counter(of: index).flatMap(cue)
    // `the kaju curry gave me a rash`, but neither `kaju curry is fine` nor `leaf salad se tamatar hatao`
    if isSubject(index), !isLongName || counter?.counts != true && (cue(index + 1) == nil || isAvoided(index)) {
      return false
    }
    if counter?.number != nil {
      // `allergic 2 milk`, `allergic to even one egg`
      return !namesFood(index)
        || isNamed && !isAvoided(index) && self.index(before: index) { !isAboutHealth($0) } == nil
    }
    guard match.isSure, !namesFood(index), !isOnlyMentioned(index), !followsUnrecognizedWord(index),
      isLongName || !isAvoided(index)
    else { return false }
    if counter == .article, isNamed { return true }
    let isRepeated = earlier.contains { phrases[$0].dish?.owners.contains(where: match.owners.contains) == true }
    guard !isRepeated, offer(of: index, by: earlier.last.flatMap { phrases[$0].dish }) == nil else { return false }
    guard let place = placeInAvoidedList(index, after: earlier.last) else {
      return isNamed || self.index(before: index, skipping: { !isUnknown($0) && !isNegation($0) }) == nil
    }
    // `allergic to nuts, pumpkin korma` is an order, unlike `allergic to nuts, pecan pie. One dal`.
    let opensOrder =
      match.isWhole && earlier.isEmpty && hasBorder(before: index)
      && !(has(index, DietaryWords.allergens) && phrases[index...].contains { $0.cue?.number != nil })
    let isRequested = isNamed && !hasBorder(before: index + 1) && has(index + 1, Self.afterOrder)
    // `dal no onion and garlic naan`
    let followsWish = isLongName && !isExplicit((earlier.last ?? -1) + 1..<index)
    return place > 0 && (opensOrder || isRequested || followsWish)
  }

  /// Whether a phrase stands in a sentence about something else: `same as the pie`, `milk upsets me`.
  func isOnlyMentioned(_ index: Int) -> Bool {
    // Only like a part of a name: `आज` and `egg`.
    let weak = Score.wordOfPart - Vocabulary.Distance.near.rawValue
    let isBesideUnknown = [self.index(before: index, skipping: isIdle), self.index(after: index, skipping: isIdle)]
      .contains { $0.map(isUnknown) == true }
    let isWeakMatch = phrases[index].dish.map { (!$0.hasHead || isBesideUnknown) && $0.score <= weak } ?? false
    return isWeakMatch || followsMentionCue(index) || namesFood(index) && isInStatement(index)
  }

  private func followsMentionCue(_ index: Int) -> Bool {
    guard let before = self.index(before: index, skipping: { cue($0) == .the }), phrases[before].words.count == 1 else {
      return false
    }
    let pair = words[..<phrases[before].words.upperBound].suffix(2).map(\.plain)
    return pair.last == "as" || pair == ["i", "love"] || pair == ["like", "in"]
  }

  private func isInStatement(_ food: Int) -> Bool {
    func isListed(_ index: Int) -> Bool {
      namesFood(index) || isUnknown(index) || isIdle(index) || cue(index)?.joins == true
    }
    let around =
      (0..<food).reversed().prefix(while: isListed) + Array(phrases.indices[(food + 1)...].prefix(while: isListed))
    if around.count(where: { isUnknown($0) && !namesFood($0) }) > 1 || isSubject(food) { return true }
    guard let next = index(after: food, skipping: { isIdle($0) || cue($0) == .link }) else { return false }
    // `chicken manchurian` may be a dish that the menu lacks.
    return next > food + 1 && plain(food + 1) != "for" && (isUnknown(next) || isNegation(next))
  }

  /// A part of a name among words about the dish before: `chaat masala nahi`, `don't cook it with chicken`.
  func isInRemark(_ index: Int, after last: Int?) -> Bool {
    guard let last, phrases[index].dish?.isWhole == false || namesFood(index) else { return false }
    let before = ((last + 1)..<index).reversed().prefix { !hasBorder(before: $0 + 1) }
    if namesFood(index), before.contains(where: isNegation) { return true }
    guard !hasBorder(before: index), cue(index - 1) != .and, cue(index - 1) != .the else { return false }
    return self.index(after: index, skipping: { cue($0) == nil }).flatMap(cue) == .noBehind
  }

  /// `no egg, pecans or prawns`; `kaju, badam mat daalna`
  func isInDeclinedList(_ index: Int) -> Bool {
    guard phrases[index].dish != nil else { return false }
    guard namesFood(index) else { return phrases[index].dish?.hasHead != true && placeInAvoidedList(index) != nil }
    let end = phrases.indices[(index + 1)...].first { !namesFood($0) && !isUnknown($0) && cue($0)?.joins != true }
    return placeInAvoidedList(index) != nil || end.flatMap(cue) == .noBehind
      || continues(at: index + 1) && DietaryWords.free.contains(plain(index + 1))
  }

  private static let beforeFood = wordSet("to, of, any, the, have, eat, with, add, put, use, it")
  private static let afterFood = wordSet("se, gave, gives, make, makes, contains, is, are, से")

  /// Whether something is said about it, or about its list: `soy is a no go`, `ghee aur cheese se`.
  func isSubject(_ index: Int) -> Bool {
    let next = phrases.indices[(index + 1)...].first { other in
      let isListed = cue(other - 1)?.joins == true || border(before: other) == .comma
      return cue(other)?.joins != true && !(isListed && namesFood(index) && cue(other) == nil)
    }
    return next.map {
      !hasBorder(before: $0) && cue($0 - 1)?.joins != true && Self.afterFood.contains(plain($0))
        && phrases[$0].words.count == 1
        && cue($0 + 1) != .the && cue($0 + 1)?.number == nil
    } ?? false
  }

  /// `plum allergy`, `plum and lemon allergy`, `plum ki allergy`, `plum free`
  func isAvoided(_ index: Int) -> Bool {
    let next = self.index(after: index) { other in
      cue(other)?.joins == true || cue(other) == .link || has(other, Self.afterFood)
        || cue(other - 1)?.joins == true && cue(other) == nil && !isWholeName(other) && !isAboutHealth(other)
    }
    guard let next, cue(next - 1)?.joins != true else { return false }
    return DietaryWords.free.contains(plain(next)) || cue(next) == .noBehind || DietaryWords.namesCondition(plain(next))
  }

  /// Its place, from 0, in a list after `allergic to`, `allergies:` or a negation; nil if it is in none.
  ///
  /// - Parameter dish: the last ordered dish. Without it, any whole name of several words ends the list.
  func placeInAvoidedList(_ index: Int, after dish: Int? = nil) -> Int? {
    var place = 0
    for before in ((dish ?? -1) + 1..<index).reversed() {
      let (border, isJoined) = (border(before: before + 1), cue(before + 1)?.joins == true)
      if isAboutHealth(before) {
        if plain(before + 1) == "to" { return place }
        return border != .none && hasBorder(before: before) ? place + 1 : nil
      }
      if cue(before)?.declines == true { return border == .none ? place : nil }
      guard border != .stop else { return nil }
      if cue(before) == nil, dish != nil || phrases[before].dish?.isWhole != true || phrases[before].words.count == 1 {
        guard place > 0 || border == .comma || isJoined || namesFood(index) else { return nil }
        place += 1
      } else if cue(before)?.joins != true, !has(before, Self.beforeFood) {
        return nil
      }
    }
    return nil
  }

  func counter(of dish: Int) -> Int? {
    let found = index(before: dish) { index in
      // `do sukhi roti`
      if index == dish - 1, cue(index - 1)?.number != nil, isUnknown(index), !isAboutHealth(index) { return true }
      return isSize(index) || isDiet(index) || plain(index) == "of" || offer(of: index, by: phrases[dish].dish) != nil
        || cue(index).map { $0 == .unit || $0 == .times || $0.grades } ?? isFood(phrases[index].words)
    }
    return found.flatMap { cue($0)?.counts == true || cue($0) == .the ? $0 : nil }
  }

}
