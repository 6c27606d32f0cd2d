import Ordering
import RoomCore
import Rooms
import Wire

/// Orders with a bug: one dish traps its node.
struct TrappingRooms: HostedRooms {
  static let poison = "Poison"

  let registry: RoomRegistry<TrappingEncoder>
}

struct TrappingEncoder: RoomEncoder {
  typealias Logic = OrderLogic

  private let orders: OrderEncoder
  /// Ends the virtual process. The rest of its turn runs, but has no effect.
  var trap: @Sendable () -> Void = {}

  init(history: String) { orders = OrderEncoder(history: history) }

  var history: String { orders.history }

  func announcement(
    of record: Recorded<OrderEvent>, state: OrderRoom, online: Set<ParticipantID>, in dialect: Dialect
  ) -> [UInt8]? {
    if case .itemAdded(let item, _) = record.event, item.dishName == TrappingRooms.poison { trap() }
    return orders.announcement(of: record, state: state, online: online, in: dialect)
  }

  func sync(
    state: OrderRoom, head: SequenceNumber, online: Set<ParticipantID>, in dialect: Dialect, now: Timestamp,
    hostAbsence: HostAbsence?
  ) -> [UInt8]? {
    orders.sync(state: state, head: head, online: online, in: dialect, now: now, hostAbsence: hostAbsence)
  }

  func asksForState(_ command: OrderCommand) -> Bool { orders.asksForState(command) }
}
