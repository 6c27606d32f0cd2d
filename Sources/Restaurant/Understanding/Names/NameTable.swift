/// Finds names, and parts of names, at the start of some spoken words.
///
/// All names that have the first word are followed at once, and each further word drops those that lack it. So the
/// work depends on the names that share a word, not on the whole menu.
struct NameTable {
  /// A spoken word, as far as names are concerned.
  struct Heard {
    enum Role {
      case content
      /// A unit such as `bottle`: no part of a name by itself.
      case weak
      /// A cue such as `do` or `and`: it fits only where the name has it.
      case grammar
      /// `of` or `ka`, which may also be left out: `gajar ka halwa`.
      case link
    }

    var readings: [Vocabulary.Reading]
    var role: Role
    var isAfterBorder: Bool
  }

  /// `Name` without references, so that following thousands is quick.
  private struct Entry {
    let start: Int
    let count: Int
    let owner: Int
    let needed, opposites, bracketed, kinds: Name.Places
    let isAlias: Bool
  }

  /// A name that fits the words so far.
  private struct Trail {
    let entry: Int
    var covered: Name.Places = 0
    var place = -1
    var distance = 0
    var nearest = Vocabulary.Distance.doubtful
    var farthest = Vocabulary.Distance.same
    var isInOrder = true
  }

  private var entries: [Entry] = []
  private var words: [Vocabulary.ID] = []
  /// Each word in the upper half, with an entry that has it in the lower; sorted.
  private var postings: [Int] = []
  private let allowsAnyOrder: Bool

  /// - Parameter names: for each owner its name, then its aliases.
  init(_ names: [[Name]], allowsAnyOrder: Bool = false) {
    self.allowsAnyOrder = allowsAnyOrder
    for (owner, names) in names.enumerated() {
      for (index, name) in names.enumerated() {
        for (place, word) in name.words.enumerated() where !name.words[..<place].contains(word) {
          postings.append(Int(word) << 32 | entries.count)
        }
        entries.append(
          Entry(
            start: words.count, count: name.words.count, owner: owner, needed: name.needed,
            opposites: name.opposites, bracketed: name.bracketed, kinds: name.kinds, isAlias: index > 0))
        words += name.words
      }
    }
    postings.sort()
  }

  private func postings(of word: Vocabulary.ID) -> ArraySlice<Int> {
    func first(from bound: Int) -> Int {
      var (low, high) = (0, postings.count)
      while low < high {
        let middle = (low + high) / 2
        if postings[middle] < bound { low = middle + 1 } else { high = middle }
      }
      return low
    }
    return postings[first(from: Int(word) << 32)..<first(from: (Int(word) + 1) << 32)]
  }

  /// The owners that have a word in a name, each with the number of words that this name needs.
  func owners(of word: Vocabulary.ID) -> [(owner: Int, length: Int)] {
    postings(of: word).map { (entries[$0 & 0xFFFF_FFFF].owner, entries[$0 & 0xFFFF_FFFF].needed.nonzeroBitCount) }
  }

  /// What all these words name.
  func match(_ heard: ArraySlice<Heard>) -> Match? { matches(heard, ofAtLeast: heard.count).first }

  /// The best match for each number of words that has one, the shortest first.
  func matches(_ heard: ArraySlice<Heard>, ofAtLeast least: Int = 1) -> [Match] {
    guard let first = heard.first else { return [] }
    var trails: [Trail] = []
    for reading in first.readings {
      let postings = postings(of: reading.word)
      trails.reserveCapacity(trails.count + postings.count)
      for posting in postings {
        var trail = Trail(entry: posting & 0xFFFF_FFFF)
        if follow(&trail, reading, role: first.role) { trails.append(trail) }
      }
    }
    var matches: [Match] = []
    var end = heard.startIndex + 1
    while !trails.isEmpty {
      if end - heard.startIndex >= least, let match = best(of: trails, for: heard[..<end]) { matches.append(match) }
      guard end < heard.endIndex else { break }
      let (readings, role) = (heard[end].readings, heard[end].role)
      let maySkip = role == .link && heard[end - 1].role != .link
      var kept = 0
      for index in trails.indices {
        var trail = trails[index]
        var fits = false
        for reading in readings where !fits { fits = follow(&trail, reading, role: role) }
        guard fits || maySkip else { continue }
        trails[kept] = trail
        kept += 1
      }
      trails.removeLast(trails.count - kept)
      end += 1
    }
    return matches
  }

  /// - Returns: whether the name has this word, at a place that is still free.
  @inline(__always)
  private func follow(_ trail: inout Trail, _ reading: Vocabulary.Reading, role: Heard.Role) -> Bool {
    let entry = entries[trail.entry]
    var found = -1
    for place in 0..<entry.count where words[entry.start + place] == reading.word && trail.covered & 1 << place == 0 {
      if found <= trail.place { found = place }
    }
    guard found >= 0, role == .content || role == .weak || found == trail.place + 1 else { return false }
    if entry.kinds & 1 << found == 0 {
      if found < trail.place {
        guard allowsAnyOrder else { return false }
        trail.isInOrder = false
      }
      trail.place = found
    }
    trail.covered |= 1 << found
    trail.distance += reading.distance.rawValue
    trail.nearest = min(trail.nearest, reading.distance)
    trail.farthest = max(trail.farthest, reading.distance)
    return true
  }

  private func best(of trails: [Trail], for heard: ArraySlice<Heard>) -> Match? {
    guard let first = heard.first?.role, let last = heard.last?.role else { return nil }
    let borders = heard.dropFirst().count { $0.isAfterBorder }
    let mayBePart =
      borders == 0 && heard.contains { $0.role == .content }
      && [first, last].allSatisfy { $0 == .content || $0 == .weak }
    // Whole names compete, and the nearest wins. Parts do not: `naan` is any naan, however it is spelled.
    var tier = Int.max
    var ranked: [(rank: Int, trail: Trail)] = []
    for trail in trails {
      let entry = entries[trail.entry]
      let missing = (entry.needed & ~trail.covered).nonzeroBitCount
      guard missing == 0 ? borders == 0 || trail.isInOrder : mayBePart && entry.opposites & ~trail.covered == 0,
        last != .link || entry.needed & 1 << trail.place != 0 && heard.count == trail.covered.nonzeroBitCount
      else { continue }
      let flaws = (trail.isInOrder ? 0 : 3) + (entry.isAlias ? 1 : 0) + (entry.bracketed & ~trail.covered == 0 ? 0 : 1)
      let own = (trail.farthest == .doubtful ? 2000 : 0) + (missing > 0 ? 1000 : trail.distance + flaws)
      guard own <= tier else { continue }
      if own < tier { (tier, ranked) = (own, []) }
      let rank = trail.distance + flaws + 4 * missing
      guard ranked.count < Match.mostOwners || rank < ranked[ranked.count - 1].rank else { continue }
      if let same = ranked.firstIndex(where: { entries[$0.trail.entry].owner == entry.owner }) {
        guard rank < ranked[same].rank else { continue }
        ranked.remove(at: same)
      }
      ranked.insert((rank, trail), at: ranked.firstIndex { $0.rank > rank } ?? ranked.count)
      if ranked.count > Match.mostOwners { ranked.removeLast() }
    }
    guard let trail = ranked.first?.trail else { return nil }
    let entry = entries[trail.entry]
    let isWhole = entry.needed & ~trail.covered == 0
    let score =
      heard.count * (isWhole ? Score.wordOfName : Score.wordOfPart) + (heard.count - 1) * Score.togetherness
      + (trail.isInOrder ? 0 : Score.disorder) + borders * Score.border - trail.distance
      + (isWhole ? (trail.covered & entry.kinds).nonzeroBitCount * Score.kind : 0)
    let isNear = trail.farthest < .far || trail.farthest == .far && trail.nearest < .far
    return Match(
      length: heard.count, score: score, owners: ranked.map { entries[$0.trail.entry].owner }, isWhole: isWhole,
      hasHead: ranked.contains { $0.trail.covered > entries[$0.trail.entry].needed & ~$0.trail.covered },
      isSure: isNear)
  }
}
