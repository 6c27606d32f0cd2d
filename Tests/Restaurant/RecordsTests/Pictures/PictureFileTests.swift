import Foundation
import TestSupport
import Testing

@testable import Images
@testable import RecordTypes
@testable import Tenants

@Suite("Files of pictures")
struct PictureFileTests {
  private static let samples = [
    SamplePictures.jpeg, SamplePictures.png, SamplePictures.lossyWebP, SamplePictures.losslessWebP,
  ]

  private func refusal(_ file: [UInt8], _ limits: PictureFile.Limits = .picture) -> RecordRejection? {
    #expect(throws: RecordRejection.self) { try PictureFile(file, within: limits) }
  }

  @Test("metadata and what follows the end are removed, the orientation stays, and every cut is seen", arguments: 0..<4)
  func cleaning(sample: Int) throws {
    let (file, secret) = (SamplePictures.bytes(Self.samples[sample]), Array("Secret".utf8))
    let picture = try PictureFile(file + secret)
    #expect(file.firstRange(of: secret) != nil && picture.bytes.firstRange(of: secret) == nil)
    let (width, height) = picture.format == .webp ? (3, 2) : (2, 3)
    #expect(picture.width == width && picture.height == height)
    #expect(try PictureFile(picture.bytes) == picture)
    for length in 12..<file.count { #expect(refusal(Array(file.prefix(length)))?.code == .damagedPicture, "\(length)") }
  }

  @Test("what cannot be published is named, with a code of its own")
  func refusals() throws {
    let png = SamplePictures.bytes(SamplePictures.png)
    func sized(_ side: Int) -> [UInt8] {
      var file = png
      file.replaceSubrange(16..<24, with: [UInt8](number: side, count: 4) + [UInt8](number: side, count: 4))
      file.replaceSubrange(29..<33, with: [UInt8](number: PictureReader.checksum(of: file[12..<29]), count: 4))
      return file
    }
    var flipped = png
    flipped[png.count - 20] ^= 1
    let cases: [([UInt8], RecordRejection.Code, String)] = [
      ([], .notAPicture, "JPEG, PNG or WebP"), (Array("<html><script>".utf8), .notAPicture, "no picture"),
      (Array("--x\r\nContent-Disposition".utf8), .notAPicture, "not a form"),
      (Array("<?xml version='1.0'?>\n<svg/>".utf8), .unsupportedPicture, "SVG"),
      (Array("\0\0\0\u{18}ftypheic".utf8), .unsupportedPicture, "HEIC"),
      (Array("GIF89a".utf8), .unsupportedPicture, "GIF"), (flipped, .damagedPicture, "checksum"),
      (sized(0), .damagedPicture, "no width"), (sized(10_000), .tooManyPixels, "10000 × 10000"),
      (SamplePictures.jpeg(adding: 2 << 20, of: 1), .pictureTooLarge, "2048 KiB"),
    ]
    for (file, code, words) in cases {
      let refusal = refusal(file)
      #expect(refusal?.code == code && refusal?.message.contains(words) == true, "\(words)")
    }
    #expect(try PictureFile(sized(4096)).width == 4096)
    #expect(refusal(sized(1025), .thumbnail)?.message.hasPrefix("the thumbnail") == true)

    // A logo is never refused.
    func logo(_ file: [UInt8]) -> [UInt8] {
      var settings = TenantSettings()
      settings.logo = "data:image/png;base64," + Data(file).base64EncodedString()
      settings.cleanLogo()
      return SamplePictures.bytes(String(settings.logo?.dropFirst(22) ?? ""))
    }
    #expect(try logo(png) == PictureFile(png).bytes)
    #expect(logo(flipped) == flipped)
    #expect(logo(sized(10_000)).starts(with: sized(10_000).prefix(24)))
  }
}
