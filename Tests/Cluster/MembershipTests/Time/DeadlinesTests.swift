import Membership
import Testing

/// Checks that the values in `Deadlines` fit together.
@Suite("Deadlines")
struct DeadlinesTests {
  let deadlines = Deadlines()

  @Test("a killed process is dead within 200 ms")
  func kill() {
    #expect(deadlines.reconnectBound + deadlines.refusalGrace <= .milliseconds(200))
    // A helper that reaches the member has answered by then, after two round trips.
    #expect(deadlines.refusalGrace >= deadlines.pingTimeout)
  }

  @Test("rooms of a killed process are served again within 300 ms, with detection, gossip and claim")
  func stallAfterKill() {
    let claim = Duration.milliseconds(50)
    #expect(
      deadlines.reconnectBound + deadlines.refusalGrace + deadlines.gossipInterval + claim + deadlines.gossipInterval
        <= .milliseconds(300))
  }

  @Test("a stopped owner is dead within 3 s, and its slots can be claimed within 3.5 s", arguments: [2, 3])
  func stop(members: Int) {
    let death = deadlines.detectionBound(members: members)
    #expect(death <= .seconds(3))
    #expect(death + deadlines.readingInterval <= .milliseconds(3500))
    // With two members the claim also waits until the stopped node's heartbeat is old.
    #expect(deadlines.heartbeatFresh + deadlines.readingInterval <= .milliseconds(3500))
  }

  @Test("a side that is cut off steps down within 5 s, and the others claim its slots within 5 s")
  func cutOff() {
    // The first probe fails, then those of its silent helpers, then those of theirs: 1 + 4 + 16 members.
    let first = deadlines.probeInterval * 2
    let noticed = first + deadlines.probeInterval * 2 + deadlines.probeInterval * 3
    #expect(noticed + deadlines.stepDownGrace <= .seconds(5))
    #expect(deadlines.detectionBound(members: 5) + deadlines.readingInterval <= .seconds(5))
  }

  @Test("after a partition a node hears from live members before it claims their slots")
  func comingBack() {
    #expect(deadlines.returnGrace >= deadlines.reconnectInterval + deadlines.gossipInterval * 4)
    #expect(deadlines.returnGrace <= deadlines.rebalanceDelay)
  }

  @Test("no slot of a stopped owner is claimed while that owner may still serve it")
  func freshness() {
    #expect(deadlines.pingTimeout + deadlines.suspicionMin >= deadlines.freshness)
    #expect(deadlines.readingInterval + deadlines.readingBound <= deadlines.freshness)
  }

  @Test("a node whose peers are dead or stopped does not step down, because their heartbeats are old by then")
  func survivors() {
    #expect(deadlines.stepDownGrace >= deadlines.heartbeatFresh)
    #expect(deadlines.heartbeatPunctual + deadlines.freshness <= deadlines.heartbeatFresh)
    #expect(deadlines.heartbeatFresh >= deadlines.heartbeatInterval * 3)
    #expect(deadlines.heartbeatDead > deadlines.heartbeatFresh + deadlines.heartbeatInterval)
    // A node whose writes fail briefly keeps its slots.
    #expect(deadlines.heartbeatDead >= deadlines.heartbeatInterval * 5)
  }

  @Test("the slots of a node that has lost only the store are claimed within 5 s")
  func cutOffFromTheStore() {
    #expect(deadlines.heartbeatDead + deadlines.readingInterval * 2 <= .seconds(5))
  }

  @Test("a process that is told to stop has enough time to drain and to finish")
  func ending() {
    #expect(deadlines.drainTarget + deadlines.claimWithin < deadlines.drainLimit)
    #expect(deadlines.drainLimit + deadlines.finishLimit + deadlines.goodbyeLimit < deadlines.endLimit)
    // The time that docs/operate/cluster.md tells supervisors to wait.
    #expect(deadlines.endLimit < .seconds(90))
  }

  @Test("an indirect ping and a nack fit into one probe, and waking one probe late does not count as a pause")
  func probes() {
    #expect(deadlines.pingTimeout * 2 < deadlines.probeInterval)
    #expect(deadlines.pauseThreshold >= deadlines.probeInterval * 3)
    #expect(deadlines.pauseThreshold < deadlines.suspicionMin)
    #expect(deadlines.suspicionMin <= deadlines.suspicionMax)
    #expect(deadlines.gossipInterval < deadlines.probeInterval)
  }
}
