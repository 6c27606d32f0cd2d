package import JSONText
public import RoomCore

/// A room's rules have ended a node, or keep it from working.
public struct RoomCrash: Sendable, Equatable {
  /// What the room was doing. The words are stored.
  public enum Cause: String, Sendable {
    case command, timer, loading, presence, reading, snapshot
  }

  /// How the node has failed. The words are stored.
  public enum Kind: String, Sendable {
    /// A fatal error, such as an overflow.
    case trap
    /// A step has exceeded `--turn-timeout`.
    case timeout
    /// A step is slow, and may still end.
    case stall
  }

  public struct Command: Sendable, Equatable {
    public let operation: OperationID
    /// The same for equal commands, whatever their ids and senders are.
    public let fingerprint: UInt64
    public let summary: String

    public init(operation: OperationID, fingerprint: UInt64, summary: String) {
      (self.operation, self.fingerprint, self.summary) = (operation, fingerprint, summary)
    }
  }

  public let room: RoomID
  public let node: NodeID
  public let at: Timestamp
  public let kind: Kind
  public let cause: Cause
  public let command: Command?

  public init(room: RoomID, node: NodeID, at: Timestamp, kind: Kind, cause: Cause, command: Command?) {
    (self.room, self.node, self.at, self.kind, self.cause, self.command) = (room, node, at, kind, cause, command)
  }
}

/// What a room's crashes lead to.
public enum QuarantineStatus: Sendable, Equatable {
  /// One crash, which may have been chance.
  case suspected
  /// The command with this fingerprint is refused. The room serves all others.
  case command(UInt64)
  /// The room is not loaded. Its data stays.
  case room

  /// A stall only counts for so long: its node may have been killed for another reason.
  private static let stallRetention = Duration.seconds(60)
  /// Three stalls in this time count for good: the room itself may exhaust the memory before its timeout.
  private static let recurrenceWindow = Duration.seconds(600)

  /// - Returns: nil if none of the room's crashes counts.
  public init?(_ crashes: [RoomCrash], now: Timestamp) {
    let stalls = crashes.filter { $0.kind == .stall }.sorted { $0.at < $1.at }
    let isRecurring = zip(stalls, stalls.dropFirst(2)).contains { $1.at < $0.at.advanced(by: Self.recurrenceWindow) }
    let counted = crashes.filter { crash in
      crash.kind != .stall || isRecurring || now < crash.at.advanced(by: Self.stallRetention)
    }
    guard let first = counted.first else { return nil }
    if counted.count == 1 {
      self = .suspected
    } else if let command = first.command, counted.allSatisfy({ $0.command?.fingerprint == command.fingerprint }) {
      self = .command(command.fingerprint)
    } else {
      self = .room
    }
  }
}

/// Keeps crashes for the next owner of their room. There is at most one for each room and run of a node.
public protocol CrashStore: Sendable {
  /// Oldest first.
  func crashes() async throws -> [RoomCrash]
  func save(_ crash: RoomCrash) async throws
  /// - Parameter node: nil for those of all nodes, which releases the room.
  func deleteCrashes(of room: RoomID, on node: NodeID?) async throws
}

/// Crashes are rows of `meta`. A table would need a schema version that earlier releases refuse.
extension RecordStore {
  public func crashes() async throws -> [RoomCrash] {
    let rows = try await readWithOneStatement {
      try $0.run("SELECT key, value FROM meta WHERE key LIKE '\(CopiedSchema.crashPrefix)%'")
        .map { try (key: $0.value(at: 0) as String, text: $0.value(at: 1) as String) }
    }
    return rows.compactMap { key, text in
      do { return try JSONReader.read(Array(text.utf8), RoomCrash.read) } catch { return RoomCrash(damagedRow: key) }
    }.sorted { $0.at < $1.at }
  }

  public func save(_ crash: RoomCrash) async throws {
    let text = String(decoding: JSONWriter.object(crash.writeFields), as: UTF8.self)
    _ = try await writeWithOneStatement {
      try $0.run(
        "INSERT INTO meta (key, value) VALUES ($1, $2) ON CONFLICT (key) DO UPDATE SET value = excluded.value",
        keyPrefix(of: crash.room) + crash.node.name, text)
    }
  }

  public func deleteCrashes(of room: RoomID, on node: NodeID?) async throws {
    let prefix = keyPrefix(of: room)
    _ = try await writeWithOneStatement {
      if let node { return try $0.run("DELETE FROM meta WHERE key = $1", prefix + node.name) }
      // `LIKE` would take a room's `_` for a wildcard.
      return try $0.run("DELETE FROM meta WHERE substr(key, 1, length($1)) = $1", prefix)
    }
  }
}

/// A crash's key ends with its node.
private func keyPrefix(of room: RoomID) -> String { "\(CopiedSchema.crashPrefix)\(room) " }

extension RoomCrash {
  /// It counts as one crash of the room in its key, so that operators see it and can release it. `store check` names the row.
  fileprivate init?(damagedRow key: String) {
    let names = key.dropFirst(CopiedSchema.crashPrefix.count).split(separator: " ", maxSplits: 1).map(String.init)
    guard names.count == 2, let room = RoomID(names[0]) else { return nil }
    self.init(room: room, node: NodeID(names[1]), at: Timestamp(millis: 0), kind: .trap, cause: .command, command: nil)
  }

  package func writeFields(to writer: inout JSONWriter) {
    writer.field("room", room.name)
    writer.field("node", node.name)
    writer.field("at", at.millis)
    writer.field("kind", kind.rawValue)
    writer.field("cause", cause.rawValue)
    guard let command else { return }
    writer.field("participantId", command.operation.participant.value)
    writer.field("opId", command.operation.value)
    writer.key("fingerprint")
    writer.hexadecimal(command.fingerprint)
    writer.field("command", command.summary)
  }

  /// A later release's kind or cause counts like a known one.
  static func read(from reader: inout JSONReader) throws(JSONError) -> RoomCrash {
    try reader.storedObject { object throws(JSONError) in
      guard let room = RoomID(try object.required("room") as String) else { throw object.failure("room is no name") }
      var command: Command?
      if let fingerprint = (try object.optional("fingerprint") as String?).flatMap({ UInt64($0, radix: 16) }) {
        command = try Command(
          operation: OperationID(participant: object.required("participantId"), value: object.required("opId")),
          fingerprint: fingerprint, summary: object.required("command"))
      }
      return try RoomCrash(
        room: room, node: NodeID(object.required("node") as String), at: object.required("at"),
        kind: Kind(rawValue: object.required("kind")) ?? .trap,
        cause: Cause(rawValue: object.required("cause")) ?? .loading, command: command)
    }
  }
}
