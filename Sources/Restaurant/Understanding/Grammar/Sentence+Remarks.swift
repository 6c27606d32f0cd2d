/// Words that order nothing, although they have numbers or dishes in them.
extension Sentence {
  /// Hides phrases from the later steps.
  ///
  /// - Returns: their words.
  mutating func setAside(_ range: Range<Int>) -> Range<Int> {
    for index in range { phrases[index] = Phrase(words: phrases[index].words, cue: .setAside) }
    let hidden = words(in: range)
    for word in [hidden.lowerBound, hidden.upperBound] where word < words.count { words[word].border = .stop }
    return hidden
  }

  // MARK: Numbers

  /// Times, tables' numbers and counts that limit a wish become unknown words. A list's numbers are set aside.
  mutating func ignoreLabels() {
    var entry = 1
    for index in phrases.indices {
      if limitsWish(index) { phrases[index] = Phrase(words: phrases[index].words) }
      guard let number = cue(index)?.number else { continue }
      let word = phrases[index].words.lowerBound
      let (before, after) = scalars(around: word)
      let lead = self.index(before: index) { plain($0) == "no" || plain($0) == "around" }.map(plain) ?? ""
      let isTime =
        before == ":" && index > 0 && words[word - 1].number != nil
        || after == ":" && cue(index + 1)?.number != nil && scalars(around: word + 1).before == ":"
      if number == entry, after == "." || after == ")", before != "(", index + 1 < phrases.count,
        entry > 1 || hasBorder(before: index)
      {
        entry += 1
        _ = setAside(index..<index + 1)
      } else if ContextWords.beforeLabel.contains(lead) && (lead != "after" || cue(index - 2) != .and) || isTime
        || before == "#"
      {
        phrases[index] = Phrase(words: phrases[index].words)
      } else if number == 0, words[word].plain == "0", !hasBorder(before: index + 1),
        phrases[index + 1].dish?.isWhole != true
      {
        phrases[index].cue = .no
      }
    }
  }

  /// `no ice in one of them`
  private func limitsWish(_ number: Int) -> Bool {
    guard cue(number)?.counts == true, cue(number) != .article, !hasBorder(before: number),
      ["in", "on", "for"].contains(plain(number - 1))
    else { return false }
    if cue(number + 1) == .among { return true }
    guard !hasBorder(before: number - 1), cue(number - 2) == nil, phrases[number - 2].dish?.hasHead != true else {
      return false
    }
    return index(after: number) { isIdle($0) || cue($0) == .among }.map { cue($0) == .and } ?? true
  }

  // MARK: Questions

  private static let questionStarts = entries(
    """
    is, are, isn't, does, did, was, how, what, what's, which one, which is, where, where's, when, why, do you, do they, do the
    have you, has the, will the, can you tell, tell me, kya, क्या
    """)
  private static let questionWords = wordSet(
    "waiting, waited, kitna, kitne, kitni, kaisa, kaisi, kab, kahan, aaya, aayi, कितना, कितने, कितनी, कैसा, कैसी, कब, कहाँ, आया, आई")
  private static let countedQuestionWords = wordSet(
    "how, where, does, enough, cost, price, kitne, kitna, kab, कितने, कितना, कब")
  /// These make a request of a question.
  private static let requestWords = wordSet(
    "about, possible, able, mind, think, want, i'd, could, need, mujhe, sakte, मुझे, सकते")

  /// Questions and complaints, each up to the next dish with a quantity.
  func questions() -> [Range<Int>] {
    segments(of: phrases.indices).flatMap { segment in
      let splitPoints = segment.dropFirst().filter { index in
        cue(index)?.number != nil && cue(index - 1) == .and
          || ["is", "does", "how"].contains(plain(index))
            && (cue(index - 1)?.joins == true || ["hi", "hello"].contains(plain(index - 1)))
      }
      return zip([segment.lowerBound] + splitPoints, splitPoints + [segment.upperBound]).map { $0..<$1 }.filter(
        isQuestion)
    }
  }

  private func isQuestion(_ range: Range<Int>) -> Bool {
    let plains = words[words(in: range)].map(\.plain)
    guard !plains.contains(where: Self.requestWords.contains), !plains.starts(with: ["how", "are", "you"]) else {
      return false
    }
    // With a quantity it is mostly a request: `kya do samosa milenge`.
    if range.contains(where: { cue($0)?.number != nil }), !plains.starts(with: ["do", "the"]),
      !plains.starts(with: ["do", "they"])
    {
      return plains.contains(where: Self.countedQuestionWords.contains) || plains.contains(["waiting", "for"])
        || plains.contains(["waiting", "on"])
    }
    return Self.questionStarts.contains { plains.starts(with: $0) }
      || plains.contains(where: Self.questionWords.contains) || ["kya", "क्या"].contains(plains.last)
  }

  // MARK: Substitutions

  private static let swaps = wordSet("swap, replace, substitute, sub, switch")

  /// `swap the fries for a salad`, `with a salad instead of fries`: only the kitchen can say whether that is possible.
  func substitutions() -> [Range<Int>] {
    guard let first = phrases.firstIndex(where: { $0.dish != nil }) else { return [] }
    return segments(of: (first + 1)..<phrases.count).compactMap { segment in
      let instead = segment.first { cue($0) == .remove && ["instead", "rather"].contains(plain($0)) }
      let start =
        segment.first { has($0, Self.swaps) && isUnknown($0) }
        ?? instead.flatMap { index(before: $0) { !isWith($0) && cue($0) != .and } }.flatMap { isWith($0) ? $0 : nil }
      guard let start, start > first else { return nil }
      let range =
        start..<(segment.first { $0 > start && (cue($0) == .and || cue($0)?.number != nil) } ?? segment.upperBound)
      return range.contains { phrases[$0].dish != nil && phrases[$0].detail == nil } ? range : nil
    }
  }
}
