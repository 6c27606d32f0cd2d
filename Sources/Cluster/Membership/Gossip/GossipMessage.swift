public import RoomCore

/// A message between members.
///
/// Every message describes its sender and carries news (SWIM §4.1).
public struct GossipMessage: Hashable, Sendable {
  public enum Body: Hashable, Sendable {
    /// Asks whether `target` lives. Another run of the same node answers for itself.
    case ping(sequence: UInt64, target: NodeID)
    /// Confirms that `target` lives. Sent by `target`, or by a member that was asked to ping it.
    case ack(sequence: UInt64, target: NodeID)
    /// Asks the receiver to ping `target`.
    case pingRequest(sequence: UInt64, target: NodeID, address: PeerAddress)
    /// The ping for you has no answer yet. This shows that the sender itself is well (Lifeguard §4.1).
    case nack(sequence: UInt64)
    /// Contains everything that the sender knows, and asks for the same.
    case pushPull
    case pushPullReply
    /// The sender leaves the cluster.
    case leave
    /// Contains only news.
    case gossip

    /// Whether it contains everything that the sender knows.
    var isState: Bool { self == .pushPull || self == .pushPullReply }
  }

  /// The sender's description of itself.
  public let sender: MemberRecord
  public let body: Body
  public let members: [MemberRecord]
  public let ownership: [SlotRecord]

  public init(
    sender: MemberRecord, body: Body, members: [MemberRecord] = [], ownership: [SlotRecord] = []
  ) {
    self.sender = sender
    self.body = body
    self.members = members
    self.ownership = ownership
  }
}
