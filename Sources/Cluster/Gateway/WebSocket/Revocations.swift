package import RoomCore
import Synchronization

/// Participants whose sessions a room has closed at this gateway.
///
/// Rooms decide which tokens open them, and do so after the upgrade. Many clients reconnect for ever if a connection is
/// accepted and then closed. So for these participants the gateway asks the room before the upgrade.
package final class Revocations: Sendable {
  private struct Seat: Hashable {
    let participant: ParticipantID?
    let room: RoomID
  }

  /// Forgetting costs each client one more attempt.
  private static let capacity = 10_000

  private let seats = Mutex<Set<Seat>>([])

  func note(_ participant: ParticipantID?, in room: RoomID) {
    seats.withLock { seats in
      if seats.count >= Self.capacity { seats.removeAll() }
      seats.insert(Seat(participant: participant, room: room))
    }
  }

  package func contains(_ participant: ParticipantID?, in room: RoomID) -> Bool {
    seats.withLock { $0.contains(Seat(participant: participant, room: room)) }
  }
}
