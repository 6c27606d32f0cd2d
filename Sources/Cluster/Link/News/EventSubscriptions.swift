package import RoomCore
import Synchronization

/// Which tenants' events are wanted on which connection.
///
/// It floods and prunes, like PIM Dense Mode (RFC 3973). A peer gets a tenant's events until it responds that it does not want
/// them, and it takes that back when it gets a subscriber. So a new connection or an earlier release needs no exchange, and only
/// those who have sent a tenant's events hear of its subscribers. Frames are sent under the lock, to keep their order.
package final class EventSubscriptions: Sendable {
  private struct Peer {
    let line: any PeerLine
    /// Tenants that this process has told the peer not to send.
    var prunesSent: Set<TenantID> = []
    var prunesReceived: Set<TenantID> = []
    /// Those of them that have had events since.
    var withheld: Set<TenantID> = []
  }

  private struct State {
    var subscriberCounts: [TenantID: Int] = [:]
    var peers: [ObjectIdentifier: Peer] = [:]

    subscript(line: any PeerLine) -> Peer {
      get { peers[ObjectIdentifier(line)] ?? Peer(line: line) }
      _modify { yield &peers[ObjectIdentifier(line), default: Peer(line: line)] }
    }
  }

  /// The feature of processes that know the frame `subscription`.
  static let feature = "subscriptions"
  /// For each connection. The events of further tenants are always sent.
  static let maxPrunedTenants = 20_000

  private let state = Mutex(State())

  // MARK: Receiving events

  /// Each call needs one of `unsubscribe`.
  package func subscribe(to tenant: TenantID) {
    state.withLock { state in
      state.subscriberCounts[tenant, default: 0] += 1
      for line in state.peers.values.map(\.line) where state[line].prunesSent.remove(tenant) != nil {
        line.send(.subscription(tenant, isWanted: true))
      }
    }
  }

  package func unsubscribe(from tenant: TenantID) {
    state.withLock { $0.subscriberCounts[tenant] = $0.subscriberCounts[tenant].flatMap { $0 > 1 ? $0 - 1 : nil } }
  }

  func received(_ news: TenantNews, on line: any PeerLine) {
    guard news.topics.contains(.events) else { return }
    state.withLock { state in
      guard state.subscriberCounts[news.tenant] == nil, line.peer.features.contains(Self.feature),
        state[line].prunesSent.count < Self.maxPrunedTenants, state[line].prunesSent.insert(news.tenant).inserted
      else { return }
      line.send(.subscription(news.tenant, isWanted: false))
    }
  }

  // MARK: Sending events

  /// Those that want the tenant's new events.
  func recipients(of tenant: TenantID, among lines: [any PeerLine]) -> [any PeerLine] {
    state.withLock { state in
      lines.filter { line in
        guard state[line].prunesReceived.contains(tenant) else { return true }
        state[line].withheld.insert(tenant)
        return false
      }
    }
  }

  func set(_ tenant: TenantID, isWanted: Bool, by line: any PeerLine) {
    state.withLock { state in
      guard isWanted else {
        if state[line].prunesReceived.count < Self.maxPrunedTenants { state[line].prunesReceived.insert(tenant) }
        return
      }
      state[line].prunesReceived.remove(tenant)
      if state[line].withheld.remove(tenant) != nil {
        // They may be later than what the subscriber has read. News without events makes it read again.
        line.send(.news(TenantNews(tenant: tenant, topics: .events)))
      }
    }
  }

  func disconnected(_ line: any PeerLine) { state.withLock { $0.peers[ObjectIdentifier(line)] = nil } }
}
