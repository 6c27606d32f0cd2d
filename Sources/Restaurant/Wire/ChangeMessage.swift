import JSONText
public import Ordering
public import RoomCore

extension ServerMessage {
  /// A change in dialect `full`: what happened, with the whole order after it.
  ///
  /// Changes that the first clients know have their own messages. Others are a `sync` with the change's name in
  /// `event`.
  /// - Parameter room: the state after the event.
  /// - Returns: nil if this dialect has no message for the event.
  public static func full(
    _ record: Recorded<OrderEvent>, after room: OrderRoom, online: Set<ParticipantID>, history: String
  ) -> [UInt8]? {
    switch record.event {
    case .created, .undone, .unchanged: return nil
    default: break
    }
    guard let order = room.order else { return nil }
    /// The change's own fields, with the whole order in `orderState`.
    func change(_ type: StaticString, _ writer: inout JSONWriter, _ fields: (inout JSONWriter) -> Void) {
      writer.field("type", word: type)
      writer.actor(of: record, in: order)
      writer.key("data")
      writer.beginObject()
      fields(&writer)
      writer.key("orderState")
      writer.state(of: order, in: room.room, online: online)
      writer.endObject()
    }
    return JSONWriter.bytes(reservingCapacity: order.messageCapacity) { writer in
      writer.beginObject()
      switch record.event {
      case .participantJoined(let participant):
        writer.field("type", word: "participant_joined")
        writer.field("participantId", participant.id.value)
        writer.field("participantName", participant.name)
        writer.key("data")
        writer.beginObject()
        writer.stateFields(of: order, in: room.room, online: online)
        writer.phone(of: participant)
        writer.role(of: participant.id, in: order)
        writer.endObject()
      case .participantLeft(let participant, let name, _, _):
        writer.field("type", word: "participant_left")
        writer.field("participantId", participant.value)
        writer.field("participantName", name)
        writer.key("data")
        writer.state(of: order, in: room.room, online: online)
      case .itemAdded(let item, _):
        change("item_added", &writer) { writer in
          writer.key("item")
          writer.item(item, order.currency)
        }
      case .itemRemoved(let id), .itemLeftOut(let id):
        change("item_removed", &writer) { $0.field("itemId", id) }
      case .quantityUpdated(let id, let quantity):
        change("quantity_updated", &writer) { writer in
          writer.field("itemId", id)
          writer.field("quantity", quantity)
        }
      case .splitUpdated(let split, _, _):
        change("split_updated", &writer) { $0.field("splitType", word: split.word) }
      case .finalized:
        writer.field("type", word: "order_finalized")
        writer.actor(of: record, in: order)
        writer.key("data")
        writer.state(of: order, in: room.room, online: online)
      default:
        writer.field("type", word: "sync")
        writer.field("event", word: record.event.word)
        writer.key("data")
        writer.state(of: order, in: room.room, online: online)
        writer.position(of: record, history: history)
        return
      }
      writer.position(of: record)
    }
  }

  /// A change in dialect `delta`, without the order.
  ///
  /// Created from the journal's record alone, so a repetition has the same bytes as the original message.
  public static func delta(_ record: Recorded<OrderEvent>, currency: Currency) -> [UInt8] {
    JSONWriter.bytes(reservingCapacity: 512) { writer in
      writer.beginObject()
      writer.field("type", word: record.event.word)
      writer.field("participantId", record.participant?.value)
      writer.key("data")
      writer.beginObject()
      writer.changeFields(of: record.event, currency)
      writer.endObject()
      writer.position(of: record)
    }
  }
}

extension JSONWriter {
  /// The participant who did it. The name is missing if they have left since.
  fileprivate mutating func actor(of record: Recorded<OrderEvent>, in order: CollaborativeOrder) {
    guard let participant = record.participant else { return }
    field("participantId", participant.value)
    field("participantName", order.participant(participant)?.name)
  }

  /// The last fields of a change.
  ///
  /// - Parameter history: only for a `sync`.
  fileprivate mutating func position(of record: Recorded<OrderEvent>, history: String? = nil) {
    field("seq", record.sequence.number)
    field("history", history)
    field("opId", record.cause?.operation.value)
    field("timestamp", record.at.millis)
    endObject()
  }

  fileprivate mutating func changeFields(of event: OrderEvent, _ currency: Currency) {
    switch event {
    case .created(let creation):
      let currency = creation.currency
      field("circleId", creation.circle)
      field("tenantId", creation.tenant)
      field("initiatedBy", creation.owner.value)
      field("ownerId", creation.owner.value)
      field("currency", currency.code)
      key("limits")
      limits(creation.limits, currency)
      field("editing", creation.editing.rawValue)
      if let deadline = creation.deadline { field("deadline", deadline.millis) }
      if creation.missesKitchen { kitchenWarning() }
    case .participantJoined(let participant):
      key("participant")
      beginObject()
      field("id", participant.id.value)
      field("name", participant.name)
      phone(of: participant)
      field("ready", participant.isReady)
      field("joinedAt", participant.joinedAt.millis)
      endObject()
    case .participantLeft(let participant, let name, let reason, _):
      field("participantId", participant.value)
      field("participantName", name)
      field("reason", reason.rawValue)
    case .ownershipTransferred(let participant): field("participantId", participant.value)
    case .itemAdded(let item, let index):
      key("item")
      self.item(item, currency)
      field("index", index)
    case .itemRemoved(let id): field("itemId", id)
    case .itemLeftOut(let id):
      field("itemId", id)
      field("leftOut", true)
    case .quantityUpdated(let id, let quantity):
      field("itemId", id)
      field("quantity", quantity)
    case .itemUpdated(let item):
      key("item")
      self.item(item, currency)
    case .splitUpdated(let split, let payers, let excludesOnlookers):
      self.split(split, currency)
      self.payers(payers)
      if excludesOnlookers { field("excludesOnlookers", true) }
    case .readyChanged(let participant, let isReady):
      field("participantId", participant.value)
      field("ready", isReady)
    case .dietaryNoteSet(let participant, let note):
      field("participantId", participant.value)
      field("dietaryNote", note)
    case .locked, .unlocked, .cancelled, .unchanged: break
    case .expired(let expiry): field("reason", expiry.rawValue)
    case .finalized(let shares, _): self.shares(shares, currency)
    case .deadlineSet(let deadline):
      key("deadline")
      if let deadline { integer(deadline.millis) } else { null() }
    case .limitsSet(let limits, let editing):
      limitFields(limits, currency)
      field("editing", editing.rawValue)
    case .chargesSet(let charges): self.charges(charges, currency)
    case .fulfilmentSet(let fulfilment): self.fulfilment(fulfilment, currency)
    case .undone(let participant): field("participantId", participant.value)
    }
  }
}
