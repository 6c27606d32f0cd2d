package import JSONText
public import RoomCore

/// A room's rules have ended a node, or keep it from working.
public struct RoomCrash: Sendable, Equatable {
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
  public let step: RoomStep
  public let command: Command?
  /// The build of the program whose circuit breaker counts this crash; nil if none does.
  public var build: String?

  public init(
    room: RoomID, node: NodeID, at: Timestamp, kind: Kind, step: RoomStep, command: Command? = nil, build: String? = nil
  ) {
    (self.room, self.node, self.at, self.kind) = (room, node, at, kind)
    (self.step, self.command, self.build) = (step, command, build)
  }

  public var cause: RoomStep.Cause { step.cause }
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
    self.init(room: room, node: NodeID(names[1]), at: Timestamp(millis: 0), kind: .trap, step: RoomStep(.command))
  }

  package func writeFields(to writer: inout JSONWriter) {
    writer.field("room", room.name)
    writer.field("node", node.name)
    writer.field("at", at.millis)
    writer.field("kind", kind.rawValue)
    writer.field("cause", cause.rawValue)
    writer.field("type", step.type)
    writer.field("participantId", command?.operation.participant ?? step.scope.participant)
    if step.scope.isSpectator { writer.field("isSpectator", true) }
    writer.field("network", step.scope.network)
    writer.field("firstSender", step.scope.firstSender)
    writer.field("lastSender", step.scope.lastSender)
    writer.field("tenantId", step.scope.tenant)
    writer.field("build", build)
    guard let command else { return }
    writer.field("opId", command.operation.value)
    writer.key("fingerprint")
    writer.hexadecimal(command.fingerprint)
    writer.field("command", command.summary)
  }

  /// A later release's kind or cause counts like a known one.
  static func read(from reader: inout JSONReader) throws(JSONError) -> RoomCrash {
    try reader.storedObject { object throws(JSONError) in
      guard let room = RoomID(try object.required("room") as String) else { throw object.failure("room is no name") }
      let scope = try RoomStep.Scope(
        participant: object.optional("participantId"), isSpectator: object.optional("isSpectator") ?? false,
        network: object.optional("network"), firstSender: object.optional("firstSender"),
        lastSender: object.optional("lastSender"), tenant: object.optional("tenantId"))
      let step = try RoomStep(
        RoomStep.Cause(rawValue: object.required("cause")) ?? .loading, type: object.optional("type"), for: scope)
      var command: Command?
      if let fingerprint = (try object.optional("fingerprint") as String?).flatMap({ UInt64($0, radix: 16) }) {
        guard let sender = scope.participant else { throw object.missing("participantId") }
        command = try Command(
          operation: OperationID(participant: sender, value: object.required("opId")),
          fingerprint: fingerprint, summary: object.required("command"))
      }
      return try RoomCrash(
        room: room, node: NodeID(object.required("node") as String), at: object.required("at"),
        kind: Kind(rawValue: object.required("kind")) ?? .trap, step: step, command: command,
        build: object.optional("build"))
    }
  }
}
