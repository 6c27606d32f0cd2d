/// RFC 9649, section 2.
extension PictureReader {
  /// The flags of an extended file.
  private enum Has {
    static let profile: UInt8 = 0x20
    static let alpha: UInt8 = 0x10
    static let exif: UInt8 = 0x08
    static let animation: UInt8 = 0x02
  }

  mutating func readWebP() throws(PictureFault) {
    let end = try part(at: 8, count: file[...].number(at: 4, count: 4, isBigEndian: false)).endIndex
    kept = Array(file.prefix(12))
    var (place, isExtended, hasPixels) = (12, false, false)
    while place + 8 <= end {
      let length = try part(at: place + 4, count: 4).number(at: 0, count: 4, isBigEndian: false)
      guard place + 8 + length <= end else { throw .cutOff }
      let name = String(decoding: file[place..<place + 4], as: UTF8.self)
      let content = try part(at: place + 8, count: length)
      switch name {
      case "VP8X" where place == 12:
        try readCanvas(content)
        isExtended = true
        keepPart(name, content)
      case "VP8 " where !hasPixels, "VP8L" where !hasPixels:
        if name == "VP8L" { try readLossless(content) } else { try readLossy(content) }
        hasPixels = true
        keepPart(name, content)
      case "ICCP", "ALPH": if isExtended, !hasPixels { keepPart(name, content) }
      case "EXIF" where isExtended && orientation == nil: orientation = Orientation(exif: content)
      default: break
      }
      place = content.endIndex + length % 2
    }
    guard hasPixels else { throw .damaged("it has no pixels") }
    if isExtended { kept[20] &= Has.profile | Has.alpha }
    if let orientation {
      kept[20] |= Has.exif
      keepPart("EXIF", orientation.exif[...])
    }
    kept.replaceSubrange(4..<8, with: [UInt8](number: kept.count - 8, count: 4, isBigEndian: false))
  }

  private mutating func readCanvas(_ canvas: ArraySlice<UInt8>) throws(PictureFault) {
    guard canvas.count == 10, let flags = canvas.first else { throw .damaged("its header is not valid") }
    guard flags & Has.animation == 0 else { throw .unsupported("an animation") }
    try setSize(
      1 + canvas.number(at: 4, count: 3, isBigEndian: false), 1 + canvas.number(at: 7, count: 3, isBigEndian: false))
  }

  /// RFC 6386, section 9.1.
  private mutating func readLossy(_ frame: ArraySlice<UInt8>) throws(PictureFault) {
    let tag = frame.number(at: 0, count: 3, isBigEndian: false)
    guard tag & 1 == 0, frame.number(at: 3, count: 3) == 0x9D012A else { throw .damaged("its header is not valid") }
    let size = frame.number(at: 6, count: 4, isBigEndian: false)
    try setSize(size & 0x3FFF, (size >> 16) & 0x3FFF)
    guard 10 + (tag >> 5) <= frame.count else { throw .cutOff }
  }

  private mutating func readLossless(_ stream: ArraySlice<UInt8>) throws(PictureFault) {
    let bits = stream.number(at: 1, count: 4, isBigEndian: false)
    guard stream.count > 5, stream.first == 0x2F, bits >> 29 == 0 else { throw .damaged("its header is not valid") }
    try setSize(1 + (bits & 0x3FFF), 1 + ((bits >> 14) & 0x3FFF))
  }

  private mutating func keepPart(_ name: String, _ content: ArraySlice<UInt8>) {
    kept += name.utf8
    kept += [UInt8](number: content.count, count: 4, isBigEndian: false)
    kept += content
    if content.count % 2 == 1 { kept.append(0) }
  }
}
