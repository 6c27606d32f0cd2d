internal import Link
package import NIOCore
import NIOPosix
import Rooms

/// An event loop as the executor of rooms: their jobs run on its thread, between its reads and writes.
package final class EventLoopLane: RoomLane {
  package let loop: any EventLoop

  package init(_ loop: any EventLoop) { self.loop = loop }

  package func checkIsolated() { loop.preconditionInEventLoop() }

  /// Another event loop first reads the rest of its ready sockets. So what they have for a room shares a turn, as it does on the
  /// room's own loop.
  package func post(_ work: @escaping @Sendable () -> Void) {
    guard !loop.inEventLoop, let other = MultiThreadedEventLoopGroup.currentEventLoop else { return loop.execute(work) }
    other.execute { [loop] in loop.execute(work) }
  }
}

extension EventLoopLane: LinkScheduler {
  package func run(after delay: Duration, _ body: @escaping @Sendable () -> Void) {
    if delay == .zero {
      loop.execute(body)
    } else {
      loop.scheduleTask(in: TimeAmount(delay), body)
    }
  }
}
