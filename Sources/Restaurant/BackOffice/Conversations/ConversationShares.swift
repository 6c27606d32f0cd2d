import RoomCore
import Store

/// Who has a conversation, as digests. Nil if it is not known.
struct ConversationHolder {
  let guest: String?
  let address: String?
}

/// Anybody may use free places. When none is left, a newcomer evicts a conversation of a guest who has several, or of an
/// address that has most of them. That conversation ends when it asks for more time.
extension RecordTransaction {
  /// - Throws: `VoiceRefusal.busy`.
  func admitConversation(of newcomer: ConversationHolder, _ settings: VoiceSettings, at now: Timestamp) throws {
    let tenant = settings.tenant
    let running = try run(
      """
      SELECT id, guest, address FROM voice_conversations WHERE tenant = $1 AND paid_until > $2 AND is_evicted = 0
      ORDER BY paid_until, id
      """, tenant, now
    ).map { try (id: $0["id"] as String, holder: ConversationHolder(guest: $0["guest"], address: $0["address"])) }
    func victim(by key: (ConversationHolder) -> String?, above share: Int) -> String? {
      let groups = Dictionary(grouping: running) { key($0.holder) }
      guard groups[key(newcomer)] == nil else { return nil }
      return running.first { key($0.holder) != nil && groups[key($0.holder), default: []].count > share }?.id
    }
    if running.count >= settings.maxConversations {
      guard let id = victim(by: \.guest, above: 1) ?? victim(by: \.address, above: max(1, running.count / 2)) else {
        throw VoiceRefusal.busy
      }
      try run("UPDATE voice_conversations SET is_evicted = 1 WHERE tenant = $1 AND id = $2", tenant, id)
    }
    try run("DELETE FROM voice_conversations WHERE tenant = $1 AND paid_until <= $2", tenant, now)
  }

  func isEvicted(_ tenant: TenantID, conversation id: String) throws -> Bool {
    try first(Bool.self, "SELECT is_evicted FROM voice_conversations WHERE tenant = $1 AND id = $2", tenant, id) == true
  }
}
