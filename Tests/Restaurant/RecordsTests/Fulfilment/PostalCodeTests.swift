import Foundation
import RecordTypes
import TestSupport
import Testing

@testable import Tenants

@Suite("Entries of delivery areas")
struct PostalCodeTests {
  private struct Row: Decodable {
    let entries: [String]
    let code: String
    let match: String?
  }

  private func areas(_ entries: [String]) -> [DeliveryArea] {
    entries.map { DeliveryArea(pincodes: [$0], fee: .zero, minimum: .zero) }
  }

  @Test("a postal code is in the area with the most specific entry, as on the page")
  func found() throws {
    let file = repository.appending(path: "Tests/Support/postal-codes.json")
    for row in try JSONDecoder().decode([Row].self, from: Data(contentsOf: file)) {
      #expect(DeliveryArea.find(row.code, in: areas(row.entries))?.pincodes.first == row.match, "\(row)")
    }
  }

  @Test("a sector is no duplicate of the district with the same characters")
  func checked() throws {
    try DeliveryArea.check(areas(["NG1 5", "NG15", "Jumeirah Lake Towers"]))
    for entries in [["NG1 5DJ", "ng15dj"], ["*"], [String(repeating: "a", count: 61)]] {
      #expect(throws: RecordRejection.self) { try DeliveryArea.check(areas(entries)) }
    }
  }
}
