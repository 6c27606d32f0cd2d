import Logging
import Membership
import RoomCore
import Synchronization
import Testing

@testable import Link

@Suite("Frames from other processes")
struct PeerRouterTests {
  @Test(
    "events from an unverified node are dropped, and subscriptions last as long as their connection",
    arguments: [true, false])
  func untrustedEvents(isUnverifiedNode: Bool) {
    let own = Member(node: NodeID("g/1"), name: "g", address: PeerAddress(host: "g", port: 1), kind: .gateway)
    let table = RoutingTable(me: own.node, local: nil) { .zero }
    let agent = ClusterAgent(
      own: own, seeds: [], incarnation: 1, seed: 1, table: table,
      link: ClusterLink(routing: table, scheduler: ManualScheduler()), rooms: nil, store: nil, witness: nil,
      clock: { .zero }, logger: Logger(label: "test"))
    let exchange = NewsExchange()
    let received = Mutex<[[UInt8]]>([])
    exchange.listen(to: .events) { news in received.withLock { $0.append(news.events) } }
    var news = TenantNews(tenant: TenantID("t"), topics: .events)
    news.events = [1]
    let line = RecordingLine(to: isUnverifiedNode ? .node : .gateway)
    let router = PeerRouter(for: agent, news: exchange)
    router.received(.news(news), on: line)
    #expect(received.withLock { $0 } == [isUnverifiedNode ? [] : [1]])
    #expect(line.takeFrames() == [.subscription(news.tenant, isWanted: false)])
    router.received(.subscription(news.tenant, isWanted: false), on: line)
    #expect(exchange.subscriptions.recipients(of: news.tenant, among: [line]).isEmpty)
    router.disconnected(line, .closedByPeer)
    #expect(exchange.subscriptions.recipients(of: news.tenant, among: [line]).count == 1)
  }
}
