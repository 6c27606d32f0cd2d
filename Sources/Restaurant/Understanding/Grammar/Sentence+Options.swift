/// An option is ordered only where its words can mean nothing else. Otherwise it stays in the note, with its clause.
extension Sentence {
  private static let absent = DietaryWords.free.union(wordSet("off, out"))
  private static let present = wordSet(
    "yes, saath, sath, daal, laga, wala, wali, wale, waala, waali, साथ, डाल, लगा, वाला, वाली, वाले")

  /// Whether a phrase asks for the option before it: `ghee wala`.
  func confirms(_ index: Int) -> Bool { !hasBorder(before: index) && has(index, Self.present) }

  /// Whether words around an option may mean that it is not wanted: `cheese off`, `cheese I don't want`.
  func isContested(_ wish: Wish, in range: Range<Int>) -> Bool {
    guard let own = range.last(where: { phrases[$0].words.overlaps(wish.words) }),
      let run = descriptionRuns(in: range).first(where: { $0.contains(own) })
    else { return false }
    let behind = ((own + 1)..<run.upperBound).prefix { cue($0)?.declines != true && cue($0) != .with }
    let with = (run.lowerBound..<own).last { cue($0) == .with }.flatMap { isWith($0) ? $0 : nil }
    if hasMinus(wish.words.lowerBound) || !behind.isEmpty && Self.absent.contains(plain(own + 1)) { return true }
    if isSubject(own), with != own - 1 { return true }
    let describesDish = continues(at: run.upperBound) && run.upperBound < range.upperBound
    guard !confirms(own + 1), !describesDish, wish.cue == nil else { return false }
    if with != nil { return false }
    let isDeniedLast = run.last { !isIdle($0) }.map { isNegation($0) && plain($0) != "no" } == true
    // `cheese can go`
    let verbs = behind.prefix(2).count { cue($0) == .filler && !has($0, Self.openers) && !isQuantity($0) }
    let goesOn = verbs == 2 && !trimmed(behind).isEmpty && plain(own + 1) != "for"
    return goesOn || isDeniedLast || ((own + 1)..<run.upperBound).contains { cue($0) == .noBehind }
  }
}
