package import NIOCore
import RoomCore
import Rooms
import Synchronization

/// An event loop of the gateway with its connections.
package struct LoopHandle: Sendable {
  package let loop: any EventLoop
  private let context: NIOLoopBound<LoopContext>

  /// Must be called on the loop.
  init(onLoop loop: any EventLoop, settings: GatewaySettings) {
    self.loop = loop
    context = NIOLoopBound(LoopContext(loop: loop, settings: settings), eventLoop: loop)
  }

  /// For callers on the loop.
  package var onLoop: LoopContext { context.value }

  /// Runs `body` on the loop: at once if called there, else in its next tick.
  func run(_ body: @escaping @Sendable (LoopContext) -> Void) {
    if loop.inEventLoop {
      body(context.value)
    } else {
      loop.execute { body(context.value) }
    }
  }
}

/// The gateway's subscriber in one room: receives the room's output once and passes it to the sessions on each loop.
final class RoomFanOut: RoomSubscriber {
  let room: RoomID
  private let loops: [LoopHandle]
  /// The number of the room's sessions on each loop; loops without any are not woken.
  private let counts: Mutex<[Int]>

  init(room: RoomID, loops: [LoopHandle]) {
    self.room = room
    self.loops = loops
    counts = Mutex(Array(repeating: 0, count: loops.count))
  }

  func deliver(_ output: RoomOutput) {
    let allocator = ByteBufferAllocator()
    let items = FramedItem.framing(output.items, allocator: allocator)
    let counts = counts.withLock { $0 }
    let (owner, room) = (output.owner, room)
    var own: LoopContext?
    for (index, handle) in loops.enumerated() where counts[index] > 0 {
      if handle.loop.inEventLoop {
        own = handle.onLoop
      } else {
        handle.loop.execute { handle.onLoop.deliver(items, by: owner, to: room) }
      }
    }
    // Last, so that the other loops write at the same time.
    own?.deliver(items, by: owner, to: room)
  }

  var sessionCount: Int { counts.withLock { $0.reduce(0, +) } }

  func enter(loopAt index: Int) {
    counts.withLock { $0[index] += 1 }
  }

  /// - Returns: whether no session is left.
  func leave(loopAt index: Int) -> Bool {
    counts.withLock { counts in
      counts[index] -= 1
      return counts.allSatisfy { $0 == 0 }
    }
  }
}
