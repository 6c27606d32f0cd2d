import JSONText
package import RecordCore
package import RecordTypes
package import RoomCore
import Store
package import Tenants

/// The voice provider that the operator offers to tenants.
package struct VoiceOffer: Sendable {
  package let provider: String
  /// Where the audio goes.
  package let host: String
  /// False if the operator has named a server instead of the provider's own.
  package let needsKey: Bool

  package init(provider: String, host: String, needsKey: Bool) {
    (self.provider, self.host, self.needsKey) = (provider, host, needsKey)
  }

  /// Whom a key is entered for. It is sent to nobody else.
  var recipient: String { needsKey ? provider : "\(provider) at \(host)" }

  func key(in settings: VoiceSettings) -> VoiceSettings.SealedKey? {
    settings.key?.provider == recipient ? settings.key : nil
  }

  func isTaken(by settings: VoiceSettings) -> Bool { settings.isOn && (!needsKey || key(in: settings) != nil) }
}

/// Tenants' accounts at the voice provider: their settings, keys and minutes.
package struct VoiceAccounts: Sendable {
  let directory: Directory
  /// Nil if this process has no provider.
  let offer: VoiceOffer?
  /// Returns nil if keys cannot be stored.
  private let box: @Sendable () throws -> KeyBox?

  /// A service account's file has about 2400.
  private static let maxKeyBytes = 8192

  package init(_ directory: Directory, offer: VoiceOffer?, box: @escaping @Sendable () throws -> KeyBox?) {
    self.directory = directory
    self.offer = offer
    self.box = box
  }

  /// - Returns: nil if the tenant's guests cannot have conversations.
  package func offer(for tenant: TenantID) async throws -> VoiceOffer? {
    guard let offer else { return nil }
    let settings = try await directory.store.readWithOneStatement { try $0.voiceSettings(of: tenant) }
    return offer.isTaken(by: settings) ? offer : nil
  }

  package func settings(of tenant: TenantID) async throws -> ShownVoiceSettings {
    let now = directory.now()
    return try await directory.store.readRecords { try show(try $0.voiceSettings(of: tenant), in: $0, at: now) }
  }

  private func show(
    _ settings: VoiceSettings, in records: any RecordTransaction, at now: Timestamp
  ) throws -> ShownVoiceSettings {
    let day = try records.businessDay(of: settings.tenant, at: now)
    return ShownVoiceSettings(
      settings: settings, offer: offer, secondsUsed: try records.used(settings.tenantSeconds(on: day), at: now),
      conversations: try records.conversationCount(of: settings.tenant, at: now))
  }

  /// - Parameter check: tries a new key at the provider.
  /// - Throws: `invalid_field`, `version_mismatch`, or an error of `check`.
  package func change(
    _ tenant: TenantID, _ request: VoiceSettingsRequest, by staff: StaffMember? = nil,
    if condition: Precondition = .none, check: (String) async throws -> Void
  ) async throws -> ShownVoiceSettings {
    let key = try await seal(request.key ?? "", of: tenant, check: check)
    return try await directory.writeNow(tenant) { records, now in
      var settings = try records.voiceSettings(of: tenant)
      // Settings that are not stored yet can be read, with version 0.
      try condition.check(settings.version == 0 && condition.match == nil ? nil : settings.version)
      let wasOn = settings.isOn
      request.apply(to: &settings)
      if request.key != nil { settings.key = key }
      try settings.check()
      if settings.isOn, !wasOn || request.key != nil, try !requireOffer().isTaken(by: settings) {
        throw RecordRejection(.invalidField, "key is missing, which conversations need")
      }
      settings.version += 1
      try records.insert(settings, onConflict: .update)
      try records.log(StaffAction(.settingsChanged, nil, "voice"), by: staff, at: now)
      return try show(settings, in: records, at: now)
    }
  }

  private func requireOffer() throws(RecordRejection) -> VoiceOffer {
    guard let offer else {
      throw RecordRejection(.invalidField, "this server has no conversations until its operator sets --voice-provider")
    }
    return offer
  }

  // MARK: Keys

  /// - Returns: nil for an empty text.
  private func seal(
    _ text: String, of tenant: TenantID, check: (String) async throws -> Void
  ) async throws -> VoiceSettings.SealedKey? {
    guard !text.isEmpty else { return nil }
    let provider = try requireOffer().recipient
    guard text.utf8.count <= Self.maxKeyBytes else {
      throw RecordRejection(.invalidField, "key must have at most \(Self.maxKeyBytes) bytes")
    }
    guard let box = try box() else {
      throw RecordRejection(
        .invalidField,
        "key: this server cannot store keys until its operator sets --payment-secret or --payment-key-file"
      )
    }
    try await check(text)
    return VoiceSettings.SealedKey(
      provider: provider, text: try box.seal(text, of: "\(tenant)/voice/\(provider)"), hint: Self.hint(of: text))
  }

  /// - Returns: nil if the tenant has no key for this provider.
  /// - Throws: `provider_refused` if it cannot be decrypted.
  func key(in settings: VoiceSettings) throws -> String? {
    guard let key = offer?.key(in: settings) else { return nil }
    guard let text = try box()?.open(key.text, of: "\(settings.tenant)/voice/\(key.provider)") else {
      throw RecordRejection(
        .providerRefused,
        "the key for \(key.provider) cannot be decrypted: it was stored with another --payment-secret or "
          + "--payment-key-file")
    }
    return text
  }

  /// All files of service accounts end alike, so their key's id stands for them. A short key would be given away.
  private static func hint(of key: String) -> String {
    let name: String
    do throws(JSONError) {
      name = try JSONTree(parsing: Array(key.utf8))["private_key_id"]?.text ?? ""
    } catch {
      name = key.filter { !$0.isWhitespace }
    }
    return name.count < 12 ? "…" : "…\(name.suffix(4))"
  }
}
