public import JSONText
public import RoomCore

extension Participant: StorableObject {
  public func writeFields(to writer: inout JSONWriter) {
    writer.field("id", id)
    writer.field("name", name)
    writer.field("phoneEnding", phoneEnding)
    writer.field("ready", isReady)
    writer.field("joinedAt", joinedAt)
  }

  public static func read(from object: inout StoredObject) throws(JSONError) -> Participant {
    try Participant(
      id: object.required("id"), name: object.required("name"), phoneEnding: object.optional("phoneEnding"),
      isReady: object.optional("ready") ?? false, joinedAt: object.required("joinedAt"))
  }
}

extension OrderItem: StorableObject {
  public func writeFields(to writer: inout JSONWriter) {
    writer.field("id", id)
    writer.field("dishName", dishName)
    writer.field("dishType", dishType.rawValue)
    writer.field("quantity", quantity)
    writer.field("priceMinor", price)
    writer.field("customization", customization)
    if let choice { writer.field("choice", choice) }
    if !notedOptions.isEmpty { writer.field("notedOptions", notedOptions) }
    writer.field("addedBy", addedBy)
    writer.field("addedByName", addedByName)
    writer.field("addedAt", addedAt)
    writer.field("taxClass", taxClass)
  }

  public static func read(from object: inout StoredObject) throws(JSONError) -> OrderItem {
    try OrderItem(
      id: object.required("id"), dishName: object.required("dishName"), dishType: object.required("dishType"),
      quantity: object.quantity("quantity"), price: object.required("priceMinor"),
      customization: object.optional("customization"), choice: object.optional("choice"),
      notedOptions: object.optional("notedOptions") ?? [], addedBy: object.required("addedBy"),
      addedByName: object.required("addedByName"),
      addedAt: object.required("addedAt"), taxClass: object.optional("taxClass"))
  }
}

/// `{"size":"Half","options":[{"group":"Bread","name":"Naan"}]}`
extension DishChoice: StorableObject {
  public func writeFields(to writer: inout JSONWriter) {
    writer.field("size", size)
    writer.objects("options", options) { writer, option in
      writer.field("group", option.group)
      writer.field("name", option.name)
    }
  }

  public static func read(from object: inout StoredObject) throws(JSONError) -> DishChoice {
    DishChoice(
      size: try object.optional("size"),
      options: try object.elements("options") { option throws(JSONError) in
        try Option(group: option.optional("group"), name: option.optional("name") ?? "")
      })
  }
}

/// `{"type":"equal"}`, `{"type":"custom","amountsMinor":{"asha":29900}}`,
/// `{"type":"percentage","basisPoints":{"asha":3333}}`, `{"type":"shares","weights":{"asha":2}}`.
extension Split: StorableObject {
  public func writeFields(to writer: inout JSONWriter) {
    writer.field("type", word: word)
    switch self {
    case .equal, .itemized: break
    case .custom(let amounts): writer.field("amountsMinor", amounts)
    case .percentage(let points): writer.field("basisPoints", points)
    case .shares(let weights): writer.field("weights", weights)
    }
  }

  public static func read(from object: inout StoredObject) throws(JSONError) -> Split {
    let type: String = try object.required("type")
    switch type {
    case "equal": return .equal
    case "itemized": return .itemized
    case "custom": return .custom(try object.required("amountsMinor"))
    case "percentage": return .percentage(try numbers("basisPoints", in: &object))
    case "shares": return .shares(try numbers("weights", in: &object))
    default: throw object.failure("'\(type)' is no type of split")
    }
  }

  /// Basis points and weights have the same limit as money.
  private static func numbers(
    _ name: StaticString, in object: inout StoredObject
  ) throws(JSONError) -> [ParticipantID: Int] {
    let numbers: [ParticipantID: Money] = try object.required(name)
    return numbers.mapValues { Int($0.minorUnits) }
  }
}

extension Share: StorableObject {
  public func writeFields(to writer: inout JSONWriter) {
    writer.field("participant", participant)
    writer.field("name", name)
    writer.field("amountMinor", amount)
  }

  public static func read(from object: inout StoredObject) throws(JSONError) -> Share {
    try Share(
      participant: object.required("participant"), name: object.required("name"),
      amount: object.required("amountMinor"))
  }
}

extension OrderLimits: StorableObject {
  public func writeFields(to writer: inout JSONWriter) {
    writer.field("maxItems", maxItems)
    writer.field("maxParticipants", maxParticipants)
    if let maxTotal { writer.field("maxTotalMinor", maxTotal) }
    if let maxPerPerson { writer.field("maxPerPersonMinor", maxPerPerson) }
    if atDeadline != .expire { writer.field("atDeadline", atDeadline.rawValue) }
  }

  public static func read(from object: inout StoredObject) throws(JSONError) -> OrderLimits {
    let usual = OrderLimits()
    return try OrderLimits(
      maxItems: object.optional("maxItems") ?? usual.maxItems,
      maxParticipants: object.optional("maxParticipants") ?? usual.maxParticipants,
      maxTotal: object.optional("maxTotalMinor"), maxPerPerson: object.optional("maxPerPersonMinor"),
      atDeadline: object.optional("atDeadline") ?? usual.atDeadline)
  }
}

extension Fulfilment: StorableObject {
  public func writeFields(to writer: inout JSONWriter) {
    writer.field("type", type.rawValue)
    writer.field("wantedAt", wantedAt)
    writer.field("minimumMinor", minimum)
    writer.field("contact", contact)
    writer.field("complete", isComplete)
  }

  public static func read(from object: inout StoredObject) throws(JSONError) -> Fulfilment {
    try Fulfilment(
      type: object.required("type"), wantedAt: object.optional("wantedAt"), minimum: object.required("minimumMinor"),
      contact: object.optional("contact"), isComplete: object.required("complete"))
  }
}

extension Currency: StorableObject {
  public func writeFields(to writer: inout JSONWriter) {
    writer.field("code", code)
    writer.field("minorDigits", minorDigits)
  }

  public static func read(from object: inout StoredObject) throws(JSONError) -> Currency {
    let digits: Int = try object.required("minorDigits")
    guard (0...4).contains(digits) else { throw object.failure("a currency has 0 to 4 minor digits") }
    return Currency(code: try object.required("code"), minorDigits: digits)
  }
}

/// `{"type":"added","itemID":"…"}`, `{"type":"removed","item":{…},"index":0}`,
/// `{"type":"changed","before":{…},"after":{…}}`.
extension ReversibleChange: StorableObject {
  public func writeFields(to writer: inout JSONWriter) {
    switch self {
    case .added(let itemID):
      writer.field("type", word: "added")
      writer.field("itemID", itemID)
    case .removed(let item, let index):
      writer.field("type", word: "removed")
      writer.field("item", item)
      writer.field("index", index)
    case .changed(let before, let after):
      writer.field("type", word: "changed")
      writer.field("before", before)
      writer.field("after", after)
    }
  }

  public static func read(from object: inout StoredObject) throws(JSONError) -> ReversibleChange {
    let type: String = try object.required("type")
    switch type {
    case "added": return .added(itemID: try object.required("itemID"))
    case "removed": return .removed(try object.required("item"), index: try object.required("index"))
    case "changed": return .changed(before: try object.required("before"), after: try object.required("after"))
    default: throw object.failure("'\(type)' is no type of change")
    }
  }
}
