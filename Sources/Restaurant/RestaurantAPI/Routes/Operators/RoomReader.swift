import JSONText
import Ordering
import RoomCore
import Rooms
import Store
import Wire

/// Reads rooms for operators. It asks the store alone, so that no room is loaded for it and any process can answer.
struct RoomReader: Sendable {
  private typealias Machine = RoomMachine<OrderLogic>

  let store: any RoomStore
  /// Replaying these could end the process. They count as damaged.
  let quarantined: Set<RoomID>
  /// The name of a slot's owner.
  let owner: @Sendable (Slot) -> String?

  private static let mostRooms = 20
  private static let mostEvents = 100

  /// Rooms whose names begin like this, sorted by name.
  func rooms(beginningWith prefix: String) async throws -> [UInt8] {
    let exact = RoomID(prefix)
    var found: [(room: RoomID, machine: Machine?)] = []
    if prefix.isEmpty || exact != nil {
      // A name is sorted directly before all longer ones that begin with it.
      let longer = try await store.rooms(after: exact, limit: Self.mostRooms).map(\.room)
      for room in [exact].compactMap(\.self) + longer where room.name.hasPrefix(prefix) {
        do {
          if let stored = try await store.load(room) { found.append((room, try replay(room, stored))) }
        } catch is RoomFault {
          found.append((room, nil))
        }
      }
    }
    return JSONWriter.object { writer in writer.objects("rooms", found) { write($1.room, $1.machine, to: &$0) } }
  }

  private func replay(_ room: RoomID, _ stored: StoredRoom) throws(RoomFault) -> Machine {
    guard !quarantined.contains(room) else { throw .unreadable(RoomCrash.notLoaded) }
    return try Machine(room: room, stored: stored)
  }

  /// - Parameter machine: nil if the room is damaged.
  private func write(_ room: RoomID, _ machine: Machine?, to writer: inout JSONWriter) {
    let slot = Slot(of: room)
    writer.field("room", room.name)
    writer.field("slot", slot.number)
    writer.field("owner", owner(slot))
    guard let machine else { return writer.field("status", "damaged") }
    writer.field("seq", machine.head.number)
    writer.field("updatedAt", machine.clock.millis)
    guard let order = machine.state.order else { return }
    writer.field("status", order.status.rawValue)
    writer.field("participants", order.participants.count)
    writer.field("items", order.items.count)
    writer.money("total", order.total, order.currency)
    writer.field("currency", order.currency.code)
  }

  /// A part of a room's journal.
  ///
  /// - Parameters:
  ///   - after: the position before the first event; nil for the last events.
  ///   - isPersonal: whether to add the events as clients get them, with names and dishes.
  /// - Returns: nil if there is no such room.
  func events(of room: RoomID, after: SequenceNumber?, isPersonal: Bool) async throws -> [UInt8]? {
    guard let stored = try await store.load(room) else { return nil }
    let machine = try replay(room, stored)
    let start = max(.zero, after ?? machine.head.advanced(by: -Self.mostEvents))
    let end = min(machine.head, start.advanced(by: Self.mostEvents))
    // Of a journal that no longer reaches back to there, what the snapshot does not cover is left in any case.
    let rows = try await store.journal(of: room, after: start, through: end) ?? stored.journal
    let records = try rows.flatMap { row -> [Recorded<OrderEvent>] in try JournalText.read(row.text, from: row.first) }
      .filter { $0.sequence > start && $0.sequence <= machine.head }.prefix(Self.mostEvents)
    return JSONWriter.object { writer in
      write(room, machine, to: &writer)
      guard let order = machine.state.order else { return writer.array("events", [Int]()) { _, _ in } }
      writer.objects("events", records) { writer, record in
        write(record, of: order, to: &writer)
        guard isPersonal else { return }
        writer.key("event")
        writer.verbatim(ServerMessage.delta(record, currency: order.currency))
      }
    }
  }

  private func write(_ record: Recorded<OrderEvent>, of order: CollaborativeOrder, to writer: inout JSONWriter) {
    writer.field("seq", record.sequence.number)
    writer.field("timestamp", record.at.millis)
    writer.field("type", word: record.event.word)
    if let index = order.participants.firstIndex(where: { $0.id == record.participant }) {
      writer.field("participant", index + 1)
    }
    if let quantity = record.event.quantity { writer.field("quantity", quantity) }
    if let amount = record.event.amount { writer.money("amount", amount, order.currency) }
  }
}

extension OrderEvent {
  fileprivate var quantity: Int? {
    switch self {
    case .itemAdded(let item, _), .itemUpdated(let item): item.quantity
    case .quantityUpdated(_, let quantity): quantity
    default: nil
    }
  }

  /// What an item costs now, or the whole order.
  fileprivate var amount: Money? {
    switch self {
    case .itemAdded(let item, _), .itemUpdated(let item): item.total
    case .finalized(let shares, _): shares.reduce(.zero) { $0 + $1.amount }
    default: nil
    }
  }
}
