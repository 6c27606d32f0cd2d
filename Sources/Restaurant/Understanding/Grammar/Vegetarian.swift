import Ordering

extension Sentence {
  /// `veg`, `no meat` and `meat free`, but not `non veg`.
  func asksForVegetarian(_ range: Range<Int>) -> Bool {
    range.contains { word in
      let before = words[max(range.lowerBound, word - 3)..<word].map(\.plain)
      let isVeg = DietaryWords.vegetarian.contains(words[word].plain)
      if isVeg, !["non", "नॉन"].contains(before.last) { return true }
      let around = before + words[word..<range.upperBound].prefix(2).map(\.plain)
      return (isVeg || ["meat", "nonveg", "मांस"].contains(words[word].plain))
        && around.contains(where: Self.withoutMeat.contains)
    }
  }

  private static let withoutMeat = wordSet("no, not, don't, without, free, bina, nahi, बिना, नहीं")

  /// Whether an item must have no meat. A vegetarian may still name a meat dish, for somebody else.
  ///
  /// - Parameter isVegetarian: whether the guest has said so of themselves.
  func excludesMeat(_ item: Item, saying said: Range<Int>, isVegetarian: Bool) -> Bool {
    let own = item.descriptions.flatMap { segments(of: $0.phrases) }.map(words(in:))
    guard item.dish?.isSure == true, let dish = item.clause.dish else {
      return isVegetarian || (own + [said]).contains(where: suggestsVegetarian)
    }
    let name = phrases[dish].words
    // `a vegan steak`, also if `vegan` was taken for a part of another dish's name.
    let before = (0..<dish).reversed().prefix {
      !hasBorder(before: $0 + 1) && cue($0)?.joins != true && cue($0)?.counts != true
        && phrases[$0].dish?.hasHead != true
    }
    if asksForVegetarian(words(in: (before.last ?? dish)..<dish)) { return true }
    // `soya keema pulao`, but not `aloo chicken curry`
    let beside = Array(before) + (continues(at: dish + 1) && cue(dish + 2) != .noBehind ? [dish + 1] : [])
    let substitutes = beside.filter { has($0, DietaryWords.meatSubstitutes) && offer(of: $0, by: item.dish) == nil }
    let plains = (substitutes + [dish]).flatMap { words[phrases[$0].words].map(\.plain) }
    if !substitutes.isEmpty, Meat.named(among: plains) == nil { return true }
    guard names.dishes.match(heard[name])?.isWhole == true || Meat.named(among: words[name].map(\.plain)) != nil else {
      return isVegetarian || own.contains(where: asksForVegetarian)
    }
    // `but vegetarian`, unlike `with veg`
    // In `keema pulao veg` the last word may have been taken for another dish, too.
    let next = item.clause.phrases.upperBound
    let end = continues(at: next) && phrases[next].dish?.hasHead == false ? next + 1 : next
    let behind = ((dish + 1)..<end).prefix {
      !isWith($0) && cue($0) != .and && cue($0) != .setAside
    }
    return asksForVegetarian(words(in: behind))
  }

  /// For words that name no dish of the menu.
  func suggestsVegetarian(_ range: Range<Int>) -> Bool {
    asksForVegetarian(range) || words[range].contains { DietaryWords.meatSubstitutes.contains($0.plain) }
  }
}

extension Menu.Dish {
  /// Or fish or egg. Of an unmarked dish only the name can tell.
  var hasMeat: Bool {
    isUnmarked ? Meat.named(among: Word.all(in: name).map(\.plain)) != nil : type == .nonVeg
  }
}
