package import ArgumentParser
package import RoomCore
package import Store

/// What one kind of room adds to the commands `admin` and `store`.
package protocol CommandApplication: ServerApplication {
  /// The rules with which rooms are replayed.
  associatedtype Logic: RoomLogic
  /// `store finalize`, which depends on who raises the feature level.
  associatedtype Finalize: ParsableCommand

  /// What servers append to `--cluster`.
  static var clusterSuffix: String { get }
  static var commandTexts: CommandTexts { get }

  /// - Returns: a function that gets the rows of one store in order, and returns what is wrong with each.
  static func makeRowCheck() -> @Sendable (StoredRow) -> String?
}

extension CommandApplication {
  package static var commandTexts: CommandTexts { CommandTexts() }
  package static func makeRowCheck() -> @Sendable (StoredRow) -> String? { { _ in nil } }

  // The commands of every program. The Helm chart and the manual rely on them.

  package static var serverCommands: [any ParsableCommand.Type] {
    [ServeCommand<Self>.self, ServerCommand<Self, NodeRole>.self, ServerCommand<Self, GatewayRole>.self]
  }

  package static var adminCommands: [any ParsableCommand.Type] {
    [
      AdminMembers<Self>.self, AdminSlots<Self>.self, AdminDrain<Self>.self, AdminMove<Self>.self,
      AdminQuarantine<Self>.self, AdminTokenKeys<Self>.self, AdminRoomToken<Self>.self,
    ]
  }

  package static var storeCommands: [any ParsableCommand.Type] {
    [
      ExportStore<Self>.self, ImportStore<Self>.self, CheckStore<Self>.self, MigrateStore<Self>.self,
      HoldStore<Self>.self, Finalize.self, BackUpStore<Self>.self, RestoreStore<Self>.self, NewHistory<Self>.self,
    ]
  }

  package static var adminDiscussion: String {
    """
    Asks one process of the cluster, at the address of its --listen. Changes need the admin token with which that \
    process was started: in --admin-token-file, STONEPOT_ADMIN_TOKEN_FILE, STONEPOT_ADMIN_TOKEN or the file of --config.

    Example: \(programName) admin members --url http://127.0.0.1:2001

    Exit codes: 0 done; 1 refused or timed out, the message says why; 64 wrong usage.
    """
  }
}

/// The parts of the commands' help and output that depend on the application.
package struct CommandTexts {
  package var checkScope = "Replays each room with this program's rules."
  // These three end an error.
  package var otherExport = ""
  package var howToStop = ""
  package var usualStore = ""
  package var restoredContent: (_ rooms: Int, _ rowsByTable: [String: Int]) -> String = { rooms, _ in "Rooms: \(rooms)"
  }
  package var restoreAdvice: (_ storePath: String) -> String? = { _ in nil }

  package init() {}
}
