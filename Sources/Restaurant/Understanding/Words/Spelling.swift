/// The keys under which different spellings of a word meet.
///
/// `biriyani` and `biryani` have one *sound*. `बटर` and `butter` have only one *outline*: their consonants, and the
/// kind of vowel at the end, which tells `roti` from `raita`.
struct Spelling {
  typealias Key = [UInt8]

  let isDevanagari: Bool
  /// The word in Latin letters, then what its singular may be. Empty for numbers and other scripts.
  let forms: [Key]
  /// Of each form.
  let sounds: [Key]

  init(_ plain: String) {
    isDevanagari = plain.unicodeScalars.allSatisfy(Devanagari.contains)
    let latin = isDevanagari ? Devanagari.latin(plain) : Array(plain.utf8)
    let isSpelled = (1...Self.longest).contains(latin.count) && latin.allSatisfy { (0x61...0x7A).contains($0) }
    var forms = isSpelled ? [latin] + Self.singulars(of: latin) : []
    // An English `s` at the end is often written ज़.
    if isDevanagari, isSpelled, latin.last == UInt8(ascii: "j") { forms.append(latin.dropLast() + "s".utf8) }
    self.forms = forms
    sounds = forms.map(Self.sound)
  }

  var outlines: [Key] { sounds.map { Self.outline(of: $0, hasSilentE: !isDevanagari) } }

  private static let longest = 30

  private typealias Rule = (from: Key, to: Key)

  private static func rules(_ list: String) -> [Rule] {
    list.split(separator: " ").map { rule in
      let sides = rule.split(separator: ">", omittingEmptySubsequences: false)
      return (Array(sides[0].utf8), Array(sides[1].utf8))
    }
  }

  /// Plurals in English and Hindi, and participles: `fries`, `rotiyan`, `iced`.
  private static let plurals = rules(
    "ies>y ies>i oes>o ches>ch shes>sh sses>ss xes>x s> iyan>i iyaan>i iyon>i "
      + "lled>ll ted>t med>m xed>x ced>ce ked>ke")

  private static func singulars(of word: Key) -> [Key] {
    guard word.count > 3 || word == Array("ups".utf8), !word.hasSuffix([0x73, 0x73]) else { return [] }
    return plurals.filter { word.hasSuffix($0.from) && word.count > $0.from.count + 1 }.map {
      word.dropLast($0.from.count) + $0.to
    }
  }

  /// The first that fits applies. `C` is the sound of `ch`.
  private static let letterRules = rules(
    "sch>s sz>s tch>C cch>C ch>C ph>f ck>k ce>se ci>si cy>si c>k qu>kv q>k x>ks z>j igh>i ee>i ea>i oo>u ou>u "
      + "wa>va we>ve wi>vi wo>vo wh>v ow>au w>v y>i nb>mb np>mp")
  private static let endingRules = rules("ie>i ei>i av>ao au>ao ah>a")

  private static func sound(of word: Key) -> Key {
    var sound: Key = []
    sound.reserveCapacity(word.count + 2)
    func add(_ letter: UInt8) {
      // Aspiration and doubling are written at will: `dhal`, `daal`.
      let isAspiration = letter == UInt8(ascii: "h") && sound.last.map { !$0.isVowel } ?? false
      if letter != sound.last, !isAspiration { sound.append(letter) }
    }
    var index = 0
    while index < word.count {
      if let rule = rulesByLetter[Int(word[index])].first(where: { word[index...].starts(with: $0.from) }) {
        for letter in rule.to { add(letter) }
        index += rule.from.count
      } else {
        add(word[index])
        index += 1
      }
    }
    guard let rule = endingRules.first(where: { sound.hasSuffix($0.from) }) else { return sound }
    return sound.dropLast(rule.from.count) + rule.to
  }

  private static let rulesByLetter = (0..<UInt8(128)).map { letter in letterRules.filter { $0.from[0] == letter } }

  private static func outline(of sound: Key, hasSilentE: Bool) -> Key {
    var outline: Key = sound[0].isVowel ? [UInt8(ascii: "a")] : []
    // `g` has both sounds: `ginger`.
    for letter in sound where !letter.isVowel { outline.append(letter == UInt8(ascii: "j") ? letter - 3 : letter) }
    switch Unicode.Scalar(sound[sound.count - 1]) {
    case "a": outline.append(UInt8(ascii: "a"))
    case "e" where !hasSilentE: outline.append(UInt8(ascii: "e"))
    case "i": outline.append(UInt8(ascii: "i"))
    case "o", "u": outline.append(UInt8(ascii: "o"))
    default: break
    }
    return outline
  }
}

extension Spelling.Key {
  fileprivate func hasSuffix(_ suffix: Self) -> Bool {
    last == suffix.last && count >= suffix.count && self[(count - suffix.count)...].elementsEqual(suffix)
  }

  /// Whether one letter is added, left out or replaced, or two are swapped.
  func isOneSlip(from other: Self) -> Bool {
    let shorter = Swift.min(count, other.count)
    var (head, tail) = (0, 0)
    while head < shorter, self[head] == other[head] { head += 1 }
    while head + tail < shorter, self[count - 1 - tail] == other[other.count - 1 - tail] { tail += 1 }
    let (mine, theirs) = (count - head - tail, other.count - head - tail)
    if mine == 2, theirs == 2 { return self[head] == other[head + 1] && self[head + 1] == other[head] }
    return mine <= 1 && theirs <= 1
  }
}

extension UInt8 {
  fileprivate var isVowel: Bool { self == 0x61 || self == 0x65 || self == 0x69 || self == 0x6F || self == 0x75 }
}
