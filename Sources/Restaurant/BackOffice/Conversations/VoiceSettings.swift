package import JSONText
package import RecordCore
import RecordTypes
import RoomCore
package import Store
package import Wire

/// Whether a tenant's guests may talk to a voice agent, and for how long.
package struct VoiceSettings: Equatable, Sendable {
  struct SealedKey: Equatable, Sendable {
    /// The key is never sent to another one.
    let provider: String
    let text: String
    /// The end of the key, by which its owner recognizes it.
    let hint: String
  }

  let tenant: TenantID
  var isOn = false
  var key: SealedKey?
  /// Per business day, for one participant of one room.
  var guestMinutes = 10
  /// Anybody can become a new guest. Less: guests on the restaurant's own network run out. More: a stranger can use up
  /// the tenant's minutes.
  var addressMinutes = 60
  var tenantMinutes = 300
  var maxConversations = 10
  /// Counts changes; 0 if nothing is set.
  package var version: Int64 = 0

  func check() throws(RecordRejection) {
    let limits = [
      ("guestMinutes", guestMinutes, 1440), ("addressMinutes", addressMinutes, 100_000),
      ("tenantMinutes", tenantMinutes, 100_000), ("maxConversations", maxConversations, 1000),
    ]
    for (field, value, most) in limits where !(1...most).contains(value) {
      throw RecordRejection(.invalidField, "\(field) must be from 1 to \(most)")
    }
  }
}

/// The body of a change to a tenant's voice settings. Missing fields stay unchanged.
package struct VoiceSettingsRequest: RecordRequest {
  package static let readOnlyFields = Set.recordFields.union([
    "provider", "host", "needsKey", "keyHint", "minutesUsed", "conversations",
  ])

  private let isOn: Bool?
  /// Empty: the stored one is deleted.
  let key: String?
  private let guestMinutes, addressMinutes, tenantMinutes, maxConversations: Int64?

  package init(from body: inout InputObject) throws(WireError) {
    isOn = try body.optional("isOn")
    key = try body.optional("key")
    guestMinutes = try body.optional("guestMinutes")
    addressMinutes = try body.optional("addressMinutes")
    tenantMinutes = try body.optional("tenantMinutes")
    maxConversations = try body.optional("maxConversations")
  }

  /// All but the key.
  func apply(to settings: inout VoiceSettings) {
    if let isOn { settings.isOn = isOn }
    if let guestMinutes { settings.guestMinutes = Int(clamping: guestMinutes) }
    if let addressMinutes { settings.addressMinutes = Int(clamping: addressMinutes) }
    if let tenantMinutes { settings.tenantMinutes = Int(clamping: tenantMinutes) }
    if let maxConversations { settings.maxConversations = Int(clamping: maxConversations) }
  }
}

/// A tenant's settings with their use today.
package struct ShownVoiceSettings: Sendable {
  package let settings: VoiceSettings
  let offer: VoiceOffer?
  let secondsUsed: Int
  let conversations: Int
}

extension JSONWriter {
  package mutating func voiceSettings(_ shown: ShownVoiceSettings) {
    let settings = shown.settings
    field("isOn", settings.isOn)
    field("provider", shown.offer?.provider)
    field("host", shown.offer?.host)
    field("needsKey", shown.offer?.needsKey ?? true)
    field("keyHint", shown.offer?.key(in: settings)?.hint)
    field("guestMinutes", settings.guestMinutes)
    field("addressMinutes", settings.addressMinutes)
    field("tenantMinutes", settings.tenantMinutes)
    field("maxConversations", settings.maxConversations)
    field("minutesUsed", (shown.secondsUsed + 59) / 60)
    field("conversations", shown.conversations)
    field("version", settings.version)
  }
}

extension VoiceSettings: StoredRecord {
  package enum Column: Int, TableColumn {
    case tenant, isOn, keyProvider, sealedKey, keyHint
    case guestMinutes, addressMinutes, tenantMinutes, maxConversations, version
  }

  package static let sqlTable = Table<Column>("voice_settings", key: [.tenant])

  package func value(of column: Column) -> any ColumnValue {
    switch column {
    case .tenant: tenant
    case .isOn: isOn
    case .keyProvider: key?.provider
    case .sealedKey: key?.text
    case .keyHint: key?.hint
    case .guestMinutes: guestMinutes
    case .addressMinutes: addressMinutes
    case .tenantMinutes: tenantMinutes
    case .maxConversations: maxConversations
    case .version: version
    }
  }

  package init(_ row: Row<Column>) throws {
    let sealed: String? = try row[.sealedKey]
    let key = try sealed.map { try SealedKey(provider: row[.keyProvider], text: $0, hint: row[.keyHint]) }
    try self.init(
      tenant: row[.tenant], isOn: row[.isOn], key: key, guestMinutes: row[.guestMinutes],
      addressMinutes: row[.addressMinutes], tenantMinutes: row[.tenantMinutes],
      maxConversations: row[.maxConversations], version: row[.version])
  }
}

extension RecordTransaction {
  func voiceSettings(of tenant: TenantID) throws -> VoiceSettings {
    try select(VoiceSettings.self, "WHERE tenant = $1", tenant).first ?? VoiceSettings(tenant: tenant)
  }
}
