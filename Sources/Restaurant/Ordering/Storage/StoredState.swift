public import JSONText
public import RoomCore

/// `{"room":"…","order":{…}}`, without `order` before somebody has joined.
extension OrderRoom: StorableObject {
  public func writeFields(to writer: inout JSONWriter) {
    writer.field("room", room.name)
    if let order { writer.field("order", order) }
  }

  public static func read(from object: inout StoredObject) throws(JSONError) -> OrderRoom {
    guard let room = RoomID(try object.required("room")) else { throw object.failure("'room' is not a room's name") }
    return OrderRoom(room: room, order: try object.optional("order"))
  }
}

extension CollaborativeOrder: StorableObject {
  public func writeFields(to writer: inout JSONWriter) {
    writer.field("tenant", tenant)
    writer.field("circle", circle)
    writer.field("currency", currency)
    writer.field("initiatedBy", initiatedBy)
    if isForMembers { writer.field("forMembers", true) }
    if isUnreported { writer.field("unreported", true) }
    if missesKitchen { writer.field("missesKitchen", true) }
    writer.field("owner", owner)
    writer.field("participants", participants)
    writer.field("items", items)
    writer.field("charges", charges)
    writer.field("split", split)
    // `{"ravi":"asha"}` if Asha pays for Ravi.
    if !payers.isEmpty { writer.field("payers", payers) }
    if excludesOnlookers { writer.field("excludesOnlookers", true) }
    writer.field("status", status.rawValue)
    writer.field("deadline", deadline)
    writer.field("limits", limits)
    writer.field("idleLimitMillis", idleLimitMillis)
    writer.field("editing", editing.rawValue)
    writer.field("createdAt", createdAt)
    writer.field("updatedAt", updatedAt)
    writer.field("finalizedAt", finalizedAt)
    if kitchenOrders != .group { writer.field("orders", kitchenOrders.rawValue) }
    if let shares { writer.field("shares", shares) }
    writer.objects("undoable", undoable.sorted { $0.key < $1.key }) { writer, entry in
      writer.field("participant", entry.key)
      writer.field("change", entry.value)
    }
    if !removals.isEmpty { writer.field("removals", removals) }
    if !leftOut.isEmpty { writer.field("leftOut", leftOut) }
    if let fulfilment { writer.field("fulfilment", fulfilment) }
    if !dietaryNotes.isEmpty { writer.field("dietaryNotes", dietaryNotes) }
    if let dietaryStatements {
      // Each entry is an item's id, followed by its statements.
      writer.field("dietaryStatements", dietaryStatements.sorted { $0.key < $1.key }.map { [$0.key] + $0.value })
    }
  }

  public static func read(from object: inout StoredObject) throws(JSONError) -> CollaborativeOrder {
    let order = try CollaborativeOrder(
      tenant: object.required("tenant"), circle: object.required("circle"), currency: object.required("currency"),
      initiatedBy: object.required("initiatedBy"), isForMembers: object.optional("forMembers") ?? false,
      isUnreported: object.optional("unreported") ?? false,
      missesKitchen: object.optional("missesKitchen") ?? false, owner: object.required("owner"),
      participants: object.required("participants"), items: object.required("items"),
      charges: object.optional("charges") ?? Charges(), split: object.required("split"),
      payers: object.optional("payers") ?? [:], excludesOnlookers: object.optional("excludesOnlookers") ?? false,
      status: object.required("status"), deadline: object.optional("deadline"), limits: object.required("limits"),
      idleLimitMillis: object.required("idleLimitMillis"), editing: object.required("editing"),
      createdAt: object.required("createdAt"), updatedAt: object.required("updatedAt"),
      finalizedAt: object.optional("finalizedAt"), kitchenOrders: object.optional("orders") ?? .group,
      shares: object.optional("shares"), undoable: object.undoable(),
      removals: object.optional("removals") ?? [:], leftOut: object.optional("leftOut") ?? [],
      fulfilment: object.optional("fulfilment"), dietaryNotes: object.optional("dietaryNotes") ?? [:],
      dietaryStatements: object.dietaryStatements())
    guard order.canBeAddedUp else { throw object.failure("an order costs more than any order may") }
    return order
  }

  private var canBeAddedUp: Bool {
    var sum = Money.zero
    for item in items {
      sum += item.total
      // A discount can bring the total back below the ceiling.
      guard sum <= Totals.ceiling + charges.discount.amount else { return false }
    }
    return total <= Totals.ceiling
  }
}

extension StoredObject {
  fileprivate mutating func undoable() throws(JSONError) -> [ParticipantID: ReversibleChange] {
    let entries = try elements("undoable") { entry throws(JSONError) -> (ParticipantID, ReversibleChange) in
      (try entry.required("participant"), try entry.required("change"))
    }
    return Dictionary(entries, uniquingKeysWith: { $1 })
  }

  fileprivate mutating func dietaryStatements() throws(JSONError) -> [String: [String]]? {
    guard let entries: [[String]] = try optional("dietaryStatements") else { return nil }
    return Dictionary(entries.map { ($0.first ?? "", Array($0.dropFirst())) }, uniquingKeysWith: { $1 })
  }
}
