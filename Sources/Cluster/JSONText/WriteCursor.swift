/// Writes to memory that is known to be large enough.
///
/// As a local variable it stays in a register. A writer's own position would be loaded again after each byte.
@usableFromInline
struct WriteCursor {
  @usableFromInline var position: UnsafeMutableRawPointer

  @inlinable
  init(_ position: UnsafeMutableRawPointer) { self.position = position }

  @inlinable @inline(__always)
  mutating func put(byte: UInt8) {
    position.storeBytes(of: byte, as: UInt8.self)
    position += 1
  }

  /// Inlined, a literal becomes a few constant stores.
  @inlinable @inline(__always)
  mutating func put(_ text: StaticString) {
    position.copyMemory(from: text.utf8Start, byteCount: text.utf8CodeUnitCount)
    position += text.utf8CodeUnitCount
  }

  /// Checks and copies whole words, of which the last may overlap the one before.
  ///
  /// - Returns: false if the text needs escapes. Then the position is unchanged.
  @inline(__always)
  mutating func put(ifPlain text: UnsafeRawBufferPointer) -> Bool {
    func copy<Part: FixedWidthInteger & BitwiseCopyable>(_: Part.Type, at offset: Int) -> UInt64 {
      let part = text.loadUnaligned(fromByteOffset: offset, as: Part.self)
      position.storeBytes(of: part, toByteOffset: offset, as: Part.self)
      return UInt64(truncatingIfNeeded: part)
    }
    var special: UInt64 = 0
    if text.count >= 8 {
      for word in 0..<(text.count - 1) / 8 { special |= Word.specialBytes(copy(UInt64.self, at: word &* 8)) }
      special |= Word.specialBytes(copy(UInt64.self, at: text.count - 8))
    } else if text.count >= 4 {
      special = Word.specialBytes(copy(UInt32.self, at: 0) << 32 | copy(UInt32.self, at: text.count - 4))
    } else {
      for offset in text.indices { special |= Word.specialBytes(copy(UInt8.self, at: offset)) & 0xFF }
    }
    if special == 0 { position += text.count }
    return special == 0
  }

  /// Writes up to six bytes.
  mutating func put(escaping byte: UInt8) {
    switch byte {
    case UInt8(ascii: "\""): put(#"\""#)
    case UInt8(ascii: "\\"): put(#"\\"#)
    case UInt8(ascii: "\n"): put(#"\n"#)
    case UInt8(ascii: "\r"): put(#"\r"#)
    case UInt8(ascii: "\t"): put(#"\t"#)
    case ..<0x20:
      put(#"\u00"#)
      put(hexDigit: byte >> 4)
      put(hexDigit: byte & 15)
    default: put(byte: byte)
    }
  }

  mutating func put(hexDigit value: UInt8) { put(byte: ("0123456789abcdef" as StaticString).utf8Start[Int(value)]) }

  /// Writes up to 20 bytes, two at a time, from the last to the first.
  @inline(__always)
  mutating func put(digitsOf value: UInt64) {
    let pairs: StaticString = """
      00010203040506070809101112131415161718192021222324252627282930313233343536373839404142434445464748495051525354\
      555657585960616263646566676869707172737475767778798081828384858687888990919293949596979899
      """
    // Most long numbers are timestamps.
    var (length, power): (Int, UInt64) = value < 1_000_000_000_000 ? (1, 10) : (13, 10_000_000_000_000)
    while length < 20, value >= power { (length, power) = (length + 1, power &* 10) }
    var (rest, offset) = (value, length)
    while offset >= 2 {
      offset -= 2
      (position + offset).copyMemory(from: pairs.utf8Start + Int(rest % 100) &* 2, byteCount: 2)
      rest /= 100
    }
    if offset == 1 { position.storeBytes(of: UInt8(ascii: "0") &+ UInt8(truncatingIfNeeded: rest), as: UInt8.self) }
    position += length
  }
}
