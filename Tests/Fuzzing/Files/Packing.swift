@testable import Spreadsheets

/// The file that an input stands for.
///
/// A change in a packed workbook only breaks its checksum. So an input that begins with `<` is packed here: its lines
/// are the elements of the sheet, the styles and the shared texts.
func file(of input: [UInt8]) -> [UInt8] {
  guard input.first == UInt8(ascii: "<") else { return input }
  let lines = input.split(separator: UInt8(ascii: "\n"), maxSplits: 2, omittingEmptySubsequences: false)
  func relation(_ type: String, _ target: String) -> String {
    "<Relationship Id='\(type)' Type='\(type)' Target='\(target)'/>"
  }
  let parts = ["worksheet", "styles", "sharedStrings"]
  let fixed = [
    ("[Content_Types].xml", "<Types/>"), ("_rels/.rels", relation("officeDocument", "book")),
    ("book", "<sheet name='Menu' id='worksheet'/>"),
    ("_rels/book.rels", "<all>\(parts.map { relation($0, $0) }.joined())</all>"),
  ]
  return ZipArchive.make(
    of: fixed.map { ($0, Array($1.utf8)) } + zip(parts, lines).map { ($0, Array("<all>".utf8) + $1 + "</all>".utf8) })
}
