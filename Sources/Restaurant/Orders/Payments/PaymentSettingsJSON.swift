package import JSONText
import PaymentProviders
import RecordTypes
import RoomCore
package import Tenants
package import Wire

/// The body of a change to a tenant's payments. Missing fields stay unchanged.
package struct PaymentSettingsRequest: RecordRequest, Equatable {
  package static let readOnlyFields = Set.recordFields
  package static let isStrict = true

  private let ways: [PaymentWay]?
  private let start: PaymentTerms.Start?
  private let unpaid: PaymentTerms.Unpaid?
  private let minutes: Int64?
  private let cashRounding: SettingAmount?
  private let upi: PaymentSettings.UPIAccount?
  /// New keys by provider.
  let keys: [String: [String: String]]

  package init(from body: inout InputObject) throws(WireError) {
    let words: WordList<PaymentWay>? = try body.optional("ways")
    ways = words?.words
    start = try body.optional("kitchenBegins")
    unpaid = try body.optional("unpaid")
    minutes = try body.optional("minutes")
    cashRounding = try body.optional("cashRounding")
    upi = try body.value("upi") { reader throws(WireError) in
      do throws(WireError) {
        return try reader.requestObject(in: "upi") { upi throws(WireError) in
          PaymentSettings.UPIAccount(
            address: try upi.required("address"), name: try upi.required("name"),
            merchantCode: try upi.optional("merchantCode"))
        }
      } catch {
        throw error.inside("upi")
      }
    }
    var keys: [String: [String: String]] = [:]
    for provider in PaymentProviders.all {
      let texts: Texts? = try body.optional(provider.field)
      let entered = texts?.fields.filter { !$0.value.isEmpty } ?? [:]
      if !entered.isEmpty { keys[provider.name] = entered }
    }
    self.keys = keys
  }

  func apply(to settings: inout PaymentSettings) {
    if let ways { settings.ways = ways }
    if let start { settings.terms.start = start }
    if let unpaid { settings.terms.unpaid = unpaid }
    if let minutes { settings.terms.minutes = Int(clamping: minutes) }
    if let cashRounding { settings.cashRounding = cashRounding }
    if let upi { settings.upi = upi.replacing(settings.upi) }
  }
}

extension PaymentSettings.UPIAccount {
  /// The account that a request means. Its address may be the text of a QR code. A merchant's code belongs to its
  /// address, so it stays while that does, unless it is sent empty.
  fileprivate func replacing(_ present: Self?) -> Self {
    if let code = UPICode(address) { return Self(address: code.address, name: name, merchantCode: code.merchantCode) }
    let code = merchantCode ?? (present?.address == address ? present?.merchantCode : nil)
    return Self(address: address, name: name, merchantCode: code == "" ? nil : code)
  }
}

/// An object whose fields are texts.
private struct Texts: FieldValue {
  static let rule = "an object of strings"
  let fields: [String: String]

  static func read(_ kind: JSONReader.Kind, from reader: inout JSONReader) throws(WireError) -> Texts? {
    guard case .object = kind else { return nil }
    var fields: [String: String] = [:]
    try reader.strictly { reader throws(JSONError) in try reader.beginObject() }
    while let name = try reader.strictly({ reader throws(JSONError) in try reader.nextKey()?.string() }) {
      guard let text = try String.read(reader.kind(), from: &reader) else { return nil }
      fields[name] = text
    }
    return Texts(fields: fields)
  }
}

extension JSONWriter {
  /// What guests may know before they order.
  package mutating func paymentRules(_ settings: PaymentSettings) {
    array("ways", settings.ways) { $0.string($1.rawValue) }
    field("kitchenBegins", settings.terms.start.rawValue)
    field("unpaid", settings.terms.unpaid.rawValue)
    field("minutes", settings.terms.minutes)
  }

  /// - Parameter messagesURL: where a provider sends its messages.
  package mutating func paymentSettings(_ shown: ShownPaymentSettings, messagesURL: (String) -> String) {
    let settings = shown.settings
    paymentRules(settings)
    field("cashRounding", settings.cashRounding)
    if let upi = settings.upi {
      object("upi") { writer in
        writer.field("address", upi.address)
        writer.field("name", upi.name)
        writer.field("merchantCode", upi.merchantCode)
      }
    }
    for provider in PaymentProviders.all {
      object(provider.field) { writer in
        writer.field("hint", shown.hints[provider.name])
        if shown.hints[provider.name] != nil { writer.field("isTest", shown.inTestMode.contains(provider.name)) }
        writer.field("messagesUrl", messagesURL(provider.name))
        writer.array("keys", provider.keys) { $0.string($1.name) }
        writer.array("messages", provider.messages) { $0.string($1) }
        writer.array("disputeMessages", provider.disputeMessages) { $0.string($1) }
      }
    }
    field("version", settings.version)
  }
}
