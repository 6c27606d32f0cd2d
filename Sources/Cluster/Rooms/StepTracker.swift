public import RoomCore
public import Store
import Synchronization

/// Knows for which room, and why, a lane runs the rules. Another thread asks when the lane has crashed or hangs.
final class StepTracker<Logic: RoomLogic>: Sendable {
  private enum Step {
    case mail(Mailbox<Logic>.Mail, RoomID)
    case other(RoomCrash.Cause, RoomID)
  }

  private let state = Mutex<(count: UInt64, step: Step?)>((0, nil))

  /// Also ends the previous step. There must be no suspension until `end`.
  func begin(_ cause: RoomCrash.Cause, in room: RoomID) { state.withLock { $0 = ($0.count &+ 1, .other(cause, room)) } }

  func begin(handling mail: Mailbox<Logic>.Mail, in room: RoomID) {
    state.withLock { $0 = ($0.count &+ 1, .mail(mail, room)) }
  }

  func end() { state.withLock { $0.step = nil } }

  var running: RunningStep? {
    let (number, step) = state.withLock { $0 }
    switch step {
    case nil: return nil
    case .other(let cause, let room): return RunningStep(number: number, room: room, cause: cause) { nil }
    case .mail(let mail, let room):
      return RunningStep(number: number, room: room, cause: mail.crashCause) {
        mail.operation.map {
          RoomCrash.Command(operation: $0.id, fingerprint: $0.fingerprint, summary: $0.command.summary)
        }
      }
    }
  }
}

/// A call of a room's rules that has not returned.
public struct RunningStep: Sendable {
  /// Differs from that of the lane's other steps.
  public let number: UInt64
  public let room: RoomID
  public let cause: RoomCrash.Cause
  /// A function, because most steps end before anybody needs their fingerprint.
  fileprivate let command: @Sendable () -> RoomCrash.Command?

  public func crash(_ kind: RoomCrash.Kind, of node: NodeID, at time: Timestamp) -> RoomCrash {
    RoomCrash(room: room, node: node, at: time, kind: kind, cause: cause, command: command())
  }
}

extension Mailbox.Mail {
  fileprivate var crashCause: RoomCrash.Cause {
    switch self {
    case .request(.operation, _): .command
    case .ask(let question, _): question.operation == nil ? .reading : .command
    case .timer: .timer
    case .request(.open, _), .request(.close, _), .presence: .presence
    case .request, .read, .passivate, .settings, .stop, .depose: .reading
    }
  }

  fileprivate var operation: Operation<Logic.Command>? {
    switch self {
    case .request(.operation(let operation, _, _), _): operation
    case .ask(let question, _): question.operation
    default: nil
    }
  }
}
