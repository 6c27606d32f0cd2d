/// Eight bytes of text.
enum Word {
  static let ones: UInt64 = 0x0101_0101_0101_0101
  static let highBits: UInt64 = 0x8080_8080_8080_8080

  /// Zero if no byte is a quote, a backslash or a control character. Otherwise its lowest set bit is in the lowest such byte.
  ///
  /// `x - 1` borrows into the high bit of a zero byte, and `x - 0x20` into that of a byte below 0x20. A borrow that
  /// continues into the next byte can only follow a byte that was already found.
  @inline(__always)
  static func specialBytes(_ word: UInt64) -> UInt64 {
    let quotes = word ^ (ones &* UInt64(UInt8(ascii: "\"")))
    let backslashes = word ^ (ones &* UInt64(UInt8(ascii: "\\")))
    let found =
      (word &- ones &* 0x20) & ~word | (quotes &- ones) & ~quotes | (backslashes &- ones) & ~backslashes
    return found & highBits
  }
}
