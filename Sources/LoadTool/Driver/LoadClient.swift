import NIOCore

/// A connection to a room of a load, of a participant or of a listener.
protocol LoadClient: DialedClient {
  /// The connection's room. The reference is strong because a connection may outlive its run for a moment, and messages
  /// that it receives then still need the room. The worker breaks the reference cycle when all connections are closed.
  var room: LoadRoom { get }
  var worker: LoadWorker { get }
  var broadcasts: BroadcastCount { get set }

  /// Reports an error. The client then stops, because later errors could be consequences of the first.
  func fail(_ text: @autoclosure () -> String)
}

/// The broadcasts received over one connection.
struct BroadcastCount {
  /// By the participant who caused them.
  private var seen: [Int]
  private(set) var total = 0

  init(participants: Int) { seen = Array(repeating: 0, count: participants) }

  func of(_ sender: Int) -> Int { seen[sender] }

  func knows(_ sender: Int) -> Bool { seen.indices.contains(sender) }

  /// - Returns: the number of the operation that caused the broadcast, from 0.
  mutating func add(from sender: Int) -> Int {
    defer {
      seen[sender] += 1
      total += 1
    }
    return seen[sender]
  }
}

extension LoadClient {
  /// - Parameter own: the participant of this connection; nil for a listener.
  /// - Returns: when the broadcast was received; nil if it cannot be matched to an operation.
  func broadcastCame(from sender: Int?, own: Int?, size: Int) -> UInt64? {
    guard let sender, broadcasts.knows(sender) else {
      fail("a broadcast names a participant who is not in the room")
      return nil
    }
    let now = NIODeadline.now().uptimeNanoseconds
    guard let began = room.participants[sender].times.beginning(of: broadcasts.add(from: sender)) else {
      fail("a broadcast matches no operation, or came far too late")
      return nil
    }
    worker.delivered(size: size, isOwn: sender == own, began: began, now: now)
    return now
  }

  func webSocketFailed(_ error: any Error) {
    handler = nil
    fail("\(error)")
  }

  func webSocketClosed(_ closure: WebSocketClosure) {
    handler = nil
    if !worker.isClosing { fail("the server closed a connection: \(closure)") }
  }
}
