import JSONText
import RoomCore
import Testing

@testable import StonepotRules

private struct Game: EchoingRoom {
  typealias Command = Int
  typealias Event = Int
  struct Player: Codable { var lives = 3 }

  var topic = "none"
  var big: UInt64 = 0
  var host = Player()
  var limit: Int? = 10
  var seats = ["north": Player(), "south": Player()]
  var queue = [Player()]
  func evolve(_ event: Int) {}
}

@Suite("Snapshots of an earlier version")
struct SnapshotDefaultsTests {
  private func read(_ room: String) throws -> Game {
    try JSONReader.read(Array(#"{"room":\#(room)}"#.utf8), CodableLogic<Game>.State.read).room
  }

  @Test("New properties get their defaults, and nothing that was removed comes back")
  func defaults() throws {
    let game = try read(#"{"big":18446744073709551615,"host":{},"seats":{"north":{}},"queue":[]}"#)
    #expect(game.topic == "none" && game.host.lives == 3 && game.big == .max)
    #expect(game.limit == nil && game.seats.mapValues(\.lives) == ["north": 3] && game.queue.isEmpty)
  }

  @Test(
    "Where a new room has no value, the error names the field and the remedy",
    arguments: [(#"{"queue":[{}]}"#, "queue.0.lives"), (#"{"seats":{"east":{}}}"#, "seats.east.lives")])
  func missing(room: String, path: String) {
    let reason = #expect(throws: JSONError.self) { try read(room) }?.reason ?? ""
    #expect(reason.hasPrefix("\(path) is missing") && reason.contains("optional"), "\(reason)")
  }

  @Test("A value of another type is not replaced")
  func mismatch() { #expect(throws: JSONError.self) { try read(#"{"topic":1}"#) } }
}
