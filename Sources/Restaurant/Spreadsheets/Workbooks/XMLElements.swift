import CExpat
import Foundation

/// Takes the elements of an XML document, in its order. Names are without their namespace's prefix.
protocol XMLElementReader: AnyObject {
  /// Why the rest of the document is not wanted.
  var fault: SpreadsheetError? { get }
  func begin(_ name: String, _ attributes: XMLAttributes)
  func text(_ text: UnsafeRawBufferPointer)
  func end(_ name: String)
}

extension XMLElementReader {
  var fault: SpreadsheetError? { nil }
  func text(_ text: UnsafeRawBufferPointer) {}
  func end(_ name: String) {}
}

/// An element's attributes. Valid as long as `begin` runs.
struct XMLAttributes {
  /// Names and values in turn, and a null pointer at the end.
  fileprivate let list: UnsafeMutablePointer<UnsafePointer<CChar>?>?

  /// Longer than the names, paths and formats in workbooks.
  private static let maxBytes = 512

  /// The value, or the beginning of a very long one.
  ///
  /// - Parameter name: without its namespace's prefix.
  subscript(name: StaticString) -> String? {
    guard var next = list else { return nil }
    while let found = next[0], let value = next[1] {
      if strcmp(localName(found), name.utf8Start) == 0 { return String(value, atMost: Self.maxBytes) }
      next += 2
    }
    return nil
  }

  func isTrue(_ name: StaticString) -> Bool { ["1", "true"].contains(self[name]) }
}

extension ZipArchive {
  /// Reads an XML file in the archive.
  ///
  /// Expat opens no other document. A file with a DOCTYPE, which could define entities that expand to a huge text, is
  /// refused: workbooks have none.
  func read(_ name: String, with reader: any XMLElementReader) throws(SpreadsheetError) {
    guard let parser = XML_ParserCreate(nil) else { preconditionFailure("expat has no memory") }
    defer { XML_ParserFree(parser) }
    let target = Target(reader, parser)
    XML_SetUserData(parser, Unmanaged.passUnretained(target).toOpaque())
    XML_SetElementHandler(
      parser, { Target.of($0)?.begin($1, $2) }, { Target.of($0)?.end($1) })
    XML_SetCharacterDataHandler(parser) { Target.of($0)?.text($1, $2) }
    XML_SetStartDoctypeDeclHandler(parser) { data, _, _, _, _ in Target.of(data)?.stop() }
    func parse(_ piece: UnsafeRawBufferPointer, isLast: Bool) throws(SpreadsheetError) {
      let status = XML_Parse(
        parser, piece.baseAddress?.assumingMemoryBound(to: CChar.self), Int32(piece.count), isLast ? 1 : 0)
      if let fault = reader.fault { throw fault }
      target.pendingBytes += piece.count
      guard status == XML_STATUS_OK, target.pendingBytes <= Target.maxPendingBytes else {
        throw Self.damaged("\(name), line \(XML_GetCurrentLineNumber(parser))")
      }
    }
    try read(name) { piece throws(SpreadsheetError) in try parse(piece, isLast: false) }
    try parse(UnsafeRawBufferPointer(start: nil, count: 0), isLast: true)
    withExtendedLifetime(target) {}
  }
}

/// What expat's callbacks get.
private final class Target {
  private let reader: any XMLElementReader
  private let parser: XML_Parser
  private var depth = 0
  private var names: Set<String> = []
  /// About how much was read since the last element or text. Expat reads an unfinished tag again with each piece.
  var pendingBytes = 0

  static let maxPendingBytes = 512 << 10
  /// Expat keeps each open element, and each name that it has seen. Workbooks are far below these limits.
  private static let maxDepth = 64
  private static let mostNames = 2000
  private static let maxNameBytes = 64

  init(_ reader: any XMLElementReader, _ parser: XML_Parser) {
    self.reader = reader
    self.parser = parser
  }

  static func of(_ data: UnsafeMutableRawPointer?) -> Target? {
    data.map { Unmanaged<Target>.fromOpaque($0).takeUnretainedValue() }
  }

  func begin(_ name: UnsafePointer<CChar>?, _ attributes: UnsafeMutablePointer<UnsafePointer<CChar>?>?) {
    guard let name else { return }
    pendingBytes = 0
    depth += 1
    names.insert(String(name, atMost: Self.maxNameBytes))
    guard depth <= Self.maxDepth, names.count <= Self.mostNames else { return stop() }
    reader.begin(String(localName(name), atMost: Self.maxNameBytes), XMLAttributes(list: attributes))
    if reader.fault != nil { stop() }
  }

  func text(_ start: UnsafePointer<CChar>?, _ count: Int32) {
    pendingBytes = 0
    reader.text(UnsafeRawBufferPointer(start: start, count: Int(count)))
  }

  func end(_ name: UnsafePointer<CChar>?) {
    guard let name else { return }
    depth -= 1
    reader.end(String(localName(name), atMost: Self.maxNameBytes))
    if reader.fault != nil { stop() }
  }

  func stop() { XML_StopParser(parser, 0) }
}

private func localName(_ name: UnsafePointer<CChar>) -> UnsafePointer<CChar> {
  strrchr(name, 0x3A).map { UnsafePointer($0 + 1) } ?? name
}

extension String {
  fileprivate init(_ text: UnsafePointer<CChar>, atMost bytes: Int) {
    self.init(decoding: UnsafeRawBufferPointer(start: text, count: strnlen(text, bytes)), as: UTF8.self)
  }
}
