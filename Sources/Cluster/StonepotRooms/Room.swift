public import Foundation

/// The state and the rules of one kind of room. With `@main` it is a server with the commands `serve`, `node` and
/// `gateway`.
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
/// once. Every client of a room sees its whole state and all events.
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

  /// Whether the room may be deleted after `--room-retention`.
  var hasEnded: Bool { get }
}

extension Room {
  public var deadline: Date? { nil }
  public func deadlinePassed() -> [Event] { [] }
  public var hasEnded: Bool { false }
}

/// Who has sent a command, and when. A test of the rules makes its own:
///
///     try Counter().decide(.add(amount: 2), context: CommandContext(participant: "a", now: .now))
public struct CommandContext: Sendable {
  /// The token's `sub`; with `--auth open`, what the client says.
  public let participant: String
  /// Never before the room's last event.
  public let now: Date

  public init(participant: String, now: Date) { (self.participant, self.now) = (participant, now) }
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
