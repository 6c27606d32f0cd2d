import Foundation
package import RoomCore

extension CodableLogic {
  package static var watchesParticipants: Bool { true }

  package static func refusal(of participant: ParticipantID?, in state: State, at moment: Moment) -> RefusalNotice? {
    do {
      try state.room.checkAccess(context: CommandContext(participant, at: moment))
      return nil
    } catch {
      return RefusalNotice(thrownByRules: error)
    }
  }

  package static func presenceEvents(_ state: State, online: Set<ParticipantID>, at moment: Moment) -> [Event] {
    let events = state.room.presenceChanged(online: Set(online.map(\.value)), now: moment.now.date)
    if events.isEmpty { return [] }
    do {
      // Clients who have filled a room must still be able to leave it.
      return try encode(events, after: state, maxBytes: 2 * RoomJSON.maxBytes, at: moment)
    } catch {
      return [Event(error: error.message)]
    }
  }
}

extension CommandContext {
  init(_ participant: ParticipantID?, at moment: Moment) {
    self.init(participant: participant?.value ?? "", now: moment.now.date, room: moment.room?.name ?? "")
  }
}

extension RefusalNotice {
  init(thrownByRules error: any Error) {
    let rejection = error as? Rejection ?? Rejection("rejected", "\(error)")
    self.init(code: rejection.code, message: rejection.message)
  }
}
