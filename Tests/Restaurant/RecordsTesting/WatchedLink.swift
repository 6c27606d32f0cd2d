package import Link
package import RoomCore
package import Rooms
import Synchronization

/// A link to rooms in which tests can intervene.
package final class WatchedLink: RoomLink {
  private struct Watch {
    var refusal: RefusalNotice?
    var event: (@Sendable () async throws -> Void)?

    mutating func takeEvent() -> (@Sendable () async throws -> Void)? {
      defer { event = nil }
      return event
    }
  }

  private let link: any RoomLink
  private let watch = Mutex(Watch())

  package init(_ link: any RoomLink) { self.link = link }

  /// Sets the refusal that requests without a session get; nil for the room's own answer.
  package func refuse(with refusal: RefusalNotice?) { watch.withLock { $0.refusal = refusal } }

  /// Runs once, just before the next operation. For changes by another client at that moment.
  package func beforeNextOperation(_ event: @escaping @Sendable () async throws -> Void) {
    watch.withLock { $0.event = event }
  }

  package func ask(_ question: RoomQuestion<AnyCommand>, of room: RoomID) async -> RoomReply<AnyState> {
    let refusal = watch.withLock { $0.refusal }
    let event = question.operation == nil ? nil : watch.withLock { $0.takeEvent() }
    if let refusal { return .refused(refusal) }
    do {
      try await event?()
    } catch {
      return .refused(RefusalNotice(code: "test", message: "\(error)"))
    }
    return await link.ask(question, of: room)
  }

  package var movesRooms: Bool { link.movesRooms }

  package func open(_ opening: SessionOpening, in room: RoomID, from subscriber: any RoomSubscriber) -> Int? {
    link.open(opening, in: room, from: subscriber)
  }

  package func send(
    _ request: RoomRequest<AnyCommand>, to room: RoomID, from subscriber: any RoomSubscriber
  ) -> Admission {
    link.send(request, to: room, from: subscriber)
  }

  package func read(_ room: RoomID, for reader: ParticipantID?) async -> RoomReading {
    await link.read(room, for: reader)
  }

  package func canOpen(_ room: RoomID) -> Bool { link.canOpen(room) }
}
