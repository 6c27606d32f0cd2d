import Ordering
import RoomCore
import Store
import StoreTesting
import Testing

@testable import BackOffice
@testable import Billing
@testable import Customers
@testable import Orders
@testable import RecordCore
@testable import RecordTypes
@testable import Tenants

@Suite("What the desk needs of the records, in each store", .timeLimit(.minutes(10)))
struct DeskTests {
  private let asha = DirectoryHarness.phone(1)
  private let ravi = DirectoryHarness.phone(2)
  private let meera = DirectoryHarness.phone(3)

  private static func place(
    _ directory: Directory, _ phone: PhoneNumber, _ tenant: TenantID = "t", price: Int64 = 100, dish: String = "Dal",
    session: String? = nil
  ) async throws -> PlacedOrder {
    let item = PlacedOrder.Item(dishName: dish, quantity: 2, price: Money(minorUnits: price))
    let draft = OrderDraft(session: session, kind: .takeaway, items: [item])
    return try await directory.orders.create(tenant, phone, draft, currency: .inr)
  }

  private func withCustomers(_ engine: Engine, _ body: (Directory) async throws -> Void) async throws {
    let harness = try await DirectoryHarness(engine)
    for (phone, name) in [(asha, "Asha Rao"), (ravi, "Ravi"), (meera, "100%_Meera")] {
      for tenant: TenantID in ["t", "u"] {
        _ = try await harness.directory.customers.upsert(tenant, phone, CustomerChange(name: name))
      }
    }
    try await body(harness.directory)
    await harness.store.close()
  }

  @Test("each tenant's orders are numbered, also if they are placed at the same moment", arguments: Engine.allCases)
  func numbers(engine: Engine) async throws {
    try await withCustomers(engine) { directory in
      let (asha, ravi) = (asha, ravi)
      let numbers = try await withThrowingTaskGroup(of: Int64?.self) { group in
        for _ in 0..<12 { group.addTask { try await Self.place(directory, asha).number } }
        return try await group.reduce(into: []) { $0.append($1) }
      }
      #expect(numbers.compactMap(\.self).sorted() == Array(1...12))
      #expect(try await Self.place(directory, ravi, "u").number == 1)
      let order = try await Self.place(directory, ravi, session: "table-12.abc")
      #expect(order.number == 13 && order.table == "12" && order.customerName == "Ravi")
      #expect(try await directory.orders.get("t", order.id) == order)
    }
  }

  @Test("a step can be taken back, but only the last one", arguments: Engine.allCases)
  func takingBack(engine: Engine) async throws {
    try await withCustomers(engine) { directory in
      let id = try await Self.place(directory, asha).id
      func become(_ status: PlacedOrder.Status, takesBack: Bool = false) async throws -> RecordRejection.Code? {
        try await DirectoryHarness.refusal {
          _ = try await directory.orders.updateStatus("t", id, to: status, isUndo: takesBack)
        }
      }
      #expect(try await become(.pending, takesBack: true) == nil)
      for status in [PlacedOrder.Status.confirmed, .preparing, .ready] { #expect(try await become(status) == nil) }
      #expect(try await become(.confirmed, takesBack: true) == .invalidTransition)
      #expect(try await become(.confirmed) == .invalidTransition)
      #expect(try await become(.preparing, takesBack: true) == nil)
      #expect(try await become(.cancelled) == nil)
      #expect(try await become(.ready, takesBack: true) == .invalidTransition)
      #expect(try await become(.preparing, takesBack: true) == nil)
      let timeline = try await directory.orders.get("t", id).timeline.map(\.status)
      #expect(timeline.suffix(3) == [.preparing, .cancelled, .preparing])
    }
  }

  @Test(
    "customers are found by parts of names and numbers, and signs have no special meaning", arguments: Engine.allCases)
  func search(engine: Engine) async throws {
    try await withCustomers(engine) { directory in
      func find(_ text: String) async throws -> [String] { try await directory.customers.search("t", text).map(\.name) }
      for (text, names) in [
        (" aSHA ", ["Asha Rao"]), (ravi.text, ["Ravi"]), ("90000 00002", ["Ravi"]), ("+1 555", []),
        ("0%_", ["100%_Meera"]), ("%", ["100%_Meera"]), ("'; --", []),
      ] {
        let found = try await find(text)
        #expect(found == names, "\(text)")
      }
    }
  }

  @Test(
    "a customer with a new number keeps orders and circles, also if somebody had it already", arguments: Engine.allCases
  )
  func newNumber(engine: Engine) async throws {
    try await withCustomers(engine) { directory in
      let order = try await Self.place(directory, asha)
      let both = try await directory.circles.create("t", name: "Both", kind: .family, owner: asha)
      _ = try await directory.circles.invite("t", both.id, ravi, name: nil, by: asha)
      let ravis = try await directory.circles.create("t", name: "Ravi's", kind: .friends, owner: ravi)
      _ = try await directory.circles.invite("t", ravis.id, asha, name: nil, by: ravi)
      let merged = try await directory.personalData.changeNumber("t", from: asha, to: ravi)
      #expect(merged.phone == ravi && merged.name == "Ravi")
      #expect(
        try await DirectoryHarness.refusal { _ = try await directory.customers.get("t", asha) } == .customerNotFound)
      #expect(try await directory.orders.get("t", order.id).orderer == .customer(ravi))
      for circle in [both, ravis] {
        let members = try await directory.circles.get("t", circle.id).members
        #expect(members.map(\.phone) == [ravi] && members[0].role == .owner && members[0].status == .accepted)
      }
      let new = DirectoryHarness.phone(9)
      #expect(try await directory.personalData.changeNumber("t", from: ravi, to: new).name == "Ravi")
      #expect(try await directory.circles.list("t", of: new).entries.count == 2)
      #expect(try await directory.orders.list("t", of: new).entries.map(\.id) == [order.id])
      // Other tenants have their own customers.
      #expect(try await directory.customers.get("u", asha).name == "Asha Rao")
      #expect(
        try await DirectoryHarness.refusal {
          _ = try await directory.personalData.changeNumber("t", from: new, to: new)
        }
          == .invalidField)
    }
  }

  @Test("figures add up what was sold, without cancelled orders", arguments: Engine.allCases)
  func sales(engine: Engine) async throws {
    try await withCustomers(engine) { directory in
      let first = try await Self.place(directory, asha, price: 100)
      _ = try await Self.place(directory, asha, price: 250, dish: "Naan")
      _ = try await Self.place(directory, ravi, price: 50)
      let cancelled = try await Self.place(directory, ravi, price: 7)
      _ = try await directory.orders.updateStatus("t", cancelled.id, to: .cancelled)
      _ = try await Self.place(directory, ravi, "u", price: 999)
      let start = Timestamp(millis: first.createdAt.millis - 60_000)
      let end = Timestamp(millis: first.createdAt.millis + 60_000)
      let sales = try await directory.reports.sales(of: "t", from: start, to: end, stepMillis: 60_000, in: .inr)
      #expect(sales.steps.map(\.orders) == [0, 3] && sales.steps.map(\.cancelled) == [0, 1])
      #expect(sales.steps[1].total == Money(minorUnits: 800) && sales.currency == .inr)
      #expect(sales.dishes.map(\.name) == ["Dal", "Naan"] && sales.dishes.map(\.quantity) == [4, 2])
      let late = Timestamp(millis: 401 * 60_000)
      for (from, to, step) in [(start, start, Int64(60_000)), (start, end, 1000), (Timestamp(millis: 0), late, 60_000)]
      {
        #expect(
          try await DirectoryHarness.refusal {
            _ = try await directory.reports.sales(of: "t", from: from, to: to, stepMillis: step, in: .inr)
          } == .invalidField)
      }
    }
  }

  @Test("settings keep what is not given, lose what is empty, and refuse what no page could show")
  func settings() async throws {
    let harness = try await DirectoryHarness(.sqlite)
    let directory = harness.directory
    func change(_ text: String) async throws -> Tenant {
      try await directory.tenants.changeSettings(of: "t", try SettingsRequest(Array(text.utf8)))
    }
    let hours = #"[{"days":["sat","sun","sat"],"opens":"18:00","closes":"01:30"}]"#
    let made = try await change(##"{"address":"12 MG Road\nPune","colour":"#a1B2c3","openingHours":\##(hours)}"##)
    #expect(made.name == "t" && made.settings.openingHours.first?.days == [.sat, .sun])
    let later = try await change(#"{"name":"Spice Garden","colour":"","phone":"080 1","guests":"invited"}"#)
    #expect(later.settings.colour == nil && later.settings.address == "12 MG Road\nPune" && later.guests == .invited)
    #expect(try await directory.tenants.get("t") == later)
    for wrong in [
      #"{"colour":"red"}"#, ##"{"colour":"#12345g"}"##, #"{"logo":"http://x/logo.png"}"#, #"{"logo":"javascript:1"}"#,
      #"{"logo":"data:text/html;base64,AA"}"#, #"{"timeZone":"Mars"}"#, #"{"name":" "}"#,
      #"{"openingHours":[{"days":["mon"],"opens":"24:00","closes":"12:00"}]}"#,
      #"{"openingHours":[{"days":[],"opens":"10:00","closes":"12:00"}]}"#,
    ] {
      #expect(try await DirectoryHarness.refusal { _ = try await change(wrong) } == .invalidField, "\(wrong)")
    }
    #expect(try await directory.tenants.get("t") == later)
    await harness.store.close()
  }

  @Test("a logo that a release has stored stays, and rules read the settings without it", arguments: Engine.allCases)
  func logo(engine: Engine) async throws {
    let harness = try await DirectoryHarness(engine)
    let (directory, logo) = (harness.directory, "data:image/png;base64,AAAA")
    func change(_ text: String) async throws {
      _ = try await directory.tenants.changeSettings(of: "t", try SettingsRequest(Array(text.utf8)))
    }
    try await change(#"{"phone":"080 1"}"#)
    try await harness.store.writeRecords { _ = try $0.run("UPDATE tenants SET settings = $1", #"{"logo":"\#(logo)"}"#) }
    #expect(try await directory.tenants.get("t").settings.logo == logo)
    try await change(#"{"phone":"080 2"}"#)
    #expect(try await directory.tenants.get("t").settings.logo == logo)
    let forRules = try await harness.store.readRecords { try $0.settings(of: "t") }
    #expect(forRules.logo == nil && forRules.phone == "080 2")
    try await change(#"{"logo":""}"#)
    #expect(try await directory.tenants.get("t").settings.logo == nil)
    await harness.store.close()
  }
}
