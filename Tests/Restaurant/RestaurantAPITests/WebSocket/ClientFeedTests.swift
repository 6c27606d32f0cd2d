import NIOCore
import NIOWebSocket
import Ordering
import RoomCore
import Rooms
import Testing
import Wire

@testable import Gateway

@Suite("What a client gets from its room")
struct ClientFeedTests {
  /// Keeps the texts that it gets, and accepts none while it is full.
  private final class Socket: ClientSocket {
    let allocator = ByteBufferAllocator()
    var isWritable = true
    private(set) var sent: [String] = []

    func send(_ frames: ByteBuffer, count: Int) {
      var frames = frames
      while let head = frames.readBytes(length: 2) { sent.append(frames.readString(length: Int(head[1])) ?? "?") }
    }

    func close(_ code: WebSocketErrorCode, reason: String) {}
    func withOneFlush<Result>(_ body: () -> Result) -> Result { body() }
  }

  private let socket = Socket()

  private func frame(_ text: String) -> ByteBuffer { Frames.text(Array(text.utf8), allocator: socket.allocator) }

  private func changes(_ positions: ClosedRange<Int64>) throws -> FramedChanges {
    let items = positions.map { position in
      RoomOutput.Item.broadcast(at: SequenceNumber(position), full: nil, delta: Array("\(position)".utf8))
    }
    guard case .changes(let changes)? = FramedItem.framing(items, allocator: socket.allocator).first else {
      throw GaveUpOnFrames()
    }
    return changes
  }

  private struct GaveUpOnFrames: Error {}

  private func feed(since: Int64? = nil, maxBacklog: Int = 10) -> ClientFeed {
    ClientFeed(dialect: .delta, since: since.map { SequenceNumber($0) }, maxBacklog: maxBacklog)
  }

  @Test("the state comes first, and answers come after their changes")
  func begins() throws {
    var feed = feed()
    #expect(feed.send(try changes(1...2), to: socket) == .nothing)
    feed.send(answer: frame("ack 2"), to: socket)
    #expect(!feed.hasBegun && socket.sent.isEmpty)
    #expect(feed.send(state: frame("state 2"), at: SequenceNumber(2), to: socket) == .nothing)
    #expect(feed.send(try changes(3...4), to: socket) == .nothing)
    #expect(socket.sent == ["state 2", "ack 2", "3", "4"])
    #expect(feed.hasBegun && feed.seen == SequenceNumber(4))
  }

  @Test("a client that resumes gets the missed events in any number of parts, and then the newer ones")
  func resumes() throws {
    var feed = feed(since: 1)
    feed.resume(frame("resumed"), through: SequenceNumber(3), to: socket)
    #expect(feed.seen == SequenceNumber(1))
    feed.send(missed: [frame("2")], isLast: false, to: socket)
    #expect(feed.send(try changes(4...4), to: socket) == .nothing)
    feed.send(answer: frame("ack 4"), to: socket)
    #expect(feed.sendTransient(frame("presence"), to: socket) == .nothing)
    #expect(socket.sent == ["resumed"])
    feed.send(missed: [frame("3")], isLast: true, to: socket)
    #expect(socket.sent == ["resumed", "2", "3", "4", "ack 4", "presence"])
    #expect(feed.seen == SequenceNumber(4))
  }

  @Test("if too much waits while a client resumes, the state replaces the changes, but not the answers")
  func tooMuchWaits() throws {
    var feed = feed(since: 1, maxBacklog: 2)
    feed.resume(nil, through: SequenceNumber(3), to: socket)
    feed.send(answer: frame("ack 3"), to: socket)
    #expect(feed.send(try changes(4...5), to: socket) == .nothing)
    #expect(feed.send(try changes(6...6), to: socket) == .state)
    feed.send(missed: [frame("2"), frame("3")], isLast: true, to: socket)
    #expect(socket.sent.isEmpty)
    #expect(feed.send(state: frame("state 6"), at: SequenceNumber(6), to: socket) == .nothing)
    #expect(socket.sent == ["state 6", "ack 3"])
  }

  @Test("a slow client gets its answers, and one new state when it has caught up")
  func lags() throws {
    var feed = feed()
    _ = feed.send(state: nil, at: SequenceNumber(1), to: socket)
    socket.isWritable = false
    #expect(feed.send(try changes(2...2), to: socket) == .toCountLag)
    #expect(feed.send(try changes(3...3), to: socket) == .nothing)
    feed.send(answer: frame("ack 3"), to: socket)
    #expect(feed.isLagging(for: .zero, now: .now()) && !feed.isLagging(for: .hours(1), now: .now()))
    // Another owner sends the state in any case.
    #expect(feed.moved() == nil)
    socket.isWritable = true
    #expect(feed.socketDrained() == .state)
    #expect(feed.socketDrained() == .nothing)
    #expect(feed.send(state: frame("state 3"), at: SequenceNumber(3), to: socket) == .nothing)
    #expect(socket.sent == ["ack 3", "state 3"])
  }

  @Test("at the room's next owner the client continues from its position")
  func moves() throws {
    var feed = feed()
    #expect(feed.moved() == nil)
    _ = feed.send(state: nil, at: SequenceNumber(1), to: socket)
    _ = feed.send(try changes(2...2), to: socket)
    #expect(feed.moved() == SequenceNumber(2))
    feed.send(answer: frame("ack 3"), to: socket)
    feed.resume(nil, through: SequenceNumber(3), to: socket)
    feed.send(missed: [frame("3")], isLast: true, to: socket)
    #expect(socket.sent == ["2", "3", "ack 3"])
  }
}

@Suite("Operations without an answer")
struct UnsettledOperationTests {
  private func operation(_ name: String) -> Operation<AnyCommand> {
    Operation(
      id: OperationID(participant: ParticipantID("p"), value: name), after: nil, command: .value(OrderCommand.undo))
  }

  @Test("they are kept in order until they are settled, and counted again at another owner")
  func order() {
    var unsettled = UnsettledOperations(maxCount: 3, maxBytes: 1 << 20)
    #expect(["a", "b", "c", "d"].map { unsettled.append(operation($0), named: $0) } == [true, true, true, false])
    unsettled.settle(1)
    let removed = [unsettled.remove(ordinal: 2), unsettled.remove(ordinal: 2)].map { $0?.opId }
    #expect(removed == ["b", nil])
    #expect(["e", "f"].map { unsettled.append(operation($0), named: nil) } == [true, true])
    unsettled.removeLast()
    let entries = unsettled.removeAll()
    #expect(entries.map(\.operation.id.value) == ["c", "e"])
    #expect(entries.map(\.ordinal) == [3, 4])
    #expect(unsettled.append(operation("c"), named: nil) == true)
    #expect(unsettled.removeAll().map(\.ordinal) == [1])
  }

  @Test("their total size is limited, and settled ones no longer count")
  func size() {
    let size = operation("a").command.sizeBytes
    var unsettled = UnsettledOperations(maxCount: 100, maxBytes: size * 2)
    func append(_ names: String...) -> [Bool] { names.map { unsettled.append(operation($0), named: nil) } }
    #expect(append("a", "b", "c") == [true, true, false])
    unsettled.settle(1)
    #expect(append("c") == [true])
    _ = unsettled.remove(ordinal: 2)
    #expect(append("d", "e") == [true, false])
    // More answers than operations change nothing.
    unsettled.settle(100)
    #expect(unsettled.removeAll().count == 0)
  }
}
