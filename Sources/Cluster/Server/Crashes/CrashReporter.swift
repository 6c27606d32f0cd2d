import CCrashHandler
import Foundation
import Logging
import NIOCore
import RoomCore
import Rooms
import Store
import Synchronization

/// Names the room that crashes or hangs this process, in the log and in the store, where the room's next owner finds it.
///
/// It has a thread of its own. A thread that crashes waits for it in a signal handler, so the rest of the process can
/// still write. A process that is killed writes nothing, and blames no room.
final class CrashReporter: Sendable {
  /// What a process with rooms has.
  struct Node {
    let id: NodeID
    let rooms: any HostedRooms
    let crashes: any CrashStore
    /// Nil: a step may take any time.
    let turnTimeoutSeconds: Int?
  }

  private struct Lane {
    let loop: any EventLoop
    let thread: pthread_t
    let activity: ThreadActivity
  }

  /// How long a crashing process waits for the store.
  private static let reportTimeoutSeconds = 3

  private let lanes: [Lane]
  private let node: Node?
  private let sharedFile: (any RoomStore)?
  private let logger: Logger
  /// Writes wait for each other, so that a stall is deleted after it was saved.
  private let lastWrite = Mutex<Task<Void, Never>?>(nil)
  /// The room of each lane whose stall is in the store.
  private let stalledRooms = Mutex<[Int: RoomID]>([:])

  private init(lanes: [Lane], node: Node?, sharedFile: (any RoomStore)?, logger: Logger) {
    (self.lanes, self.node, self.sharedFile, self.logger) = (lanes, node, sharedFile, logger)
  }

  /// Runs until the process ends.
  ///
  /// - Parameter sharedFile: a store whose locks other processes would wait for during a backtrace.
  @discardableResult
  static func start(
    on group: any EventLoopGroup, node: Node?, sharedFile: (any RoomStore)?, logger: Logger
  ) async throws -> CrashReporter {
    var lanes: [Lane] = []
    for (index, loop) in group.makeIterator().enumerated() {
      let lane = loop.submit {
        stonepot_register_lane(Int32(index))
        return Lane(loop: loop, thread: pthread_self(), activity: ThreadActivity())
      }
      lanes.append(try await lane.get())
    }
    stonepot_set_crash_report_timeout(Int32(reportTimeoutSeconds))
    let reporter = CrashReporter(lanes: lanes, node: node, sharedFile: sharedFile, logger: logger)
    Thread.detachNewThread { reporter.run() }
    return reporter
  }

  /// Call it before the store closes. A stall that has ended since the last check would count against its room.
  func flush() async {
    for index in lanes.indices where node?.rooms.runningStep(onLane: index) == nil { deleteStall(onLane: index) }
    await lastWrite.withLock { $0 }?.value
  }

  private func run() {
    var kind = RoomCrash.Kind.trap
    var detectors = lanes.map { _ in node?.turnTimeoutSeconds.map(StallDetector.init) }
    var activities = lanes.map(\.activity)
    while true {
      let lane = Int(stonepot_wait_for_crash(Int32(StallDetector.interval.clampedMillis)))
      guard lane == STONEPOT_NO_CRASH else { return report(kind, onLane: lane) }
      for index in lanes.indices where kind == .trap && hasTimedOut(lane: index, &detectors[index], &activities[index])
      {
        kind = .timeout
        // On that thread, so that the backtrace shows where it hangs.
        pthread_kill(lanes[index].thread, SIGABRT)
      }
    }
  }

  private func hasTimedOut(lane index: Int, _ detector: inout StallDetector?, _ activity: inout ThreadActivity) -> Bool
  {
    guard let node else { return false }
    let step = node.rooms.runningStep(onLane: index)
    let ownTime = step == nil ? .zero : activity.ownTime(in: StallDetector.interval)
    switch detector?.check(step?.number, ownTime: ownTime) {
    case nil: break
    case .timedOut: return true
    case .stalled:
      guard let step else { break }
      let crash = step.crash(.stall, of: node.id, build: BuildID.current, at: WallClock().now())
      logger.warning("a room's rules have run for half a second, and other rooms wait", metadata: crash.metadata)
      write { try await node.crashes.save(crash) }
      stalledRooms.withLock { $0[index] = step.room }
    case .recovered: deleteStall(onLane: index)
    }
    return false
  }

  private func deleteStall(onLane index: Int) {
    stalledRooms.withLock { rooms in
      guard let node, let room = rooms.removeValue(forKey: index) else { return }
      write { try await node.crashes.deleteCrashes(of: room, on: node.id) }
    }
  }

  private func report(_ kind: RoomCrash.Kind, onLane index: Int) {
    // The other loops must not tell clients of the failures that follow. Their requests go to the next owner.
    for lane in lanes { lane.loop.execute { while true { pause() } } }
    if let node, index != STONEPOT_CRASH_WITHOUT_LANE, let step = node.rooms.runningStep(onLane: index) {
      let crash = step.crash(kind, of: node.id, build: BuildID.current, at: WallClock().now())
      logger.critical(
        "a room has crashed this node", metadata: crash.metadata.merging(["kind": "\(kind.rawValue)"]) { $1 })
      write { try await node.crashes.save(crash) }
    }
    write { [sharedFile] in
      stonepot_close_sockets()
      await sharedFile?.close()
      stonepot_finish_crash()
    }
  }

  private func write(_ body: @escaping @Sendable () async throws -> Void) {
    lastWrite.withLock { last in
      last = Task { [last, logger] in
        await last?.value
        do {
          try await body()
        } catch {
          logger.error("a room's crash or stall cannot be stored", metadata: ["reason": "\(error)"])
        }
      }
    }
  }
}

extension RoomCrash {
  fileprivate var metadata: Logger.Metadata { ["room": "\(room)", "cause": "\(cause.rawValue)"] }
}
