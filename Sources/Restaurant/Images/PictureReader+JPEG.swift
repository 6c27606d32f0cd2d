/// ITU-T T.81, annex B. What follows the end is dropped: phones put further pictures and videos there, with their own EXIF.
extension PictureReader {
  /// A browser goes over the whole picture for each scan. Encoders write about ten.
  private static let mostScans = 100

  mutating func readJPEG() throws(PictureFault) {
    kept = [0xFF, 0xD8]
    var (hasTables, scans) = (false, 0)
    var place = try marker(from: 2)
    while file[place + 1] != 0xD9 {
      let length = try part(at: place + 2, count: 2).number(at: 0, count: 2)
      guard length >= 2 else { throw .damaged("a segment has no length") }
      let segment = try part(at: place, count: 2 + length)
      let (kind, content) = (file[place + 1], segment.dropFirst(4))
      let next = try marker(from: segment.endIndex)
      switch kind {
      case 0xC0...0xC2:
        try readFrame(content)
        kept += segment
      case 0xC3, 0xC5...0xC7, 0xC9...0xCF, 0xF7: throw .unsupported("a kind of JPEG that browsers do not show")
      case 0xC4, 0xDB, 0xDD:
        hasTables = hasTables || kind == 0xDB
        kept += segment
      case 0xDA:
        scans += 1
        guard width > 0, hasTables, next > segment.endIndex else { throw .damaged("a part is missing") }
        guard scans <= Self.mostScans else { throw .unsupported("a JPEG with more than \(Self.mostScans) scans") }
        kept += file[place..<next]
      case 0xE0...0xEF: if scans == 0 { readExtra(kind, content) }
      case 0xDC, 0xFE: break
      default: throw .damaged("it has a part that JPEG does not know")
      }
      place = next
    }
    guard scans > 0 else { throw .damaged("it has no pixels") }
    kept += [0xFF, 0xD9]
  }

  /// Passes over coded pixels with their restart markers, and over stray bytes, as browsers do.
  private func marker(from start: Int) throws(PictureFault) -> Int {
    var place = start
    while place + 1 < file.count {
      if file[place] == 0xFF {
        let kind = file[place + 1]
        if kind != 0, kind != 0xFF, kind & 0xF8 != 0xD0 { return place }
      }
      place += 1
    }
    throw .cutOff
  }

  private mutating func readFrame(_ frame: ArraySlice<UInt8>) throws(PictureFault) {
    let colours = frame.number(at: 5, count: 1)
    guard width == 0, frame.count == 6 + 3 * colours else { throw .damaged("its header is not valid") }
    try setSize(frame.number(at: 3, count: 2), frame.number(at: 1, count: 2))
    guard frame.first == 8, [1, 3, 4].contains(colours) else {
      throw .unsupported("a kind of JPEG that browsers do not show")
    }
  }

  /// Keeps what says how to read the colours, and the orientation.
  private mutating func readExtra(_ kind: UInt8, _ content: ArraySlice<UInt8>) {
    switch kind {
    case 0xE0 where content.starts(with: "JFIF\0".utf8) && content.count >= 14:
      // Without its preview, which may show what was cropped.
      keepSegment(kind, Array(content.prefix(12)) + [0, 0])
    case 0xE1 where content.starts(with: Orientation.prefix) && orientation == nil:
      orientation = Orientation(exif: content)
      if let orientation { keepSegment(kind, Orientation.prefix + orientation.exif) }
    case 0xE2 where content.starts(with: "ICC_PROFILE\0".utf8): keepSegment(kind, Array(content))
    case 0xEE where content.starts(with: "Adobe".utf8): keepSegment(kind, Array(content.prefix(12)))
    default: break
    }
  }

  private mutating func keepSegment(_ kind: UInt8, _ content: [UInt8]) {
    kept += [0xFF, kind]
    kept += [UInt8](number: content.count + 2, count: 2)
    kept += content
  }
}
