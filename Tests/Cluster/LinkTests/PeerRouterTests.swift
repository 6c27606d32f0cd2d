import Link
import Logging
import Membership
import RoomCore
import Synchronization
import Testing

@Suite("Frames from other processes")
struct PeerRouterTests {
  private final class Line: PeerLine {
    let peer: PeerHello
    let direction = PeerConnection.Direction.incoming
    let isOverloaded = false

    init(_ peer: PeerHello) { self.peer = peer }
    func send(_ frame: PeerFrame) -> PeerConnection.Sending { .queued }
    func cut(_ reason: PeerDisconnection) {}
  }

  private struct StoppedScheduler: LinkScheduler {
    func run(after delay: Duration, _ body: @escaping @Sendable () -> Void) {}
  }

  @Test("events in news are dropped if their node has not shown that it uses this store", arguments: [true, false])
  func untrustedEvents(isUnverifiedNode: Bool) {
    let own = Member(node: NodeID("g/1"), name: "g", address: PeerAddress(host: "g", port: 1), kind: .gateway)
    let table = RoutingTable(me: own.node, local: nil) { .zero }
    let agent = ClusterAgent(
      own: own, seeds: [], incarnation: 1, seed: 1, table: table,
      link: ClusterLink(routing: table, scheduler: StoppedScheduler()), rooms: nil, store: nil, witness: nil,
      clock: { .zero }, logger: Logger(label: "test"))
    let exchange = NewsExchange()
    let received = Mutex<[[UInt8]]>([])
    exchange.listen(to: .events) { news in received.withLock { $0.append(news.events) } }
    var news = TenantNews(tenant: TenantID("t"), topics: .events)
    news.events = [1]
    let peer = PeerHello(cluster: "c", node: NodeID("p/1"), name: "p", kind: isUnverifiedNode ? .node : .gateway)
    PeerRouter(for: agent, news: exchange).received(.news(news), on: Line(peer))
    #expect(received.withLock { $0 } == [isUnverifiedNode ? [] : [1]])
  }
}
