import Membership
import RoomCore
import Testing

@Suite("A node that is far from the store")
struct StoreLatencyMonitorTests {
  /// The seconds at which the node yields or returns.
  ///
  /// - Parameters:
  ///   - peers: their latencies in milliseconds; a negative one for a node that has yielded.
  ///   - latency: the node's own, at a second.
  private func changes(peers: [Int], seconds: Int = 60, latency: (Int) -> Int) -> [Int] {
    let records = peers.enumerated().map { Scene.record("peer-\($0)", weight: $1 < 0 ? 0 : 100) }
    var (monitor, millis, changes) = (StoreLatencyMonitor(), 0, [Int]())
    while millis < seconds * 1000 {
      monitor.beginWrite(now: Scene.at(millis))
      millis += latency(millis / 1000)
      let (now, table) = (Scene.at(millis), HeartbeatTable(history: "", rows: [:]))
      monitor.endWrite(now: now)
      for (record, peer) in zip(records, peers) {
        monitor.receive(
          .init(requestedAt: now, table: table, latency: .milliseconds(abs(peer)), isOnCopy: false), from: record.node)
      }
      if monitor.decide(view: Scene.view(records + [Scene.record("a")]), now: now) { changes.append(millis / 1000) }
      millis += 750
    }
    return changes
  }

  @Test(arguments: [
    (1500, [2, 2], true), (300, [2], true), (150, [1, 1], false), (1500, [1400, 500], false), (1500, [], false),
    (1500, [2, -1], false),
  ])
  func itYieldsOnlyIfHalfOfTheNodesAreMuchFaster(own: Int, peers: [Int], yields: Bool) {
    #expect(changes(peers: peers) { _ in own }.count == (yields ? 1 : 0))
  }

  @Test func oneLongWriteMeansNothing() { #expect(changes(peers: [2, 2]) { $0 == 10 ? 9000 : 2 } == []) }

  @Test func theSecondSlowWriteCountsBeforeItEnds() {
    var monitor = StoreLatencyMonitor()
    monitor.beginWrite(now: Scene.at(0))
    monitor.tick(now: Scene.at(1000))
    monitor.endWrite(now: Scene.at(4000))
    #expect(!monitor.isComparing)
    monitor.beginWrite(now: Scene.at(4750))
    monitor.tick(now: Scene.at(5000))
    #expect(monitor.isComparing)
  }

  @Test(
    "a write that is pending for two seconds counts if the last read that has finished meanwhile was slow",
    arguments: [
      (2000, [1500], true), (1900, [1500], false), (3000, [], false), (9000, [2], false), (3000, [2900, 2], false),
    ])
  func queuedWrite(pendingMillis: Int, readMillis: [Int], isSlow: Bool) {
    var monitor = StoreLatencyMonitor()
    monitor.beginWrite(now: Scene.at(0))
    monitor.endWrite(now: Scene.at(2))
    monitor.recordRead(latency: .milliseconds(700))
    monitor.beginWrite(now: Scene.at(750))
    for millis in readMillis { monitor.recordRead(latency: .milliseconds(millis)) }
    monitor.tick(now: Scene.at(750 + pendingMillis))
    #expect(monitor.isComparing == isSlow)
    // It may have been a pause of the whole process.
    monitor.endWrite(now: Scene.at(750 + pendingMillis))
    #expect(!monitor.isComparing)
  }

  @Test func itReturnsWhenItIsFastAgain() {
    #expect(changes(peers: [2, 2]) { (10..<40).contains($0) ? 1500 : 2 } == [14, 44])
  }

  @Test func aLinkThatFlapsMovesSlotsEverMoreRarely() {
    #expect(changes(peers: [2, 2], seconds: 600) { $0 % 16 < 8 ? 1500 : 2 }.count <= 12)
  }
}
