import RoomCore
import Store

/// What a room must not do, because it has crashed nodes there or in other rooms.
final class Restrictions: Sendable {
  let status: QuarantineStatus?
  let pauses: [PausedStep]

  /// Nil if the room may do anything.
  init?(status: QuarantineStatus?, pauses: [PausedStep]) {
    guard status?.isOnlySuspected == false || !pauses.isEmpty else { return nil }
    (self.status, self.pauses) = (status, pauses)
  }

  /// - Parameter step: only computed if a step of that cause is paused.
  func isPaused(_ cause: RoomStep.Cause, _ step: @autoclosure () -> RoomStep) -> Bool {
    guard pauses.contains(where: { $0.cause == cause }) else { return false }
    let step = step()
    return pauses.contains { $0.applies(to: step) }
  }

  var concernViews: Bool { status?.viewers.isEmpty == false || pauses.contains { $0.cause == .view } }

  /// Why the rules must not be asked about a participant's access or view; nil if they may be.
  func refusal<Logic>(ofView participant: ParticipantID?, in machine: RoomMachine<Logic>) -> RefusalNotice? {
    guard concernViews else { return nil }
    let step = machine.step(viewedBy: participant ?? .anonymous)
    if status?.refuses(step) == true { return .viewQuarantined }
    return isPaused(.view, step) ? .stepPaused : nil
  }
}
