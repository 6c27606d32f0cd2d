import Foundation
package import RoomCore

extension CodableLogic {
  /// With `repeatsDeadline`: after this many events the next call waits for the timer's next tick, a second later.
  private static var eventsPerTick: Int { 32 }
  /// How often one deadline is repeated. It stops rules that change their state for ever.
  static var maxRepeats: Int { 1000 }

  package static func timerDue(_ state: State) -> Timestamp? {
    state.firedDeadline == nil ? state.room.deadline.map(Timestamp.init) : nil
  }

  package static func timerEvents(_ state: State, context: Void, at moment: Moment) -> [Event] {
    var (state, events) = (state, [Event]())
    while let due = timerDue(state), due <= moment.now, events.count < (Rules.repeatsDeadline ? eventsPerTick : 1) {
      events += fire(due, in: &state, at: moment)
    }
    return events
  }

  private static func fire(_ due: Timestamp, in state: inout State, at moment: Moment) -> [Event] {
    let before = state
    var events: [Event]
    do {
      // Clients who have filled a room must not keep it from ending.
      events = try encode(state.room.deadlinePassed(), after: state, maxBytes: 2 * RoomJSON.maxBytes, at: moment)
    } catch {
      events = [Event(error: error.message)]
    }
    for event in events { state.apply(event) }
    let stays = state.room.deadline.map(Timestamp.init) == due
    let count = before.repeats?.deadline == due ? before.repeats?.count ?? 0 : 0
    var mark = Event(firedDeadline: due)
    if stays, Rules.repeatsDeadline, count < maxRepeats,
      state.sizeBytes != before.sizeBytes || state.json != before.json
    {
      mark = Event(repeats: (due, count + 1))
    } else if stays, !state.room.hasEnded || events[0].error != nil {
      let remedy = Rules.repeatsDeadline ? "Its events must move it" : "Move it in evolve, or set repeatsDeadline"
      let reason = events[0].error ?? "deadlinePassed has left it unchanged. \(remedy)"
      RulesLog.warnSometimes("\(Rules.self).deadline will not fire again: \(reason)", about: Rules.self, at: moment)
    }
    state.apply(mark)
    (events[events.count - 1].firedDeadline, events[events.count - 1].repeats) = (mark.firedDeadline, mark.repeats)
    return events
  }
}
