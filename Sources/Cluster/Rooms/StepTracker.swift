public import RoomCore
public import Store
import Synchronization

/// Knows for which room, and why, a lane runs the rules. Another thread asks when the lane has crashed or hangs.
final class StepTracker<Logic: RoomLogic>: Sendable {
  private enum Work {
    /// With all sessions, because looking up its own would cost each operation more.
    case operation(Mailbox<Logic>.Mail, RoomID, TenantID?, [SessionNumber: SessionTable.Entry])
    case other(RoomStep, RoomID)
  }

  /// A part of the current step that is blamed instead of it. Indirect, because few steps have one.
  private indirect enum Part {
    case viewer(RoomStep.Cause, ParticipantID, RoomMachine<Logic>)
    case replay(Logic.Event, RoomStep.Scope)
  }

  private struct State {
    var count: UInt64 = 0
    var work: Work?
    var part: Part?
    /// Whether `running` has seen this part before.
    var isPartSeen = false
  }

  private let state = Mutex(State())

  /// Also ends the previous step. There must be no suspension until `end`.
  func begin(_ step: RoomStep, in room: RoomID) { begin(.other(step, room)) }

  func begin(operation mail: Mailbox<Logic>.Mail, in room: RoomID, of tenant: TenantID?, among sessions: SessionTable) {
    begin(.operation(mail, room, tenant, sessions.entries))
  }

  private func begin(_ work: Work) { state.withLock { ($0.count, $0.work) = ($0.count &+ 1, work) } }

  func end() { state.withLock { $0.work = nil } }

  /// Runs rules that concern one participant's access or view.
  func run<Value>(
    _ cause: RoomStep.Cause, of viewer: ParticipantID?, in machine: RoomMachine<Logic>, _ body: () -> Value
  ) -> Value {
    run(.viewer(cause, viewer ?? .anonymous, machine), body)
  }

  func replay(_ event: Logic.Event, for scope: RoomStep.Scope, _ body: () -> Void) { run(.replay(event, scope), body) }

  private func run<Value>(_ part: Part, _ body: () -> Value) -> Value {
    state.withLock { ($0.part, $0.isPartSeen) = (part, false) }
    defer { state.withLock { $0.part = nil } }
    return body()
  }

  var running: RunningStep? {
    let state = state.withLock { state in
      defer { state.isPartSeen = true }
      return state
    }
    let (room, operation): (RoomID, Operation<Logic.Command>?)
    let whole: @Sendable () -> RoomStep
    switch state.work {
    case nil: return nil
    case .other(let step, let id): (room, operation, whole) = (id, nil, { step })
    case .operation(let mail, let id, let tenant, let sessions):
      (room, operation) = (id, mail.operation)
      whole = {
        let scope = RoomStep.Scope(
          participant: mail.operation?.id.participant, network: mail.network(among: sessions), tenant: tenant)
        return RoomStep(.command, type: mail.operation?.command.typeName, for: scope)
      }
    }
    return RunningStep(number: state.count, room: room) { kind in
      var step = whole()
      // A step may be slow although each of its parts is fast.
      switch kind == .trap || state.isPartSeen ? state.part : nil {
      // If the view of a command's own sender crashes, then it is the command that has to be refused.
      case .viewer(let cause, let viewer, let machine) where viewer != operation?.id.participant:
        return (RoomStep(cause, for: machine.scope(of: viewer)), nil)
      case .replay(let event, let scope): step = RoomStep(step.cause, type: Logic.typeName(of: event), for: scope)
      case .viewer, nil: break
      }
      return (
        step,
        operation.map { RoomCrash.Command(operation: $0.id, fingerprint: $0.fingerprint, summary: $0.command.summary) }
      )
    }
  }
}

/// A call of a room's rules that has not returned.
public struct RunningStep: Sendable {
  /// Differs from that of the lane's other steps.
  public let number: UInt64
  public let room: RoomID
  /// A function, because most steps end before anybody needs to know.
  fileprivate let describe: @Sendable (RoomCrash.Kind) -> (step: RoomStep, command: RoomCrash.Command?)

  public func crash(_ kind: RoomCrash.Kind, of node: NodeID, build: String, at time: Timestamp) -> RoomCrash {
    let (step, command) = describe(kind)
    return RoomCrash(room: room, node: node, at: time, kind: kind, step: step, command: command, build: build)
  }
}

extension RoomMachine {
  /// For the steps that have no sender of their own.
  var scope: RoomStep.Scope {
    RoomStep.Scope(firstSender: senders?.first, lastSender: senders?.last, tenant: Logic.tenant(of: state))
  }

  func scope(of viewer: ParticipantID?) -> RoomStep.Scope {
    var scope = scope
    (scope.participant, scope.isSpectator) = (viewer ?? .anonymous, isSpectator(viewer ?? .anonymous))
    return scope
  }

  func step(_ cause: RoomStep.Cause) -> RoomStep { RoomStep(cause, for: scope) }
}

extension Mailbox.Mail {
  /// What the rules do for it, if it is no operation.
  var cause: RoomStep.Cause {
    switch self {
    case .timer: .timer
    case .request(.close, _), .presence: .presence
    case .request, .ask, .read, .passivate, .settings, .wake, .stop, .depose: .reading
    }
  }

  func network(among sessions: [SessionNumber: SessionTable.Entry]) -> String? {
    switch self {
    case .request(let request, _): sessions[request.session]?.network
    case .ask(let question, _): question.address.map(RoomStep.network)
    default: nil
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
