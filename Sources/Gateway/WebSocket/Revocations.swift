import Link
import Ordering
import RoomCore
import Rooms
import Synchronization

/// Participants whose sessions a room has closed at this gateway.
///
/// Rooms decide which tokens open them, and do so after the upgrade. Many clients reconnect for ever if a connection is
/// accepted and then closed. So for these participants the gateway asks the room before the upgrade.
final class Revocations: Sendable {
  private struct Seat: Hashable {
    let participant: ParticipantID
    let room: RoomID
  }

  /// Forgetting costs each client one more attempt.
  private static let capacity = 10_000

  private let seats = Mutex<Set<Seat>>([])

  func note(_ participant: ParticipantID, in room: RoomID) {
    seats.withLock { seats in
      if seats.count >= Self.capacity { seats.removeAll() }
      seats.insert(Seat(participant: participant, room: room))
    }
  }

  func contains(_ participant: ParticipantID, in room: RoomID) -> Bool {
    seats.withLock { $0.contains(Seat(participant: participant, room: room)) }
  }
}

extension TokenIdentity {
  /// Whether the participant was removed after the token was issued.
  func wasRemoved(from order: CollaborativeOrder?) -> Bool { order?.refuses(participant, admittedAt: issuedAt) == true }

  /// - Throws: `removed`.
  func requireValid(in order: CollaborativeOrder?) throws(Problem) {
    if wasRemoved(from: order) { throw Problem(status: 403, .removed) }
  }

  /// - Throws: `removed`; `store_unavailable` if the room cannot be asked.
  func requireValid(in room: RoomID, over link: any RoomLink) async throws(Problem) {
    switch await link.ask(RoomQuestion(), of: room) {
    case .stands(_, let state): try requireValid(in: state.order)
    case .refused(let notice): throw Problem(status: 503, notice)
    case .unavailable: throw .unreadableRoom
    }
  }
}

extension Problem {
  static let unreadableRoom = Problem(status: 503, code: "store_unavailable", title: "The room cannot be read now")
}
