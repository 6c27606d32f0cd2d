import Link
import Ordering
import RoomCore
import Store
import StoreTesting
import Testing

@testable import BackOffice
@testable import Customers
@testable import Orders
@testable import RecordCore
@testable import RecordTypes

@Suite("Customers' links, in each store", .timeLimit(.minutes(10)))
struct CustomerLinkTests {
  private let asha = DirectoryHarness.phone(1)
  private let ravi = DirectoryHarness.phone(2)
  private let links = CustomerLinks(secret: "secret")

  private func withCustomers(_ engine: Engine, _ body: (DirectoryHarness) async throws -> Void) async throws {
    let harness = try await DirectoryHarness(engine)
    for phone in [asha, ravi] {
      _ = try await harness.directory.customers.upsert("t", phone, CustomerChange(name: "X"))
    }
    try await body(harness)
    await harness.store.close()
  }

  private func code(_ phone: PhoneNumber, _ directory: Directory) async throws -> String {
    let url = links.url(to: try await directory.customers.get("t", phone), on: "", now: directory.now()).text
    return String(try #require(url.split(separator: "#").last))
  }

  /// A code as versions made it that could not revoke it.
  private func earlierCode(_ phone: PhoneNumber, issuedAt: Timestamp) -> String {
    let fields = ["\(issuedAt.advanced(by: .seconds(30 * 24 * 3600)).millis)", phone.text, "t"]
    let signature = Signer(secret: "secret", purpose: "customer").signature(of: fields)
    return "\(Base64URL.text(of: fields.joined(separator: "\n").utf8)).\(signature)"
  }

  private func owners(_ codes: [String], _ directory: Directory) async throws -> [PhoneNumber?] {
    var owners: [PhoneNumber?] = []
    for code in codes {
      owners.append(
        try await directory.customers.owner(of: try #require(links.customer(of: code, at: directory.now())))?.phone)
    }
    return owners
  }

  @Test("links work until they are revoked, and one that is made afterwards works at once", arguments: Engine.allCases)
  func revoking(engine: Engine) async throws {
    try await withCustomers(engine) { harness in
      let directory = harness.directory
      var codes = [
        earlierCode(asha, issuedAt: directory.now()), try await code(asha, directory), try await code(ravi, directory),
      ]
      #expect(try await owners(codes, directory) == [asha, asha, ravi])
      try await directory.customers.revokeLinks("t", asha)
      codes.append(try await code(asha, directory))
      _ = try await directory.customers.upsert("t", asha, CustomerChange(name: "Asha"))
      #expect(try await owners(codes, directory) == [nil, nil, ravi, asha])
      try await directory.customers.revokeLinks("t", asha)
      #expect(try await owners(codes, directory) == [nil, nil, ravi, nil])
      #expect(
        try await DirectoryHarness.refusal { try await directory.customers.revokeLinks("u", asha) } == .customerNotFound
      )
    }
  }

  @Test("a link shows nothing of the next customer with its number", arguments: Engine.allCases)
  func nextCustomer(engine: Engine) async throws {
    try await withCustomers(engine) { harness in
      let directory = harness.directory
      let long = directory.now().advanced(by: .seconds(-301))
      let codes = [try await code(asha, directory), earlierCode(asha, issuedAt: long), try await code(ravi, directory)]
      try await directory.personalData.eraseCustomer("t", asha)
      _ = try await directory.personalData.changeNumber("t", from: ravi, to: asha)
      _ = try await directory.customers.upsert("t", ravi, CustomerChange(name: "Another"))
      #expect(try await owners(codes, directory) == [nil, nil, nil])
      #expect(try await owners([try await code(asha, directory)], directory) == [asha])
    }
  }

  @Test("browsers that have opened a link are forgotten with it", arguments: Engine.allCases)
  func browsers(engine: Engine) async throws {
    try await withCustomers(engine) { harness in
      let directory = harness.directory
      let notices = Notices(
        directory, key: try #require(VapidKey(VapidKey.draw())), links: links, pages: "", allowsPrivateAddresses: true)
      func known() async throws -> Int { try await harness.everything().count { $0.row.contains("push.example.com") } }
      for phone in [asha, ravi] {
        let browser = try TestBrowser().request(at: "https://push.example.com/\(phone.text)")
        _ = try await notices.subscribe(.customer(phone, of: "t"), browser, pages: "")
      }
      try await directory.customers.revokeLinks("t", asha)
      #expect(try await known() == 1)
      #expect(try await notices.subscriptions(of: .customer(ravi, of: "t")).count == 1)
      _ = try await directory.personalData.changeNumber("t", from: ravi, to: DirectoryHarness.phone(3))
      #expect(try await known() == 0)
    }
  }
}
