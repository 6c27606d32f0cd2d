import Membership
package import RoomCore
import Synchronization

/// Passes news of tenants to those who work on it, in this process and in others.
///
/// A tenant belongs to a slot, and that slot's node does its background work. Ownership is only a hint here: for a moment
/// two nodes may think that they own a tenant, or none.
package final class NewsExchange: Sendable {
  private struct State {
    var listeners: [(topics: TenantNews.Topics, handler: @Sendable (TenantNews) -> Void)] = []
    var peers: NewsPeers?
  }

  package let subscriptions = EventSubscriptions()
  private let ownsAlone: @Sendable (Slot) -> Bool
  private let state = Mutex(State())

  /// - Parameter owns: what this process owns while it is in no cluster.
  package init(owns: @escaping @Sendable (Slot) -> Bool = { _ in true }) { ownsAlone = owns }

  /// From now on the cluster decides what this process owns, and gets its news.
  package func join(_ agent: ClusterAgent, _ network: PeerNetwork) {
    state.withLock { $0.peers = NewsPeers(agent: agent, network: network) }
  }

  package func owns(_ slot: Slot) -> Bool { state.withLock { $0.peers }?.table.isOwn(slot) ?? ownsAlone(slot) }
  package func owns(_ tenant: TenantID) -> Bool { owns(Slot(ofTenant: tenant)) }
  package func owns(_ room: RoomID) -> Bool { owns(Slot(of: room)) }

  /// Whether members or owners have just changed, so that news may have been lost with a process.
  package var hasClusterChanged: Bool { state.withLock { $0.peers }?.hasChanged ?? false }

  /// Whether this node has left its slots to peers that reach the store much faster.
  package var isYielding: Bool { state.withLock { $0.peers }?.agent.state.withLock { $0.latency.isYielding } ?? false }

  /// It skips no poll while news is likely to be missing: the cluster has just changed, or a peer is of an earlier release.
  package func makePollThrottle() -> PollThrottle {
    PollThrottle { [weak self] in self?.state.withLock { $0.peers }?.isUnreliable ?? false }
  }

  /// - Parameter handler: is called on any thread, and must not block.
  package func listen(to topics: TenantNews.Topics, _ handler: @escaping @Sendable (TenantNews) -> Void) {
    state.withLock { $0.listeners.append((topics, handler)) }
  }

  /// Call this after the commit.
  package func tell(_ news: TenantNews) {
    let peers = state.withLock { $0.peers }
    var own = news
    if news.topics.contains(.events) { peers?.send(news.events, of: news.tenant, to: subscriptions) }
    var work = news
    work.topics.remove(.events)
    work.events = []
    if !work.topics.isEmpty, !owns(news.tenant) {
      // An order must not wait for a slot to get its next owner.
      own.topics.formIntersection(peers?.sendToOwner(work) == true ? .events : [.events, .reports])
    }
    receive(own)
  }

  /// Tells only this process.
  func receive(_ news: TenantNews) {
    for listener in state.withLock({ $0.listeners }) where !listener.topics.isDisjoint(with: news.topics) {
      listener.handler(news)
    }
  }

  /// What a process tells its peers, because released ones ignore news.
  package static func features(takesClients: Bool) -> [String] {
    [NewsPeers.worksOnNews, NewsPeers.hasDetails, EventSubscriptions.feature]
      + (takesClients ? [NewsPeers.wantsEvents] : [])
  }
}

private struct NewsPeers {
  static let worksOnNews = "news"
  static let wantsEvents = "events"
  static let hasDetails = "news-details"
  private static let settlingTime = Duration.seconds(5)

  let agent: ClusterAgent
  let network: PeerNetwork

  var table: RoutingTable { agent.table }

  var hasChanged: Bool { table.unchangedFor < Self.settlingTime }

  var isUnreliable: Bool { hasChanged || network.connections.contains { !$0.peer.features.contains(Self.hasDetails) } }

  func send(_ events: [UInt8], of tenant: TenantID, to subscriptions: EventSubscriptions) {
    var news = TenantNews(tenant: tenant, topics: .events)
    let lines = network.connections.filter { $0.direction != .incoming && $0.peer.features.contains(Self.wantsEvents) }
    for line in subscriptions.recipients(of: tenant, among: lines) {
      // A process on a copy of the store must not show them.
      news.events = line.peer.features.contains(Self.hasDetails) && agent.trusts(line) ? events : []
      if !line.isOverloaded { line.send(.news(news)) }
    }
  }

  /// - Returns: false if there is no owner that listens.
  func sendToOwner(_ news: TenantNews) -> Bool {
    guard let line = table.line(toOwnerOf: Slot(ofTenant: news.tenant)), line.peer.features.contains(Self.worksOnNews),
      !line.isOverloaded
    else { return false }
    line.send(.news(news))
    return true
  }
}
