import Dispatch
import NIOCore
import NIOPosix
import Outgoing
import Synchronization
import Testing

@Suite("Looking up names", .timeLimit(.minutes(10)))
struct LookupTests {
  @Test("names that hang delay no other, and each takes one thread however many requests have given up on it")
  func hangingName() async throws {
    let release = DispatchSemaphore(value: 0)
    let asked = Mutex<[String]>([])
    var settings = OutgoingSettings()
    settings.attemptLimit = .seconds(300)
    let client = try OutgoingClient(settings: settings, group: MultiThreadedEventLoopGroup.singleton) { host, _ in
      asked.withLock { $0.append(host) }
      if host.hasPrefix("hangs") { release.wait() }
      return []
    }
    for number in 1...200 {
      let hanging = OutgoingRequest(
        .post, try OutgoingURL(parsing: "https://hangs-\(number % 50).test/"), headers: [], body: [])
      let attempt = Task { await client.send(hanging) }
      attempt.cancel()
      _ = await attempt.value
    }
    let other = OutgoingRequest(.post, try OutgoingURL(parsing: "https://other.test/"), headers: [], body: [])
    for _ in 1...2 { _ = await client.send(other) }
    #expect(asked.withLock { $0.filter { $0 == "other.test" }.count } == 2)
    #expect(asked.withLock { $0.count } <= 52)
    for _ in 1...200 { release.signal() }
  }
}
