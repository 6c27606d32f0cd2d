public import JSONText
public import RoomCore

/// `{"type":"item_added","item":{…},"index":0}` and so on, one type for each case.
extension OrderEvent: StorableObject {
  /// The event's `type` in the journal and in messages of dialect `delta`.
  public var word: StaticString {
    switch self {
    case .created: "order_created"
    case .participantJoined: "participant_joined"
    case .participantLeft: "participant_left"
    case .ownershipTransferred: "ownership_transferred"
    case .itemAdded: "item_added"
    case .itemRemoved, .itemLeftOut: "item_removed"
    case .quantityUpdated: "quantity_updated"
    case .itemUpdated: "item_updated"
    case .splitUpdated: "split_updated"
    case .readyChanged: "ready_changed"
    case .dietaryNoteSet: "dietary_note_set"
    case .locked: "order_locked"
    case .unlocked: "order_unlocked"
    case .cancelled: "order_cancelled"
    case .expired: "order_expired"
    case .finalized: "order_finalized"
    case .deadlineSet: "deadline_set"
    case .limitsSet: "limits_set"
    case .chargesSet: "charges_set"
    case .fulfilmentSet: "fulfilment_set"
    case .undone: "undone"
    case .unchanged: "unchanged"
    }
  }

  public func writeFields(to writer: inout JSONWriter) {
    writer.field("type", word: word)
    switch self {
    case .created(let creation):
      writer.field("tenant", creation.tenant)
      writer.field("circle", creation.circle)
      writer.field("currency", creation.currency)
      writer.field("owner", creation.owner)
      if creation.isForMembers { writer.field("forMembers", true) }
      if creation.isUnreported { writer.field("unreported", true) }
      if creation.missesKitchen { writer.field("missesKitchen", true) }
      writer.field("limits", creation.limits)
      writer.field("editing", creation.editing.rawValue)
      writer.field("deadline", creation.deadline)
      writer.field("idleLimitMillis", creation.idleLimitMillis)
    case .participantJoined(let participant): writer.field("participant", participant)
    case .participantLeft(let participant, let name, let reason, let revokesTokens):
      writer.field("id", participant)
      writer.field("name", name)
      writer.field("reason", reason.rawValue)
      if revokesTokens { writer.field("revokesTokens", true) }
    case .ownershipTransferred(let participant): writer.field("id", participant)
    case .itemAdded(let item, let index):
      writer.field("item", item)
      writer.field("index", index)
    case .itemRemoved(let id): writer.field("id", id)
    case .itemLeftOut(let id):
      writer.field("id", id)
      writer.field("leftOut", true)
    case .quantityUpdated(let id, let quantity):
      writer.field("id", id)
      writer.field("quantity", quantity)
    case .itemUpdated(let item): writer.field("item", item)
    case .splitUpdated(let split, let payers, let excludesOnlookers):
      writer.field("split", split)
      if !payers.isEmpty { writer.field("payers", payers) }
      if excludesOnlookers { writer.field("excludesOnlookers", true) }
    case .readyChanged(let participant, let isReady):
      writer.field("id", participant)
      writer.field("ready", isReady)
    case .dietaryNoteSet(let participant, let note):
      writer.field("id", participant)
      writer.field("note", note)
    case .locked, .unlocked, .cancelled, .unchanged: break
    case .expired(let expiry): writer.field("reason", expiry.rawValue)
    case .finalized(let shares, let kitchenOrders):
      writer.field("shares", shares)
      if kitchenOrders != .group { writer.field("orders", kitchenOrders.rawValue) }
    case .deadlineSet(let deadline): writer.field("deadline", deadline)
    case .limitsSet(let limits, let editing):
      writer.field("limits", limits)
      writer.field("editing", editing.rawValue)
    case .chargesSet(let charges): writer.field("charges", charges)
    case .fulfilmentSet(let fulfilment): writer.field("fulfilment", fulfilment)
    case .undone(let participant): writer.field("id", participant)
    }
  }

  public static func read(from event: inout StoredObject) throws(JSONError) -> OrderEvent {
    let type: String = try event.required("type")
    switch type {
    case "order_created":
      return try .created(
        Creation(
          tenant: event.required("tenant"), circle: event.required("circle"), currency: event.required("currency"),
          owner: event.required("owner"), isForMembers: event.optional("forMembers") ?? false,
          isUnreported: event.optional("unreported") ?? false,
          missesKitchen: event.optional("missesKitchen") ?? false, limits: event.required("limits"),
          editing: event.required("editing"), deadline: event.optional("deadline"),
          idleLimitMillis: event.required("idleLimitMillis")))
    case "participant_joined": return .participantJoined(try event.required("participant"))
    case "participant_left":
      return try .participantLeft(
        event.required("id"), name: event.required("name"), reason: event.required("reason"),
        revokesTokens: event.optional("revokesTokens") ?? false)
    case "ownership_transferred": return .ownershipTransferred(to: try event.required("id"))
    case "item_added": return .itemAdded(try event.required("item"), index: try event.required("index"))
    case "item_removed":
      let id: String = try event.required("id")
      return try event.optional("leftOut") == true ? .itemLeftOut(id: id) : .itemRemoved(id: id)
    case "quantity_updated":
      return .quantityUpdated(id: try event.required("id"), quantity: try event.quantity("quantity"))
    case "item_updated": return .itemUpdated(try event.required("item"))
    case "split_updated":
      return .splitUpdated(
        try event.required("split"), payers: try event.optional("payers") ?? [:],
        excludesOnlookers: try event.optional("excludesOnlookers") ?? false)
    case "ready_changed": return .readyChanged(try event.required("id"), isReady: try event.required("ready"))
    case "dietary_note_set": return .dietaryNoteSet(try event.required("id"), try event.optional("note"))
    case "order_locked": return .locked
    case "order_unlocked": return .unlocked
    case "order_cancelled": return .cancelled
    case "order_expired": return .expired(try event.required("reason"))
    case "order_finalized": return .finalized(try event.required("shares"), try event.optional("orders") ?? .group)
    case "deadline_set": return .deadlineSet(try event.optional("deadline"))
    case "limits_set": return .limitsSet(try event.required("limits"), try event.required("editing"))
    case "charges_set": return .chargesSet(try event.required("charges"))
    case "fulfilment_set": return .fulfilmentSet(try event.required("fulfilment"))
    case "undone": return .undone(try event.required("id"))
    case "unchanged": return .unchanged
    default: throw event.failure("'\(type)' is no type of event that this version knows")
    }
  }
}
