package import RoomCore
package import Rooms

/// The rooms of one node, in this process or over a connection.
///
/// If the connection is lost, calls have no effect; the link is notified separately.
package protocol RoomNode: AnyObject, Sendable {
  /// The history of the store behind the rooms; nil if unknown.
  var history: String? { get }

  /// Sends a request. If the node does not serve the room, the subscriber is told that the room has ended there.
  func send(_ request: RoomRequest<AnyCommand>, to room: RoomID, from subscriber: any RoomSubscriber) -> Admission

  /// Asks a room from outside of a session; nil if the node does not serve it or the connection is lost. Then the
  /// operation may have been applied.
  func ask(_ question: RoomQuestion<AnyCommand>, of room: RoomID) async -> RoomReply<AnyState>?

  /// Reads the room's state once; nil if the node does not serve it or the connection is lost.
  func read(_ room: RoomID, for reader: ParticipantID?) async -> RoomReading?

  func canOpen(_ room: RoomID) -> Bool
}

package final class LocalNode: RoomNode {
  private let registry: any HostedRooms

  package init(_ registry: any HostedRooms) { self.registry = registry }

  package var history: String? { registry.history }

  package func send(
    _ request: RoomRequest<AnyCommand>, to room: RoomID, from subscriber: any RoomSubscriber
  ) -> Admission {
    registry.send(request, to: room, from: subscriber)
  }

  package func ask(_ question: RoomQuestion<AnyCommand>, of room: RoomID) async -> RoomReply<AnyState>? {
    registry.serves(room) ? await registry.ask(question, of: room) : nil
  }

  package func read(_ room: RoomID, for reader: ParticipantID?) async -> RoomReading? {
    registry.serves(room) ? await registry.read(room, for: reader) : nil
  }

  package func canOpen(_ room: RoomID) -> Bool { registry.canOpen(room) }
}

/// Finds the node that serves a room, as far as this process knows.
package protocol RoomRouting: Sendable {
  /// The room's owner; nil if there is none or it is unknown.
  func node(for room: RoomID) -> (any RoomNode)?

  /// The room is not where `node(for:)` said.
  func reportWrongOwner(of room: RoomID)
}

/// Schedules a link's retries.
package protocol LinkScheduler: Sendable {
  /// Runs `body` later, never inside this call, and one at a time.
  func run(after delay: Duration, _ body: @escaping @Sendable () -> Void)
}
