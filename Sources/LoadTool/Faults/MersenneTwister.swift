import Crypto
import Foundation

/// MT19937 (Matsumoto and Nishimura, 1998), with the same draws as Python's `random.Random`, which define the released plans.
struct MersenneTwister {
  private static let size = 624

  private var state: [UInt32] = [19_650_218]
  private var index = 0

  init(seed: Int) { self.init(bigEndian: withUnsafeBytes(of: seed.magnitude.bigEndian, Array.init)) }

  init(seed: String) { self.init(bigEndian: Array(seed.utf8) + SHA512.hash(data: Data(seed.utf8))) }

  private init(bigEndian seed: [UInt8]) {
    let bytes = seed.drop { $0 == 0 }
    var key = [UInt32](repeating: 0, count: max(1, (bytes.count + 3) / 4))
    for (place, byte) in bytes.reversed().enumerated() { key[place / 4] |= UInt32(byte) << (8 * (place % 4)) }
    func spread(_ word: UInt32) -> UInt32 { word ^ (word >> 30) }
    for place in 1..<Self.size { state.append(1_812_433_253 &* spread(state[place - 1]) &+ UInt32(place)) }
    for step in 0..<2 * Self.size - 1 {
      let (place, part) = (1 + step % (Self.size - 1), step % key.count)
      let (word, before) = (state[place], spread(state[place - 1]))
      state[place] =
        step < Self.size
        ? (word ^ (before &* 1_664_525)) &+ key[part] &+ UInt32(part)
        : (word ^ (before &* 1_566_083_941)) &- UInt32(place)
      state[0] = state[Self.size - 1]
    }
    state[0] = 0x8000_0000
  }

  private mutating func next() -> UInt32 {
    let joined = (state[index] & 0x8000_0000) | (state[(index + 1) % Self.size] & 0x7FFF_FFFF)
    var word = state[(index + 397) % Self.size] ^ (joined >> 1) ^ ((joined & 1) * 0x9908_B0DF)
    state[index] = word
    index = (index + 1) % Self.size
    word ^= word >> 11
    word ^= (word << 7) & 0x9D2C_5680
    word ^= (word << 15) & 0xEFC6_0000
    return word ^ (word >> 18)
  }

  /// At least 0, and below 1.
  mutating func fraction() -> Double { (Double(next() >> 5) * 0x1p26 + Double(next() >> 6)) / 0x1p53 }

  mutating func pick<Element>(_ choices: some RandomAccessCollection<Element>) -> Element {
    precondition(!choices.isEmpty, "there is nothing to pick")
    while true {
      let offset = Int(next() >> UInt32(choices.count).leadingZeroBitCount)
      if offset < choices.count { return choices[choices.index(choices.startIndex, offsetBy: offset)] }
    }
  }

  mutating func sample<Element>(_ choices: [Element], maxCount: Int) -> [Element] {
    var pool = choices
    return choices.prefix(maxCount).map { _ in
      pool.swapAt(pick(pool.indices), pool.count - 1)
      return pool.removeLast()
    }
  }
}
