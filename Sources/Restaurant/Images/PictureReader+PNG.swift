/// W3C's PNG Specification, section 5. Of an animation only the still picture stays.
extension PictureReader {
  static let pngSignature: [UInt8] = [0x89, 0x50, 0x4E, 0x47, 0x0D, 0x0A, 0x1A, 0x0A]

  /// For each colour type.
  private static let bitDepths = [0: [1, 2, 4, 8, 16], 2: [8, 16], 3: [1, 2, 4, 8], 4: [8, 16], 6: [8, 16]]
  private static let chunksOfColours: Set = ["PLTE", "tRNS", "gAMA", "cHRM", "sRGB", "iCCP", "sBIT", "cICP"]

  mutating func readPNG() throws(PictureFault) {
    kept = Self.pngSignature
    var (place, lacksPalette, pixelBytes) = (kept.count, false, 0)
    while true {
      let chunk = try part(at: place, count: 12 + (try part(at: place, count: 4).number(at: 0, count: 4)))
      let (name, content) = (
        String(decoding: file[place + 4..<place + 8], as: UTF8.self), chunk.dropFirst(8).dropLast(4)
      )
      let isEssential = file[place + 4] & 0x20 == 0
      place = chunk.endIndex
      guard (name == "IHDR") == (width == 0) else { throw .damaged("its header is not valid") }
      switch name {
      case "IHDR": lacksPalette = try readHeader(content)
      case "IDAT":
        guard !lacksPalette else { throw .damaged("its palette is missing") }
        pixelBytes += content.count
      case "IEND":
        guard pixelBytes > 0 else { throw .damaged("it has no pixels") }
        return keepChunk(name, [])
      case "eXIf" where pixelBytes == 0 && orientation == nil:
        orientation = Orientation(exif: content)
        if let orientation { keepChunk(name, orientation.exif) }
        continue
      case _ where Self.chunksOfColours.contains(name): lacksPalette = lacksPalette && name != "PLTE"
      default:
        if isEssential { throw .damaged("it has a part that PNG does not know") }
        continue
      }
      if Self.checksum(of: chunk.dropFirst(4).dropLast(4)) == chunk.suffix(4).number(at: 0, count: 4) {
        kept += chunk
      } else if isEssential {
        throw .damaged("a checksum is wrong")
      }
    }
  }

  /// - Returns: whether the picture needs a palette.
  private mutating func readHeader(_ header: ArraySlice<UInt8>) throws(PictureFault) -> Bool {
    let colours = header.number(at: 9, count: 1)
    // The last three bytes are the methods of compression, filtering and interlacing.
    guard header.count == 13, Self.bitDepths[colours]?.contains(header.number(at: 8, count: 1)) == true,
      header.number(at: 10, count: 3) <= 1
    else { throw .damaged("its header is not valid") }
    try setSize(header.number(at: 0, count: 4), header.number(at: 4, count: 4))
    return colours == 3
  }

  private mutating func keepChunk(_ name: String, _ content: [UInt8]) {
    let checked = Array(name.utf8) + content
    kept += [UInt8](number: content.count, count: 4)
    kept += checked
    kept += [UInt8](number: Self.checksum(of: checked[...]), count: 4)
  }

  private static let remainders: [UInt32] = (0..<256).map { (byte: UInt32) in
    var remainder = byte
    for _ in 0..<8 { remainder = remainder & 1 == 1 ? 0xEDB8_8320 ^ (remainder >> 1) : remainder >> 1 }
    return remainder
  }

  /// CRC-32.
  static func checksum(of bytes: ArraySlice<UInt8>) -> Int {
    let table = remainders
    var sum = UInt32.max
    for byte in bytes { sum = table[Int(UInt8(truncatingIfNeeded: sum) ^ byte)] ^ (sum >> 8) }
    return Int(~sum)
  }
}
