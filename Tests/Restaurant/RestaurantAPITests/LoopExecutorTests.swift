import HTTPTypes
import Hummingbird
import Link
import NIOCore
import NIOPosix
import Testing

@testable import Gateway
@testable import RestaurantAPI

@Suite(.timeLimit(.minutes(10)))
struct LoopExecutorTests {
  @Test func aTaskStaysOnItsLoopAndItsSleepCanBeCancelled() async {
    let loop = MultiThreadedEventLoopGroup.singleton.next()
    await LoopExecutor(loop).run { clock in
      await withThrowingTaskGroup { group in
        for seconds in [3600, 0] {
          group.addTask {
            try await clock.sleep(for: .seconds(seconds))
            #expect(loop.inEventLoop)
          }
        }
        _ = await group.nextResult()
        group.cancelAll()
        let cancelled = await group.nextResult()
        #expect(throws: CancellationError.self) { try cancelled?.get() }
      }
    }
  }

  @Test func workForAnotherLoopWaitsForTheEndOfTheTick() async throws {
    let group = MultiThreadedEventLoopGroup(numberOfThreads: 2)
    let (source, target) = (group.next(), group.next())
    let (order, record) = AsyncStream<String>.makeStream()
    source.execute {
      EventLoopLane(target).post { record.yield("posted") }
      target.execute { record.yield("end of the tick") }
    }
    #expect(await order.prefix(2).reduce([String]()) { $0 + [$1] } == ["end of the tick", "posted"])
    try await group.shutdownGracefully()
  }

  @Test(
    arguments: [
      ("/v1/guests", 50, true), ("/v1/rooms/a/notices?x=/", 500, true), ("/v1/tenants/t/orders/1/status", 20, true),
      ("/v1/guests", nil, false), ("/v1/guests", 50_000, false), ("/v1/tenants/t/orders?x=/1", 0, false),
      ("/v1/tenants/orders/menu", 20, false), ("/", 0, false),
    ] as [(String, Int?, Bool)])
  func onlySmallRequestsOfOrdersRunOnTheLoop(path: String, length: Int?, isLight: Bool) {
    var head = HTTPRequest(method: .put, scheme: "http", authority: "a", path: path)
    head.headerFields[.contentLength] = length.map(String.init)
    #expect(Request(head: head, body: .init(buffer: ByteBuffer())).isLight == isLight)
  }
}
