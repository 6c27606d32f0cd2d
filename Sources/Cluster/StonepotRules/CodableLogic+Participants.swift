import Foundation
package import RoomCore

extension CodableLogic {
  package static var watchesParticipants: Bool { true }

  package static func refusal(of participant: ParticipantID?, in state: State, at moment: Moment) -> RefusalNotice? {
    do {
      try state.room.checkAccess(context: CommandContext(participant, at: moment))
      return nil
    } catch {
      return refusal(thrownByRules: error, at: moment)
    }
  }

  package static func presenceEvents(_ state: State, online: Set<ParticipantID>, at moment: Moment) -> [Event] {
    let events = state.room.presenceChanged(online: Set(online.map(\.nameForRules)), now: moment.now.date)
    if events.isEmpty { return [] }
    do {
      // Clients who have filled a room must still be able to leave it.
      return try encode(events, after: state, maxBytes: 2 * RoomJSON.maxBytes, at: moment)
    } catch {
      return [Event(error: error.message)]
    }
  }

  /// Only a `Rejection` is meant for the client. Another error may quote the state.
  static func refusal(thrownByRules error: any Error, at moment: Moment) -> RefusalNotice {
    if let rejection = error as? StonepotRules.Rejection {
      return RefusalNotice(code: rejection.code, message: rejection.message)
    }
    RulesLog.warnSometimes(
      "the rules have thrown an error that is no Rejection: \(error)", about: Rules.self, at: moment)
    return RefusalNotice(
      code: "rejected", message: "the room's rules have thrown an error; the server's log says which")
  }
}

extension CommandContext {
  init(_ participant: ParticipantID?, at moment: Moment) {
    self.init(participant: participant?.nameForRules ?? "", now: moment.now.date, room: moment.room?.name ?? "")
  }
}

extension ParticipantID {
  /// The id as a `String` that equals no other participant's.
  ///
  /// Strings are equal if their normal form (NFC) is. So an id in another form is followed by its bytes in hexadecimal,
  /// after a control character, which no id has.
  var nameForRules: String {
    var text = value.utf8Span
    if text.checkForNFC(quickCheck: false) { return value }
    return value + "\u{1F}" + value.utf8.map { String($0, radix: 16) }.joined()
  }
}
