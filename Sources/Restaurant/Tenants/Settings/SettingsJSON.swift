package import JSONText
import Ordering
import RecordTypes
import RoomCore
package import Wire

/// The body of a change to a tenant's settings. Missing fields stay unchanged, empty ones are removed.
package struct SettingsRequest: RecordRequest, Equatable {
  package static let readOnlyFields = Set.recordFields.union(["pausedUntil"])

  package let name: String?
  package let guests: GuestRule?
  package let currency: String?
  private let address, phone, taxNumber, logo, colour: String?
  private let country, timeZone: String?
  private let openingHours: [TenantSettings.OpeningHours]?
  private let closedDates: [ClosedDates]?
  private let service: ServiceSettings?
  let invoices: InvoiceSettings?
  private let retention: RetentionSettings?

  package init(from body: inout InputObject) throws(WireError) {
    name = try body.optional("name", emptyIsAbsent: true)
    guests = try body.optional("guests", emptyIsAbsent: true)
    currency = try body.optional("currency")
    address = try body.optional("address")
    phone = try body.optional("phone")
    taxNumber = try body.optional("taxNumber")
    logo = try body.optional("logo")
    colour = try body.optional("colour")
    country = try body.optional("country")
    timeZone = try body.optional("timeZone")
    service = try body.optional("service")
    invoices = try body.optional("invoices")
    retention = try body.optional("retention")
    closedDates = try body.objects("closedDates", atMost: ClosedDates.maxEntries, title: "from") {
      dates throws(WireError) in
      try ClosedDates(from: dates.required("from"), to: dates.optional("to", emptyIsAbsent: true))
    }
    openingHours = try body.objects("openingHours", atMost: 50, title: "opens") { hours throws(WireError) in
      let days: WordList<TenantSettings.Day> = try hours.required("days")
      return TenantSettings.OpeningHours(
        days: days.words, opens: try hours.required("opens"), closes: try hours.required("closes"))
    }
  }

  /// Whether rooms must know of it before the request is answered.
  package var concernsRooms: Bool { currency != nil || country != nil || timeZone != nil || closedDates != nil }

  func apply(to settings: inout TenantSettings) {
    func take(_ text: String?, _ field: WritableKeyPath<TenantSettings, String?>) {
      if let text { settings[keyPath: field] = text.isEmpty ? nil : text }
    }
    take(address, \.address)
    take(phone, \.phone)
    take(taxNumber, \.taxNumber)
    take(logo, \.logo)
    take(colour, \.colour)
    take(country, \.country)
    take(timeZone, \.timeZone)
    if let openingHours { settings.openingHours = openingHours }
    if let closedDates { settings.closedDates = closedDates }
    if let service { settings.service = service }
    if let invoices { settings.invoices = invoices }
    if let retention { settings.retention = retention }
  }
}

extension TenantSettings.Day: FieldValue {}

extension JSONWriter {
  /// What a tenant's staff and servers see.
  package mutating func settings(of tenant: Tenant) {
    field("tenantId", tenant.id)
    field("name", tenant.name)
    field("guests", tenant.guests?.rawValue)
    field("currency", tenant.currency?.code)
    tenant.settings.writeFields(to: &self)
    times(tenant.createdAt, tenant.updatedAt, tenant.version)
  }
}
