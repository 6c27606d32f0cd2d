package import RecordTypes

/// Why a file cannot be published as a picture.
enum PictureFault: Error {
  case noPicture(advice: String)
  /// What it is, such as `a GIF`.
  case unsupported(String)
  case damaged(String)
  case tooManyPixels(width: Int, height: Int)
  case tooManyBytes

  static let cutOff = damaged("its end is missing")

  /// Names what people send in place of a JPEG, PNG or WebP file.
  init(otherFile file: [UInt8]) {
    func has(_ text: String, at place: Int = 0) -> Bool { file.dropFirst(place).starts(with: text.utf8) }
    if has("ftypavi", at: 4) {
      self = .unsupported("an AVIF picture")
    } else if ["hei", "hev", "mif", "msf"].contains(where: { has("ftyp\($0)", at: 4) }) {
      self = .unsupported("a HEIC photo, as iPhones take them")
    } else if has("GIF8") {
      self = .unsupported("a GIF")
    } else if has("II*\0") || has("MM\0*") {
      self = .unsupported("a TIFF picture or a camera's raw file")
    } else if has("BM"), has("\0\0\0", at: 15) {
      self = .unsupported("a BMP picture")
    } else if has("--") {
      self = .noPicture(advice: "send the file itself as the body, not a form")
    } else if (0..<1024).contains(where: { has("<svg", at: $0) }) {
      self = .unsupported("an SVG drawing")
    } else {
      self = .noPicture(advice: "send a JPEG, PNG or WebP file")
    }
  }

  func rejection(_ limits: PictureFile.Limits) -> RecordRejection {
    switch self {
    case .noPicture(let advice):
      RecordRejection(.notAPicture, "what was sent as \(limits.name) is no picture: \(advice)")
    case .unsupported(let what):
      RecordRejection(.unsupportedPicture, "\(limits.name) is \(what): save it as an ordinary JPEG or PNG")
    case .damaged(let reason):
      RecordRejection(.damagedPicture, "\(limits.name) is damaged: \(reason). Save or send it again")
    case .tooManyPixels(let width, let height):
      RecordRejection(
        .tooManyPixels,
        "\(limits.name) has \(width) × \(height) pixels, but a side may have at most \(limits.longestSide): scale it down"
      )
    case .tooManyBytes:
      RecordRejection(
        .pictureTooLarge,
        "\(limits.name) has more than \(limits.mostBytes >> 10) KiB: scale it down, or save it as JPEG")
    }
  }
}

extension RecordRejection {
  package static let oversizedPicture = PictureFault.tooManyBytes.rejection(.picture)
}
