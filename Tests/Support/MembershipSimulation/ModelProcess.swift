import DequeModule
import Membership
import RoomCore

/// One run of a node or gateway.
final class ModelProcess {
  /// Processor times. They add up to about 12 ms a second at rest, and a real node among 24 needs 17.
  enum Cost {
    static let event = Duration.microseconds(50)
    static let receive = Duration.microseconds(250)
    static let send = Duration.microseconds(150)
    static let memberRecord = Duration.microseconds(5)
    static let slotRecord = Duration.nanoseconds(200)
    static let statusChange = Duration.microseconds(200)
    static let storeRead = Duration.microseconds(1500)
    static let decision = Duration.microseconds(300)
  }

  let name: String
  let node: NodeID
  var swim: Swim
  var governor: SlotGovernor
  var isRunning = true
  var pausedAt = MonotonicTime.zero
  var pausedUntil: MonotonicTime?
  var wakeAt = MonotonicTime.distantFuture
  var canReachStore = true
  var isDecisionDue = false
  /// Long after it, the decision after each read of the store is enough.
  var changedAt = MonotonicTime.zero
  /// When its connections to each host are established. Earlier messages are dropped.
  var connectedAt: [String: MonotonicTime] = [:]

  /// Events that wait for the processor.
  var backlog = Deque<Cluster.Event>()
  var busyUntil = MonotonicTime.zero

  init(_ swim: Swim, _ governor: SlotGovernor) {
    (name, node) = (swim.ownRecord.member.name, swim.me)
    self.swim = swim
    self.governor = governor
  }

  var isGateway: Bool { !swim.ownRecord.member.isNode }
}
