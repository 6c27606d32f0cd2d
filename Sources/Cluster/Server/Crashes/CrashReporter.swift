import CCrashHandler
import Foundation
import Logging
import NIOCore
import RoomCore
import Rooms
import Store

/// Names the room that crashes or hangs this process, in the log and in the store, where the room's next owner finds it.
///
/// It has a thread of its own. A thread that crashes waits for it in a signal handler, so the rest of the process can
/// still write. A process that is killed writes nothing, and blames no room.
final class CrashReporter {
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
    var detector: StallDetector?
    /// The room whose stall is in the store.
    var stalledRoom: RoomID?
  }

  /// How long a crashing process waits for the store.
  private static let reportTimeoutSeconds = 3

  private var lanes: [Lane]
  private let node: Node?
  private let sharedFile: (any RoomStore)?
  private let logger: Logger
  /// Writes wait for each other, so that a stall is deleted after it was saved.
  private var lastWrite: Task<Void, Never>?

  private init(lanes: [Lane], node: Node?, sharedFile: (any RoomStore)?, logger: Logger) {
    (self.lanes, self.node, self.sharedFile, self.logger) = (lanes, node, sharedFile, logger)
  }

  /// Runs until the process ends.
  ///
  /// - Parameter sharedFile: a store whose locks other processes would wait for during a backtrace.
  static func start(
    on group: any EventLoopGroup, node: Node?, sharedFile: (any RoomStore)?, logger: Logger
  ) async throws {
    var lanes: [Lane] = []
    for (index, loop) in group.makeIterator().enumerated() {
      let thread = loop.submit {
        stonepot_register_lane(Int32(index))
        return pthread_self()
      }
      lanes.append(
        Lane(loop: loop, thread: try await thread.get(), detector: node?.turnTimeoutSeconds.map(StallDetector.init)))
    }
    stonepot_set_crash_report_timeout(Int32(reportTimeoutSeconds))
    Thread.detachNewThread { [lanes] in
      CrashReporter(lanes: lanes, node: node, sharedFile: sharedFile, logger: logger).run()
    }
  }

  private func run() {
    var kind = RoomCrash.Kind.trap
    while true {
      let lane = Int(stonepot_wait_for_crash(Int32(1000 / StallDetector.checksPerSecond)))
      guard lane == STONEPOT_NO_CRASH else { return report(kind, onLane: lane) }
      for index in lanes.indices where kind == .trap && hasTimedOut(lane: index) {
        kind = .timeout
        // On that thread, so that the backtrace shows where it hangs.
        pthread_kill(lanes[index].thread, SIGABRT)
      }
    }
  }

  private func hasTimedOut(lane index: Int) -> Bool {
    guard let node else { return false }
    let step = node.rooms.runningStep(onLane: index)
    switch lanes[index].detector?.check(step?.number) {
    case nil: break
    case .timedOut: return true
    case .stalled:
      guard let step else { break }
      logger.warning("a room's rules have run for half a second, and other rooms wait", metadata: step.metadata)
      lanes[index].stalledRoom = step.room
      let crash = step.crash(.stall, of: node.id, at: WallClock().now())
      write { try await node.crashes.save(crash) }
    case .recovered:
      guard let room = lanes[index].stalledRoom.take() else { break }
      write { try await node.crashes.deleteCrashes(of: room, on: node.id) }
    }
    return false
  }

  private func report(_ kind: RoomCrash.Kind, onLane index: Int) {
    // The other loops must not tell clients of the failures that follow. Their requests go to the next owner.
    for lane in lanes { lane.loop.execute { while true { pause() } } }
    if let node, index != STONEPOT_CRASH_WITHOUT_LANE, let step = node.rooms.runningStep(onLane: index) {
      logger.critical(
        "a room has crashed this node", metadata: step.metadata.merging(["kind": "\(kind.rawValue)"]) { $1 })
      let crash = step.crash(kind, of: node.id, at: WallClock().now())
      write { try await node.crashes.save(crash) }
    }
    write { [sharedFile] in
      stonepot_close_sockets()
      await sharedFile?.close()
      stonepot_finish_crash()
    }
  }

  private func write(_ body: @escaping @Sendable () async throws -> Void) {
    lastWrite = Task { [lastWrite, logger] in
      await lastWrite?.value
      do {
        try await body()
      } catch {
        logger.error("a room's crash or stall cannot be stored", metadata: ["reason": "\(error)"])
      }
    }
  }
}

extension RunningStep {
  fileprivate var metadata: Logger.Metadata { ["room": "\(room)", "cause": "\(cause.rawValue)"] }
}
