import RoomCore
import Store

/// What a room must not do, because it has crashed nodes there or in other rooms.
final class Restrictions: Sendable {
  let status: QuarantineStatus?
  private let pauses: [PausedStep]

  /// Nil if the room may do anything.
  init?(status: QuarantineStatus?, pauses: [PausedStep]) {
    guard status != nil || !pauses.isEmpty else { return nil }
    (self.status, self.pauses) = (status, pauses)
  }

  /// The arguments are only computed as far as a pause needs them.
  func isPaused(
    _ cause: RoomStep.Cause, for scope: @autoclosure () -> RoomStep.Scope, type: @autoclosure () -> String? = nil
  ) -> Bool {
    if status?.pausedForSpectators.contains(cause) == true, scope().isSpectator { return true }
    if cause == .history, status?.skipsHistory == true { return true }
    return pauses.contains { pause in
      pause.cause == cause && pause.scope.includes(scope())
        && (pause.type == nil || pause.type == RoomStep(cause, type: type()).type)
    }
  }

  var concernViewers: Bool {
    status?.viewers.isEmpty == false || pauses.contains { $0.cause == .access || $0.cause == .view }
  }

  /// Why the rules must not be asked about a participant's access; nil if they may be.
  func refusal<Logic>(of participant: ParticipantID?, in machine: RoomMachine<Logic>) -> RefusalNotice? {
    if status?.viewers.contains(participant ?? .anonymous) == true { return .viewQuarantined }
    return isPaused(.access, for: machine.scope(of: participant)) ? .stepPaused : nil
  }
}
