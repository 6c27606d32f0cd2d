import Foundation
import Logging
import Membership
import RoomCore
import Store
import Synchronization

/// Writes this node's heartbeats, regularly and on request, and yields its slots if that is slow.
extension ClusterAgent {
  func beat(_ rooms: Rooms) async {
    guard !state.withLock({ $0.hasLeft }) else { return }
    state.withLock { $0.latency.beginWrite(now: clock()) }
    do throws(StoreError) {
      try await writeHeartbeat(rooms)
    } catch {
      logger.warning("the heartbeat cannot be written", metadata: ["reason": "\(error.message)"])
    }
    state.withLock { $0.latency.endWrite(now: clock()) }
  }

  private func writeHeartbeat(_ rooms: Rooms) async throws(StoreError) {
    let address = state.withLock { "\($0.swim.ownRecord.member.address)" }
    let startedAt = clock()
    try await rooms.store.beat(me, address: address, pid: ProcessInfo.processInfo.processIdentifier)
    state.withLock { $0.writeLatency = clock() - startedAt }
  }

  // MARK: - Requests

  struct HeartbeatRequest {
    let line: any PeerLine
    let time: MonotonicTime
    var wantsSlots: Bool
  }

  /// Requests that wait share one write.
  func received(_ request: HeartbeatRequest) {
    guard let rooms else { return }
    let isFirst = state.withLock { state in
      // A write would bring back the heartbeat that the node deletes.
      guard !state.isLeaving else { return false }
      let waiting = state.heartbeatRequests
      var merged = request
      if waiting?.contains(where: { $0.line === request.line && $0.wantsSlots }) == true { merged.wantsSlots = true }
      state.heartbeatRequests = (waiting ?? []).filter { $0.line !== request.line } + [merged]
      return waiting == nil
    }
    if isFirst { Task { await respondToHeartbeatRequests(rooms) } }
  }

  private func respondToHeartbeatRequests(_ rooms: Rooms) async {
    while true {
      let requests = state.withLock { state in
        let requests = state.heartbeatRequests ?? []
        state.heartbeatRequests = requests.isEmpty ? nil : []
        return requests
      }
      if requests.isEmpty { return }
      do throws(StoreError) {
        try await writeHeartbeat(rooms)
        let latency = state.withLock { max($0.writeLatency, $0.latency.maxLatency) }
        let slots = requests.contains(where: \.wantsSlots) ? try await rooms.store.slots() : []
        let (table, isOnCopy) = (try await rooms.store.heartbeats(punctualWithin: .zero), isOnCopy)
        for request in requests {
          let response = HeartbeatResponse(
            requestedAt: request.time, table: table, latency: latency, isOnCopy: isOnCopy,
            slots: request.wantsSlots ? slots : [])
          request.line.send(.heartbeatResponse(response))
        }
      } catch {
        logger.warning("the heartbeat cannot be written", metadata: ["reason": "\(error.message)"])
      }
    }
  }

  // MARK: - A slow store connection

  func compareLatency() {
    let peers = state.withLock { state in
      state.latency.tick(now: clock())
      return state.latency.isComparing ? state.latency.comparedNodes(in: state.swim.view) : []
    }
    requestHeartbeats(from: peers)
    decideYielding()
  }

  func decideYielding() {
    let now = clock()
    let (news, directives) = state.withLock { state -> ([SwimDirective], [SlotDirective]) in
      guard state.latency.isComparing, state.latency.decide(view: state.swim.view, now: now) else { return ([], []) }
      let isYielding = state.latency.isYielding
      let takesSlots = !isYielding && state.governor?.isDraining == false
      return (
        state.swim.setWeight(takesSlots ? weight : 0, now: now), state.governor?.setYielding(isYielding, now: now) ?? []
      )
    }
    carryOut(news)
    carryOut(directives)
  }
}
