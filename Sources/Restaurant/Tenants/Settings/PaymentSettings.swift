package import JSONText
package import Ordering
import PaymentProviders
import RecordCore
package import RecordTypes
package import RoomCore
package import Store

/// How a tenant is paid.
package struct PaymentSettings: Equatable, Sendable {
  /// Where a guest's UPI app sends the money.
  package struct UPIAccount: Equatable, Sendable {
    package let address: String
    /// What the app shows.
    package let name: String
    /// The kind of business that the bank has registered; nil for a person's address, or if it is not known.
    package var merchantCode: String?

    package init(address: String, name: String, merchantCode: String? = nil) {
      self.address = address
      self.name = name
      self.merchantCode = merchantCode
    }
  }

  /// In the order in which guests see them; empty: no payments.
  package var ways: [PaymentWay] = []
  package var terms = PaymentTerms()
  package var upi: UPIAccount?
  /// The step to which cash is rounded, such as 0.05; nil or zero: it is not.
  package var cashRounding: SettingAmount?
  /// Counts changes; 0 if nothing is set.
  package var version: Int64 = 0

  package init() {}

  fileprivate init(ways: [PaymentWay], terms: PaymentTerms, upi: UPIAccount?, cashRounding: SettingAmount?) {
    self.ways = ways
    self.terms = terms
    self.upi = upi
    self.cashRounding = cashRounding
  }

  package func check() throws(RecordRejection) {
    try terms.check()
    if let upi {
      try UPILink.requireAddress(upi.address)
      try TextRule.name.require(upi.name, "upi.name")
      if let code = upi.merchantCode { try UPILink.requireMerchantCode(code) }
    }
    if ways.contains(.upi), upi == nil {
      throw RecordRejection(.invalidField, "upi.address is missing, to which guests pay")
    }
  }
}

extension PaymentSettings {
  /// - Throws: `invalid_field` if some shares in this currency could not be paid in a way that guests see.
  package func requireWays(for currency: Currency) throws(RecordRejection) {
    // Shares can end in any digit, so all can be paid if the smallest amount can.
    let smallest = Money(minorUnits: 1)
    if ways.contains(.upi) { _ = try UPILink.paise(in: smallest, currency) }
    for provider in PaymentProviders.all where ways.contains(where: { $0.rawValue == provider.name }) {
      do throws(ProviderFailure) {
        _ = try provider.units(of: smallest, in: currency)
      } catch {
        throw RecordRejection(
          .invalidField,
          "guests could not pay every share by \(provider.name), because \(RecordRejection(error).message)")
      }
    }
  }
}

extension PaymentWay: Storable {}

extension PaymentSettings.UPIAccount: StorableObject {
  package func writeFields(to writer: inout JSONWriter) {
    writer.field("address", address)
    writer.field("name", name)
    writer.field("merchantCode", merchantCode)
  }

  package static func read(from object: inout StoredObject) throws(JSONError) -> PaymentSettings.UPIAccount {
    try PaymentSettings.UPIAccount(
      address: object.required("address"), name: object.required("name"), merchantCode: object.optional("merchantCode"))
  }
}

extension PaymentSettings: StorableObject {
  package func writeFields(to writer: inout JSONWriter) {
    writer.field("ways", ways)
    writer.field("terms", terms)
    writer.field("upi", upi)
    writer.field("cashRounding", cashRounding)
  }

  package static func read(from object: inout StoredObject) throws(JSONError) -> PaymentSettings {
    try PaymentSettings(
      ways: object.required("ways"), terms: object.required("terms"), upi: object.optional("upi"),
      cashRounding: object.optional("cashRounding"))
  }
}

extension TenantService {
  package func paymentSettings(of tenant: TenantID) async throws -> PaymentSettings {
    try await directory.store.readRecords { try $0.paymentSettings(of: tenant) }
  }
}

extension RecordTransaction {
  package func paymentSettings(of tenant: TenantID) throws -> PaymentSettings {
    guard
      let row = try run("SELECT settings, version FROM payment_settings WHERE tenant = $1", tenant).first
    else { return PaymentSettings() }
    var settings: PaymentSettings = try row["settings"]
    settings.version = try row["version"]
    return settings
  }

  package func write(_ tenant: TenantID, _ settings: PaymentSettings, at now: Timestamp) throws {
    try run(
      """
      INSERT INTO payment_settings (tenant, settings, updated_at, version) VALUES ($1, $2, $3, $4)
      ON CONFLICT (tenant) DO UPDATE SET settings = $2, updated_at = $3, version = $4
      """, tenant, settings, now, settings.version)
  }
}

extension PaymentSettings: JSONColumn {}
