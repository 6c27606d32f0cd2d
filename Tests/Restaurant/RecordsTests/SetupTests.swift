import Ordering
import RoomCore
import Store
import StoreTesting
import Synchronization
import Testing

@testable import BackOffice
@testable import RecordCore
@testable import RecordTypes
@testable import Tenants

@Suite("Set-up links", .timeLimit(.minutes(10)))
struct SetupTests {
  private static func use(
    _ code: String, in directory: Directory, _ fields: String = #""name":"Inn""#, key: String? = nil
  ) async throws -> (session: StaffSession, token: CredentialText) {
    try await directory.setup.setUp(
      try SetupRequest(Array(#"{"code":"\#(code)",\#(fields)}"#.utf8)), key: key, usual: .inr)
  }

  private static func refusal(
    _ code: String, in directory: Directory, _ fields: String = #""name":"Inn""#, key: String? = nil
  ) async throws -> RecordRejection.Code? {
    try await DirectoryHarness.refusal { _ = try await use(code, in: directory, fields, key: key) }
  }

  /// Another process on the same store, at a later time.
  private static func neighbour(of harness: DirectoryHarness, _ name: String, hours: Int64 = 0) -> Directory {
    let number = Mutex(0)
    return Directory(store: harness.store) {
      Timestamp(millis: 2_000_000 + hours * 3_600_000)
    } makeID: {
      number.withLock {
        $0 += 1
        return "\(name)-\($0)"
      }
    }
  }

  @Test("of processes that race, one uses each link, and equal names get different ids", arguments: Engine.allCases)
  func race(engine: Engine) async throws {
    let harness = try await DirectoryHarness(engine)
    var codes: [String] = []
    for _ in 0..<3 { codes.append(try await harness.directory.setup.createLink().code) }
    let outcomes = try await withThrowingTaskGroup(of: RecordRejection.Code?.self) { [codes] group in
      for number in 0..<12 {
        group.addTask { try await Self.refusal(codes[number % 3], in: Self.neighbour(of: harness, "p\(number)")) }
      }
      return try await group.reduce(into: [RecordRejection.Code?]()) { $0.append($1) }
    }
    #expect(outcomes.count { $0 == nil } == 3 && outcomes.count { $0 == .linkUsed } == 9)
    #expect(try await harness.directory.setup.restaurants(atMost: 9).map(\.id) == ["inn", "inn-2", "inn-3"])
    #expect(try await harness.directory.setup.frontTenant() == "inn")
    #expect(try await harness.directory.setup.checklist(of: "inn").isOpen)
    #expect(try await harness.directory.tenants.currency(of: "inn") == .inr)
    for row in try await harness.everything() { #expect(!codes.contains { row.row.contains($0) }, "\(row)") }
  }

  @Test("a link survives a refusal, ends after a day or when it is withdrawn, and is forgotten after a month")
  func ends() async throws {
    let harness = try await DirectoryHarness(.sqlite)
    let directory = harness.directory
    let withdrawn = try await directory.setup.createLink().code
    let code = try await directory.setup.createLink(withdrawsEarlier: true).code
    #expect(try await Self.refusal(withdrawn, in: directory) == .linkExpired)
    for fields in [#""name":" ""#, #""name":"Inn","currency":"XYZ""#, #""name":"Inn","timeZone":"Mars""#] {
      #expect(try await Self.refusal(code, in: directory, fields) == .invalidField, "\(fields)")
    }
    #expect(try await Self.refusal(code, in: Self.neighbour(of: harness, "a", hours: 24)) == .linkExpired)
    try await directory.setup.deleteExpiredLinks()
    #expect(try await Self.refusal(code, in: Self.neighbour(of: harness, "b", hours: 23)) == nil)
    try await Self.neighbour(of: harness, "c", hours: 31 * 24).setup.deleteExpiredLinks()
    #expect(try await Self.refusal(code, in: directory) == .wrongCode)
  }

  @Test("after a lost answer only the same browser gets in, until its token is used", arguments: Engine.allCases)
  func lostAnswer(engine: Engine) async throws {
    let harness = try await DirectoryHarness(engine)
    let directory = harness.directory
    let code = try await directory.setup.createLink().code
    let lost = try await Self.use(code, in: directory, key: "mine")
    #expect(try await directory.setup.restaurants(atMost: 9).map(\.hasManager) == [false])
    for key in [nil, "other"] { #expect(try await Self.refusal(code, in: directory, key: key) == .linkUsed) }
    #expect(try await Self.refusal(code, in: Self.neighbour(of: harness, "a", hours: 1), key: "mine") == .linkUsed)
    #expect(try await directory.setup.checkLink(SetupTicket(code: code, key: "mine")).tenant?.id == "inn")
    let again = try await Self.use(code, in: directory, key: "mine")
    #expect(again.session.member == lost.session.member)
    #expect(try await directory.staff.list(of: "inn").flatMap(\.sessions) == [again.session])
    try await directory.credentials.noteUse(of: .staff(again.session))
    #expect(try await directory.setup.restaurants(atMost: 9).map(\.hasManager) == [true])
    #expect(try await Self.refusal(code, in: directory, key: "mine") == .linkUsed)

    // An operator's link lets the same manager in on another device.
    let next = try await directory.setup.createLink(for: "inn").code
    #expect(try await Self.use(next, in: directory, #""name":"New Inn""#).session.member == lost.session.member)
    #expect(try await directory.setup.restaurants(atMost: 9).map(\.name) == ["New Inn"])
  }

  @Test("a new restaurant gets neither the id nor the address of a tenant that has no record")
  func others() async throws {
    let harness = try await DirectoryHarness(.sqlite)
    let directory = harness.directory
    _ = try await directory.menus.put("inn", [], currency: .inr)
    _ = try await directory.staff.add("inn-2", name: "Ravi", role: .till)
    let code = try await directory.setup.createLink().code
    #expect(try await Self.use(code, in: directory).session.member.tenant == "inn-3")
    _ = try await directory.menus.put("inn-3", [], currency: .inr)
    #expect(try await directory.setup.frontTenant() == "inn")
  }

  @Test("the sample keeps the server's address if an owner has made it their restaurant", arguments: [true, false])
  func sample(hasStaff: Bool) async throws {
    let harness = try await DirectoryHarness(.sqlite)
    let directory = harness.directory
    #expect(try await directory.setup.restaurants(atMost: 9).isEmpty)
    if hasStaff {
      _ = try await directory.staff.add(Tenant.sample, name: "Meera", role: .manager)
    } else {
      _ = try await directory.menus.put(Tenant.sample, [], currency: .inr)
    }
    _ = try await Self.use(try await directory.setup.createLink().code, in: directory)
    _ = try await directory.menus.put("inn", [], currency: .inr)
    #expect(try await directory.setup.frontTenant() == Tenant.sample)
    #expect(try await directory.setup.restaurants(atMost: 9).map(\.id) == ["inn", Tenant.sample])
  }

  @Test("a tenant that no link has created gets the server's address only with a menu")
  func withoutMenu() async throws {
    let harness = try await DirectoryHarness(.sqlite)
    let directory = harness.directory
    _ = try await directory.tenants.changeSettings(of: "old", try SettingsRequest(Array(#"{"name":"Old"}"#.utf8)))
    #expect(try await directory.setup.frontTenant() == Tenant.sample)
    _ = try await Self.use(try await directory.setup.createLink().code, in: directory)
    #expect(try await directory.setup.frontTenant() == Tenant.sample)
    _ = try await directory.menus.put("old", [], currency: .inr)
    #expect(try await directory.setup.frontTenant() == "old")
  }

  @Test("a repeated set-up takes the new answers, and the financial year follows a mended currency")
  func mended() async throws {
    let harness = try await DirectoryHarness(.sqlite)
    let directory = harness.directory
    let code = try await directory.setup.createLink().code
    _ = try await Self.use(code, in: directory, key: "mine")
    _ = try await Self.use(code, in: directory, #""name":"Hof","currency":"EUR""#, key: "mine")
    let tenant = try await directory.tenants.get("inn")
    #expect(tenant.name == "Hof" && tenant.currency?.code == "EUR" && tenant.settings.invoices.yearBeginsIn == 1)

    func month(after change: String) async throws -> Int {
      let request = try SettingsRequest(Array(change.utf8))
      return try await directory.tenants.changeSettings(of: "inn", request).settings.invoices.yearBeginsIn
    }
    #expect(try await month(after: #"{"currency":"INR"}"#) == 4)
    #expect(try await month(after: #"{"currency":"GBP","invoices":{"yearBeginsIn":4}}"#) == 4)
    #expect(try await month(after: #"{"currency":"INR"}"#) == 4)
    _ = try await directory.setup.changeChecklist(of: "inn", try ChecklistRequest(Array(#"{"isOpen":false}"#.utf8)))
    #expect(try await month(after: #"{"currency":"EUR"}"#) == 4)
  }

  @Test("ids are made from names in any script")
  func ids() {
    let names: [String: TenantID] = [
      "Café Müller & Söhne": "cafe-muller-sohne", "Mom’s Kitchen": "moms-kitchen", "पंजाबी ढाबा": "panjabi-dhaba",
      "すし さくら": "sushi-sakura", "東京 Ramen 24": "ramen-24", "北京饭店": "restaurant", "🍕": "restaurant",
      "~sample": "sample", "../..": "restaurant",
      "The Very Long Name of a Small Restaurant": "the-very-long-name-of-a-small",
    ]
    for (name, id) in names { #expect(TenantID.candidates(for: name, random: "12345678").first == id) }
  }
}
