import Foundation
import Orders
package import RecordCore
package import RoomCore
import Store

extension TenantID {
  /// Ids stand in addresses and QR codes, so they are short.
  private static let longestStem = 32

  /// Ids for a restaurant's name, the best first: `cafe-muller`, `cafe-muller-2`, and at last one with a random end.
  ///
  /// - Parameter random: at least eight letters or digits.
  static func candidates(for name: String, random: String) -> [TenantID] {
    let stem = stem(of: name)
    return ([stem] + (2...9).map { "\(stem)-\($0)" } + ["\(stem)-\(random.prefix(8))"]).map { TenantID($0) }
  }

  /// The name's words in small Latin letters, joined by dashes.
  private static func stem(of name: String) -> String {
    // Ideographs would be read as Chinese, also in a Japanese name.
    let readable = String(String.UnicodeScalarView(name.unicodeScalars.map { $0.properties.isIdeographic ? " " : $0 }))
    let latin = readable.applyingTransform(StringTransform(rawValue: "Any-Latin; Latin-ASCII"), reverse: false)
    // What has no Latin letter does not part a word, and neither does an apostrophe.
    let words = (latin ?? readable).lowercased().utf8.filter { $0 < 0x80 && $0 != UInt8(ascii: "'") }
      .split { !(0x61...0x7A ~= $0 || 0x30...0x39 ~= $0) }
    guard var stem = words.first.map({ Array($0.prefix(longestStem)) }) else { return "restaurant" }
    for word in words.dropFirst() {
      guard stem.count + 1 + word.count <= longestStem else { break }
      stem.append(UInt8(ascii: "-"))
      stem += word
    }
    return String(decoding: stem, as: UTF8.self)
  }
}

extension Directory {
  package func isTaken(_ id: TenantID) async throws -> Bool { try await store.readRecords { try $0.isTaken(id) } }
}

extension RecordTransaction {
  /// Whether something is stored under this id. A tenant needs no record for that, and whoever got its id would get its
  /// customers and orders.
  func isTaken(_ id: TenantID) throws -> Bool {
    let tables = [
      "menus", "staff", "customers", "orders", "collaborative_orders", "payment_settings", "voice_settings",
      "webhook_endpoints",
    ]
    return try !run("SELECT id FROM tenants WHERE id = $1", id).isEmpty || hasTables(id)
      || tables.contains { try !run("SELECT tenant FROM \($0) WHERE tenant = $1 LIMIT 1", id).isEmpty }
  }
}
