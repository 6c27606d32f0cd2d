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

@Suite("Staff, in each store", .timeLimit(.minutes(10)))
struct StaffTests {
  @Test(
    "a code signs in once, however it is typed, and nothing in the store lets anybody in", arguments: Engine.allCases)
  func signingIn(engine: Engine) async throws {
    let harness = try await DirectoryHarness(engine)
    let directory = harness.directory
    let (ravi, code) = try await directory.staff.add("t", name: "Ravi", role: .kitchen)
    #expect(code.text.wholeMatch(of: /[0-9A-Z]{5}-[0-9A-Z]{5}/) != nil)
    let typed = " " + code.text.lowercased().replacing("-", with: " ").replacing("0", with: "o")
    let (session, token) = try await directory.staff.signIn(with: typed, on: "Tablet")
    #expect(session.member == ravi && token.text.hasPrefix("sps_"))
    for wrong in [code.text, "AAAAA-AAAAA", "", "x"] {
      #expect(
        try await DirectoryHarness.refusal { _ = try await directory.staff.signIn(with: wrong, on: "Tablet") }
          == .wrongCode)
    }
    let found = try #require(try await directory.credentials.storedCredential(token))
    #expect(found.matches(token) && found.holder == .staff(session))
    let secret = token.text.split(separator: "_", maxSplits: 2)[2]
    let second = try await directory.staff.createCode("t", ravi.id).code
    for row in try await harness.everything() {
      #expect(!row.row.contains(secret) && !row.row.contains(second.text) && !row.row.contains(code.text))
    }
    let third = try await directory.staff.createCode("t", ravi.id).code
    #expect(
      try await DirectoryHarness.refusal { _ = try await directory.staff.signIn(with: second.text, on: "x") }
        == .wrongCode)
    _ = try await directory.staff.signIn(with: third.text, on: "Phone")
    #expect(try await directory.staff.list(of: "t").first?.sessions.map(\.device).sorted() == ["Phone", "Tablet"])
    await harness.store.close()
  }

  @Test("a session ends when it is ended, when its member is removed, and after a month without use")
  func ending() async throws {
    let harness = try await DirectoryHarness(.sqlite)
    let directory = harness.directory
    func signIn(_ name: String) async throws -> (session: StaffSession, token: CredentialText) {
      try await directory.staff.signIn(
        with: try await directory.staff.add("t", name: name, role: .till).code.text, on: "x")
    }
    func isGood(_ token: CredentialText, after seconds: Int = 0) async throws -> Bool {
      let now = directory.now().advanced(by: .seconds(seconds))
      return try await directory.credentials.storedCredential(token)?.holder.isGood(at: now) ?? false
    }
    let (ravi, mia, sam) = (try await signIn("Ravi"), try await signIn("Mia"), try await signIn("Sam"))
    #expect(try await isGood(ravi.token, after: 29 * 24 * 3600))
    #expect(try await !isGood(ravi.token, after: 31 * 24 * 3600))
    #expect(
      try await DirectoryHarness.refusal { try await directory.staff.endSession("u", ravi.session.id) }
        == .staffNotFound)
    try await directory.staff.endSession("t", ravi.session.id)
    #expect(try await directory.staff.remove("t", mia.session.member.id) == [mia.session.id])
    let good = [try await isGood(ravi.token), try await isGood(mia.token), try await isGood(sam.token)]
    #expect(good == [false, false, true])
    #expect(try await directory.staff.list(of: "t").map(\.member.name) == ["Ravi", "Sam"])
    #expect(
      try await DirectoryHarness.refusal { _ = try await directory.staff.createCode("t", mia.session.member.id) }
        == .staffNotFound)
    await harness.store.close()
  }

  @Test("what staff do is written down with the change, and nothing for other callers", arguments: Engine.allCases)
  func log(engine: Engine) async throws {
    let harness = try await DirectoryHarness(engine)
    let directory = harness.directory
    let meera = try await directory.staff.add("t", name: "Meera", role: .manager).member
    let ravi = try await directory.staff.add("t", name: "Ravi", role: .kitchen, by: meera).member
    let phone = DirectoryHarness.phone(1)
    _ = try await directory.customers.upsert("t", phone, CustomerChange(name: "Asha"))
    let dal = PlacedOrder.Item(dishName: "Dal", quantity: 1, price: Money(minorUnits: 100))
    let order = try await directory.orders.create("t", phone, OrderDraft(kind: .takeaway, items: [dal]), currency: .inr)
    _ = try await directory.orders.updateStatus("t", order.id, to: .confirmed, by: ravi)
    _ = try await directory.orders.updateStatus("t", order.id, to: .preparing)
    #expect(
      try await DirectoryHarness.refusal {
        _ = try await directory.orders.updateStatus("t", order.id, to: .delivered, by: ravi)
      } == .invalidTransition)
    let page = try await directory.staff.actions(of: "t", size: 1)
    let rest = try await directory.staff.actions(of: "t", after: page.next).entries
    #expect((page.entries + rest).map(\.name) == ["Ravi", "Meera"])
    #expect(page.entries[0].action == StaffAction(.orderStatus, order.id, "confirmed"))
    #expect(rest[0].action == StaffAction(.staffAdded, ravi.id, "Ravi, kitchen"))
    #expect(try await directory.staff.actions(of: "u").entries.isEmpty)
    await harness.store.close()
  }

  @Test("a change by staff does not happen if it cannot be written down", arguments: Engine.allCases)
  func oneTransaction(engine: Engine) async throws {
    let harness = try await DirectoryHarness(engine)
    let directory = harness.directory
    let meera = try await directory.staff.add("t", name: "Meera", role: .manager).member
    let (asha, ravi, mia) = (DirectoryHarness.phone(1), DirectoryHarness.phone(2), DirectoryHarness.phone(3))
    _ = try await directory.customers.upsert("t", asha, CustomerChange(name: "Asha"))
    let circle = try await directory.circles.create("t", name: "Home", kind: .family, owner: asha).id
    _ = try await directory.circles.invite("t", circle, ravi, name: "Ravi", by: asha)
    _ = try await directory.sittings.seat(
      try await directory.invitations.inviteToTable("t", "4").invitation, after: nil)
    try await harness.store.writeRecords { _ = try $0.run("DROP TABLE staff_actions") }
    let before = try await harness.everything().map(\.row)
    let changes: [() async throws -> Void] = [
      { _ = try await directory.customers.upsert("t", asha, CustomerChange(name: "A"), by: meera) },
      { _ = try await directory.circles.create("t", name: "Work", kind: .friends, owner: asha, staff: meera) },
      { _ = try await directory.circles.invite("t", circle, mia, name: "Mia", by: asha, staff: meera) },
      { _ = try await directory.circles.acceptInvitation("t", circle, ravi, staff: meera) },
      { _ = try await directory.circles.close("t", circle, by: meera) },
      { try await directory.sittings.clearTable("t", "4", by: meera) },
      { try await directory.personalData.eraseCustomer("t", asha, by: meera) },
    ]
    for change in changes { await #expect(throws: StoreError.self) { try await change() } }
    #expect(try await harness.everything().map(\.row) == before)
    await harness.store.close()
  }

  @Test("the log shows an action that only a later version knows")
  func unknownAction() async throws {
    let harness = try await DirectoryHarness(.sqlite)
    _ = try await harness.store.writeRecords {
      try $0.run(
        "INSERT INTO staff_actions (id, tenant, staff, name, action, at) VALUES ('1', 't', 's', 'Ravi', 'bill.new', 1)")
    }
    #expect(try await harness.directory.staff.actions(of: "t").entries.map(\.action.kind) == ["bill.new"])
    await harness.store.close()
  }
}
