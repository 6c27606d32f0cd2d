/// Goes through a picture's file once, and copies what is needed for showing it. Each format has an extension.
struct PictureReader {
  let file: [UInt8]
  private let longestSide: Int
  var kept: [UInt8] = []
  /// 0 until the header is read.
  private(set) var width = 0
  private(set) var height = 0
  /// Nil if the picture is stored upright.
  var orientation: Orientation?

  init(_ file: [UInt8], longestSide: Int) {
    self.file = file
    self.longestSide = longestSide
  }

  mutating func setSize(_ width: Int, _ height: Int) throws(PictureFault) {
    guard width > 0, height > 0 else { throw .damaged("it has no width or no height") }
    guard max(width, height) <= longestSide else { throw .tooManyPixels(width: width, height: height) }
    guard self.width == 0 || (self.width, self.height) == (width, height) else { throw .damaged("it has two sizes") }
    (self.width, self.height) = (width, height)
  }

  func part(at place: Int, count: Int) throws(PictureFault) -> ArraySlice<UInt8> {
    guard place + count <= file.count else { throw .cutOff }
    return file[place..<place + count]
  }
}

extension ArraySlice<UInt8> {
  /// A number of up to four bytes; 0 if the slice ends before it does.
  ///
  /// - Parameter offset: from the slice's start.
  func number(at offset: Int, count: Int, isBigEndian: Bool = true) -> Int {
    guard offset + count <= self.count else { return 0 }
    let bytes = self[startIndex + offset..<startIndex + offset + count]
    return (isBigEndian ? Array(bytes) : bytes.reversed()).reduce(0) { $0 << 8 | Int($1) }
  }
}

extension [UInt8] {
  init(number: Int, count: Int, isBigEndian: Bool = true) {
    self = (0..<count).map { UInt8(truncatingIfNeeded: number >> (8 * (isBigEndian ? count - 1 - $0 : $0))) }
  }
}
