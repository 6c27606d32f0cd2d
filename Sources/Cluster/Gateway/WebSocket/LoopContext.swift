package import NIOCore
package import RoomCore
package import Rooms

/// What the connections of one event loop share: sessions by room, the flush at the end of a tick, and timers to look
/// for dead connections. Accessed on that loop only.
package final class LoopContext {
  private let loop: any EventLoop
  let settings: GatewaySettings
  private var sessions: [RoomID: [SessionNumber: RoomSession]] = [:]
  private var timers = TimerWheel(now: .now())
  private var unflushed: [WebSocketConnection] = []

  init(loop: any EventLoop, settings: GatewaySettings) {
    self.loop = loop
    self.settings = settings
  }

  // MARK: - Connections

  /// Looks at the object at this time, or up to a second later. It is kept until it is forgotten.
  package func watch(_ watched: any Watched, at deadline: NIODeadline) { timers.set(watched, at: deadline) }

  package func forget(_ watched: any Watched) { timers.remove(watched) }

  /// Called every second.
  func look(at now: NIODeadline) {
    for watched in timers.due(at: now) {
      if let next = watched.look(at: now), timers.contains(watched) { timers.set(watched, at: next) }
    }
  }

  /// Flushes the connection at the end of this tick, so that everything goes out with one system call.
  func flushLater(_ connection: WebSocketConnection) {
    unflushed.append(connection)
    guard unflushed.count == 1 else { return }
    loop.assumeIsolated().execute {
      let connections = self.unflushed
      self.unflushed.removeAll(keepingCapacity: true)
      for connection in connections { connection.flush() }
    }
  }

  /// Closes all WebSockets one after the other, then calls `whenDone`.
  func goAway(perSecond rate: Int, within limit: TimeAmount, whenDone: @escaping () -> Void) {
    let all = timers.all.compactMap { $0 as? WebSocketConnection }
    let pause = TimeAmount.nanoseconds(
      min(1_000_000_000 / Int64(max(1, rate)), limit.nanoseconds / Int64(max(1, all.count))))
    for (number, connection) in all.enumerated() {
      loop.assumeIsolated().scheduleTask(in: pause * number) { connection.goAway() }
    }
    loop.assumeIsolated().scheduleTask(in: pause * all.count) { whenDone() }
  }

  // MARK: - Sessions

  func add(_ session: RoomSession) { sessions[session.room, default: [:]][session.number] = session }

  func remove(_ session: RoomSession) {
    sessions[session.room]?[session.number] = nil
    if sessions[session.room]?.isEmpty == true { sessions[session.room] = nil }
  }

  package func session(_ number: SessionNumber, in room: RoomID) -> RoomSession? { sessions[room]?[number] }

  /// Session by session, so that each socket is written and flushed while its data is in the cache.
  func deliver(_ items: [FramedItem], by owner: Int?, to room: RoomID) {
    guard let members = sessions[room] else { return }
    for session in members.values { session.deliver(items, by: owner) }
  }
}
