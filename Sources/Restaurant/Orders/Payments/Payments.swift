import Billing
import JSONText
package import Ordering
package import PaymentProviders
package import RecordCore
package import RecordTypes
package import RoomCore
import Store
package import Tenants

/// A tenant's settings, with what may be shown of their keys.
package struct ShownPaymentSettings: Sendable {
  package let settings: PaymentSettings
  /// The end of a key, for each provider that has keys.
  let hints: [String: String]
  /// The providers whose keys move no money.
  var inTestMode: Set<String> = []
}

/// What needs tenants' keys: their settings, and requests to payment providers.
package struct Payments: Sendable {
  package let directory: Directory
  /// Returns nil if keys cannot be stored.
  private let box: @Sendable () throws -> KeyBox?
  /// That of tenants without a menu.
  private let currency: Currency
  /// Other servers with a provider's API, by provider.
  private let servers: [String: String]
  private let send: ProviderServer.Send
  /// Ends the wait for a provider.
  let clock: any Clock<Duration>

  package init(
    _ directory: Directory, box: @escaping @Sendable () throws -> KeyBox?, currency: Currency = .inr,
    servers: [String: String] = [:], clock: any Clock<Duration> = ContinuousClock(), send: @escaping ProviderServer.Send
  ) {
    self.directory = directory
    self.box = box
    self.currency = currency
    self.servers = servers
    self.clock = clock
    self.send = send
  }

  // MARK: Settings

  package func settings(of tenant: TenantID) async throws -> ShownPaymentSettings {
    try await withModes(tenant, try await directory.store.readRecords { try $0.shownPaymentSettings(of: tenant) })
  }

  private func withModes(_ tenant: TenantID, _ settings: ShownPaymentSettings) async throws -> ShownPaymentSettings {
    var settings = settings
    for name in settings.hints.keys {
      do {
        if try await findProvider(tenant, name)?.isTest == true { settings.inTestMode.insert(name) }
      } catch is RecordRejection {
        // Keys that cannot be decrypted have no mode. The settings must open, so that new ones can be entered.
      }
    }
    return settings
  }

  /// Checks new keys with their provider, and stores the settings.
  ///
  /// - Throws: `invalid_field`, `provider_refused`, `provider_unavailable`.
  package func change(
    _ tenant: TenantID, _ request: PaymentSettingsRequest, by staff: StaffMember? = nil,
    if condition: Precondition = .none
  ) async throws -> ShownPaymentSettings {
    var sealed: [(name: String, keys: String, hint: String)] = []
    for (name, keys) in request.keys {
      guard let box = try box() else {
        throw RecordRejection(
          .invalidField,
          "\(name): this server cannot store keys until its operator sets --payment-secret or --payment-key-file")
      }
      let provider = try provider(name, keys)
      do throws(ProviderFailure) {
        try await provider.check()
      } catch {
        throw RecordRejection(error)
      }
      let text = StoredKeys(fields: keys).storedText
      sealed.append((name, try box.seal(text, of: "\(tenant)/\(name)"), StoredKeys.hint(of: keys)))
    }
    let (now, stored) = (directory.now(), sealed)
    let changed = try await directory.write(tenant) { records in
      var settings = try records.paymentSettings(of: tenant)
      // Settings that are not stored yet can be read, with version 0.
      try condition.check(settings.version == 0 && condition.match == nil ? nil : settings.version)
      let ways = settings.ways
      request.apply(to: &settings)
      try settings.check()
      try settings.requireWays(for: try records.currency(of: tenant) ?? currency)
      settings.version += 1
      for entry in stored {
        try records.run(
          """
          INSERT INTO payment_keys (tenant, provider, keys, hint) VALUES ($1, $2, $3, $4)
          ON CONFLICT (tenant, provider) DO UPDATE SET keys = $3, hint = $4
          """, tenant, entry.name, entry.keys, entry.hint)
      }
      let shown = try records.shownPaymentSettings(of: tenant, settings)
      for way in settings.ways where way.method?.hasProvider == true {
        guard shown.hints[way.rawValue] != nil else {
          throw RecordRejection(.invalidField, "\(way.rawValue) needs its keys")
        }
      }
      try records.write(tenant, settings, at: now)
      if settings.ways != ways { try records.announceWays(of: tenant, version: settings.version, at: now) }
      try records.log(StaffAction(.settingsChanged, nil, "payments"), by: staff, at: now)
      return shown
    }
    return try await withModes(tenant, changed)
  }

  private func provider(_ name: String, _ keys: [String: String]) throws(RecordRejection) -> any PaymentProvider {
    try PaymentProviders.make(name, keys: keys, url: servers[name], send: send)
  }

  /// - Throws: `provider_refused` if the tenant has no keys for it.
  func provider(_ tenant: TenantID, _ name: String) async throws -> any PaymentProvider {
    guard let provider = try await findProvider(tenant, name) else {
      throw RecordRejection(.providerRefused, "the restaurant has no keys for \(name)")
    }
    return provider
  }

  func findProvider(_ tenant: TenantID, _ name: String) async throws -> (any PaymentProvider)? {
    let row = try await directory.store.readRecords { records in
      try records.first(String.self, "SELECT keys FROM payment_keys WHERE tenant = $1 AND provider = $2", tenant, name)
    }
    guard let text = row else { return nil }
    guard let keys = try box()?.open(text, of: "\(tenant)/\(name)") else {
      throw RecordRejection(
        .providerRefused,
        "the keys for \(name) cannot be decrypted: they were stored with another --payment-secret or --payment-key-file"
      )
    }
    return try provider(name, StoredKeys(storedText: keys).fields)
  }
}

extension RecordTransaction {
  fileprivate func shownPaymentSettings(
    of tenant: TenantID, _ settings: PaymentSettings? = nil
  ) throws -> ShownPaymentSettings {
    let rows = try run("SELECT provider, hint FROM payment_keys WHERE tenant = $1", tenant)
    let hints = [String: String](uniqueKeysWithValues: try rows.map { try ($0["provider"], $0["hint"]) })
    return ShownPaymentSettings(settings: try settings ?? paymentSettings(of: tenant), hints: hints)
  }
}

/// A provider's keys by name.
private struct StoredKeys: JSONColumn {
  let fields: [String: String]

  /// The end of the first key, by which its owner recognizes it.
  static func hint(of keys: [String: String]) -> String {
    keys.min { $0.key < $1.key }.map { "…\($0.value.suffix(4))" } ?? ""
  }

  func write(to writer: inout JSONWriter) {
    writer.beginObject()
    for (name, value) in fields.sorted(by: { $0.key < $1.key }) {
      writer.key(dynamic: name)
      writer.string(value)
    }
    writer.endObject()
  }

  static func read(from reader: inout JSONReader) throws(JSONError) -> StoredKeys {
    var fields: [String: String] = [:]
    try reader.beginObject()
    while let key = try reader.nextKey() {
      let name = try key.string()
      fields[name] = try reader.string()
    }
    return StoredKeys(fields: fields)
  }
}

extension RecordTransaction {
  /// Lets guests who have yet to pay hear of other ways to do it.
  ///
  /// - Parameter version: of the payment settings.
  fileprivate func announceWays(of id: TenantID, version: Int64, at now: Timestamp) throws {
    let open = try run("SELECT id FROM bills WHERE tenant = $1 AND status = $2 LIMIT 1", id, OrderBill.Status.open)
    guard !open.isEmpty else { return }
    let tenant = try tenant(id) ?? Tenant.make(id: id, name: Tenant.nameWithoutRecord(id), at: now)
    let data = JSONWriter.object { $0.settings(of: tenant) }
    try publish(
      RecordEvent(.settingsUpdated, tenant: id, key: "payments/\(version)", at: now, data: data), toWebhooks: false)
  }
}
