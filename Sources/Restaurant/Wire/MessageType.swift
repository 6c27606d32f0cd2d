package import JSONText
package import Ordering
import RoomCore

/// The `type` of a client's message, which determines its `data`.
package enum MessageType: String, CaseIterable, FieldValue {
  case join
  case leave
  case addItem = "add_item"
  case removeItem = "remove_item"
  case updateQuantity = "update_quantity"
  case updateItem = "update_item"
  case updateSplit = "update_split"
  case payFor = "pay_for"
  case finalize
  case lock
  case unlock
  case cancel
  case ready
  case setDietaryNote = "set_dietary_note"
  case removeParticipant = "remove_participant"
  case transferOwnership = "transfer_ownership"
  case takeOver = "take_over"
  case setDeadline = "set_deadline"
  case setLimits = "set_limits"
  case setCharges = "set_charges"
  case undo
  case speaking

  /// Must match exactly, because no person types it.
  package static func read(_ kind: JSONReader.Kind, from reader: inout JSONReader) throws(WireError) -> MessageType? {
    try String.read(kind, from: &reader).flatMap { MessageType(rawValue: $0) }
  }

  /// The error code if `data` is invalid or missing.
  private var code: WireError.Code {
    switch self {
    case .join: .invalidJoin
    case .addItem, .removeItem, .updateItem: .invalidItem
    case .updateQuantity: .invalidQuantity
    case .updateSplit: .invalidSplit
    case .setDeadline: .invalidDeadline
    case .setLimits: .invalidLimit
    case .setCharges: .invalidCharge
    case .leave, .finalize, .lock, .unlock, .cancel, .ready, .payFor, .removeParticipant, .transferOwnership, .takeOver,
      .undo, .speaking, .setDietaryNote:
      .invalidMessage
    }
  }

  /// A message without `data`.
  package func bodyWithoutData() throws(WireError) -> ClientMessage.Body {
    switch self {
    case .join: .operation(.join(OrderCommand.Join(name: "")))
    case .leave: .operation(.leave(removeItems: false))
    case .finalize: .operation(.finalize())
    case .lock: .operation(.lock)
    case .unlock: .operation(.unlock)
    case .cancel: .operation(.cancel)
    case .undo: .operation(.undo)
    case .takeOver: .operation(.takeOver)
    case .ready: .operation(.ready(true))
    case .speaking: .speaking(true)
    case .addItem, .removeItem, .updateQuantity, .updateItem, .updateSplit, .payFor, .removeParticipant,
      .setDietaryNote,
      .transferOwnership, .setDeadline, .setLimits, .setCharges:
      throw WireError(code, "data is missing")
    }
  }

  /// Reads the value of `data`, which is not null.
  package func body(from reader: inout JSONReader) throws(WireError) -> ClientMessage.Body {
    let isObject = try reader.kind() == .object
    // These messages need no `data`, and clients have always sent anything there.
    if [.lock, .unlock, .cancel, .undo, .takeOver].contains(self) || self == .finalize && !isObject {
      try reader.strictly { reader throws(JSONError) in try reader.skip() }
      return try bodyWithoutData()
    }
    guard isObject else { throw WireError(code, "data must be an object") }
    do throws(WireError) {
      return try reader.inputObject { data throws(WireError) in try body(of: &data) }
    } catch {
      throw error.ofMessage(code).inside("data")
    }
  }

  // MARK: - Inside data

  package func body(of data: inout InputObject) throws(WireError) -> ClientMessage.Body {
    switch self {
    case .join:
      let (tenant, circle): (String?, String?) = (
        try data.optional("tenantId", emptyIsAbsent: true),
        try data.optional("circleId", emptyIsAbsent: true)
      )
      let phone: PhoneText? = try data.optional("phone", emptyIsAbsent: true)
      return .operation(
        .join(OrderCommand.Join(name: "", tenant: tenant.map { TenantID($0) }, circle: circle, phone: phone?.text)))
    case .leave: return .operation(.leave(removeItems: try data.optional("removeItems") ?? false))
    case .addItem: return .operation(.addItem(try OrderCommand.NewItem(from: &data)))
    case .removeItem: return .operation(.removeItem(id: try data.required("itemId")))
    case .updateQuantity:
      let id: String = try data.required("itemId", .invalidItem)
      return .operation(.updateQuantity(id: id, quantity: try data.required("quantity", .invalidQuantity)))
    case .updateItem:
      let id: String = try data.required("itemId")
      return .operation(.updateItem(id: id, try OrderCommand.ItemChange(from: &data)))
    case .updateSplit: return .operation(.updateSplit(try OrderCommand.SplitRequest(from: &data)))
    case .payFor:
      let guest: ParticipantID = try data.required("participantId")
      return .operation(.payFor(guest, isPaying: try data.optional("paying") ?? true))
    case .ready: return .operation(.ready(try data.optional("ready") ?? true))
    case .setDietaryNote: return .operation(.setDietaryNote(try data.required("dietaryNote")))
    case .speaking: return .speaking(try data.optional("speaking") ?? true)
    case .removeParticipant:
      let participant: ParticipantID = try data.required("participantId")
      return .operation(
        .removeParticipant(participant, removeItems: try data.optional("removeItems") ?? false))
    case .transferOwnership: return .operation(.transferOwnership(to: try data.required("participantId")))
    case .setDeadline:
      // `null` removes the deadline, so the field must be present.
      guard try data.isGiven("deadline") else {
        throw WireError(code, "deadline must be milliseconds since 1970, or null for none")
      }
      let deadline: TimeText? = try data.optional("deadline")
      return .operation(.setDeadline(deadline?.time))
    case .setLimits: return .operation(.setLimits(try OrderCommand.LimitsRequest(from: &data)))
    case .setCharges: return .operation(.setCharges(try OrderCommand.ChargesRequest(from: &data)))
    case .finalize:
      let kitchenOrders: KitchenOrders? = try data.optional("orders", emptyIsAbsent: true)
      let seen: Int64? = try data.optional("seen")
      return .operation(.finalize(kitchenOrders ?? .group, seen: seen.map { SequenceNumber($0) }))
    case .lock, .unlock, .cancel, .undo, .takeOver: return try bodyWithoutData()
    }
  }
}

extension InputObject {
  fileprivate mutating func isGiven(_ name: StaticString) throws(WireError) -> Bool {
    do throws(JSONError) { return try has(name) } catch { throw WireError(error) }
  }
}

extension OrderCommand.LimitsRequest {
  fileprivate init(from data: inout InputObject) throws(WireError) {
    let maxItems: Int64? = try data.optional("maxItems")
    let maxParticipants: Int64? = try data.optional("maxParticipants")
    self.init(
      maxItems: maxItems.map { Int($0) }, maxParticipants: maxParticipants.map { Int($0) },
      maxTotal: try data.optional("maxTotal"),
      editing: try data.optional("editing", emptyIsAbsent: true),
      maxPerPerson: try data.optional("maxPerPerson"),
      atDeadline: try data.optional("atDeadline", emptyIsAbsent: true))
  }
}

extension OrderCommand.ChargesRequest {
  package init(from data: inout InputObject, isTenants: Bool = false) throws(WireError) {
    self.init(
      tax: try data.optional("tax", .invalidCharge), delivery: try data.optional("delivery", .invalidCharge),
      tip: try data.optional("tip", .invalidCharge), discount: try data.optional("discount", .invalidCharge),
      isTenants: isTenants)
  }
}

extension OrderCommand.NewItem {
  /// Reads fields in the order in which clients usually send them.
  fileprivate init(from data: inout InputObject) throws(WireError) {
    let dishName: String = try data.required("dishName", .invalidItem)
    let dishType: DishType? = try data.optional("dishType", .invalidItem)
    let quantity: DecimalNumber = try data.required("quantity", .invalidQuantity)
    let price: DecimalNumber? = try data.optional("price", .invalidPrice)
    self.init(
      id: try data.optional("id", .invalidItem, emptyIsAbsent: true), dishName: dishName, dishType: dishType,
      quantity: quantity, price: price, customization: try data.optional("customization", .invalidItem),
      choice: try DishChoice(from: &data))
  }
}

extension OrderCommand.ItemChange {
  /// An empty customization removes the present one, and an empty name is invalid. Other empty fields leave the value
  /// unchanged.
  fileprivate init(from data: inout InputObject) throws(WireError) {
    self.init(
      dishName: try data.optional("dishName", .invalidItem),
      dishType: try data.optional("dishType", .invalidItem, emptyIsAbsent: true),
      quantity: try data.optional("quantity", .invalidQuantity), price: try data.optional("price", .invalidPrice),
      customization: try data.optional("customization", .invalidItem), choice: try DishChoice(from: &data))
  }
}

/// A phone number. Its form is checked later, because it depends on the tenant; here it must only be a string.
package struct PhoneText: FieldValue {
  package static let rule = "a string, in quotes: a number would lose zeros"
  package let text: String

  package static func read(_ kind: JSONReader.Kind, from reader: inout JSONReader) throws(WireError) -> PhoneText? {
    try String.read(kind, from: &reader).map { PhoneText(text: $0) }
  }
}

extension OrderCommand.ChargesRequest.Charge: FieldValue {
  package static var rule: String { "a number or {amount, allocation}" }

  package static func read(_ kind: JSONReader.Kind, from reader: inout JSONReader) throws(WireError) -> Self? {
    if let amount = try DecimalNumber.read(kind, from: &reader) { return Self(amount: amount) }
    guard case .object = kind else { return nil }
    return try reader.inputObject { charge throws(WireError) in
      Self(
        amount: try charge.required("amount", .invalidCharge),
        allocation: try charge.optional("allocation", .invalidCharge, emptyIsAbsent: true))
    }
  }
}
