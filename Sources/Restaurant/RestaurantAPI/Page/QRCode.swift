import CQREncode

/// A QR code (ISO/IEC 18004).
package enum QRCode {
  /// The required light border, in modules.
  package static let margin = 4

  /// The rows of modules, without the border; true is dark.
  ///
  /// - Returns: nil if the text is too long: over about two thousand bytes.
  package static func modules(of text: String) -> [[Bool]]? {
    guard let code = QRcode_encodeString(text, 0, QR_ECLEVEL_M, QR_MODE_8, 1) else { return nil }
    defer { QRcode_free(code) }
    let width = Int(code.pointee.width)
    return (0..<width).map { row in (0..<width).map { code.pointee.data[row * width + $0] & 1 == 1 } }
  }

  static func svg(of text: String) -> String? {
    guard let modules = modules(of: text) else { return nil }
    let width = modules.count
    var path = ""
    for row in 0..<width {
      var column = 0
      while column < width {
        let start = column
        while column < width, modules[row][column] { column += 1 }
        if column > start { path += "M\(start + margin) \(row + margin)h\(column - start)v1h-\(column - start)z" }
        column += 1
      }
    }
    let size = width + 2 * margin
    return """
      <svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 \(size) \(size)" shape-rendering="crispEdges">\
      <path fill="#fff" d="M0 0h\(size)v\(size)H0z"/><path d="\(path)"/></svg>
      """
  }
}
