import Gateway
import Link
import Ordering
import Orders
import RoomCore
import Rooms

extension TokenIdentity {
  /// Whether the participant was removed after the token was issued.
  func wasRemoved(from order: CollaborativeOrder?) -> Bool { order?.refuses(participant, admittedAt: issuedAt) == true }

  /// - Throws: `removed`.
  func requireValid(in order: CollaborativeOrder?) throws(Problem) {
    if wasRemoved(from: order) { throw Problem(status: 403, .removed) }
  }

  /// - Throws: `removed`, `room_quarantined`; `store_unavailable` if the room cannot be asked.
  func requireValid(in room: RoomID, over link: any RoomLink) async throws(Problem) {
    switch await link.askOrder(RoomQuestion(), of: room) {
    case .stands(_, let state): try requireValid(in: state.order)
    case .refused(let notice): throw notice.isRetryable ? Problem(status: 503, notice) : Problem(refusedByRoom: notice)
    case .unavailable: throw .unreadableRoom
    }
  }

  /// The command with this identity; nil if it is for another tenant.
  func admit(_ command: OrderCommand) -> OrderCommand? {
    guard case .join(var join) = command else { return command }
    if let tenant {
      guard join.tenant == nil || join.tenant == tenant else { return nil }
      join.tenant = tenant
    } else {
      join.authority = .room
    }
    return .join(join)
  }
}
