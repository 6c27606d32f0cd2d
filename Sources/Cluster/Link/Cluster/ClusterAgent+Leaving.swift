import Logging
package import Membership
package import RoomCore
import Rooms
import Store
import Synchronization

/// How a node gives up its slots: because it stops, or because an operator orders it.
extension ClusterAgent {
  /// Hands off all slots. Returns when none is held any more, or after `limit`.
  package func drain(within limit: Duration) async {
    let now = clock()
    let directives = state.withLock { state -> [SwimDirective] in
      state.isLeaving = true
      state.governor?.drain(rooms: rooms?.registry.warmCount ?? 0)
      return state.swim.setWeight(0, now: now)
    }
    carryOut(directives)
    guard rooms != nil else { return }
    let timeout = Task {
      try await alarm.sleep(for: limit)
      drained.open()
    }
    decide(isDue: true)
    _ = await drained.wait()
    timeout.cancel()
  }

  /// Announces to the other members that this one leaves. It claims nothing afterwards.
  package func leave() async {
    carryOut(state.withLock { $0.swim.leave(now: clock()) })
    guard let rooms else { return }
    do {
      try await rooms.store.forget(me)
    } catch {
      logger.warning("this node's heartbeat cannot be deleted from the store", metadata: ["reason": "\(error.message)"])
    }
  }

  /// Waits until a later process runs under this one's name; then this one must stop.
  ///
  /// - Returns: nil if the task is cancelled.
  package func superseded() async -> Member? { await successor.wait() }

  // MARK: - Operators

  /// Drains the node with this name, or lets it take slots again. Does not wait for the result.
  ///
  /// - Parameter name: nil for this process.
  package func setDraining(_ isDraining: Bool, _ name: String?) throws(OperatorRefusal) {
    if let node = try name.map({ name throws(OperatorRefusal) in try node(name, canBeDrained: isDraining) }), node != me
    {
      guard let connection = network.withLock({ $0 })?.line(to: node) else { throw .unreachable(node) }
      connection.send(.drain(isDraining))
      return
    }
    if isDraining { try beginDrain() } else { try takeSlotsAgain() }
  }

  /// Checks what the node itself would refuse, because it does not answer.
  private func node(_ name: String, canBeDrained isDraining: Bool) throws(OperatorRefusal) -> NodeID {
    try state.withLock { state throws(OperatorRefusal) in
      let live = state.swim.view.live
      guard let node = live.first(where: { $0.member.name == name }) else { throw .unknownNode(name) }
      guard node.member.isNode else { throw .ownsNothing }
      let others = live.contains { $0.node != node.node && $0.member.weight > 0 }
      guard !isDraining || others else { throw .isAlone }
      return node.node
    }
  }

  /// Another process passes an operator's request on.
  func received(drain isDraining: Bool) {
    do throws(OperatorRefusal) {
      try setDraining(isDraining, nil)
    } catch {
      logger.warning("an operator's request is not possible now", metadata: ["reason": "\(error.message)"])
    }
  }

  /// Starts to hand off all slots, and claims none until `takeSlotsAgain`.
  private func beginDrain() throws(OperatorRefusal) {
    let now = clock()
    let directives = try state.withLock { state throws(OperatorRefusal) -> [SwimDirective] in
      guard state.governor != nil else { throw .ownsNothing }
      guard !state.isLeaving else { throw .isLeaving }
      let me = state.swim.me
      guard state.swim.view.live.contains(where: { $0.node != me && $0.member.weight > 0 }) else { throw .isAlone }
      state.governor?.drain(rooms: rooms?.registry.warmCount ?? 0)
      return state.swim.setWeight(0, now: now)
    }
    logger.notice("an operator drains this node")
    carryOut(directives)
    decide(isDue: true)
  }

  private func takeSlotsAgain() throws(OperatorRefusal) {
    let now = clock()
    let directives = try state.withLock { state throws(OperatorRefusal) -> [SwimDirective] in
      guard state.governor != nil else { throw .ownsNothing }
      guard !state.isLeaving else { throw .isLeaving }
      state.governor?.endDrain()
      drained.reset()
      return state.swim.setWeight(state.latency.isYielding ? 0 : weight, now: now)
    }
    logger.notice("an operator has ended the drain; this node claims slots again")
    carryOut(directives)
    decide(isDue: true)
  }

  /// Asks a slot's owner to hand it off to the node of this name. Does not wait for the result.
  package func move(_ slot: Slot, to name: String) throws(OperatorRefusal) {
    let (owner, next) = try state.withLock { state throws(OperatorRefusal) -> (NodeID, NodeID) in
      guard let next = state.swim.view.live.first(where: { $0.member.name == name }) else { throw .unknownNode(name) }
      guard next.member.weight > 0 else { throw .takesNothing(name) }
      guard let owner = state.swim.ownership.owner(of: slot) else { throw .unowned(slot) }
      return (owner, next.node)
    }
    if owner == next { return }
    if owner == me { return moveOwn(slot, to: next) }
    guard let connection = network.withLock({ $0 })?.line(to: owner) else { throw .unreachable(owner) }
    connection.send(.move(slot, to: next))
  }

  func received(move slot: Slot, to next: NodeID) {
    let isOwn = state.withLock { $0.governor?.epoch(of: slot) != nil && $0.swim.me != next }
    if isOwn { moveOwn(slot, to: next) } else { note(move: slot, to: next) }
  }

  /// The other nodes must know of the move before the slot is released.
  private func moveOwn(_ slot: Slot, to next: NodeID) {
    logger.notice("an operator moves a slot away", metadata: ["slot": "\(slot)", "to": "\(next)"])
    let others = state.withLock { state in state.swim.view.live.map(\.node).filter { $0 != state.swim.me } }
    if let network = network.withLock({ $0 }) {
      for other in others { network.line(to: other)?.send(.move(slot, to: next)) }
    }
    note(move: slot, to: next)
  }

  private func note(move slot: Slot, to next: NodeID) {
    let now = clock()
    state.withLock { $0.governor?.move(slot, to: next, now: now) }
    decide(isDue: true)
  }
}
