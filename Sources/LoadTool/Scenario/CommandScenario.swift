import Foundation

/// A load on a program that is built on `StonepotRooms`: each participant sends the same commands in turn, at a constant
/// rate. It is also the load of that program's drills.
package struct CommandScenario: LoadParameters {
  package struct Command: Codable, Sendable, Equatable {
    let type: String
    let data: JSONValue?
  }

  /// A room of the library replays at most so many events to a client.
  static let maxReplayedEvents = 128

  package var kind = "commands"
  /// The `name` of the program's rooms.
  package var name = ""
  /// Sent once in each room, by its first participant.
  package var setup: [Command] = []
  /// Sent once by each participant, after `setup`.
  package var join: [Command] = []
  package var commands: [Command] = []
  /// The codes of rejections that are no errors.
  package var expectedRejections: [String] = []
  /// A command with more events counts as a duplicate.
  package var maxEventsPerCommand = 1
  /// Whether participants see an event differently.
  package var hasViews = false
  package var rooms = 200
  package var participantsPerRoom = 5
  package var operationsPerSecond = 500.0
  package var measuredSeconds = 10.0
  package var roomPrefix: String

  package static var kinds: [String] { ["commands"] }
  package init(kind: String, roomPrefix: String) { self.roomPrefix = roomPrefix }

  package var mainLatency: LoadLatency { .response }

  package var complaint: String? {
    Self.first(
      of: name.wholeMatch(of: /[a-z0-9_-]{1,64}/) == nil ? "name must be that of the program's rooms" : nil,
      Self.check("the number of commands", commands.count, 1...1000),
      Self.check("the number of commands in setup and join", setup.count + join.count, 0...1000),
      Self.check("maxEventsPerCommand", maxEventsPerCommand, 1...32),
      Self.check("measuredSeconds", measuredSeconds, 0.1...3600), DrillScenario(self).complaint)
  }

  /// The same server, with the path of these rooms. A proxy's prefix stays.
  package func target(at target: LoadTarget) -> LoadTarget {
    var target = target
    target.path = target.path.replacing("/collaborative_order/", with: "/\(name)/")
    return target
  }

  func preparations(of client: Int) -> [Command] { client == 0 ? setup + join : join }

  /// The fields `type` and `data` of a client's operation.
  func fields(of number: Int, client: Int, participant: String) -> String {
    let first = preparations(of: client)
    let command = number < first.count ? first[number] : commands[(number - first.count) % commands.count]
    let data = (command.data ?? .object([:])).text(variables: ["$participant": participant, "$number": "\(number)"])
    return #""type":\#(JSONValue.string(command.type).text()),"data":\#(data)"#
  }
}
