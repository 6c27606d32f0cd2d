import Membership
import RoomCore
import Rooms
import Synchronization
import TestSupport
import Testing

@testable import Link

@Suite("Requests to rooms of another node")
struct RemoteNodeTests {
  private let room = RoomID.named("r")
  private let session = SessionNumber(7)

  /// A line whose other end is the test.
  private final class Line: PeerLine {
    let peer = PeerHello(cluster: "c", node: NodeID("n/1"), name: "n", kind: .node)
    let direction = PeerConnection.Direction.outgoing(to: PeerAddress(host: "n", port: 1))
    let overload = Atomic<Bool>(false)
    var isOverloaded: Bool { overload.load(ordering: .relaxed) }
    private let frames = Mutex<[PeerFrame]>([])

    func send(_ frame: PeerFrame) -> PeerConnection.Sending {
      frames.withLock { $0.append(frame) }
      return .queued
    }

    func cut(_ reason: PeerDisconnection) {}

    /// Requests with their operation numbers.
    var sent: [(request: RoomRequest<AnyCommand>, ordinal: UInt64)] {
      frames.withLock { $0 }.compactMap { frame in
        if case .request(_, let request, let ordinal) = frame { (request, ordinal) } else { nil }
      }
    }

    var requests: [RoomRequest<AnyCommand>] { sent.map(\.request) }
  }

  private final class Ear: RoomSubscriber {
    private let items = Mutex<[RoomOutput.Item]>([])
    func deliver(_ output: RoomOutput) { items.withLock { $0 += output.items } }
    var heard: [String] { items.withLock { $0.map { "\($0)" } } }
  }

  private func open(_ remote: RemoteNode, _ ear: Ear) {
    _ = remote.send(
      .open(SessionOpening(session: session, participant: nil, dialect: .delta, since: SequenceNumber(3))), to: room,
      from: ear)
  }

  @discardableResult
  private func operate(_ remote: RemoteNode, _ ear: Ear) -> Admission {
    let operation = Operation(
      id: OperationID(participant: ParticipantID("asha"), value: "o"), after: .zero,
      command: AnyCommand.encoded([2, 0]))
    return remote.send(.operation(operation, session: session, opId: nil), to: room, from: ear)
  }

  @Test("over an overloaded line operations are refused, but openings, which are not retried, are sent")
  func overloaded() {
    let (line, ear) = (Line(), Ear())
    let remote = RemoteNode(line)
    line.overload.store(true, ordering: .relaxed)
    open(remote, ear)
    #expect(operate(remote, ear) == .full)
    line.overload.store(false, ordering: .relaxed)
    #expect(operate(remote, ear) == .taken)
    guard case .open = line.requests[0], case .operation = line.requests[1] else {
      Issue.record("\(line.requests)")
      return
    }
    #expect(line.sent[1].ordinal == 1)
  }

  @Test("after a line is lost its remote node is released")
  func lost() {
    let line = Line()
    weak var gone: RemoteNode?
    do {
      let remote = RemoteNode(line)
      gone = remote
      let ear = Holder(remote)
      remote.lost()
      _ = remote.send(
        .open(SessionOpening(session: session, participant: nil, dialect: .delta, since: nil)), to: room, from: ear)
    }
    #expect(gone == nil)
    #expect(line.requests.isEmpty)
  }

  @Test("a session that opens over a lost line is told at once that the room is unavailable")
  func openedTooLate() {
    let (line, ear) = (Line(), Ear())
    let remote = RemoteNode(line)
    remote.lost()
    open(remote, ear)
    operate(remote, ear)
    #expect(ear.heard == ["\(RoomOutput.Item.ended(.unavailable))"])
    #expect(line.requests.isEmpty)
  }

  /// A subscriber that refers to the remote node, as those of links do.
  private final class Holder: RoomSubscriber {
    private let remote: RemoteNode
    init(_ remote: RemoteNode) { self.remote = remote }
    func deliver(_ output: RoomOutput) {}
  }

  @Test("answers to a session's earlier opening are not taken for answers to the present one")
  func openedTwice() {
    let (line, first, second) = (Line(), Ear(), Ear())
    let remote = RemoteNode(line)
    open(remote, first)
    operate(remote, first)
    open(remote, second)
    operate(remote, second)
    guard case .open(let before) = line.requests[0], case .open(let after) = line.requests[2],
      case .close(let outdated) = line.requests[3], case .operation = line.requests[4]
    else {
      Issue.record("\(line.requests)")
      return
    }
    #expect(before.session != after.session && outdated == before.session)
    #expect(line.sent[4].request.session == after.session && line.sent[4].ordinal == 1)
    for opening in [before, after] {
      let items: [RoomOutput.Item] = [
        .to(opening.session, .resuming(head: SequenceNumber(4), nil)), .to(opening.session, .settled(1)),
      ]
      remote.received(RoomOutput(epoch: Epoch(1), items: items), of: room)
      remote.full(opening.session, 1, in: room)
    }
    #expect(first.heard.isEmpty)
    #expect(
      second.heard
        == [
          RoomOutput.Item.to(session, .resuming(head: SequenceNumber(4), nil)), .to(session, .settled(1)),
          .to(session, .overflowed(ordinal: 1)),
        ].map { "\($0)" })
  }

  @Test("after a room has ended, nothing is sent to it until the session opens again")
  func ended() {
    let (line, ear) = (Line(), Ear())
    let remote = RemoteNode(line)
    open(remote, ear)
    let sync = RoomOutput.Item.to(SessionNumber(1), .sync(head: SequenceNumber(4), nil))
    remote.received(RoomOutput(epoch: Epoch(1), items: [sync]), of: room)
    remote.received(RoomOutput(epoch: Epoch(1), items: [.ended(.moved)]), of: room)
    operate(remote, ear)
    _ = remote.send(.close(session), to: room, from: ear)
    #expect(line.requests.count == 1)
    open(remote, ear)
    operate(remote, ear)
    #expect(line.requests.count == 3)
  }

  @Test(
    "an opening that crossed with the end of the room is closed, because the room may have been loaded again",
    arguments: [true, false])
  func crossed(byOutput: Bool) {
    let (line, ear) = (Line(), Ear())
    let remote = RemoteNode(line)
    open(remote, ear)
    if byOutput {
      remote.received(RoomOutput(epoch: Epoch(1), items: [.ended(.unavailable)]), of: room)
    } else {
      remote.notOwner(of: room)
    }
    #expect(ear.heard.count == 1)
    guard case .open(let opening) = line.requests[0], case .close(opening.session) = line.requests.last else {
      Issue.record("\(line.requests)")
      return
    }
  }

  @Test("a request stops waiting for a node when its room has another owner, and not before")
  func moved() async throws {
    let (line, table) = (Line(), RoutingTable(me: NodeID("g/1"), local: nil) { .zero })
    let remote = RemoteNode(line)
    _ = table.add(remote)
    let reply = Task { await remote.ask(RoomQuestion(), of: room) == nil }
    try await eventually("the request") { remote.isInUse }
    for (epoch, owner) in [(1, line.peer.node), (2, nil), (3, NodeID("other/1"))] as [(Int64, NodeID?)] {
      #expect(remote.isInUse)
      table.update([SlotRecord(slot: Slot(of: room), epoch: Epoch(epoch), owner: owner)])
      table.abandonMovedRequests()
    }
    try #require(!remote.isInUse)
    #expect(await reply.value)
  }

  @Test(
    "a room's subscriber is released after its last session has closed or the connection was lost",
    arguments: [true, false])
  func forgotten(byClosing: Bool) {
    let line = Line()
    weak var weakEar: Ear?
    let remote = RemoteNode(line)
    do {
      let ear = Ear()
      weakEar = ear
      open(remote, ear)
      if byClosing { _ = remote.send(.close(session), to: room, from: ear) } else { remote.lost() }
    }
    #expect(weakEar == nil)
  }
}
