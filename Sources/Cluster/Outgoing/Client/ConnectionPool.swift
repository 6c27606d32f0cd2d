import NIOCore
import Synchronization

/// Idle connections that wait for the next request to their server.
final class ConnectionPool<Server: Equatable & Sendable>: Sendable {
  private struct Entry {
    let server: Server
    let channel: any Channel
    let timeout: Scheduled<Void>
  }

  private let maxCount: Int
  private let idleTimeout: TimeAmount
  /// Oldest first.
  private let entries = Mutex<[Entry]>([])

  init(maxCount: Int, idleTimeout: Duration) { (self.maxCount, self.idleTimeout) = (maxCount, TimeAmount(idleTimeout)) }

  /// The most recently used connection, so that surplus ones time out.
  func take(to server: Server) -> (any Channel)? { remove { $0.server == server && $0.channel.isActive } }

  /// Call it on the channel's event loop. A full pool closes its oldest connection.
  func put(_ channel: any Channel, to server: Server) {
    let timeout = channel.eventLoop.scheduleTask(in: idleTimeout) { self.close(channel) }
    let evicted = entries.withLock { entries in
      entries.append(Entry(server: server, channel: channel, timeout: timeout))
      return entries.count > maxCount ? entries.removeFirst() : nil
    }
    evicted?.timeout.cancel()
    evicted?.channel.close(promise: nil)
  }

  private func close(_ channel: any Channel) { remove { $0.channel === channel }?.close(promise: nil) }

  private func remove(where matches: (Entry) -> Bool) -> (any Channel)? {
    let entry = entries.withLock { entries in entries.lastIndex(where: matches).map { entries.remove(at: $0) } }
    entry?.timeout.cancel()
    return entry?.channel
  }
}
