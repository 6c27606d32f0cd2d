import Customers
package import JSONText
package import Ordering
package import RecordTypes
import RoomCore
package import Wire

/// `{name?, phone?, deliveryAddress?, note?}`. Empty fields count as missing, as forms send them.
package struct ContactRequest: FieldValue, Equatable, Sendable {
  private let name, phone, note: String?
  private let address: Address?

  package static var rule: String { "an object" }

  package static func read(_ kind: JSONReader.Kind, from reader: inout JSONReader) throws(WireError) -> Self? {
    guard case .object = kind else { return nil }
    return try reader.requestObject(in: "contact") { body throws(WireError) in
      let phone: PhoneText? = try body.optional("phone", emptyIsAbsent: true)
      return try ContactRequest(
        name: body.optional("name", emptyIsAbsent: true), phone: phone?.text,
        note: body.optional("note", emptyIsAbsent: true), address: body.optional("deliveryAddress"))
    }
  }

  /// - Throws: `invalid_field`.
  package func contact(rule: PhoneRule) throws(RecordRejection) -> Contact {
    var contact = Contact(name: name?.trimmed, address: address == Address() ? nil : address?.filled, note: note)
    try contact.check()
    guard let phone else { return contact }
    do throws(SpokenPhoneFault) {
      contact.phone = try SpokenPhone.read(phone, rule: rule)
    } catch {
      throw RecordRejection(.invalidField, "contact.phone \(error.message)")
    }
    return contact
  }
}

/// `{orderType, wantedAt?, contact?, keepsContact?}`
package struct FulfilmentRequest: RecordRequest, Equatable {
  /// What answers have, and who asks if the server has no tokens.
  package static let readOnlyFields: Set<String> = ["fee", "minimum", "isComplete", "addressSharing", "participantId"]

  private let type: OrderType
  private let wantedAt: Timestamp?
  private let contact: ContactRequest?
  private let keepsContact: Bool

  package init(from body: inout InputObject) throws(WireError) {
    type = try body.required("orderType")
    let time: TimeText? = try body.optional("wantedAt", emptyIsAbsent: true)
    wantedAt = time?.time
    contact = try body.optional("contact")
    keepsContact = try body.optional("keepsContact") ?? false
    if keepsContact, contact != nil { throw WireError(.invalidMessage, "keepsContact must not come with a contact") }
  }

  /// - Throws: `invalid_field`.
  package func change(rule: PhoneRule) throws(RecordRejection) -> FulfilmentChange {
    let new = try contact?.contact(rule: rule)
    return FulfilmentChange(
      type: type, wantedAt: wantedAt, contact: keepsContact ? .keep : .replace(new == Contact() ? nil : new))
  }
}

/// `{minutes}`
package struct PauseRequest: RecordRequest, Equatable {
  package let minutes: Int64

  package init(from body: inout InputObject) throws(WireError) { minutes = try body.required("minutes") }
}

extension JSONWriter {
  package mutating func fulfilment(shown: ShownFulfilment) {
    field("orderType", shown.fulfilment.type.rawValue)
    field("wantedAt", shown.fulfilment.wantedAt)
    money("fee", shown.fee, shown.currency)
    money("minimum", shown.fulfilment.minimum, shown.currency)
    field("isComplete", shown.fulfilment.isComplete)
    field("contact", shown.contact)
  }

  /// Agents do not get this: they know a caller only by a spoken number.
  package mutating func fulfilment(forForm shown: ShownFulfilment) {
    fulfilment(shown: shown)
    guard let sharing = shown.sharing else { return }
    object("addressSharing") { writer in
      writer.field("members", sharing.members)
      if let names = sharing.sharedWith { writer.field("sharedWith", names) }
      writer.field("authorName", sharing.author)
      writer.objects("choices", sharing.choices) { writer, choice in
        writer.field("authorName", choice.author)
        choice.contact.writeFields(to: &writer)
      }
    }
  }

  package mutating func orderTimes(_ times: OrderTimes) {
    switch times.now {
    case .taken(let expectedAt):
      field("now", true)
      field("expectedAt", expectedAt.millis)
    case .refused(let closure): refusal(closure.reason.rawValue, until: closure.until)
    case .full(let until): refusal("full", until: until)
    }
    objects("times", times.later) { writer, time in
      writer.field("at", time.at.millis)
      writer.field("isFull", time.isFull)
    }
  }

  private mutating func refusal(_ reason: String, until: Timestamp) {
    field("now", false)
    object("closure") { writer in
      writer.field("reason", reason)
      writer.field("until", until.millis)
    }
  }
}
