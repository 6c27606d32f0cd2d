import Logging
public import RoomCore

/// The rooms of this process, for code that does not know their kind.
///
/// Whatever can load a room is a requirement. So a concrete type that conforms gets the rooms' generic code specialized
/// for its logic; see `docs/decisions/optimization.md`.
public protocol HostedRooms: Sendable {
  associatedtype Encoder: RoomEncoder where Encoder.Logic.Command: PeerCommand

  var registry: RoomRegistry<Encoder> { get }

  func send(_ request: RoomRequest<AnyCommand>, to room: RoomID, from subscriber: any RoomSubscriber) -> Admission
  func ask(
    _ question: RoomQuestion<AnyCommand>, of room: RoomID, answer: @escaping @Sendable (RoomReply<AnyState>) -> Void)
  func read(_ room: RoomID, for reader: ParticipantID?, answer: @escaping @Sendable (RoomReading) -> Void)
  func runHousekeeping(clock: ContinuousClock) async

  /// What whoever asks a room gets of its state. By default all of it.
  static func replyState(_ state: Encoder.Logic.State) -> AnyState
}

extension HostedRooms {
  @inlinable
  public func send(_ request: RoomRequest<AnyCommand>, to room: RoomID, from subscriber: any RoomSubscriber)
    -> Admission
  {
    let decoded: RoomRequest<Encoder.Logic.Command>
    switch request {
    case .operation(let operation, let session, let opId):
      do {
        let command = try operation.command.decode(as: Encoder.Logic.Command.self)
        decoded = .operation(operation.with(command: command), session: session, opId: opId)
      } catch {
        logUndecodable(error, in: room)
        return .undecodable
      }
    case .open(let opening): decoded = .open(opening)
    case .relay(let text, let participant, let session): decoded = .relay(text, by: participant, session: session)
    case .resync(let session): decoded = .resync(session)
    case .close(let session): decoded = .close(session)
    }
    return registry.send(decoded, to: room, from: subscriber)
  }

  @inlinable
  public static func replyState(_ state: Encoder.Logic.State) -> AnyState { .value(state) }

  @usableFromInline
  func logUndecodable(_ error: any Error, in room: RoomID) {
    registry.logger.error("a command cannot be decoded", metadata: ["room": "\(room)", "error": "\(error)"])
  }

  @inlinable
  public func ask(
    _ question: RoomQuestion<AnyCommand>, of room: RoomID, answer: @escaping @Sendable (RoomReply<AnyState>) -> Void
  ) {
    let operation: Operation<Encoder.Logic.Command>?
    do {
      operation = try question.operation.map { $0.with(command: try $0.command.decode(as: Encoder.Logic.Command.self)) }
    } catch {
      let message = "the room's node cannot decode the command: \(error)"
      return answer(
        .refused(RefusalNotice(code: RefusalNotice.storeUnavailable.code, message: message, isRetryable: true)))
    }
    let decoded = RoomQuestion(operation, reader: question.reader, address: question.address)
    registry.ask(decoded, of: room) { answer($0.map(Self.replyState)) }
  }

  @inlinable
  public func read(_ room: RoomID, for reader: ParticipantID?, answer: @escaping @Sendable (RoomReading) -> Void) {
    registry.read(room, for: reader, answer: answer)
  }

  @inlinable
  public func runHousekeeping(clock: ContinuousClock) async { await registry.runHousekeeping(clock: clock) }

  public func ask(_ question: RoomQuestion<AnyCommand>, of room: RoomID) async -> RoomReply<AnyState> {
    await withUnsafeContinuation { continuation in ask(question, of: room) { continuation.resume(returning: $0) } }
  }

  public func read(_ room: RoomID, for reader: ParticipantID?) async -> RoomReading {
    await withUnsafeContinuation { continuation in read(room, for: reader) { continuation.resume(returning: $0) } }
  }

  public var history: String { registry.history }
  public var servedSlots: [Slot: Epoch] { registry.ownership.owned }
  public var warmCount: Int { registry.warmCount }
  public var busyCount: Int { registry.busyCount }
  public func runningStep(onLane lane: Int) -> RunningStep? { registry.runningStep(onLane: lane) }
  public func serves(_ room: RoomID) -> Bool { registry.serves(room) }
  public func canOpen(_ room: RoomID) -> Bool { registry.canOpen(room) }
  public func gain(_ claimed: [Slot: Epoch]) { registry.gain(claimed) }
  public func depose(_ slot: Slot, _ epoch: Epoch) { registry.depose(slot, epoch) }
  public func handOff(_ slots: Set<Slot>) async -> HandedOff { await registry.handOff(slots) }
  public func historyChanged(to history: String) { registry.beginAnew(with: Encoder(history: history)) }
  public func stop() async { await registry.stop() }
}
