import NIOCore
import RoomCore
import Rooms

/// An item of a room's output with its texts framed once for all sockets.
enum FramedItem: Sendable {
  case changes(FramedChanges)
  case transient(ByteBuffer)
  case to(SessionNumber, SessionOutput<ByteBuffer>)
  case rehoming(Int)
  case ended(RoomEnding)

  static func framing(_ items: [RoomOutput.Item], allocator: ByteBufferAllocator) -> [FramedItem] {
    func frame(_ text: [UInt8]) -> ByteBuffer { Frames.text(text, allocator: allocator) }
    var framed: [FramedItem] = []
    framed.reserveCapacity(items.count)
    var rest = items[...]
    while let first = rest.first {
      if let changes = FramedChanges(takenFrom: &rest, allocator: allocator) {
        framed.append(.changes(changes))
        continue
      }
      rest.removeFirst()
      switch first {
      case .broadcast: preconditionFailure("broadcasts are framed together with those behind them")
      case .transient(let text): framed.append(.transient(frame(text)))
      case .to(let session, let output): framed.append(.to(session, output.map(frame)))
      case .rehoming(let owner): framed.append(.rehoming(owner))
      case .ended(let ending): framed.append(.ended(ending))
      }
    }
    return framed
  }
}

/// A turn's changes in one buffer, each in a frame of its own, so that a socket needs one write.
struct FramedChanges: Sendable {
  /// Concatenated frames.
  struct Run: Sendable {
    var bytes: ByteBuffer
    var count: Int
  }

  /// The position of the last change.
  let last: SequenceNumber
  /// Nil if nothing is sent in this dialect, or no session uses it.
  let full: Run?
  let delta: Run?

  subscript(dialect: Dialect) -> Run? {
    switch dialect {
    case .full: full
    case .delta: delta
    }
  }

  /// One session's own change.
  init(_ frame: ByteBuffer, at sequence: SequenceNumber) {
    last = sequence
    full = Run(bytes: frame, count: 1)
    delta = full
  }

  /// Removes the broadcasts at the front of `items`; nil if there are none.
  fileprivate init?(takenFrom items: inout ArraySlice<RoomOutput.Item>, allocator: ByteBufferAllocator) {
    var last: SequenceNumber?
    let all = items
    var (fullBytes, deltaBytes) = (0, 0)
    while case .broadcast(let sequence, let full, let delta)? = items.first {
      last = sequence
      if let full { fullBytes += Frames.maxHeaderBytes + full.count }
      if let delta { deltaBytes += Frames.maxHeaderBytes + delta.count }
      items.removeFirst()
    }
    guard let last else { return nil }
    self.last = last
    full = Run(all[..<items.startIndex], in: .full, capacity: fullBytes, allocator: allocator)
    delta = Run(all[..<items.startIndex], in: .delta, capacity: deltaBytes, allocator: allocator)
  }
}

extension FramedChanges.Run {
  fileprivate init?(
    _ broadcasts: ArraySlice<RoomOutput.Item>, in dialect: Dialect, capacity: Int, allocator: ByteBufferAllocator
  ) {
    guard capacity > 0 else { return nil }
    self.init(bytes: allocator.buffer(capacity: capacity), count: 0)
    for case .broadcast(_, let full, let delta) in broadcasts {
      guard let text = dialect == .full ? full : delta else { continue }
      Frames.write(.text, text, to: &bytes)
      count += 1
    }
  }
}
