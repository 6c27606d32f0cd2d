import Ordering
import RoomCore
import Store
import StoreTesting
import Testing

@testable import RecordCore
@testable import RecordTypes
@testable import Tenants

@Suite("Tenants and API keys, in each store", .timeLimit(.minutes(10)))
struct TenantTests {
  @Test("a tenant can be created, renamed at its current version, and listed", arguments: Engine.allCases)
  func tenants(engine: Engine) async throws {
    let harness = try await DirectoryHarness(engine)
    let directory = harness.directory
    #expect(try await DirectoryHarness.refusal { _ = try await directory.tenants.get("a") } == .tenantNotFound)
    let made = try await directory.tenants.put("a", name: "Anna's \"Inn\"")
    #expect(made.isNew && made.tenant.version == 1)
    #expect(try await directory.tenants.put("a", name: "Anna's \"Inn\"").tenant == made.tenant)
    let renamed = try await directory.tenants.put("a", name: "Spice 🌶", if: .isAt(1))
    #expect(!renamed.isNew && renamed.tenant.version == 2)
    #expect(try await directory.tenants.get("a") == renamed.tenant)
    #expect(
      try await DirectoryHarness.refusal { _ = try await directory.tenants.put("a", name: "X", if: .isAt(1)) }
        == .versionMismatch)
    #expect(try await DirectoryHarness.refusal { _ = try await directory.tenants.put("b", name: " ") } == .invalidField)
    let other = try await directory.tenants.put("b", name: "B").tenant
    let first = try await directory.tenants.list(size: 1)
    #expect(first.entries == [other])
    #expect(try await directory.tenants.list(size: 1, after: first.next).entries == [renamed.tenant])
    await harness.store.close()
  }

  @Test("the first settings are saved at the version with which they were read, once", arguments: Engine.allCases)
  func firstSettings(engine: Engine) async throws {
    let harness = try await DirectoryHarness(engine)
    let directory = harness.directory
    func save(_ text: String, _ id: TenantID, if condition: Precondition) async throws -> Tenant {
      try await directory.tenants.changeSettings(of: id, try SettingsRequest(Array(text.utf8)), if: condition)
    }
    for (id, text) in [("t", #"{"name":"Inn"}"#), (Tenant.sample, #"{"phone":"080 1"}"#)] {
      let read = Precondition.isAt(try await directory.tenants.getOrNew(id).version)
      #expect(try await DirectoryHarness.refusal { _ = try await save(text, id, if: .isAt(7)) } == .versionMismatch)
      #expect(try await save(text, id, if: read).name == (id == "t" ? "Inn" : "Stonepot Kitchen"))
      #expect(try await DirectoryHarness.refusal { _ = try await save(text, id, if: read) } == .versionMismatch)
    }
    #expect(try await save(#"{"name":"Inn"}"#, "u", if: Precondition(noneMatch: .any)).name == "Inn")
    await harness.store.close()
  }

  @Test(
    "a time zone must be a known name or an offset, unless it is stored already",
    arguments: [
      ("Asia/Kolkata", true), ("Asia/Calcutta", true), ("America/Argentina/Salta", true), ("UTC", true),
      ("Etc/GMT-5", true), ("GMT+5:30", true), ("GMT+0530", true), ("UTC+5", true), ("Asia/Mumbai", false),
      ("Asia", false),
    ])
  func zones(name: String, isKnown: Bool) {
    var settings = TenantSettings()
    settings.timeZone = name
    #expect(throws: Never.self) { try settings.check(replacing: settings) }
    #expect(((try? settings.check(replacing: .none)) != nil) == isKnown)
  }

  @Test("the store has nothing from which an API key can be recovered", arguments: Engine.allCases)
  func secrets(engine: Engine) async throws {
    let harness = try await DirectoryHarness(engine)
    let directory = harness.directory
    #expect(
      try await DirectoryHarness.refusal { _ = try await directory.credentials.issueKey("t", label: "x") }
        == .tenantNotFound)
    _ = try await directory.tenants.put("t", name: "T")
    let (key, text) = try await directory.credentials.issueKey(
      "t", label: "website", expiresAt: Timestamp(millis: 9_000_000))
    #expect(text.text.hasPrefix("spk_\(key.id)_"))
    let secret = try #require(text.text.split(separator: "_", maxSplits: 2).last.map(String.init))
    let bytes = try #require(Base64URL.bytes(of: secret))
    #expect(bytes.count == 32)
    let hex = bytes.map { ($0 < 16 ? "0" : "") + String($0, radix: 16) }.joined()
    let rows = try await harness.everything()
    #expect(rows.contains { $0.table == "api_keys" && $0.row.contains(key.id) })
    for form in [secret, hex, hex.uppercased(), text.text] {
      #expect(!rows.contains { $0.row.contains(form) }, "\(form)")
    }
    let stored = try #require(try await directory.credentials.storedCredential(text))
    #expect(stored.holder == .key(key) && stored.matches(text))
    #expect(!stored.matches(try await directory.credentials.issueKey("t", label: "other").text))
    #expect(
      try await directory.credentials.storedCredential(CredentialText(.apiKey, id: "nothing", secret: bytes)) == nil)
    await harness.store.close()
  }

  @Test("an API key is valid for its own tenant until it expires or is revoked", arguments: Engine.allCases)
  func life(engine: Engine) async throws {
    let harness = try await DirectoryHarness(engine)
    let directory = harness.directory
    for tenant: TenantID in ["t", "u"] { _ = try await directory.tenants.put(tenant, name: tenant.value) }
    let expiry = Timestamp(millis: 2_000_000)
    let key = try await directory.credentials.issueKey("t", label: "a", expiresAt: expiry).key
    #expect(key.isGood(at: Timestamp(millis: 1_999_999)) && !key.isGood(at: expiry))
    #expect(
      try await DirectoryHarness.refusal {
        _ = try await directory.credentials.issueKey("t", label: "a", expiresAt: Timestamp(millis: 1))
      } == .invalidField)
    #expect(
      try await DirectoryHarness.refusal { _ = try await directory.credentials.revokeKey("u", key.id) } == .keyNotFound)
    #expect(try await directory.credentials.keys(of: "t").entries == [key])
    let revoked = try await directory.credentials.revokeKey("t", key.id)
    #expect(!revoked.isGood(at: revoked.createdAt))
    #expect(try await directory.credentials.revokeKey("t", key.id) == revoked)
    try await directory.credentials.noteUse(of: .key(key))
    let second = try await directory.credentials.issueKey("t", label: "b").key
    let page = try await directory.credentials.keys(of: "t", size: 1)
    #expect(page.entries == [second])
    let rest = try await directory.credentials.keys(of: "t", size: 1, after: page.next).entries
    #expect(rest.map(\.revokedAt) == [revoked.revokedAt] && rest[0].lastUsedAt != nil)
    #expect(try await directory.credentials.keys(of: "u").entries.isEmpty)
    await harness.store.close()
  }

  private static let letters = String(repeating: "A", count: 42)

  @Test(
    "malformed API keys are refused",
    arguments: [
      "", "spk_", "spk__", "spk_a", "spk_a_", "spk__\(letters)A", "spk_a_\(letters)", "SPK_a_\(letters)A",
      "spk-a-\(letters)A", " spk_a_\(letters)A", "spk_a_\(letters)=", "spk_a_\(letters)B", "spk_a_\(letters)+",
      "spk_a_\(letters)A ", "spk_a\u{0}_\(letters)A", "spk_a_" + String(repeating: letters, count: 8),
      "spk_a_\(letters)Ä",
    ])
  func badText(text: String) {
    #expect(CredentialText("spk_a_\(Self.letters)A")?.id == "a")
    #expect(CredentialText(text) == nil)
  }
}
