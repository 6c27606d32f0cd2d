package import Membership
package import RoomCore
package import Rooms

/// A message between two processes of a cluster.
///
/// The process that opened the connection is the dialer. Requests go from dialer to acceptor, answers the other way,
/// and everything else both ways. `docs/internals/peer-protocol.md` describes the encoding.
package enum PeerFrame: Sendable, Equatable {
  /// Identifies the sender. The first frame of both sides.
  case hello(PeerHello)
  /// Proves that its sender knows the secret.
  case authenticate(mac: [UInt8])
  /// The handshake has failed; the connection closes.
  case refused(PeerRefusal)

  /// Gossip between members, with its own encoding.
  case gossip([UInt8])
  /// Asks for a `pong` with the same number.
  case ping(UInt64)
  case pong(UInt64)
  /// The last frame of a sender that closes the connection in order.
  case goodbye(reason: String)
  /// An operator moves a slot. The slot's owner tells all nodes and hands it off, the named node claims it, and the
  /// others leave it alone for a while.
  case move(Slot, to: NodeID)
  /// An operator wants the receiver to hand off all its slots and to claim none, or ends that.
  case drain(Bool)
  /// The store has something new for a tenant.
  case news(TenantNews)
  /// Stops or resumes a tenant's events on this connection.
  case subscription(TenantID, isWanted: Bool)
  /// Asks a node to write its heartbeat and to read all, and perhaps the slots. The response repeats the time.
  case heartbeatRequest(at: MonotonicTime, wantsSlots: Bool = false)
  case heartbeatResponse(HeartbeatResponse)
  /// The sender's settings that must agree with the receiver's.
  case settings([SharedSetting])
  /// Part of a connection that leads through a third process. The dialer chooses the number.
  case tunnel(number: UInt64, TunnelMessage)

  /// From a session at the dialer to a room at the acceptor. Sessions are numbered per connection.
  ///
  /// - Parameter ordinal: counts the session's operations, from 1.
  case request(room: RoomID, RoomRequest<AnyCommand>, ordinal: UInt64 = 0)
  /// A question from outside of a session, answered by a `reply` with the same number.
  case ask(number: UInt64, room: RoomID, RoomQuestion<AnyCommand>)
  /// Asks for a room's state once, answered by a `reading` with the same number.
  case read(number: UInt64, room: RoomID, reader: ParticipantID? = nil)

  case output(room: RoomID, RoomOutput)
  /// An operation was refused because too many are waiting.
  case full(room: RoomID, session: SessionNumber, ordinal: UInt64)
  case reading(number: UInt64, AtOwner<RoomReading>)
  case reply(number: UInt64, AtOwner<RoomReply<AnyState>>)
  /// The acceptor does not serve the room. It names the owner if it knows one, which is only a hint.
  case notOwner(room: RoomID, PeerOwner)
}

/// An answer from a room's owner, or the name of another owner.
package enum AtOwner<Answer: Sendable & Equatable>: Sendable, Equatable {
  case answer(Answer)
  case notOwner(PeerOwner)

  /// Nil if another node must be asked.
  var answer: Answer? { if case .answer(let answer) = self { answer } else { nil } }
}

/// How a process introduces itself.
package struct PeerHello: Sendable, Equatable {
  package enum Kind: UInt8, Sendable {
    case node = 1
    /// Serves clients and has no rooms.
    case gateway = 2
  }

  /// Identifies the protocol.
  package static let magic = "stonepot-peer"

  /// The supported versions of the protocol.
  package var versions: ClosedRange<UInt64>
  package var cluster: String
  package var slotCount: UInt64
  package var node: NodeID
  /// The name that stays the same after a restart.
  package var name: String
  package var kind: Kind
  /// The address for peers as `host:port`; empty if it accepts no connections.
  package var address: String
  /// Random for each connection.
  package var nonce: [UInt8]
  /// Optional abilities.
  package var features: [String]
  /// Fields of later versions, kept unparsed because the proof covers the whole hello.
  package var laterFields: [UInt8]

  package init(
    versions: ClosedRange<UInt64> = 1...1, cluster: String, slotCount: UInt64 = UInt64(Slot.count), node: NodeID,
    name: String, kind: Kind, address: String = "", nonce: [UInt8] = [], features: [String] = [],
    laterFields: [UInt8] = []
  ) {
    self.versions = versions
    self.cluster = cluster
    self.slotCount = slotCount
    self.node = node
    self.name = name
    self.kind = kind
    self.address = address
    self.nonce = nonce
    self.features = features
    self.laterFields = laterFields
  }
}

/// Why a handshake was refused.
package struct PeerRefusal: Sendable, Equatable {
  /// Later versions may add codes.
  package struct Code: RawRepresentable, Hashable, Sendable {
    package let rawValue: UInt64

    package init(rawValue: UInt64) { self.rawValue = rawValue }

    package static let wrongCluster = Code(rawValue: 1)
    package static let wrongSlotCount = Code(rawValue: 2)
    package static let noCommonVersion = Code(rawValue: 3)
    /// The proof is wrong or missing.
    package static let badMAC = Code(rawValue: 4)
    /// The process has connected to itself.
    package static let itself = Code(rawValue: 5)
    /// An invalid or unexpected frame.
    package static let malformed = Code(rawValue: 6)
  }

  package let code: Code
  /// An explanation for people.
  package let message: String

  package init(_ code: Code, _ message: String) {
    self.code = code
    self.message = message
  }
}

/// Which run of which node owns a room's slot, and at which epoch, as far as is known.
package struct PeerOwner: Sendable, Equatable {
  package let epoch: Epoch?
  package let node: NodeID?
}
