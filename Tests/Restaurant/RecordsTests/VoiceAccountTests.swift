import Ordering
import RoomCore
import Store
import StoreTesting
import Synchronization
import TestSupport
import Testing

@testable import BackOffice
@testable import RecordCore
@testable import RecordTypes

@Suite("Tenants' keys and minutes for conversations", .timeLimit(.minutes(10)))
struct VoiceAccountTests {
  private static let key = "the-key-of-the-restaurant"
  private static let (old, new) = (String(repeating: "o", count: 32), String(repeating: "n", count: 32))

  private final class Scene: Sendable {
    let harness: DirectoryHarness
    /// Noon in UTC.
    let millis = Mutex<Int64>(1_800_014_400_000)
    let ids = Mutex(0)

    init(_ engine: Engine) async throws { harness = try await DirectoryHarness(engine) }

    func advance(seconds: Int64) { millis.withLock { $0 += seconds * 1000 } }

    /// Those of one more process.
    func accounts(provider: String = "gemini", host: String? = nil, secrets: [String] = [VoiceAccountTests.old])
      -> VoiceAccounts
    {
      let directory = Directory(store: harness.directory.store) {
        Timestamp(millis: self.millis.withLock { $0 })
      } makeID: {
        self.ids.withLock {
          $0 += 1
          return "id-\($0)"
        }
      }
      let offer = VoiceOffer(provider: provider, host: host ?? "voice.example", needsKey: host == nil)
      return VoiceAccounts(directory, offer: offer) { KeyBox(secrets: secrets) }
    }

    func change(_ fields: String) async throws {
      _ = try await accounts().change("t", try VoiceSettingsRequest(Array("{\(fields)}".utf8))) { _ in }
    }

    func begin(_ guest: String, from address: String? = nil) async throws -> VoiceLease {
      try await accounts().begin("t", as: ParticipantID(guest), in: StoreTesting.room("r"), from: address).lease
    }

    var secondsUsed: Int { get async throws { try await accounts().settings(of: "t").secondsUsed } }
  }

  @Test("a key is stored encrypted, outlives a new secret, and is only for its provider", arguments: Engine.allCases)
  func keys(engine: Engine) async throws {
    let scene = try await Scene(engine)
    func key(at accounts: VoiceAccounts) async throws -> String? {
      try await accounts.begin("t", as: ParticipantID("a"), in: StoreTesting.room("r"), from: nil).key
    }
    #expect(try await DirectoryHarness.refusal { try await scene.change(#""isOn":true"#) } == .invalidField)
    await #expect(throws: VoiceRefusal.off) { try await scene.begin("a") }
    try await scene.change(#""isOn":true,"key":"\#(Self.key)""#)
    #expect(try await scene.harness.everything().allSatisfy { !$0.row.contains(Self.key) })
    #expect(try await key(at: scene.accounts(secrets: [Self.new, Self.old])) == Self.key)
    let lost = try await DirectoryHarness.refusal { _ = try await key(at: scene.accounts(secrets: [Self.new])) }
    #expect(lost == .providerRefused)
    await #expect(throws: VoiceRefusal.off) { try await key(at: scene.accounts(provider: "openai")) }
    let (one, other) = (scene.accounts(host: "one.example"), scene.accounts(host: "other.example"))
    #expect(try await key(at: one) == nil)
    _ = try await one.change("t", try VoiceSettingsRequest(Array(#"{"key":"another"}"#.utf8))) { _ in }
    #expect(try await key(at: one) == "another")
    #expect(try await key(at: other) == nil)
    #expect(try await DirectoryHarness.refusal { try await scene.change(#""key":"""#) } == .invalidField)
    try await scene.change(#""isOn":false,"key":"""#)
    #expect(try await scene.accounts().settings(of: "t").settings.key == nil)
  }

  @Test("minutes are taken ahead for guest, address and tenant, and are new each day", arguments: Engine.allCases)
  func minutes(engine: Engine) async throws {
    let scene = try await Scene(engine)
    let accounts = scene.accounts()
    try await scene.change(#""isOn":true,"key":"\#(Self.key)","guestMinutes":1,"addressMinutes":2,"tenantMinutes":3"#)
    let first = try await accounts.extend(try await scene.begin("a", from: "home"))
    #expect(first.seconds == 60 && first.spareSeconds == 0)
    await #expect(throws: VoiceRefusal.guestMinutes) { try await accounts.extend(first) }
    for _ in 0..<2 { try await accounts.end(first, after: 45) }
    #expect(try await scene.secondsUsed == 45)
    let rest = try await scene.begin("a", from: "home")
    #expect(rest.seconds == 15)
    try await accounts.end(rest, after: 1)
    #expect(try await scene.secondsUsed == 45 + VoiceLease.minSeconds)
    try await accounts.end(try await scene.begin("b", from: "home"), after: nil)
    #expect(try await scene.secondsUsed == 55)

    for guest in ["c", "d"] { _ = try await scene.begin(guest, from: "home") }
    await #expect(throws: VoiceRefusal.addressMinutes) { try await scene.begin("e", from: "home") }
    _ = try await scene.begin("e", from: "park")
    let late = try await scene.begin("f", from: "park")
    await #expect(throws: VoiceRefusal.tenantMinutes) { try await scene.begin("g", from: "beach") }

    scene.advance(seconds: 12 * 3600)
    _ = try await scene.begin("a", from: "home")
    let next = try await accounts.extend(late)
    // What it took yesterday does not come back today.
    try await accounts.end(next, after: 10)
    #expect(try await scene.secondsUsed == 30)
  }

  @Test("the networks of one IPv6 range share half of the day's minutes")
  func range() async throws {
    let scene = try await Scene(.sqlite)
    try await scene.change(#""isOn":true,"key":"\#(Self.key)","addressMinutes":1,"tenantMinutes":4"#)
    for network in ["0", "1", "100", "ff00"] { _ = try await scene.begin(network, from: "2001:db8:0:\(network)") }
    await #expect(throws: VoiceRefusal.addressMinutes) { try await scene.begin("a", from: "2001:db8:0:2") }
    _ = try await scene.begin("b", from: "2001:db8:1:2")
    _ = try await scene.begin("c", from: "192.0.2.2")
  }

  /// Each word is a guest and their address. The last one finds all places taken.
  @Test(
    "a newcomer evicts only those who have more than their share",
    arguments: [
      ("a1 a1 a1 b1", true), ("a1 b1 c2 d3", true), ("a1 a1 a1 a1", false), ("a1 b1 c1 d1", false),
      ("a1 b2 c3 d4", false),
    ])
  func shares(guests: String, isAdmitted: Bool) async throws {
    let scene = try await Scene(.sqlite)
    try await scene.change(#""isOn":true,"key":"\#(Self.key)","maxConversations":3"#)
    var (leases, extended) = ([VoiceLease](), 0)
    for word in guests.split(separator: " ") {
      do { leases.append(try await scene.begin("\(word.prefix(1))", from: "\(word.suffix(1))")) } catch VoiceRefusal
        .busy
      {}
    }
    for lease in leases where (try? await scene.accounts().extend(lease)) != nil { extended += 1 }
    #expect(leases.count == (isAdmitted ? 4 : 3) && extended == 3)
  }

  @Test("conversations that begin together keep the limit, and a dead one frees its place", arguments: Engine.allCases)
  func atOnce(engine: Engine) async throws {
    let scene = try await Scene(engine)
    try await scene.change(#""isOn":true,"key":"\#(Self.key)","maxConversations":3"#)
    let leases = try await withThrowingTaskGroup(of: VoiceLease?.self) { group in
      for guest in 0..<8 {
        group.addTask {
          do { return try await scene.begin("guest\(guest)") } catch VoiceRefusal.busy { return nil }
        }
      }
      var leases: [VoiceLease] = []
      for try await lease in group { if let lease { leases.append(lease) } }
      return leases
    }
    #expect(leases.count == 3)
    let alive = try await scene.accounts().extend(try #require(leases.first))
    scene.advance(seconds: 30)
    #expect(try await scene.accounts().settings(of: "t").conversations == 1)
    _ = try await scene.begin("next")
    #expect(try await scene.secondsUsed == 150)
    try await scene.change(#""isOn":false"#)
    await #expect(throws: VoiceRefusal.off) { try await scene.accounts().extend(alive) }
  }
}
