import Membership
import Synchronization

/// Calls the rules when the earliest of their timeouts has come, so that an idle process sleeps.
extension ClusterAgent {

  enum Timer: Equatable {
    case stopped, ticking
    case scheduled(MonotonicTime)
  }

  /// Changes that come in a burst share a tick.
  private static let minTickInterval = Duration.milliseconds(10)

  /// Call it after each change that may have set an earlier timeout.
  func scheduleTick() {
    let time = state.withLock { state -> MonotonicTime? in
      let time = max(state.nextTimeout, state.lastTick + Self.minTickInterval)
      guard case .scheduled(let scheduled) = state.timer, time < scheduled else { return nil }
      state.timer = .scheduled(time)
      return time
    }
    if let time { link.scheduler.run(after: max(.zero, time - clock())) { self.tick(scheduledFor: time) } }
  }

  private func tick(scheduledFor time: MonotonicTime) {
    let now = clock()
    let directives = state.withLock { state -> [SwimDirective]? in
      // An earlier timer may have replaced this one.
      guard state.timer == .scheduled(time) else { return nil }
      (state.lastTick, state.timer) = (now, .ticking)
      return state.swim.nextWake <= now ? state.swim.tick(now: now) : []
    }
    guard let directives else { return }
    carryOut(directives)
    verifyPeers(now: now)
    decide(isDue: false)
    state.withLock { if $0.timer == .ticking { $0.timer = .scheduled(.distantFuture) } }
    scheduleTick()
  }
}

extension ClusterAgent.State {
  var nextDecision: MonotonicTime {
    guard !isDecisionDue else { return lastDecision }
    return isAtRest || governor == nil ? .distantFuture : lastDecision + .milliseconds(100)
  }

  fileprivate var nextTimeout: MonotonicTime {
    min(swim.nextWake, nextDecision, isReadingHeartbeats ? .distantFuture : trust.verifier.nextReadAt)
  }
}
