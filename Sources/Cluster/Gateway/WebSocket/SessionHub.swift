import Link
import Logging
import NIOCore
import RoomCore
package import Rooms
import Synchronization

/// All WebSockets of a gateway: numbers the sessions and keeps a fan-out for each room with sessions.
package final class SessionHub: Sendable {
  package let loops: [LoopHandle]
  let link: any RoomLink
  package let settings: GatewaySettings
  package let time: any TimeSource
  package let metrics: GatewayMetrics
  let numbers: SessionNumbers
  /// Nil: no limits for tenants.
  package let tenants: TenantLimits?
  let addresses: AddressConnections
  let connections: Connections
  /// Unique to this gateway and this start.
  package let operationSeed: String
  package let revocations = Revocations()
  /// The same for clients that a room's rules or its quarantine have refused.
  let refusals = Revocations()
  package let application: any GatewayApplication
  let logger: Logger
  private let fanOuts = RoomTable<RoomFanOut>()
  private let stopping = Atomic<Bool>(false)

  init(
    loops: [LoopHandle], link: any RoomLink, settings: GatewaySettings, time: any TimeSource,
    numbers: SessionNumbers, operationSeed: String, metrics: GatewayMetrics, logger: Logger,
    application: any GatewayApplication
  ) {
    self.application = application
    self.logger = logger
    self.loops = loops
    self.link = link
    self.settings = settings
    self.time = time
    self.numbers = numbers
    self.operationSeed = operationSeed
    self.metrics = metrics
    tenants = TenantLimits(settings: settings)
    addresses = AddressConnections(limit: settings.connectionsPerAddress, metrics: metrics, logger: logger)
    connections = Connections(settings: settings, addresses: addresses, metrics: metrics, logger: logger)
  }

  /// The id of an operation whose client has set none. Swift stores a string this short without allocating. It
  /// need only differ from the last ones of its participant in its room.
  func operationName(_ count: Int, of session: SessionNumber) -> String {
    var hasher = StableHasher()
    hasher.combine(bytesOf: operationSeed)
    hasher.combine(Int64(truncatingIfNeeded: session.number))
    hasher.combine(Int64(count))
    // 64 bits are 13 digits in base 32. `String(_:radix:)` is generic at run time, and takes several times as long.
    let (hash, digits) = (hasher.finish(), "0123456789abcdefghijklmnopqrstuv" as StaticString)
    return String(unsafeUninitializedCapacity: 13) { name in
      for place in 0..<13 { name[place] = digits.utf8Start[Int(hash >> (5 * place) & 31)] }
      return 13
    }
  }

  func loopIndex(of loop: any EventLoop) -> Int {
    guard let index = loops.firstIndex(where: { $0.loop === loop }) else {
      preconditionFailure("a connection runs on a loop that is not the gateway's")
    }
    return index
  }

  func enter(_ room: RoomID, loopAt index: Int) -> RoomFanOut {
    fanOuts.update(room) { entry in
      let fanOut = entry ?? RoomFanOut(room: room, loops: loops)
      entry = fanOut
      fanOut.enter(loopAt: index)
      return fanOut
    }
  }

  func leave(_ fanOut: RoomFanOut, loopAt index: Int) {
    fanOuts.update(fanOut.room) { entry in
      if fanOut.leave(loopAt: index), entry === fanOut { entry = nil }
    }
  }

  /// The number of WebSockets in rooms.
  var sessionCount: Int { fanOuts.values().reduce(0) { $0 + $1.sessionCount } }

  func sessionCount(in room: RoomID) -> Int { fanOuts[room]?.sessionCount ?? 0 }

  var isStopping: Bool { stopping.load(ordering: .relaxed) }

  /// Refuses new sessions from now on.
  func beginStopping() { stopping.store(true, ordering: .relaxed) }

  /// Closes all connections so that their clients reconnect, and returns when done. A thousand per second are closed,
  /// or more if `limit` requires it, so that they do not all reconnect elsewhere at once.
  func closeAll(within limit: Duration) async {
    await withTaskGroup { group in
      for handle in loops {
        group.addTask {
          await withUnsafeContinuation { continuation in
            handle.run { context in
              context.goAway(perSecond: 1000 / self.loops.count, within: TimeAmount(limit)) { continuation.resume() }
            }
          }
        }
      }
    }
  }
}
