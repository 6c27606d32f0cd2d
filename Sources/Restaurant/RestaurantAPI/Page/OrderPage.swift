import CServedFiles
import Crypto
package import Foundation
import JSONText
package import Ordering
import RoomCore
import Tenants

/// The files of the order page, the desk and the operators' page: the built-in ones, with replacements from a folder.
package struct OrderPage: Sendable {
  package struct Unusable: Error, CustomStringConvertible {
    package let description: String
  }

  /// The built-in page, prepared on first use.
  package static let own: OrderPage = {
    do throws(Unusable) {
      return try OrderPage(builtIn)
    } catch {
      preconditionFailure("\(error)")
    }
  }()

  /// All styles of a page in one file, because browsers wait for each.
  private static let styles = "page.css"
  /// Pages with a folder for all that only they use, such as `desk/`, and styles such as `desk.css`.
  private static let others = ["desk", "operator"]

  static let manifest = "app.webmanifest"

  private let files: [String: PageFile]
  private let document, desk: PageDocument
  let operatorHTML, setupHTML: [UInt8]
  /// A hash of all files, used in their addresses so that browsers can cache them for ever.
  let version: String
  /// Shown for a restaurant without a menu.
  package let sample: Menu
  /// About replacements that have no effect or cannot work.
  package private(set) var warnings: [String] = []

  /// - Parameter folder: its files replace the built-in ones of the same name.
  package init(replacedBy folder: URL) throws(Unusable) {
    let texts = try Self.read(folder)
    guard texts[Self.styles] == nil else {
      throw Unusable(
        description: "\(Self.styles) is made of all styles: call yours brand.css, or replace design/\(Self.styles)")
    }
    try self.init(Self.builtIn.merging(texts) { $1 })
    let hidden = Self.others.map { "\($0).css" }.filter { texts[$0] != nil }
    warnings = hidden.map { "--page: \($0) has no effect: call it brand.css" }
    warnings += Replacements(own: texts, builtIn: Self.builtIn).warnings
  }

  private init(_ texts: [String: [UInt8]]) throws(Unusable) {
    var texts = texts
    let joined = [Self.styles] + Self.others.map { "\($0).css" }
    let parts = texts.filter { $0.key.hasSuffix(".css") && !joined.contains($0.key) }
    texts[Self.styles] = Self.joinedStyles(parts, of: nil)
    for page in Self.others { texts["\(page).css"] = Self.joinedStyles(parts, of: page) }
    version = Self.digest(of: texts)
    document = try PageDocument("index.html", first: "app.js", next: ["order/open.js"], texts, version: version)
    desk = try PageDocument("desk.html", first: "desk/desk.js", texts, version: version)
    let operators = try PageDocument.text("operator.html", first: "operator/operator.js", texts, version: version)
    operatorHTML = Array(operators.utf8)
    setupHTML = Array(try PageDocument.text("setup.html", first: "desk/setup/link.js", texts, version: version).utf8)
    sample = try Menu(sample: texts["menu/sample.json"] ?? [])
    files = texts.reduce(into: [:]) { files, entry in
      files[entry.key] = PageFile(entry.value, type: Self.type(of: entry.key))
    }
  }

  subscript(path: String) -> PageFile? { files[path] }

  func html(for front: Storefront) -> [UInt8] {
    let html = document.html(for: front)
    // A folder may bring a manifest for all restaurants.
    guard files[Self.manifest] == nil else { return html }
    return html.replacing(
      Array("/page/\(version)/\(Self.manifest)".utf8), with: Array("\(front.restaurant.path)\(Self.manifest)".utf8),
      maxReplacements: 1)
  }

  /// What a phone needs to put a restaurant's page on its home screen (W3C, Web Application Manifest).
  func manifest(for restaurant: Restaurant) -> [UInt8] {
    // `/` stops being a restaurant's when a second one comes, and an installed page keeps its address.
    let start = restaurant.tenant == Tenant.sample ? restaurant.path : "/at/\(restaurant.tenant)/"
    return JSONWriter.object { writer in
      writer.field("id", start)
      writer.field("name", restaurant.name)
      writer.field("short_name", restaurant.name)
      writer.field("start_url", start)
      writer.field("scope", restaurant.path == "/" ? "/" : start)
      writer.field("display", "standalone")
      writer.field("background_color", "#faf6f1")
      writer.field("theme_color", "#faf6f1")
      writer.objects("icons", [("icon.svg", "any"), ("icon.png", "512x512")]) { writer, icon in
        writer.field("src", "/page/\(version)/design/\(icon.0)")
        writer.field("type", Self.type(of: icon.0))
        writer.field("sizes", icon.1)
        writer.field("purpose", "any maskable")
      }
    }
  }

  func deskHTML(for restaurant: Restaurant) -> [UInt8] { desk.html(for: restaurant) }

  private static let builtIn: [String: [UInt8]] = {
    var texts: [String: [UInt8]] = [:]
    var index = 0
    while let file = page_file_at(index)?.pointee {
      texts[String(cString: file.path)] = file.content
      index += 1
    }
    return texts
  }()

  private static func read(_ folder: URL) throws(Unusable) -> [String: [UInt8]] {
    do {
      var texts: [String: [UInt8]] = [:]
      for path in try FileManager.default.subpathsOfDirectory(atPath: folder.path) {
        let file = folder.appending(path: path)
        guard try file.resourceValues(forKeys: [.isRegularFileKey]).isRegularFile == true else { continue }
        texts[path] = Array(try Data(contentsOf: file))
      }
      return texts
    } catch {
      throw Unusable(description: "the folder \(folder.path) cannot be read: \(error.localizedDescription)")
    }
  }

  private static func digest(of texts: [String: [UInt8]]) -> String {
    var hash = SHA256()
    for (path, bytes) in texts.sorted(by: { $0.key < $1.key }) {
      hash.update(data: Array("\(path) \(bytes.count)\n".utf8))
      hash.update(data: bytes)
    }
    return hash.finalize().prefix(8).map { String($0 >> 4, radix: 16) + String($0 & 15, radix: 16) }.joined()
  }

  /// General styles first, a restaurant's own last.
  ///
  /// - Parameter page: one of `others`; nil for the order page.
  private static func joinedStyles(_ styles: [String: [UInt8]], of page: String?) -> [UInt8] {
    func place(_ path: String) -> Int { path.hasPrefix("design/") ? 0 : path == "brand.css" ? 2 : 1 }
    let paths = styles.keys
      .filter { path in
        guard let page else { return !others.contains { path.hasPrefix("\($0)/") } }
        return path.hasPrefix("\(page)/") || place(path) != 1 || path.hasPrefix("shared/")
      }
      .sorted { (place($0), $0) < (place($1), $1) }
    return Array(paths.compactMap { styles[$0] }.joined(separator: [UInt8(ascii: "\n")]))
  }

  private static func type(of path: String) -> String {
    switch path.split(separator: ".").last {
    case "js": "text/javascript; charset=utf-8"
    case "css": "text/css; charset=utf-8"
    case "html": "text/html; charset=utf-8"
    case "json": "application/json"
    case "svg": "image/svg+xml"
    case "png": "image/png"
    case "webp": "image/webp"
    case "jpg", "jpeg": "image/jpeg"
    case "woff2": "font/woff2"
    case "webmanifest": "application/manifest+json"
    default: "application/octet-stream"
    }
  }
}

extension Menu {
  fileprivate convenience init(sample text: [UInt8]) throws(OrderPage.Unusable) {
    do {
      let rupees = Currency(code: "INR", minorDigits: 2)
      let read = try MenuRequest(text, present: nil, new: rupees)
      // Version 0, so that rooms notice the first menu that is stored in its place.
      self.init(
        tenant: Tenant.sample, currency: read.currency, dishes: read.dishes, updatedAt: Timestamp(millis: 0),
        version: 0)
      try check()
    } catch {
      throw OrderPage.Unusable(description: "menu/sample.json is not a menu: \(error)")
    }
  }
}

extension served_file {
  var content: [UInt8] { Array(UnsafeBufferPointer(start: bytes, count: length)) }
}
