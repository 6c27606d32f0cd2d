package import ArgumentParser
import Foundation
import NIOHTTP1
import RoomCore

package struct AdminQuarantine<Application: CommandApplication>: ParsableCommand {
  package static var configuration: CommandConfiguration {
    CommandConfiguration(
      commandName: "quarantine", abstract: "List, show, release and delete rooms that have crashed nodes.",
      discussion: """
        All of these need the admin token, and a process with the store.

        Example: \(Application.programName) admin quarantine list --admin-token-file admin.token
        """,
      subcommands: [ListQuarantine.self, ShowQuarantined.self, ReleaseQuarantined.self, DeleteQuarantined.self])
  }

  package init() {}
}

private let quarantinePath = "/v1/cluster/quarantine"

private struct QuarantinedRoom: ParsableArguments {
  @Argument(help: ArgumentHelp("The room's name.", valueName: "room"))
  var name: String

  var path: String { "\(quarantinePath)/\(name)" }

  func validate() throws {
    if RoomID(name) == nil { throw ValidationError("\(name) is not a room's name") }
  }
}

private struct ListQuarantine: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "list", abstract: "List the rooms that have crashed nodes, and the paused steps.")

  @OptionGroup var options: AdminOptions

  @Flag(help: "Print the server's answer as JSON.")
  var json = false

  func run() async throws {
    let client = try options.client()
    if json { return printEscaped([String(decoding: try await client.send(.GET, quarantinePath), as: UTF8.self)]) }
    printEscaped(try await client.send(.GET, quarantinePath, as: QuarantineList.self).lines)
  }
}

private struct ShowQuarantined: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "show", abstract: "Show a room's crashes and its stored data, without running its rules.")

  @OptionGroup var options: AdminOptions
  @OptionGroup var room: QuarantinedRoom

  @Flag(help: "Print the server's answer as JSON.")
  var json = false

  func run() async throws {
    let client = try options.client()
    if json { return printEscaped([String(decoding: try await client.send(.GET, room.path), as: UTF8.self)]) }
    printEscaped(try await client.send(.GET, room.path, as: QuarantineDetails.self).lines)
  }
}

private struct ReleaseQuarantined: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "release", abstract: "Forget a room's crashes, so that it is served again, or resume a paused step.",
    discussion: "Roll out corrected rules first. Otherwise the room crashes two nodes again.")

  @OptionGroup var options: AdminOptions

  @Argument(help: ArgumentHelp("The room's name.", valueName: "room"))
  var name: String?

  @Flag(help: "Release all rooms and steps, as after a version that has crashed on many.")
  var all = false

  @Option(help: "Resume a paused step, such as command:play. Its rooms stay quarantined.")
  var step: String?

  func run() async throws {
    // A step's name has the characters of a room's.
    let names = [name, step].compactMap(\.self)
    guard names.count == (all ? 0 : 1), names.allSatisfy({ RoomID($0) != nil }) else {
      throw ValidationError("give a room's name, --step with a name from the list, or --all")
    }
    let client = try options.client()
    if let step {
      try await client.send(.POST, "/v1/cluster/paused-steps/\(step)/release")
      return print("\(step) is released")
    }
    func release(_ room: String) async throws {
      try await client.send(.POST, "\(quarantinePath)/\(room)/release")
      print("\(room) is released")
    }
    if let name { return try await release(name) }
    let list = try await client.send(.GET, quarantinePath, as: QuarantineList.self)
    for room in list.rooms { try await release(room.room) }
    if list.total > list.rooms.count { print("There are more: run this again.") }
  }
}

private struct DeleteQuarantined: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "delete",
    abstract: "Delete a room that is set aside, with its events. Its name can then be used again.")

  @OptionGroup var options: AdminOptions
  @OptionGroup var room: QuarantinedRoom

  @Flag(help: "Do not ask.")
  var yes = false

  func run() async throws {
    let client = try options.client()
    if !yes {
      try writeOutput("Delete \(room.name) and its events for ever? [y/N] ".utf8)
      guard let reply = readLine() else {
        throw StartFailure(message: "nothing has changed: use --yes if nobody can reply")
      }
      guard ["y", "yes"].contains(reply.lowercased()) else { return print("Nothing has changed.") }
    }
    try await client.send(.DELETE, room.path)
    print("\(room.name) is deleted")
  }
}

/// Clients have written parts of the lines, and must not control the terminal. The escapes are JSON's, so JSON stays valid.
private func printEscaped(_ lines: [String]) {
  for line in lines {
    let parts = line.unicodeScalars.map { scalar in
      let isControl = [.control, .lineSeparator, .paragraphSeparator].contains(scalar.properties.generalCategory)
      return isControl || scalar.properties.isBidiControl ? String(format: "\\u%04x", scalar.value) : String(scalar)
    }
    print(parts.joined())
  }
}
