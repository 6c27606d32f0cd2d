package import RoomCore
package import Rooms

/// How a gateway reaches a room, wherever the room is.
package protocol RoomLink: Sendable {
  /// Whether rooms can move to other owners. If so, sessions keep operations until they are settled, and send them
  /// again when they open at the next owner.
  var movesRooms: Bool { get }

  /// Opens a session in its room.
  ///
  /// - Returns: the number of the room's owner, as counted by this link; nil if no owner is known now. Then the
  ///   subscriber gets `.rehoming` with the next owner's number later, and the session opens again.
  func open(_ opening: SessionOpening, in room: RoomID, from subscriber: any RoomSubscriber) -> Int?

  /// Sends a request to its room. The requests of one session arrive in order. The room's answers go to the subscriber.
  func send(_ request: RoomRequest<AnyCommand>, to room: RoomID, from subscriber: any RoomSubscriber) -> Admission

  /// Asks a room from outside of a session, for example over HTTP. If the room moves meanwhile, its next owner is
  /// asked.
  func ask(_ question: RoomQuestion<AnyCommand>, of room: RoomID) async -> RoomReply<AnyState>

  /// Reads the room's state once, as a participant or a client without a name sees it.
  func read(_ room: RoomID, for reader: ParticipantID?) async -> RoomReading

  /// Whether a session could open in the room now, as far as is known. Asked before an upgrade: a client that is
  /// refused there waits before it retries, one that is accepted and closed reconnects at once.
  func canOpen(_ room: RoomID) -> Bool
}

/// The link to rooms in this process.
package struct LocalLink: RoomLink {
  private let registry: any HostedRooms

  package init(to registry: any HostedRooms) { self.registry = registry }

  package var movesRooms: Bool { false }

  package func open(_ opening: SessionOpening, in room: RoomID, from subscriber: any RoomSubscriber) -> Int? {
    _ = registry.send(.open(opening.valid(in: registry.history)), to: room, from: subscriber)
    return 1
  }

  package func send(
    _ request: RoomRequest<AnyCommand>, to room: RoomID, from subscriber: any RoomSubscriber
  ) -> Admission {
    registry.send(request, to: room, from: subscriber)
  }

  package func ask(_ question: RoomQuestion<AnyCommand>, of room: RoomID) async -> RoomReply<AnyState> {
    await registry.ask(question, of: room)
  }

  package func read(_ room: RoomID, for reader: ParticipantID?) async -> RoomReading {
    await registry.read(room, for: reader)
  }

  package func canOpen(_ room: RoomID) -> Bool { registry.canOpen(room) }
}
