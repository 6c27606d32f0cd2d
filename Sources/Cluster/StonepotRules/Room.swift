public import Foundation

/// The state and the rules of one kind of room. With `@main` it is a server, with the commands to operate it.
///
///     @main
///     struct Counter: Room {
///       static let name = "counter"
///       enum Command: Decodable { case add(amount: Int) }
///       enum Event: Codable { case added(amount: Int) }
///       var total = 0
///
///       func decide(_ command: Command, context: CommandContext) throws -> [Event] {
///         guard case .add(let amount) = command, (1...100).contains(amount) else {
///           throw Rejection("invalid_amount", "amount must be from 1 to 100")
///         }
///         return [.added(amount: amount)]
///       }
///
///       mutating func evolve(_ event: Event) {
///         if case .added(let amount) = event { total += amount }
///       }
///     }
///
/// The type must be a value, and its methods must not block, read a clock or have side effects: they may run more than
/// once. Every client sees the whole state and all events, unless the type is a `RoomWithViews`.
public protocol Room: Codable, Sendable {
  /// An enum. The message `{"type": "add", "data": {"amount": 2}}` is the case `add(amount: 2)`.
  associatedtype Command: Decodable
  /// What is stored. Later versions of the program must be able to decode it.
  associatedtype Event: Codable, Sendable

  /// Rooms are at `/parties/{name}/{room}`. A store belongs to the name that it was created with.
  static var name: String { get }

  /// The state of a new room.
  init()

  /// The events that a command causes.
  ///
  /// - Throws: a `Rejection` for the sender. Then nothing changes.
  func decide(_ command: Command, context: CommandContext) throws -> [Event]

  /// Applies an event, when it was decided and whenever the room is loaded.
  mutating func evolve(_ event: Event)

  /// When `deadlinePassed` is called, even if no client is connected. It is called again if the value changes.
  var deadline: Date? { get }

  func deadlinePassed() -> [Event]

  /// Whether `deadlinePassed` is also called again if its events leave the same `deadline`, as two reminders for one time do.
  static var repeatsDeadline: Bool { get }

  /// Whether the room may be deleted after `--room-retention`.
  var hasEnded: Bool { get }

  /// Checks who may connect, read and send commands. After each change it is asked about everybody who is connected.
  ///
  /// - Throws: a `Rejection`, which refuses or removes the participant.
  func checkAccess(context: CommandContext) throws

  /// The events when somebody has joined or left. It is also called after a restart, so compare `online` with the state.
  func presenceChanged(online: Set<String>, now: Date) -> [Event]

  /// The types of messages that clients may send to each other without storing them, such as `typing`.
  static var signalTypes: [String] { get }

  /// Whether an event is sent to the URL of `--webhook`.
  static func isSentToWebhook(_ event: Event) -> Bool

  // Do not implement the rest. These show which of the members above a type has; see Room+Defaults.swift.
  associatedtype _AccessContext: _RoomParameter = Never
  associatedtype _PresenceTime: _RoomParameter = Never
  @_disfavoredOverload func checkAccess(context: _AccessContext) throws
  @_disfavoredOverload func presenceChanged(online: Set<String>, now: _PresenceTime) -> [Event]

  // Nothing matches these, so the compiler warns of a member that resembles them in the extension with the conformance.
  @_disfavoredOverload func checkAccess(_: _WriteTheLabelContext) throws
  // The name `view` would hide a global function, and `_view` would resemble `review`.
  // swift-format-ignore: AlwaysUseLowerCamelCase
  func view_(for: _ConformToRoomWithViews)
}

/// A room with secrets. Its clients get only what these methods return, over WebSocket and HTTP.
///
///     func view(for participant: String) -> [Card] { hands[participant] ?? [] }
public protocol RoomWithViews: Room {
  associatedtype View: Encodable

  /// What a participant gets instead of the state. The name is empty for a client that has none.
  func view(for participant: String) -> View

  /// What a participant gets instead of an event. Nil, the default, hides the event and its sender.
  static func view(of event: Event, for participant: String) -> Event?
}

/// Who has sent a command, when, and to which room. A test of the rules makes its own:
///
///     try Counter().decide(.add(amount: 2), context: CommandContext(participant: "a", now: .now))
public struct CommandContext: Sendable {
  /// The token's `sub`; with `--auth open`, what the client says. In `checkAccess` it is empty if the client says nothing.
  public let participant: String
  /// Never before the room's last event.
  public let now: Date
  /// The room's id, as in its URL.
  public let room: String

  public init(participant: String, now: Date, room: String) {
    (self.participant, self.now, self.room) = (participant, now, room)
  }

  public init(participant: String, now: Date) { self.init(participant: participant, now: now, room: "") }
}

/// Why a command is refused. Only its sender is told.
///
///     throw Rejection("vote_closed", "the vote has ended")
public struct Rejection: Error, Equatable {
  /// For programs.
  public let code: String
  /// For people.
  public let message: String

  public init(_ code: String, _ message: String) { (self.code, self.message) = (code, message) }
}
