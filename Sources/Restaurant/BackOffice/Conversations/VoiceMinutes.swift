import RecordCore
import RecordTypes
package import RoomCore
import Store
import Tenants

// A conversation takes its time from the day's minutes BEFORE it uses it, in small parts, and gives the rest back at its
// end. So the limits hold for a whole cluster, and a process that dies costs at most the parts that it had not used.

/// Why a conversation cannot begin, or gets no more time.
package enum VoiceRefusal: String, Error, Sendable {
  case off, busy
  case guestMinutes = "guest_minutes"
  case addressMinutes = "address_minutes"
  case tenantMinutes = "tenant_minutes"
}

/// The time that one conversation has taken.
package struct VoiceLease: Sendable {
  /// Less: more writes. More: a crash costs more, and a guest's last minutes may be held by others.
  package static let partSeconds = 30
  /// What the shortest conversation costs. Each sends the whole menu to the provider.
  static let minSeconds = 10

  fileprivate let id: String
  fileprivate let tenant: TenantID
  fileprivate let guest: String
  fileprivate let address: String?
  fileprivate let beganAt: Timestamp
  /// Since it began.
  package fileprivate(set) var seconds = 0
  /// What the limits allow beyond that, if nobody else takes it.
  package fileprivate(set) var spareSeconds = 0
  /// The business day of the last part, and what was taken from that day.
  fileprivate var day = ""
  fileprivate var secondsOfDay = 0

  fileprivate var holder: ConversationHolder {
    let network = Quota.range(around: address) ?? address
    return ConversationHolder(guest: shortDigest(guest), address: network.map { shortDigest("\(tenant)\n\($0)") })
  }

  fileprivate func allowances(in settings: VoiceSettings) -> [(allowance: Quota, refusal: VoiceRefusal)] {
    var all: [(allowance: Quota, refusal: VoiceRefusal)] = [(settings.tenantSeconds(on: day), .tenantMinutes)]
    all.append((.seconds(tenant, of: "guest \(guest)", on: day, minutes: settings.guestMinutes), .guestMinutes))
    if let address {
      all.append(
        (.seconds(tenant, of: "address \(address)", on: day, minutes: settings.addressMinutes), .addressMinutes))
    }
    if let range = Quota.range(around: address) {
      let minutes = max(settings.addressMinutes, settings.tenantMinutes / 2)
      all.append((.seconds(tenant, of: "range \(range)", on: day, minutes: minutes), .addressMinutes))
    }
    return all
  }
}

extension VoiceAccounts {
  /// Takes a conversation's first part.
  ///
  /// - Parameter address: the guest's key for limits by address; nil if it is not known.
  /// - Returns: also the tenant's key, if it has one.
  /// - Throws: `VoiceRefusal`; `provider_refused` if the key cannot be decrypted.
  package func begin(
    _ tenant: TenantID, as participant: ParticipantID, in room: RoomID, from address: String?
  ) async throws -> (lease: VoiceLease, key: String?) {
    let settings = try await directory.store.readWithOneStatement { try $0.voiceSettings(of: tenant) }
    guard offer?.isTaken(by: settings) == true else { throw VoiceRefusal.off }
    let key = try key(in: settings)
    let empty = VoiceLease(
      id: directory.makeID(), tenant: tenant, guest: "\(room.name)\n\(participant.value)", address: address,
      beganAt: directory.now())
    return (try await extend(empty), key)
  }

  /// Takes the next part, or what is left of the minutes.
  ///
  /// - Throws: `VoiceRefusal`.
  package func extend(_ lease: VoiceLease) async throws -> VoiceLease {
    try await directory.writeNow(lease.tenant) { records, now in
      var lease = lease
      let (tenant, isFirst) = (lease.tenant, lease.seconds == 0)
      let settings = try records.voiceSettings(of: tenant)
      guard offer?.isTaken(by: settings) == true else { throw VoiceRefusal.off }
      let day = try records.businessDay(of: tenant, at: now)
      if day != lease.day { (lease.day, lease.secondsOfDay) = (day, 0) }
      let allowances = lease.allowances(in: settings)
      var left = Int.max
      for (allowance, refusal) in allowances {
        left = min(left, allowance.most - (try records.used(allowance, at: now)))
        guard left >= (isFirst ? VoiceLease.minSeconds : 1) else { throw refusal }
      }
      if isFirst {
        try records.admitConversation(of: lease.holder, settings, at: now)
      } else if try records.isEvicted(tenant, conversation: lease.id) {
        throw VoiceRefusal.busy
      }
      let part = min(left, VoiceLease.partSeconds)
      for (allowance, _) in allowances { _ = try records.count(allowance, times: part, at: now) }
      lease.seconds += part
      lease.secondsOfDay += part
      lease.spareSeconds = left - part
      try records.run(
        """
        INSERT INTO voice_conversations (tenant, id, paid_until, guest, address) VALUES ($1, $2, $3, $4, $5)
        ON CONFLICT (tenant, id) DO UPDATE SET paid_until = excluded.paid_until
        """, tenant, lease.id, lease.beganAt.advanced(by: .seconds(lease.seconds)), lease.holder.guest,
        lease.holder.address)
      return lease
    }
  }

  /// Frees the conversation's place, and gives back what it has not used. A second call does nothing.
  ///
  /// - Parameter seconds: how long it took; nil if it could not begin, which costs nothing.
  package func end(_ lease: VoiceLease, after seconds: Int?) async throws {
    let unused = min(lease.secondsOfDay, lease.seconds - (seconds.map { max($0, VoiceLease.minSeconds) } ?? 0))
    try await directory.write(lease.tenant) { records in
      let deleted = try records.run(
        "DELETE FROM voice_conversations WHERE tenant = $1 AND id = $2 RETURNING id", lease.tenant, lease.id)
      guard !deleted.isEmpty, unused > 0 else { return }
      for (allowance, _) in lease.allowances(in: try records.voiceSettings(of: lease.tenant)) {
        try records.giveBack(unused, of: allowance)
      }
    }
  }
}

extension VoiceSettings {
  func tenantSeconds(on day: String) -> Quota { .seconds(tenant, of: "all", on: day, minutes: tenantMinutes) }
}

extension RecordTransaction {
  func businessDay(of tenant: TenantID, at now: Timestamp) throws -> String {
    BusinessCalendar(try settings(of: tenant)).businessDay(at: now)
  }

  func conversationCount(of tenant: TenantID, at now: Timestamp) throws -> Int {
    try first(Int.self, "SELECT count(*) FROM voice_conversations WHERE tenant = $1 AND paid_until > $2", tenant, now)
      ?? 0
  }
}
