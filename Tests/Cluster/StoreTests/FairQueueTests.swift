import RoomCore
import TestSupport
import Testing

@testable import Store

@Suite("Shares of the store's connections")
struct FairQueueTests {
  private let now = ContinuousClock.now

  /// `-` is shared work, `+` a room's load, a small letter a tenant's request, and a capital its report.
  private func workload(_ letter: Character) -> StoreWorkload {
    if letter == "+" { return .roomLoads }
    let tenant = TenantID(letter.lowercased())
    return letter == "-" ? .shared : letter.isUppercase ? .reports(tenant) : .requests(tenant)
  }

  private func queue(_ calls: String, connections: Int) -> FairQueue<Character> {
    var queue = FairQueue<Character>(connections: connections)
    for call in calls { queue.append(call, of: workload(call), now: now) }
    return queue
  }

  @Test(arguments: [
    ("aaabc", "abcaa"), ("abc---", "-a-b-c"), ("AABab", "abABA"), ("Baaaaaaaaaa", "aaaaaaaaBaa"), ("--aa++", "+a+a--"),
    ("--++++++++++", "++++++++-++-"),
  ])
  func tenantsTakeTurnsAndReportsComeLast(arrivals: String, expected: String) {
    var (queue, order) = (queue(arrivals, connections: 1), "")
    while let call = queue.take(now: now) {
      order.append(call)
      queue.finish(workload(call))
    }
    #expect(order == expected)
  }

  @Test(arguments: [("aaaa", "aa"), ("aabb", "ab"), ("AABB", "A"), ("aaAA", "aa"), ("aAB", "aA")])
  func slowCallsLeaveAConnectionToOthers(arrivals: String, expected: String) {
    var (queue, running) = (queue(arrivals, connections: 3), "")
    while let call = queue.take(now: now) { running.append(call) }
    #expect(running == expected)
    queue.append("z", of: workload("z"), now: now)
    #expect(queue.take(now: now) == "z")
  }

  @Test func waitsAreSummed() {
    var queue = queue("abc", connections: 2)
    for seconds in 1...3 { _ = queue.take(now: now + .seconds(seconds)) }
    #expect(queue.waits == ConnectionWaits(count: 2, total: .seconds(3)))
  }

  @Test func onlyTheWorkloadWithABacklogIsRefused() {
    let queue = queue("A-", connections: 3)
    #expect(queue.refusal(of: workload("A"), now: now + .seconds(4)) == nil)
    #expect("AaB-".filter { queue.refusal(of: workload($0), now: now + .seconds(5)) != nil } == "A")
  }

  @Test(arguments: 1...6) func everyCallRunsOnce(connections: Int) {
    var random = SplitMix64(seed: UInt64(connections))
    let calls = String((0..<200).map { _ in random.pick(Array("-+abcAB")) })
    var (queue, running, done) = (queue(calls, connections: connections), [Character](), "")
    while queue.hasRunnable || !running.isEmpty {
      while let call = queue.take(now: now) { running.append(call) }
      #expect(running.count <= connections)
      let call = running.remove(at: random.below(running.count))
      queue.finish(workload(call))
      done.append(call)
    }
    #expect(done.sorted() == calls.sorted())
  }
}
