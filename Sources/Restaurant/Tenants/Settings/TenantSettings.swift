import FoundationEssentials
package import JSONText
package import Ordering
import RecordCore
package import RecordTypes
package import RoomCore
import Store

/// What a restaurant shows on its page and prints on its bills.
package struct TenantSettings: Equatable, Sendable {
  /// Several lines, as on a bill.
  package var address: String?
  package var phone: String?
  /// Such as an Indian GSTIN.
  package var taxNumber: String?
  /// An `https` URL, or a picture as a `data:` URL.
  package var logo: String?
  /// The main colour of the page: `#b3261e`.
  package var colour: String?
  /// A code of ISO 3166-1 alpha-2: `IN`.
  package var country: String?
  /// A name of the IANA time zone database, or an offset such as `GMT+5:30`.
  package var timeZone: String?
  /// Empty: not set. They stop orders for now only if `service` says so.
  package var openingHours: [OpeningHours] = []
  /// They always stop orders.
  package var closedDates: [ClosedDates] = []
  package var service = ServiceSettings()
  package var invoices = InvoiceSettings()
  package var retention = RetentionSettings()
  /// Until when orders are paused. It may be past.
  package var pausedUntil: Timestamp?

  package enum Day: String, Sendable, CaseIterable { case mon, tue, wed, thu, fri, sat, sun }

  /// A time in which the restaurant is open, on each of several days.
  package struct OpeningHours: Equatable, Sendable {
    package let days: [Day]
    /// `12:30`
    package let opens: String
    /// Before `opens`: on the next day.
    package let closes: String

    /// Since the midnight before it opens; nil if one of the times is not valid.
    var minutes: Range<Int>? {
      guard let start = TenantSettings.minute(of: opens), let end = TenantSettings.minute(of: closes) else {
        return nil
      }
      return start..<(end > start ? end : end + 24 * 60)
    }
  }

  package static let none = TenantSettings()

  /// What everybody may see.
  package var forGuests: TenantSettings {
    var settings = self
    settings.taxNumber = nil
    settings.invoices = InvoiceSettings()
    settings.retention = RetentionSettings()
    return settings
  }

  /// Without a country, numbers are read as in that of the time zone.
  package func phoneRule(_ form: PhoneForm) -> PhoneRule {
    PhoneRule(form: form, country: country.flatMap { Country(code: $0) } ?? timeZone.flatMap { Country(timeZone: $0) })
  }

  static let maxLogoBytes = 128 * 1024

  /// - Parameter present: what is stored. Its time zone may stay, whatever it is.
  package func check(replacing present: TenantSettings) throws(RecordRejection) {
    if let address { try TextRule.note.require(address, "address") }
    if let phone { try TextRule.identifier.require(phone, "phone") }
    if let taxNumber { try TextRule.identifier.require(taxNumber, "taxNumber") }
    try invoices.check()
    try retention.check()
    if let logo, !Self.isPicture(logo) {
      throw RecordRejection(
        .invalidField, "logo must be an https URL, or a PNG, JPEG, WebP or SVG picture as a data URL of at most 128 KiB"
      )
    }
    if let colour, !Self.isColour(colour) {
      throw RecordRejection(.invalidField, "colour must be # and six hexadecimal digits, as #b3261e")
    }
    if let country, country != present.country, Country(code: country) == nil {
      throw RecordRejection(.invalidField, "country must be an ISO 3166-1 alpha-2 code, such as IN")
    }
    if let timeZone, timeZone != present.timeZone, TimeZone(identifier: timeZone) == nil {
      throw RecordRejection(.invalidField, "timeZone must be a name as Asia/Kolkata")
    }
    for (index, hours) in openingHours.enumerated() {
      guard hours.minutes != nil, !hours.days.isEmpty else {
        throw RecordRejection(
          .invalidField, "openingHours[\(index)] must have days, and opens and closes as times from 00:00 to 23:59")
      }
    }
    try ClosedDates.check(closedDates)
    if timeZone == nil, !closedDates.isEmpty {
      throw RecordRejection(.invalidField, "timeZone must be set, because closedDates are days in it")
    }
    try service.check()
    if timeZone == nil, !openingHours.isEmpty, service.hasChosenTypes || service.refusesWhileClosed {
      throw RecordRejection(
        .invalidField,
        "timeZone must be set, because takeaway, delivery and refusesWhileClosed follow the opening hours")
    }
  }

  private static func isPicture(_ text: String) -> Bool {
    guard text.utf8.count <= maxLogoBytes, text.utf8.allSatisfy({ 0x21...0x7E ~= $0 }) else { return false }
    let types = ["png", "jpeg", "webp", "svg+xml"]
    return text.hasPrefix("https://") && text.utf8.count <= 2000
      || types.contains { text.hasPrefix("data:image/\($0);base64,") }
  }

  private static func isColour(_ text: String) -> Bool {
    text.utf8.count == 7 && text.hasPrefix("#") && text.dropFirst().allSatisfy { $0.isASCII && $0.isHexDigit }
  }

  private static func minute(of text: String) -> Int? {
    let parts = text.split(separator: ":", omittingEmptySubsequences: false)
    guard parts.count == 2, parts.allSatisfy({ $0.utf8.count == 2 && $0.utf8.allSatisfy { 0x30...0x39 ~= $0 } }),
      let hour = Int(parts[0]), let minute = Int(parts[1])
    else { return nil }
    return hour < 24 && minute < 60 ? hour * 60 + minute : nil
  }
}

extension TenantSettings: StorableObject {
  package func writeFields(to writer: inout JSONWriter) {
    writer.field("address", address)
    writer.field("phone", phone)
    writer.field("taxNumber", taxNumber)
    writer.field("logo", logo)
    writer.field("colour", colour)
    writer.field("country", country)
    writer.field("timeZone", timeZone)
    if !openingHours.isEmpty { writer.field("openingHours", openingHours) }
    if !closedDates.isEmpty { writer.field("closedDates", closedDates) }
    if service != ServiceSettings() { writer.field("service", service) }
    if invoices != InvoiceSettings() { writer.field("invoices", invoices) }
    if retention != RetentionSettings() { writer.field("retention", retention) }
    writer.field("pausedUntil", pausedUntil)
  }

  package static func read(from object: inout StoredObject) throws(JSONError) -> TenantSettings {
    try TenantSettings(
      address: object.optional("address"), phone: object.optional("phone"), taxNumber: object.optional("taxNumber"),
      logo: object.optional("logo"), colour: object.optional("colour"), country: object.optional("country"),
      timeZone: object.optional("timeZone"), openingHours: object.optional("openingHours") ?? [],
      closedDates: object.optional("closedDates") ?? [], service: object.optional("service") ?? ServiceSettings(),
      invoices: object.optional("invoices") ?? InvoiceSettings(),
      retention: object.optional("retention") ?? RetentionSettings(), pausedUntil: object.optional("pausedUntil"))
  }
}

extension TenantSettings.Day: Storable {}

extension TenantSettings.OpeningHours: StorableObject {
  package func writeFields(to writer: inout JSONWriter) {
    writer.field("days", days)
    writer.field("opens", opens)
    writer.field("closes", closes)
  }

  package static func read(from object: inout StoredObject) throws(JSONError) -> TenantSettings.OpeningHours {
    try TenantSettings.OpeningHours(
      days: object.required("days"), opens: object.required("opens"), closes: object.required("closes"))
  }
}

extension TenantSettings: JSONColumn {}
