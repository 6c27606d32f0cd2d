/// Finds dishes by single words, wherever they stand in a name.
extension MenuNames {
  private typealias Hit = (distance: Int, length: Int)

  /// Later words of a search do not count.
  private static let mostWords = 8

  /// The dishes that have all words, the nearest and shortest first. The last word may be unfinished.
  func dishes(matching sentence: Sentence) -> [Int] {
    let all = sentence.words.indices
    let meant = all.filter { !FoodWords.joiners.contains(sentence.words[$0].plain) }
    var found: [Hit?]?
    for index in (meant.isEmpty ? Array(all) : meant).prefix(Self.mostWords) {
      var readings = sentence.heard[index].readings
      if index == all.last {
        readings += vocabulary.completions(of: sentence.words[index]).map { .init(word: $0, distance: .sound) }
      }
      // Slips count only if nothing is spelled like this.
      if readings.contains(where: { $0.distance < .near }) { readings.removeAll { $0.distance > .near } }
      let hits = hits(of: readings)
      found =
        found.map {
          zip($0, hits).map { old, new in old.flatMap { old in new.map { (old.distance + $0.distance, old.length) } } }
        } ?? hits
    }
    let ranked = (found ?? []).enumerated().compactMap { dish, hit in hit.map { ($0.distance, $0.length, dish) } }
    return ranked.sorted(by: <).map(\.2)
  }

  /// Dishes with some of these words, or with similar ones; those with the most first.
  func dishes(resembling words: some Sequence<Word>) -> [Int] {
    var shared = (0..<dishCount).map { (lacking: 0, length: 0, dish: $0) }
    for word in words.filter({ !Cue.isOne($0) }).prefix(4) {
      var readings = vocabulary.readings(of: word)
      if readings.isEmpty { readings = vocabulary.resembling(word).map { .init(word: $0, distance: .doubtful) } }
      for case (let dish, let hit?) in hits(of: readings).enumerated() {
        shared[dish] = (shared[dish].lacking - 1, hit.length, dish)
      }
    }
    return shared.filter { $0.lacking < 0 }.sorted(by: <).prefix(Match.mostOwners).map(\.dish)
  }

  /// For each dish its nearest reading, and the length of the name that has it.
  private func hits(of readings: [Vocabulary.Reading]) -> [Hit?] {
    var hits = [Hit?](repeating: nil, count: dishCount)
    for reading in readings {
      for (dish, length) in dishes.owners(of: reading.word) {
        let hit = (reading.distance.rawValue, length)
        if hits[dish].map({ hit < $0 }) ?? true { hits[dish] = hit }
      }
    }
    return hits
  }
}
