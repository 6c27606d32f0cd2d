/// How a camera was held. It is the only entry of EXIF that stays, because photos would lie on their side without it.
struct Orientation {
  /// 2 to 8, as in TIFF 6.0.
  private let value: Int

  private static let tag = 0x0112
  /// What comes before EXIF in a JPEG, and by mistake in some other files.
  static let prefix = Array("Exif\0\0".utf8)

  /// - Returns: nil if the picture is upright, or EXIF does not say.
  init?(exif: ArraySlice<UInt8>) {
    let tiff = exif.starts(with: Self.prefix) ? exif.dropFirst(Self.prefix.count) : exif
    let isBigEndian = tiff.starts(with: "MM".utf8)
    guard isBigEndian || tiff.starts(with: "II".utf8) else { return nil }
    func number(_ offset: Int, _ count: Int) -> Int { tiff.number(at: offset, count: count, isBigEndian: isBigEndian) }
    let table = number(4, 4)
    let end = min(table + 2 + 12 * number(table, 2), tiff.count)
    guard let entry = stride(from: table + 2, to: end, by: 12).first(where: { number($0, 2) == Self.tag }) else {
      return nil
    }
    value = number(entry + 8, 2)
    guard (2...8).contains(value) else { return nil }
  }

  var liesOnSide: Bool { value >= 5 }

  /// EXIF with nothing else: a header, and a table with one entry of one short number.
  var exif: [UInt8] {
    [0x4D, 0x4D, 0, 42, 0, 0, 0, 8, 0, 1, 0x01, 0x12, 0, 3, 0, 0, 0, 1, 0, UInt8(value), 0, 0, 0, 0, 0, 0]
  }
}
