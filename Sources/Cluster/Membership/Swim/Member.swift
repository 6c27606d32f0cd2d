public import RoomCore

/// The address at which a process listens for peers.
public struct PeerAddress: Hashable, Sendable, Comparable, CustomStringConvertible {
  public let host: String
  public let port: Int

  public init(host: String, port: Int) {
    self.host = host
    self.port = port
  }

  public static func < (left: PeerAddress, right: PeerAddress) -> Bool {
    (left.host, left.port) < (right.host, right.port)
  }

  public var description: String { host.contains(":") ? "[\(host)]:\(port)" : "\(host):\(port)" }
}

/// One run of a process in the cluster, as it describes itself.
public struct Member: Hashable, Sendable {
  public enum Kind: Hashable, Sendable {
    /// Owns slots in proportion to its weight. A draining node has weight 0.
    case node(weight: Int)
    case gateway
  }

  /// New at each start of the process.
  public let node: NodeID
  /// The same at each start. Of two members with one name the older is dead.
  public let name: String
  public let address: PeerAddress
  public var kind: Kind
  /// The supported versions of the peer protocol.
  public let protocols: ClosedRange<Int>

  /// This limit lets scores be compared in 64 bits.
  public static let maxWeight = 65_535

  public init(node: NodeID, name: String, address: PeerAddress, kind: Kind, protocols: ClosedRange<Int> = 1...1) {
    if case .node(let weight) = kind {
      precondition((0...Self.maxWeight).contains(weight), "weight \(weight) is outside 0...\(Self.maxWeight)")
    }
    self.node = node
    self.name = name
    self.address = address
    self.kind = kind
    self.protocols = protocols
  }

  public var weight: Int {
    if case .node(let weight) = kind { weight } else { 0 }
  }

  public var isNode: Bool { kind != .gateway }
}

/// A member's status. Of two statements with the same incarnation the later case wins.
public enum MemberStatus: UInt8, Sendable, Comparable, CaseIterable {
  case alive
  /// It missed a probe, and may still refute that it is dead.
  case suspect
  case dead
  /// It left in order.
  case left

  public static func < (left: MemberStatus, right: MemberStatus) -> Bool { left.rawValue < right.rawValue }

  public var isLive: Bool { self == .alive || self == .suspect }
}

/// A statement about a member, as members exchange them.
///
/// `merged` takes the higher incarnation, then the worse status, then the union of the accusers. So members that
/// receive the same statements agree, whatever the order.
/// Source: SWIM §4.2, with the order of `dead` and later incarnations from hashicorp/memberlist: a member that is said
/// to be dead may refute it.
public struct MemberRecord: Hashable, Sendable {
  public var member: Member
  public var status: MemberStatus
  /// Only the member itself raises it, to refute a statement. It starts with the wall clock in milliseconds, so that a
  /// later run of the same name has a higher one.
  public var incarnation: UInt64
  /// The members that suspect it, in order, at most `maxAccusers`. Empty unless its status is suspect.
  public private(set) var accusers: [NodeID]

  public static let maxAccusers = 8

  public init(member: Member, status: MemberStatus, incarnation: UInt64, accusers: [NodeID] = []) {
    self.member = member
    self.status = status
    self.incarnation = incarnation
    self.accusers = status == .suspect ? Array(Set(accusers).sorted().prefix(Self.maxAccusers)) : []
  }

  public var node: NodeID { member.node }

  /// Whether it replaces `other`, a statement about the same member.
  public func overrides(_ other: MemberRecord) -> Bool {
    (incarnation, status.rawValue) > (other.incarnation, other.status.rawValue)
  }

  /// The combination of both statements.
  public func merged(with other: MemberRecord) -> MemberRecord {
    precondition(node == other.node, "\(node) and \(other.node) are not one member")
    if overrides(other) { return self }
    if other.overrides(self) { return other }
    return MemberRecord(
      member: member, status: status, incarnation: incarnation, accusers: accusers + other.accusers)
  }

  /// Whether it describes an earlier run of the same name.
  public func isOlderLife(than other: MemberRecord) -> Bool {
    member.name == other.member.name && node != other.node
      && (incarnation, node) < (other.incarnation, other.node)
  }
}
