package import JSONText
package import Ordering
import RecordTypes
import RoomCore
import Tenants
package import Wire

/// `{tenantId?, withdrawsEarlier?}`
package struct SetupLinkRequest: RecordRequest, Equatable {
  package let tenant: String?
  package let withdrawsEarlier: Bool

  package init(from body: inout InputObject) throws(WireError) {
    tenant = try body.optional("tenantId", emptyIsAbsent: true)
    withdrawsEarlier = try body.optional("withdrawsEarlier") ?? false
  }
}

/// `{code}`
package struct SetupCheckRequest: RecordRequest, Equatable {
  package let code: String

  package init(from body: inout InputObject) throws(WireError) { code = try body.required("code") }
}

/// `{code, name?, ownerName?, country?, currency?, timeZone?, device?}`; a new restaurant needs a name.
package struct SetupRequest: RecordRequest, Equatable {
  let code, ownerName, device: String
  let name, country, currency, timeZone: String?

  package init(from body: inout InputObject) throws(WireError) {
    code = try body.required("code")
    name = try body.optional("name", emptyIsAbsent: true)
    ownerName = try body.optional("ownerName", emptyIsAbsent: true) ?? "Owner"
    country = try body.optional("country", emptyIsAbsent: true)
    currency = try body.optional("currency", emptyIsAbsent: true)
    timeZone = try body.optional("timeZone", emptyIsAbsent: true)
    device = try body.optional("device", emptyIsAbsent: true) ?? "browser"
  }

  func check() throws(RecordRejection) {
    if let name { try TextRule.name.require(name, "name") }
    try TextRule.name.require(ownerName, "ownerName")
    try TextRule.name.require(device, "device")
  }
}

extension Checklist.State: FieldValue {}

/// `{isOpen?, steps?: {menu?, …}}`; what is missing stays unchanged.
package struct ChecklistRequest: RecordRequest, Equatable {
  let isOpen: Bool?
  let steps: [Checklist.Step: Checklist.State]

  package init(from body: inout InputObject) throws(WireError) {
    isOpen = try body.optional("isOpen")
    let named: StepStates? = try body.optional("steps")
    steps = named?.states ?? [:]
  }
}

private struct StepStates: FieldValue {
  var states: [Checklist.Step: Checklist.State] = [:]

  static var rule: String { "an object" }

  static func read(_ kind: JSONReader.Kind, from reader: inout JSONReader) throws(WireError) -> Self? {
    guard case .object = kind else { return nil }
    return try reader.requestObject(in: "steps") { body throws(WireError) in
      var read = StepStates()
      for step in Checklist.Step.allCases {
        let state: Checklist.State? = try body.optional(step.field)
        read.states[step] = state
      }
      return read
    }
  }
}

extension Checklist.Step {
  fileprivate var field: StaticString {
    switch self {
    case .restaurant: "restaurant"
    case .menu: "menu"
    case .tax: "tax"
    case .hours: "hours"
    case .service: "service"
    case .payments: "payments"
    case .tables: "tables"
    case .staff: "staff"
    case .trial: "trial"
    }
  }
}

extension JSONWriter {
  package mutating func checklist(_ checklist: Checklist) {
    field("isOpen", checklist.isOpen)
    object("steps") { writer in
      for step in Checklist.Step.allCases { writer.field(step.field, checklist.steps[step]?.rawValue) }
    }
  }

  /// - Parameter usual: the server's currency.
  package mutating func setupOffer(_ offer: SetupOffer, usual: Currency, phones: PhoneForm) {
    field("expiresAt", offer.expiresAt.millis)
    field("phone", phones == .e164 ? "e164" : "ten-digits")
    if let tenant = offer.tenant {
      object("tenant") { writer in
        writer.field("id", tenant.id)
        writer.field("name", tenant.name)
        writer.field("country", tenant.settings.phoneRule(phones).country?.code)
        writer.field("currency", (offer.currency ?? usual).code)
        writer.field("timeZone", tenant.settings.timeZone)
      }
    }
    field("currencies", Set(Currency.inUse.keys).union([usual.code, (offer.currency ?? usual).code]).sorted())
  }

  package mutating func restaurant(_ restaurant: ListedRestaurant) {
    field("id", restaurant.id)
    field("name", restaurant.name)
    field("hasManager", restaurant.hasManager)
  }
}
