import JSONText
package import Ordering
import RecordCore
package import RecordTypes
package import RoomCore
package import Store
import Wire

extension Currency {
  /// The currencies of ISO 4217 in which people pay, by code.
  ///
  /// They have the decimals that browsers show, because pages calculate with those. That is none where the minor unit is
  /// out of use, as for IQD and RSD.
  package static let inUse: [String: Currency] = {
    let codes = [
      0: """
      AFN ALL BIF CLP DJF GNF IQD IRR ISK JPY KMF KPW KRW LAK LBP MGA MMK PYG RSD RWF SOS SYP UGX VND VUV XAF XOF XPF \
      YER
      """,
      2: """
      AED AMD ANG AOA ARS AUD AWG AZN BAM BBD BDT BGN BMD BND BOB BRL BSD BTN BWP BYN BZD CAD CDF CHF CNY COP CRC CUP \
      CVE CZK DKK DOP DZD EGP ERN ETB EUR FJD FKP GBP GEL GHS GIP GMD GTQ GYD HKD HNL HTG HUF IDR ILS INR JMD KES KGS \
      KHR KYD KZT LKR LRD LSL MAD MDL MKD MNT MOP MRU MUR MVR MWK MXN MYR MZN NAD NGN NIO NOK NPR NZD PAB PEN PGK PHP \
      PKR PLN QAR RON RUB SAR SBD SCR SDG SEK SGD SHP SLE SRD SSP STN SVC SZL THB TJS TMT TOP TRY TTD TWD TZS UAH USD \
      UYU UZS VED VES WST XCD XCG ZAR ZMW ZWG
      """,
      3: "BHD JOD KWD LYD OMR TND",
    ]
    var all: [String: Currency] = [:]
    for (digits, list) in codes {
      for code in list.split(separator: " ") { all[String(code)] = Currency(code: String(code), minorDigits: digits) }
    }
    return all
  }()

  /// - Parameters:
  ///   - name: `EUR`, or with fewer decimals than it has, `KWD/2`.
  ///   - known: a bare code means the first of these that has it.
  package init(named name: String, known: [Currency?]) throws(RecordRejection) {
    if let found = known.compactMap(\.self).first(where: { $0.code == name }) ?? Self.inUse[name] {
      self = found
      return
    }
    let parts = name.split(separator: "/", omittingEmptySubsequences: false)
    guard parts.count == 2, let whole = Self.inUse[String(parts[0])], let digits = Int(parts[1]),
      (0...whole.minorDigits).contains(digits)
    else {
      throw RecordRejection(
        .invalidField, "currency must be a code of ISO 4217, as EUR, or a code with fewer decimals, as KWD/2")
    }
    self.init(code: whole.code, minorDigits: digits)
  }
}

extension TenantService {
  /// The currency of a tenant's menu, or else its own; nil if it has neither.
  package func currency(of tenant: TenantID) async throws -> Currency? {
    try await directory.store.readWithOneStatement { try $0.currency(of: tenant) }
  }
}

extension RecordTransaction {
  package func currency(of tenant: TenantID) throws -> Currency? {
    try run(
      """
      SELECT coalesce((SELECT currency FROM menus WHERE tenant = $1), (SELECT currency FROM tenants WHERE id = $1))
        AS currency
      """, tenant
    ).first.flatMap { row -> Currency? in try row["currency"] }
  }

  /// The year that came with a wrong currency goes with it, as long as the restaurant is being set up.
  package func mendFinancialYear(of tenant: inout Tenant, after former: Currency?) throws {
    guard let old = former?.usualFirstMonth, let new = tenant.currency?.usualFirstMonth, new != old,
      tenant.settings.invoices.yearBeginsIn == old,
      try first(Bool.self, "SELECT is_open FROM checklists WHERE tenant = $1", tenant.id) == true,
      try run("SELECT tenant FROM invoices WHERE tenant = $1 LIMIT 1", tenant.id).isEmpty
    else { return }
    tenant.settings.invoices.yearBeginsIn = new
  }

  /// Gives a tenant a currency of its own. Its menu follows at once, with the same numbers: 12.50 stays 12.50.
  ///
  /// - Parameters:
  ///   - name: empty for none. The menu then stays as it is.
  ///   - usual: the server's currency.
  /// - Throws: `invalid_field` if a price, a charge or a way to pay does not fit the currency.
  package func setCurrency(
    _ name: String, of tenant: inout Tenant, usual: Currency, by staff: StaffMember?, at now: Timestamp
  ) throws {
    guard !name.isEmpty else {
      tenant.currency = nil
      return
    }
    let present = try currency(of: tenant.id)
    let new = try Currency(named: name, known: [present, usual])
    tenant.currency = new
    guard new != present else { return }
    try DeliveryArea.check(tenant.settings.service.deliveryAreas, in: new)
    guard let menu = try menu(tenant.id) else { return try paymentSettings(of: tenant.id).requireWays(for: new) }
    _ = try replace(menu, of: tenant.id, with: menu.dishes(in: new), in: new, by: staff, at: now)
  }
}

extension Menu {
  fileprivate func dishes(in other: Currency) throws(RecordRejection) -> [Dish] {
    do throws(WireError) {
      return try MenuRequest(JSONWriter.object { $0.dishes(dishes, currency) }, present: nil, new: other).dishes
    } catch {
      throw RecordRejection(.invalidField, "the menu's prices do not fit \(other.code): \(error.message)")
    }
  }
}

extension Currency {
  /// Of a new restaurant's financial year. India's begins in April.
  package var usualFirstMonth: Int { code == Currency.inr.code ? 4 : 1 }
}
