package import RecordTypes

/// A JPEG, PNG or WebP file that may be published.
///
/// Its structure is checked from the first byte to the last, but no pixel is decoded. Only the parts that a browser needs
/// for showing it are kept. So a photo's place, time and camera are gone, in whatever part a maker has put them.
package struct PictureFile: Equatable, Sendable {
  package enum Format: String, Sendable {
    case jpeg, png, webp

    /// By a file's first bytes.
    package init?(of bytes: [UInt8]) {
      if bytes.starts(with: [0xFF, 0xD8, 0xFF]) {
        self = .jpeg
      } else if bytes.starts(with: PictureReader.pngSignature) {
        self = .png
      } else if bytes.starts(with: "RIFF".utf8), bytes.dropFirst(8).starts(with: "WEBP".utf8) {
        self = .webp
      } else {
        return nil
      }
    }

    package var contentType: String { "image/\(rawValue)" }
  }

  package struct Limits: Sendable {
    /// What messages call the file.
    package let name: String
    package let mostBytes: Int
    /// In pixels. A phone needs four bytes for each pixel that it shows, however small the file is.
    package let longestSide: Int

    package init(name: String, mostBytes: Int, longestSide: Int) {
      self.name = name
      self.mostBytes = mostBytes
      self.longestSide = longestSide
    }

    package static let picture = Limits(name: "the picture", mostBytes: 2 << 20, longestSide: 4096)
    package static let thumbnail = Limits(name: "the thumbnail", mostBytes: 512 << 10, longestSide: 1024)
  }

  package let format: Format
  /// In pixels, after the picture is turned upright.
  package let width: Int
  package let height: Int
  package let bytes: [UInt8]

  /// - Throws: `not_a_picture`, `unsupported_picture`, `damaged_picture`, `too_many_pixels`, `picture_too_large`.
  package init(_ file: [UInt8], within limits: Limits = .picture) throws(RecordRejection) {
    guard let format = Format(of: file) else { throw PictureFault(otherFile: file).rejection(limits) }
    var reader = PictureReader(file, longestSide: limits.longestSide)
    do throws(PictureFault) {
      switch format {
      case .jpeg: try reader.readJPEG()
      case .png: try reader.readPNG()
      case .webp: try reader.readWebP()
      }
    } catch {
      throw error.rejection(limits)
    }
    guard reader.kept.count <= limits.mostBytes else { throw PictureFault.tooManyBytes.rejection(limits) }
    self.format = format
    // Chromium ignores the orientation of a WebP.
    let liesOnSide = format != .webp && reader.orientation?.liesOnSide == true
    (width, height) = liesOnSide ? (reader.height, reader.width) : (reader.width, reader.height)
    bytes = reader.kept
  }
}
