import ArgumentParser
import Ordering
import RoomCore
import Rooms
import Server
import Store

struct VerifyRooms: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "verify", abstract: "Check an SQLite file and print each error. Changes nothing.",
    discussion: """
      Example: stonepot rooms verify --store sqlite:data/stonepot.sqlite

      Exit codes: 0 nothing is wrong; 1 there are findings; 2 the file cannot be opened or read; 64 wrong usage.
      """)

  @OptionGroup var storeOptions: StoreOption

  @Argument(help: "The room's name (default: all rooms).")
  var room: String?

  func run() async throws {
    try await endWithFindings {
      var findings = 0
      try await storeOptions.locate().withStore { store in
        guard let store = store as? SQLiteStore else {
          throw StartFailure(message: "only a store in a file can be verified")
        }
        var verification = StoreVerification<OrderLogic>(store) { print($0) }
        try await verification.run(only: try room.map(roomID), skipping: store.roomsNotToLoad(at: WallClock().now()))
        print(verification.summary)
        findings = verification.findings
      }
      return findings
    }
  }
}
