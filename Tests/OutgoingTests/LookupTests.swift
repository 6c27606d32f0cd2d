import Dispatch
import NIOCore
import NIOPosix
import Outgoing
import Synchronization
import Testing

@Suite("Looking up names", .timeLimit(.minutes(10)))
struct LookupTests {
  @Test("a name that hangs takes one thread, however many requests have given up on it")
  func hangingName() async throws {
    let release = DispatchSemaphore(value: 0)
    let asked = Mutex<[String]>([])
    var settings = OutgoingSettings()
    settings.lookupThreads = 2
    settings.attemptLimit = .seconds(300)
    let client = try OutgoingClient(settings: settings, group: MultiThreadedEventLoopGroup.singleton) { host, _ in
      asked.withLock { $0.append(host) }
      if host == "hangs.test" { release.wait() }
      return []
    }
    let hanging = OutgoingRequest(.post, try OutgoingURL(parsing: "https://hangs.test/"), headers: [], body: [])
    for _ in 1...5 {
      let attempt = Task { await client.send(hanging) }
      attempt.cancel()
      _ = await attempt.value
    }
    let other = OutgoingRequest(.post, try OutgoingURL(parsing: "https://other.test/"), headers: [], body: [])
    for _ in 1...2 { _ = await client.send(other) }
    #expect(asked.withLock { $0.filter { $0 == "other.test" }.count } == 2)
    #expect(asked.withLock { $0.count } <= 3)
    for _ in 1...5 { release.signal() }
    client.stop()
  }
}
