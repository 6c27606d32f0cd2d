import Foundation
import JSONText
import NIOCore
import NIOPosix
import RoomCore
public import StonepotRules
import Synchronization

/// One participant's connection to a room. It reconnects, and has each command applied once and in order.
///
///     let room = try Vote.connect(to: "wss://example.com/parties/vote/friday", as: "asha")
///     try await room.send(.vote(place: "dosa"))
///     for try await vote in room.states { print(vote.votes) }
///
/// It is closed by `close`, or when neither it nor one of its sequences or commands is in use.
public final class RoomClient<Command: Encodable & SendableMetatype, State: Decodable & Sendable>: Sendable {
  private let shell: NIOLoopBoundBox<ClientShell<State>?>
  private let participant: String
  private let options: ClientOptions
  private let commandCount = Atomic(0)

  /// Connects to a room whose rules the program does not have, such as an order. The server sends whole states.
  ///
  /// - Throws: a `Rejection` with the code `invalid_options`.
  public convenience init(url: String, participant: String, options: ClientOptions = ClientOptions()) throws {
    try self.init(url, participant, options, source: .fullState(mayBeOrder: true))
  }

  fileprivate init(_ url: String, _ participant: String, _ options: ClientOptions, source: StateSource<State>) throws {
    guard ParticipantID(participant).isWellFormed else {
      throw Rejection("invalid_options", "a participant must be a string of \(ParticipantID.form)")
    }
    let endpoint = try Endpoint(url, trustedRoots: options.trustedRoots)
    let loop = MultiThreadedEventLoopGroup.singleton.next()
    (shell, self.participant, self.options) = (.makeEmptyBox(eventLoop: loop), participant, options)
    loop.execute { [shell] in
      shell.value = ClientShell(on: loop, to: endpoint, as: participant, options, source)
      shell.value?.handle(.start)
    }
  }

  deinit { close() }

  /// Sends a command, now or when there is a connection, and returns the `seq` of its last event.
  ///
  /// - Throws: `OutcomeUnknown` if it may have been applied. After a `Rejection` or a `CancellationError` it was not,
  ///   and never will be.
  @discardableResult
  public func send(_ command: Command) async throws -> Int64 {
    try Task.checkCancellation()
    return try await enqueue(command)()
  }

  /// Like `send`, but returns at once. Commands are applied in the order of the calls.
  public func submit(_ command: Command) -> Task<Int64, any Error> { Task(operation: enqueue(command)) }

  /// - Returns: a function that waits for the outcome.
  private func enqueue(_ command: Command) -> @Sendable () async throws -> Int64 {
    let (id, promise) = (commandCount.add(1, ordering: .relaxed).newValue, shell.eventLoop.makePromise(of: Int64.self))
    do {
      let outgoing = try OutgoingCommand(command, by: participant, options: options)
      withShell { $0.submit(outgoing, id: id, promise: promise) }
    } catch {
      promise.fail(error)
    }
    return {
      try await withTaskCancellationHandler {
        try await promise.futureResult.get()
      } onCancel: {
        self.withShell { $0.handle(.cancel(id: id)) }
      }
    }
  }

  /// The latest state and then each new one; a slow reader skips to the newest. Each access makes a new sequence.
  ///
  /// It ends when the client is closed. It throws a `Rejection` if the client is refused or a state cannot be decoded.
  public var states: AsyncThrowingStream<State, any Error> {
    let (stream, reader) = AsyncThrowingStream.makeStream(of: State.self, bufferingPolicy: .bufferingNewest(1))
    let id = UUID()
    reader.onTermination = { _ in self.withShell { $0.stateReaders[id] = nil } }
    withShell {
      $0.stateReaders[id] = reader
      $0.update(reader, withState: true)
    }
    return stream
  }

  /// The latest state, or the first one when it arrives. It throws like `states`.
  public var state: State {
    get async throws {
      for try await state in states { return state }
      try Task.checkCancellation()
      throw Rejection("closed", "the client is closed")
    }
  }

  /// The current status and then each new one, up to a final one. Each access makes a new sequence.
  public var statuses: AsyncStream<ClientStatus> {
    let (stream, reader) = AsyncStream.makeStream(
      of: ClientStatus.self, bufferingPolicy: .bufferingNewest(Limits.maxUnreadStatuses))
    let id = UUID()
    reader.onTermination = { _ in self.withShell { $0.statusReaders[id] = nil } }
    withShell {
      $0.statusReaders[id] = reader
      $0.update(reader)
    }
    return stream
  }

  /// Commands without an outcome throw, with the code `closed`.
  public func close() { withShell { $0.handle(.close) } }

  private func withShell(_ body: @escaping @Sendable (ClientShell<State>) -> Void) {
    shell.eventLoop.execute { [shell] in shell.value.map(body) }
  }
}

extension Room where Command: Encodable & SendableMetatype {
  /// Connects to a room with these rules. With a token, `participant` must be its `sub`.
  ///
  /// - Throws: a `Rejection` with the code `invalid_options`.
  public static func connect(
    to url: String, as participant: String, options: ClientOptions = ClientOptions()
  ) throws -> RoomClient<Command, Self> {
    guard !(self is any RoomWithViews.Type) else {
      throw Rejection("invalid_options", "a client of \(self) gets its View, which must be Decodable and Sendable")
    }
    let events = StateSource<Self>.events { $0.evolve(try RoomJSON.decode(Event.self, from: $1)) }
    return try RoomClient(url, participant, options, source: options.fullState ? .fullState(mayBeOrder: false) : events)
  }
}

extension RoomWithViews where Command: Encodable & SendableMetatype, View: Decodable & Sendable {
  /// Connects to a room with these rules. The client's states are the participant's views.
  public static func connect(
    to url: String, as participant: String, options: ClientOptions = ClientOptions()
  ) throws -> RoomClient<Command, View> {
    try RoomClient(url, participant, options, source: .fullState(mayBeOrder: false))
  }
}
