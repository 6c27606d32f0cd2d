/// Step 1: cues whose meaning depends on their neighbours.
extension Sentence {
  mutating func settleCues() {
    for index in phrases.indices {
      switch phrases[index].cue {
      case .no where isAnswer(index): phrases[index].cue = .noBehind
      // `chutney rehne do` takes no dish back.
      case .undo where !hasBorder(before: index) && mayBeDeclined(index - 1) && has(index, FoodWords.twoOrGive):
        phrases[index].cue = .noBehind
      // `न प्याज़ न टमाटर`
      case .noBehind where plain(index) == "न" && continues(at: index + 1) && namesFood(index + 1):
        phrases[index].cue = .no
      // `don't make it sweet`
      case .correction where index > 0 && ["dont", "do"].contains(plain(index - 1)) && isNegation(index - 1):
        phrases[index].cue = .filler
      case .no, .noBehind:
        if isCorrection(index) {
          phrases[index].cue = .hesitation
        } else if plain(index) == "not", cue(index + 1)?.number != nil {
          // `three, not two`
          (phrases[index].cue, phrases[index + 1].cue) = (.filler, .filler)
        }
      case .article where cue(index + 1)?.number != nil && phrases[index + 1].detail == nil:
        // `a dozen`
        phrases[index].cue = .filler
      case .number where isPronoun(index) || plain(index) == "do" && isVerb(index):
        phrases[index].cue = .filler
      case .number where phrases[index].detail != nil && cue(index - 1)?.counts == true:
        // `two 12 pizzas`
        phrases[index].cue = nil
      case .number where isRepeatedNumber(index): phrases[index].cue = .each
      case nil where gradesHeat(index): phrases[index] = Phrase(words: phrases[index].words, cue: .little)
      case .and where isOneMore(index): phrases[index].cue = .also
      default: break
      }
    }
    // `two, no, three naan`
    for index in phrases.indices where cue(index)?.number != nil && cue(index + 1)?.corrects == true {
      let next = phrases.indices[(index + 1)...].first { cue($0)?.corrects != true && !isIdle($0) }
      guard let next, cue(next)?.number != nil, index == 0 || phrases[index - 1].dish == nil else { continue }
      for passed in index..<next { phrases[passed].cue = .filler }
    }
  }

  func isNo(_ index: Int) -> Bool { ["no", "nahi", "nahin", "nhi", "नहीं", "नही"].contains(plain(index)) }

  /// Whether a phrase is something in a dish, and neither a dish nor a size.
  private func mayBeDeclined(_ index: Int) -> Bool {
    index >= 0 && cue(index) == nil && !isSize(index)
      && (phrases[index].dish?.hasHead != true || namesFood(index) && phrases[..<index].contains { $0.dish != nil })
  }

  /// English `do`: `going to do the dosa`.
  private func isVerb(_ index: Int) -> Bool {
    cue(index + 1) == .article
      || index > 0 && plain(index - 1) == "to" && !continues(at: index + 1) && cue(index + 1) != .unit
  }

  /// `onions no,` and `cheese: no`
  private func isAnswer(_ index: Int) -> Bool {
    guard hasBorder(before: index + 1), mayBeDeclined(index - 1) else { return false }
    return index + 1 == phrases.count || scalars(around: phrases[index - 1].words.upperBound - 1).after != ","
  }

  /// Whether a `no` takes back what was said, instead of declining something.
  private func isCorrection(_ index: Int) -> Bool {
    guard isNo(index), index + 1 < phrases.count else { return false }
    let next = cue(index + 1)
    let goesOn = next?.number != nil || next?.corrects == true
    // `pyaaz daalna nahi, ek lassi`
    if cue(index) == .noBehind, !hasBorder(before: index), isIdle(index - 1), !goesOn { return false }
    guard cue(index) == .noBehind, !hasBorder(before: index), cue(index - 1) == nil else {
      return goesOn || next == cue(index) || next == .article || hasBorder(before: index + 1) || isSize(index + 1)
        || cue(index - 1) == .hesitation && phrases[index + 1].dish?.isWhole == true && cue(index) == .noBehind
    }
    // `do naan nahi teen`, but not `pyaaz nahi, ek lassi`.
    let before = phrases[index - 1]
    let isDish =
      before.dish?.hasHead == true && before.detail == nil && !namesFood(index - 1)
    return goesOn && isDish
  }

  /// Hindi's `do do` means two of each. Digits may count two dishes: `naan 2 2 lassi`.
  private func isRepeatedNumber(_ index: Int) -> Bool {
    !hasBorder(before: index) && cue(index - 1) == cue(index) && plain(index - 1) == plain(index)
      && Int(plain(index)) == nil
  }

  /// In `medium spicy` the first word is no size.
  private func gradesHeat(_ index: Int) -> Bool {
    all(phrases[index].words, areIn: FoodWords.medium) && !hasBorder(before: index + 1) && !continues(at: index + 2)
      && all(phrases[index + 1].words, areIn: FoodWords.heat) && phrases[index + 1].detail?.isWhole != true
  }

  /// Whether this phrase begins with Hindi's `make`.
  func isMake(_ index: Int) -> Bool { !hasBorder(before: index) && FoodWords.make.contains(plain(index)) }

  /// `a large one`
  private func isPronoun(_ index: Int) -> Bool {
    guard plain(index) == "1", !continues(at: index + 1),
      let before = self.index(before: index, skipping: { cue($0) == nil && phrases[$0].dish?.isWhole != true })
    else { return false }
    return cue(before) == .article || cue(before) == .the
  }

  /// `ek aur lassi`, but not `naan ek aur lassi do`.
  private func isOneMore(_ index: Int) -> Bool {
    ["aur", "और"].contains(plain(index)) && cue(index - 1)?.number != nil && continues(at: index + 1)
      && (hasBorder(before: index - 1) || cue(index - 2).map { $0 == .filler || $0 == .and } == true)
      && !FoodWords.twoOrGive.contains(plain(index - 1))
  }
}
