import Foundation
import Images
package import JSONText
import RecordTypes
import Wire

/// A picture and its thumbnail, checked and ready to be stored.
package struct PictureUpload: Sendable {
  let picture: PictureFile
  let thumbnail: PictureFile?
  let hash: String

  /// - Parameter body: a picture's file, or `{image, thumbnail?}` with files in base64.
  /// - Throws: `RecordRejection` or `WireError`.
  package init(_ body: [UInt8]) throws {
    if body.first(where: { !" \t\r\n".utf8.contains($0) }) == UInt8(ascii: "{") {
      let texts = try readRequest(body) { body throws(WireError) -> (image: String, thumbnail: String?) in
        (try body.required("image"), try body.optional("thumbnail"))
      }
      picture = try PictureFile(Self.file(texts.image, "image"))
      thumbnail = try texts.thumbnail.map { try PictureFile(Self.file($0, "thumbnail"), within: .thumbnail) }
    } else {
      picture = try PictureFile(body)
      thumbnail = nil
    }
    hash = shortDigest(bytes: picture.bytes + (thumbnail?.bytes ?? []))
  }

  private static func file(_ text: String, _ field: String) throws(RecordRejection) -> [UInt8] {
    guard let data = Data(base64Encoded: text) else {
      throw RecordRejection(.invalidField, "\(field) must be a file in base64, without line breaks and without data:")
    }
    return Array(data)
  }

  /// What counts for the tenant's limit.
  var bytes: Int { picture.bytes.count + (thumbnail?.bytes.count ?? 0) }
}

extension JSONWriter {
  package mutating func picture(_ upload: PictureUpload, at address: PictureAddress) {
    field("url", address.path)
    field("width", upload.picture.width)
    field("height", upload.picture.height)
    field("bytes", upload.picture.bytes.count)
  }
}
