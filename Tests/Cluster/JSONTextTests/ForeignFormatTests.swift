import Foundation
import JSONText
import Testing

/// Texts of programs that do not use UTF-8 for JSON, although RFC 8259 section 8.1 requires it.
@Suite struct ForeignFormatTests {
  private static let text = #"{"name":"Zoë"}"#

  @Test("a byte order mark is skipped, but only once and only at the beginning")
  func byteOrderMark() throws {
    let mark: [UInt8] = [0xEF, 0xBB, 0xBF]
    func name(_ text: [UInt8]) throws(JSONError) -> String? {
      try JSONReader.read(text) { reader throws(JSONError) in
        try reader.beginObject()
        _ = try reader.nextKey()
        let name = try reader.string()
        return try reader.nextKey() == nil ? name : nil
      }
    }
    #expect(try name(mark + Self.text.utf8) == "Zoë")
    #expect(throws: JSONError.self) { try name(mark + mark + Self.text.utf8) }
    #expect(throws: JSONError.self) { try name(Self.text.utf8 + mark) }
    #expect(throws: JSONError.self) { try name(mark) }
    #expect(throws: JSONError.self) { try name(Array(mark.prefix(2)) + Self.text.utf8) }
  }

  @Test(
    "the error names another encoding",
    arguments: [
      (String.Encoding.utf16, "UTF-16"), (.utf16LittleEndian, "UTF-16"), (.utf16BigEndian, "UTF-16"),
      (.utf32, "UTF-32"), (.utf32LittleEndian, "UTF-32"), (.utf32BigEndian, "UTF-32"), (.isoLatin1, "UTF-8"),
      (.windowsCP1252, "UTF-8"),
    ])
  func encodings(encoding: String.Encoding, word: String) throws {
    let bytes = Array(try #require(Self.text.data(using: encoding)))
    let error = #expect(throws: JSONError.self) {
      try JSONReader.read(bytes) { reader throws(JSONError) in try reader.skip() }
    }
    #expect(error?.reason.contains(word) == true, "\(String(describing: error))")
  }

  @Test(
    "a compressed text is recognised, and valid JSON is never taken for one",
    arguments: [
      ([0x1F, 0x8B, 8, 0], .gzip), ([0x28, 0xB5, 0x2F, 0xFD], .zstd), ([0x7B, 0x7D], nil), ([0x31], nil), ([], nil),
      ([0x22, 0xC3, 0xAB, 0x22], nil), ([0x20, 0x0A], nil),
    ] as [([UInt8], ForeignFormat?)])
  func formats(start: [UInt8], format: ForeignFormat?) { #expect(ForeignFormat(start) == format) }
}
