import Tenants

/// A cache of API keys and sessions of staff, and of ids that none has.
///
/// Entries are valid for some seconds. So a busy key costs one read each five seconds, and a revoked one is refused
/// everywhere within that time. An id's secret never changes, so a wrong secret for a known id is refused without
/// reading the store.
struct KnownKeys {
  /// How long after a key was revoked on another node it may still be accepted here.
  static let trust = Duration.seconds(5)
  /// The same for an open stream, which only asks at its pauses and must end within `trust`, too.
  static let streamTrust = Duration.seconds(3)
  /// How often a key's use is recorded.
  static let noteEvery = Duration.seconds(60)
  static let most = 10_000

  enum Finding: Equatable {
    case fresh(CredentialHolder)
    /// The secret is correct, but the entry is too old.
    case stale(CredentialHolder)
    case wrongSecret
    case noSuchKey
    case unseen
  }

  private struct Entry {
    var stored: StoredCredential
    var lookedAt: UInt64
    var notedAt: UInt64?
  }

  private var known: [String: Entry] = [:]
  private var unknown: [String: UInt64] = [:]

  func look(for text: CredentialText, now: UInt64, trust: Duration = KnownKeys.trust) -> Finding {
    if let entry = known[text.name] {
      guard entry.stored.matches(text) else { return .wrongSecret }
      return Self.isFresh(entry.lookedAt, now, trust) ? .fresh(entry.stored.holder) : .stale(entry.stored.holder)
    }
    if let lookedAt = unknown[text.name], Self.isFresh(lookedAt, now) { return .noSuchKey }
    return .unseen
  }

  /// - Parameters:
  ///   - name: the credential without its secret.
  ///   - lookedAt: when the read began.
  mutating func learn(_ stored: StoredCredential?, of name: String, lookedAt: UInt64) {
    guard let stored else {
      known[name] = nil
      Self.makeRoom(in: &unknown) { Self.isFresh($0, lookedAt) }
      unknown[name] = lookedAt
      return
    }
    unknown[name] = nil
    Self.makeRoom(in: &known) { Self.isFresh($0.lookedAt, lookedAt) }
    // Two reads may finish in the other order.
    if let entry = known[name], entry.lookedAt > lookedAt { return }
    known[name] = Entry(stored: stored, lookedAt: lookedAt, notedAt: known[name]?.notedAt)
  }

  mutating func forget(_ name: String) {
    known[name] = nil
    unknown[name] = nil
  }

  /// Whether to record a key's use now. True once, then false until the interval has passed.
  mutating func isNoteDue(for name: String, now: UInt64) -> Bool {
    guard let entry = known[name] else { return false }
    if let notedAt = entry.notedAt, now < notedAt + Self.nanoseconds(Self.noteEvery) { return false }
    known[name]?.notedAt = now
    return true
  }

  var count: Int { known.count + unknown.count }

  private static func isFresh(_ lookedAt: UInt64, _ now: UInt64, _ trust: Duration = KnownKeys.trust) -> Bool {
    now < lookedAt + nanoseconds(trust)
  }

  private static func nanoseconds(_ duration: Duration) -> UInt64 {
    UInt64(duration.components.seconds) * 1_000_000_000
  }

  /// Removes old entries first. If all are recent, removes all, which costs a new read each.
  private static func makeRoom<Value>(in table: inout [String: Value], _ isFresh: (Value) -> Bool) {
    guard table.count >= most else { return }
    table = table.filter { isFresh($0.value) }
    if table.count >= most { table = [:] }
  }
}
