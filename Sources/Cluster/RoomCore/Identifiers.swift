/// The name of a room, unique in a deployment.
///
/// 1 to 128 bytes of `A-Z a-z 0-9 _ - . : ~`, which need no escapes in a URL. Clients choose the names.
public struct RoomID: Hashable, Sendable, Comparable, CustomStringConvertible {
  public let name: String

  /// - Returns: nil if `name` is empty, too long, or contains another character.
  public init?(_ name: String) {
    guard (1...128).contains(name.utf8.count), name.utf8.allSatisfy(Self.isAllowed) else { return nil }
    self.name = name
  }

  private static func isAllowed(_ byte: UInt8) -> Bool {
    switch byte {
    case UInt8(ascii: "A")...UInt8(ascii: "Z"), UInt8(ascii: "a")...UInt8(ascii: "z"),
      UInt8(ascii: "0")...UInt8(ascii: "9"):
      true
    case UInt8(ascii: "_"), UInt8(ascii: "-"), UInt8(ascii: "."), UInt8(ascii: ":"), UInt8(ascii: "~"): true
    default: false
    }
  }

  public static func < (left: RoomID, right: RoomID) -> Bool { left.name < right.name }
  public var description: String { name }
}

/// The id of a participant.
///
/// Clients may choose any well-formed id. Ids from the journal are not checked again. Ids are compared by their bytes, as
/// tokens' subjects are (RFC 7519, 2): Swift's strings take the Kelvin sign for a `K`.
public struct ParticipantID: Hashable, Sendable, Comparable, CustomStringConvertible {
  public let value: String
  /// Nearly all ids are ASCII, which can be written in only one way. Rules compare ids for every command, so this is stored.
  @usableFromInline let isKnownASCII: Bool

  public init(_ value: String) {
    self.value = value
    self.isKnownASCII = value.utf8Span.isKnownASCII
  }

  /// The rule of `isWellFormed`, for error messages.
  public static let form = "1 to \(maxBytes) bytes without control characters"
  private static let maxBytes = 200
  public var isWellFormed: Bool { value.isName(maxBytes: Self.maxBytes) }

  /// Stands for a client without a name. It is not well-formed.
  public static let anonymous = ParticipantID("")

  @inlinable public static func == (left: ParticipantID, right: ParticipantID) -> Bool {
    left.value == right.value && (left.isKnownASCII && right.isKnownASCII || haveSameBytes(left.value, right.value))
  }

  @usableFromInline @inline(never) static func haveSameBytes(_ left: String, _ right: String) -> Bool {
    left.utf8.elementsEqual(right.utf8)
  }

  public func hash(into hasher: inout Hasher) { hasher.combine(value) }

  public static func < (left: ParticipantID, right: ParticipantID) -> Bool {
    left.value == right.value ? left.value.utf8.lexicographicallyPrecedes(right.value.utf8) : left.value < right.value
  }

  public var description: String { value }
}

/// The id of a tenant. It is the first argument of whatever reads or changes a tenant's records.
public struct TenantID: Hashable, Sendable, Comparable, CustomStringConvertible, ExpressibleByStringLiteral {
  public let value: String

  public init(_ value: String) { self.value = value }
  public init(stringLiteral value: String) { self.value = value }

  public static func < (left: TenantID, right: TenantID) -> Bool { left.value < right.value }
  public var description: String { value }
}

/// The id of an operation: its sender, and a string that the sender never uses for another operation.
///
/// A retry has the same id, whichever connection, gateway or node it uses.
public struct OperationID: Hashable, Sendable, CustomStringConvertible {
  /// For ids that clients choose.
  public static var maxBytes: Int { 64 }
  public static let rule = "a string of 1 to \(maxBytes) bytes without control characters"

  public let participant: ParticipantID
  public let value: String

  public init(participant: ParticipantID, value: String) {
    self.participant = participant
    self.value = value
  }

  public var description: String { "\(participant)/\(value)" }
}

/// The position of an event in its room, from 1, without gaps. 0 is before the first event.
public struct SequenceNumber: Hashable, Sendable, Comparable, CustomStringConvertible {
  public let number: Int64

  public init(_ number: Int64) { self.number = number }

  public static let zero = SequenceNumber(0)
  public var next: SequenceNumber { advanced(by: 1) }

  /// Does not overflow, in case a damaged file contains a huge number.
  public func advanced(by count: Int) -> SequenceNumber {
    let (sum, overflow) = number.addingReportingOverflow(Int64(count))
    return SequenceNumber(overflow ? (count > 0 ? .max : .min) : sum)
  }

  public static func < (left: SequenceNumber, right: SequenceNumber) -> Bool { left.number < right.number }
  public var description: String { "\(number)" }
}

/// How often a slot has been claimed. The store refuses writes with an old epoch.
public struct Epoch: Hashable, Sendable, Comparable, CustomStringConvertible {
  public let number: Int64

  public init(_ number: Int64) { self.number = number }

  public static let zero = Epoch(0)
  public var next: Epoch { Epoch(number + 1) }

  public static func < (left: Epoch, right: Epoch) -> Bool { left.number < right.number }
  public var description: String { "\(number)" }
}

/// A share of all rooms. Nodes own whole slots.
public struct Slot: Hashable, Sendable, Comparable, CustomStringConvertible {
  public let number: Int

  /// The number of slots. It is stored when a store is created.
  public static let count = 1024

  public init(_ number: Int) {
    precondition((0..<Self.count).contains(number), "slot \(number) is outside 0..<\(Self.count)")
    self.number = number
  }

  /// The slot of a room: XXH64 of its name, modulo the number of slots.
  public init(of room: RoomID) { self.init(hashing: room.name) }

  /// The slot whose node does a tenant's background work.
  public init(ofTenant tenant: TenantID) { self.init(hashing: tenant.value) }

  private init(hashing name: String) {
    var hasher = StableHasher()
    hasher.combine(bytesOf: name)
    self.number = Int(hasher.finish() % UInt64(Self.count))
  }

  /// The index of the event loop that runs the slot's rooms and their sockets.
  public func lane(among count: Int) -> Int { number % count }

  public static let all = (0..<count).map { Slot($0) }

  public static func < (left: Slot, right: Slot) -> Bool { left.number < right.number }
  public var description: String { "\(number)" }
}

/// One run of a node's process. A restart gets a new id.
public struct NodeID: Hashable, Sendable, Comparable, CustomStringConvertible {
  public let name: String

  public init(_ name: String) { self.name = name }

  public static func < (left: NodeID, right: NodeID) -> Bool { left.name < right.name }
  public var description: String { name }
}

/// A request to own a slot.
public struct SlotClaim: Hashable, Sendable {
  public let slot: Slot
  /// The epoch that the slot must still have.
  public let expected: Epoch

  public init(slot: Slot, expected: Epoch) {
    self.slot = slot
    self.expected = expected
  }
}

/// The owner of a slot at an epoch; nil if it was released.
public struct SlotRecord: Hashable, Sendable {
  public let slot: Slot
  public let epoch: Epoch
  public let owner: NodeID?

  public init(slot: Slot, epoch: Epoch, owner: NodeID?) {
    self.slot = slot
    self.epoch = epoch
    self.owner = owner
  }
}

/// A time in milliseconds since 1970-01-01T00:00:00Z.
public struct Timestamp: Hashable, Sendable, Comparable, CustomStringConvertible {
  public let millis: Int64

  public init(millis: Int64) { self.millis = millis }

  /// Does not overflow.
  public func advanced(by duration: Duration) -> Timestamp {
    let span = duration.clampedMillis
    let (sum, overflow) = millis.addingReportingOverflow(span)
    return Timestamp(millis: overflow ? (span > 0 ? .max : .min) : sum)
  }

  public static func < (left: Timestamp, right: Timestamp) -> Bool { left.millis < right.millis }
  public var description: String { "\(millis)ms" }
}

extension Duration {
  /// In whole milliseconds, limited to the range of `Int64`.
  public var clampedMillis: Int64 { clamped(perSecond: 1000) }
  /// The same in nanoseconds.
  public var clampedNanoseconds: Int64 { clamped(perSecond: 1_000_000_000) }

  @inline(__always)
  private func clamped(perSecond units: Int64) -> Int64 {
    let (seconds, attoseconds) = components
    let (whole, overflow) = seconds.multipliedReportingOverflow(by: units)
    guard !overflow else { return seconds > 0 ? .max : .min }
    let (sum, sumOverflow) = whole.addingReportingOverflow(attoseconds / (1_000_000_000_000_000_000 / units))
    return sumOverflow ? (seconds > 0 ? .max : .min) : sum
  }
}

extension String {
  /// Whether it has 1 to `maxBytes` bytes and no control characters (C0, DEL, C1).
  public func isName(maxBytes: Int) -> Bool {
    guard (1...maxBytes).contains(utf8.count) else { return false }
    var copy = self
    return copy.withUTF8 { text in
      var previous: UInt8 = 0
      for byte in text {
        if byte < 0x20 || byte == 0x7F || (previous == 0xC2 && byte < 0xA0) { return false }
        previous = byte
      }
      return true
    }
  }
}
