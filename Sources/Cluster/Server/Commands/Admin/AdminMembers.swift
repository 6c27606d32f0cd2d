package import ArgumentParser
import JSONText
import NIOHTTP1
import RoomCore

package struct AdminMembers<Application: CommandApplication>: AsyncParsableCommand {
  package static var configuration: CommandConfiguration {
    CommandConfiguration(
      commandName: "members", abstract: "List the members of the cluster and their slots.",
      discussion: """
        HEARD is the time since the process last heard from a member, WROTE the time since that member last wrote to the \
        store. Normally both are a second or less.

        Example: \(Application.programName) admin members --url http://127.0.0.1:2001
        """)
  }

  @OptionGroup var options: AdminOptions

  @Flag(help: "Print the server's answer as JSON.")
  var json = false

  package init() {}

  package func run() async throws {
    let client = try options.client()
    if json { return print(String(decoding: try await client.send(.GET, "/v1/cluster"), as: UTF8.self)) }
    for line in try await client.send(.GET, "/v1/cluster", as: ClusterAnswer.self).lines { print(line) }
  }
}

package struct AdminSlots<Application: CommandApplication>: AsyncParsableCommand {
  package static var configuration: CommandConfiguration {
    CommandConfiguration(
      commandName: "slots", abstract: "List the slots with their owners and epochs.",
      discussion: "Example: \(Application.programName) admin slots --owner node-1 --url http://127.0.0.1:2001")
  }

  @OptionGroup var options: AdminOptions

  @Option(help: ArgumentHelp("Only this node's slots.", valueName: "name"))
  var owner: String?

  @Flag(help: "Print the server's answer as JSON, with all slots.")
  var json = false

  package init() {}

  package func run() async throws {
    let client = try options.client()
    if json { return print(String(decoding: try await client.send(.GET, "/v1/cluster/slots"), as: UTF8.self)) }
    for line in try await client.send(.GET, "/v1/cluster/slots", as: SlotsAnswer.self).lines(of: owner) { print(line) }
  }
}

package struct AdminDrain<Application: CommandApplication>: AsyncParsableCommand {
  package static var configuration: CommandConfiguration {
    CommandConfiguration(
      commandName: "drain", abstract: "Make the process hand off all its slots and continue without any.",
      discussion: """
        It still serves its clients, with rooms on other nodes. It claims slots again after --undo or a restart.

        Example: \(Application.programName) admin drain --url http://127.0.0.1:2001 --admin-token-file admin.token
        """)
  }

  @OptionGroup var options: AdminOptions

  @Flag(help: "End the drain.")
  var undo = false

  @Option(help: ArgumentHelp("The timeout.", valueName: "seconds"))
  var patience = 60

  package init() {}

  package func run() async throws {
    let client = try options.client()
    if undo {
      try await client.send(.DELETE, "/v1/cluster/drain")
      let answer = try await client.send(.GET, "/v1/cluster", as: ClusterAnswer.self)
      return print("\(answer.ownName) takes slots again")
    }
    try await client.send(.POST, "/v1/cluster/drain")
    try await wait(seconds: patience) {
      let answer = try await client.send(.GET, "/v1/cluster", as: ClusterAnswer.self)
      let slots = answer.own?.slots ?? 0
      if slots > 0 { return "\(answer.ownName) still owns \(slots) slots" }
      print("\(answer.ownName) owns no slots")
      return nil
    }
  }
}

package struct AdminMove<Application: CommandApplication>: AsyncParsableCommand {
  package static var configuration: CommandConfiguration {
    CommandConfiguration(
      commandName: "move", abstract: "Move a slot to another node.",
      discussion: """
        The node keeps it until another node joins, leaves or drains. Then the slot returns to its usual place.

        Example: \(Application.programName) admin move --slot 17 --to node-2 --url http://127.0.0.1:2001
        Example: \(Application.programName) admin move --room dinner --to node-2
        """)
  }

  @OptionGroup var options: AdminOptions

  @Option(help: ArgumentHelp("The slot's number, 0 to \(Slot.count - 1).", valueName: "n"))
  var slot: Int?

  @Option(help: ArgumentHelp("The name of a room in the slot.", valueName: "name"))
  var room: String?

  @Option(help: ArgumentHelp("The node's name.", valueName: "name"))
  var to: String

  @Option(help: ArgumentHelp("The timeout.", valueName: "seconds"))
  var patience = 10

  package init() {}

  package func validate() throws { _ = try number() }

  private func number() throws -> Int {
    switch (slot, room) {
    case (let slot?, nil):
      guard (0..<Slot.count).contains(slot) else { throw ValidationError("slots are 0 to \(Slot.count - 1)") }
      return slot
    case (nil, let room?):
      guard let id = RoomID(room) else { throw ValidationError("\(room) is not a room's name") }
      return Slot(of: id).number
    default: throw ValidationError("give either --slot or --room")
    }
  }

  package func run() async throws {
    let client = try options.client()
    let number = try number()
    let body = JSONWriter.object { body in
      body.field("slot", number)
      body.field("to", to)
    }
    try await client.send(.POST, "/v1/cluster/move", body: body)
    try await wait(seconds: patience) {
      let slots = try await client.send(.GET, "/v1/cluster/slots", as: SlotsAnswer.self).slots
      let slot = slots.first { $0.slot == number }
      guard let slot, slot.name == to else {
        return "slot \(number) is still \(slot?.name.map { "\($0)'s" } ?? "nobody's")"
      }
      print("slot \(number) is \(to)'s, at epoch \(slot.epoch)")
      return nil
    }
  }
}

/// Repeats a check until it succeeds.
///
/// - Parameter missing: returns what is still missing; nil when done.
private func wait(seconds: Int, for missing: () async throws -> String?) async throws {
  let clock = ContinuousClock()
  let deadline = clock.now + .seconds(seconds)
  while let reason = try await missing() {
    guard clock.now < deadline else { throw StartFailure(message: "\(reason), after \(seconds) s") }
    try await clock.sleep(for: .milliseconds(100))
  }
}
