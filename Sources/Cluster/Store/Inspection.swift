public import RoomCore

/// A room as stored, without any checks.
public struct InspectedRoom: Sendable {
  public let name: String
  public let slot: Int64
  /// The slot's present epoch; nil if there is no such slot.
  public let slotEpoch: Epoch?
  public let snapshot: Snapshot?
  public let timer: Timer?

  public struct Snapshot: Sendable {
    public let sequence: SequenceNumber
    public let text: [UInt8]
  }

  public struct Timer: Sendable {
    public let due: Timestamp
    public let slot: Int64
  }
}

/// A journal row as stored, without any checks.
public struct InspectedRow: Sendable {
  public let first: SequenceNumber
  public let count: Int64
  public let slot: Int64
  public let epoch: Epoch
  public let at: Timestamp
  public let text: [UInt8]

  public var last: SequenceNumber { first.advanced(by: Int(clamping: count)).advanced(by: -1) }
}

/// Looks at one room.
public protocol RoomInspector: Sendable {
  init(_ room: InspectedRoom)
  /// Called for each row in order.
  mutating func visit(_ row: InspectedRow)
}
