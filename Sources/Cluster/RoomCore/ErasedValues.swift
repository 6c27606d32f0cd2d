public import JSONText

/// A command that a gateway can send to a room in another process. It must arrive with the same fingerprint.
public protocol PeerCommand: RoomCommand {
  var bytes: [UInt8] { get }
  init(bytes: ArraySlice<UInt8>) throws(BinaryError)
}

/// A command of any kind of room, as sessions and links carry it. It is only encoded if it leaves the process.
public enum AnyCommand: RoomCommand, Equatable {
  case value(any PeerCommand)
  case encoded([UInt8])

  public var bytes: [UInt8] {
    switch self {
    case .value(let command): command.bytes
    case .encoded(let bytes): bytes
    }
  }

  public var sizeBytes: Int { if case .value(let command) = self { command.sizeBytes } else { bytes.count } }

  /// Rooms use that of the decoded command instead.
  public func fingerprint(into hasher: inout StableHasher) { bytes.withUnsafeBytes { hasher.combine($0) } }

  public func decode<Command: PeerCommand>(as _: Command.Type) throws(BinaryError) -> Command {
    if case .value(let command as Command) = self { return command }
    return try Command(bytes: bytes[...])
  }

  public static func == (left: Self, right: Self) -> Bool { left.bytes == right.bytes }
}

/// The same for a room's state.
public enum AnyState: Sendable, Equatable {
  case value(any Storable)
  case encoded([UInt8])

  public var bytes: [UInt8] {
    switch self {
    case .value(let state):
      var writer = JSONWriter(reservingCapacity: 1024)
      state.write(to: &writer)
      return writer.bytes
    case .encoded(let bytes): return bytes
    }
  }

  public func decode<State: Storable>(as _: State.Type) throws(JSONError) -> State {
    if case .value(let state as State) = self { return state }
    return try JSONReader.read(bytes) { reader throws(JSONError) in try State.read(from: &reader) }
  }

  public static func == (left: Self, right: Self) -> Bool { left.bytes == right.bytes }
}
