import Ordering
import RecordTypes
import RoomCore
import Store
import StoreTesting
import Tenants
import Testing
import Wire

@testable import BackOffice
@testable import Billing
@testable import Customers
@testable import Orders
@testable import RecordCore

@Suite("Changing the form of phone numbers", .timeLimit(.minutes(10)))
struct PhoneFormTests {
  private let asha = DirectoryHarness.phone(1)
  private let ravi = DirectoryHarness.phone(2)
  private let meera = DirectoryHarness.phone(3)

  @Test(
    "customers are found after their numbers were rewritten, and after they were changed back",
    arguments: Engine.allCases)
  func rewritten(engine: Engine) async throws {
    let harness = try await DirectoryHarness(engine)
    let directory = harness.directory
    #expect(try await directory.personalData.reach(of: .e164) == (0, 0), "nobody is there")
    for phone in [asha, ravi, meera] {
      _ = try await directory.customers.upsert("t", phone, CustomerChange(name: "Somebody"))
    }
    let circle = try await directory.circles.create("t", name: "Home", kind: .family, owner: asha)
    _ = try await directory.circles.invite("t", circle.id, ravi, name: nil, by: asha)
    let dal = PlacedOrder.Item(dishName: "Dal", quantity: 1, price: Money(minorUnits: 100))
    let order = try await directory.orders.create(
      "t", asha, OrderDraft(session: nil, kind: .delivery, items: [dal]), currency: .inr)
    _ = try await directory.conversations.beginSession("t", phone: asha, orderState: "{}")
    try await directory.personalData.eraseCustomer("t", meera)
    #expect(try await directory.personalData.reach(of: .tenDigits) == (2, 0))
    #expect(try await directory.personalData.reach(of: .e164) == (0, 2))

    #expect(try await directory.personalData.rewritePhones(to: .e164, countryCode: "91") == (2, 0))
    let old = try await harness.everything().filter {
      $0.row.contains("\"\(asha.text)\"") || $0.row.contains(",\(asha.text),")
    }
    #expect(old.isEmpty, "the old number still stands in \(old)")
    let new = try PhoneNumber("+91" + asha.text, form: .e164)
    #expect(try await directory.customers.get("t", new).name == "Somebody")
    #expect(try await directory.circles.list("t", of: new).entries.map(\.owner?.phone) == [new])
    #expect(try await directory.orders.list("t", of: new).entries.map(\.id) == [order.id])

    #expect(
      try await directory.personalData.rewritePhones(to: .tenDigits, countryCode: "1") == (0, 2),
      "they are of another country")
    #expect(try await directory.personalData.rewritePhones(to: .tenDigits, countryCode: "91") == (2, 0))
    #expect(try await directory.circles.get("t", circle.id).members.map(\.phone) == [asha, ravi])
    await harness.store.close()
  }

  @Test("two customers with the old and the new form of one number stay separate", arguments: Engine.allCases)
  func twice(engine: Engine) async throws {
    let harness = try await DirectoryHarness(engine)
    let directory = harness.directory
    let new = try PhoneNumber("+91" + asha.text, form: .e164)
    for phone in [asha, new, ravi] {
      _ = try await directory.customers.upsert("t", phone, CustomerChange(name: phone.text))
    }
    let circle = try await directory.circles.create("t", name: "Home", kind: .family, owner: asha)
    #expect(try await directory.personalData.rewritePhones(to: .e164, countryCode: "91") == (2, 1))
    #expect(try await directory.personalData.reach(of: .e164) == (2, 1))
    #expect(try await directory.customers.get("t", asha).name == asha.text)
    #expect(try await directory.customers.get("t", new).name == new.text)
    #expect(try await directory.circles.get("t", circle.id).owner?.phone == asha)
    await harness.store.close()
  }

  @Test("a later erasure also removes the old form of the number from all text", arguments: Engine.allCases)
  func erased(engine: Engine) async throws {
    let harness = try await DirectoryHarness(engine)
    let directory = harness.directory
    for phone in [asha, ravi] { _ = try await directory.customers.upsert("t", phone, CustomerChange(name: "Somebody")) }
    for phone in [asha, ravi] {
      let dal = PlacedOrder.Item(
        dishName: "Dal", quantity: 1, price: Money(minorUnits: 100), customization: "call \(asha.text)")
      _ = try await directory.orders.create(
        "t", phone, OrderDraft(session: nil, kind: .delivery, items: [dal]), currency: .inr)
    }
    _ = try await directory.personalData.rewritePhones(to: .e164, countryCode: "91")
    let new = try PhoneNumber("+91" + asha.text, form: .e164)
    let foreign = try PhoneNumber("+44" + asha.text, form: .e164)
    _ = try await directory.customers.upsert("t", foreign, CustomerChange(name: "Somebody else"))
    try await directory.personalData.eraseCustomer("t", foreign)
    #expect(try await harness.everything().contains { $0.row.contains("call \(asha.text)") }, "it is not theirs alone")
    try await directory.personalData.eraseCustomer("t", new)
    #expect(try await harness.everything().filter { $0.row.contains(asha.text) }.map(\.table) == [])
    await harness.store.close()
  }

  @Test("foreign numbers do not count as lost, and rewriting forgets the last form", arguments: Engine.allCases)
  func tourists(engine: Engine) async throws {
    let harness = try await DirectoryHarness(engine)
    let directory = harness.directory
    _ = try await directory.tenants.changeSettings(of: "t", try SettingsRequest(Array(#"{"country":"IN"}"#.utf8)))
    for text in ["+447700900123", "+12025550143", "+919000012345"] {
      _ = try await directory.customers.upsert("t", try PhoneNumber(text, form: .e164), CustomerChange(name: "Guest"))
    }
    #expect(try await directory.personalData.reach(of: .tenDigits) == (2, 1))
    #expect(try await directory.customers.search("t", "07700 900").count == 1)
    try await directory.personalData.recordPhoneForm(.e164)
    #expect(try await directory.personalData.lastPhoneForm() == .e164)
    #expect(try await directory.personalData.rewritePhones(to: .tenDigits, countryCode: "91") == (3, 0))
    #expect(try await directory.personalData.lastPhoneForm() == nil)
  }
}
