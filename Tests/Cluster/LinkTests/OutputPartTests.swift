import RoomCore
import Rooms
import Testing

@testable import Link

@Suite("Large outputs in parts")
struct OutputPartTests {
  private let one = SessionNumber(1)
  private let other = SessionNumber(2)

  @Test("an output is sent in order in parts of limited size, with the connection's own session numbers")
  func parts() {
    let megabyte = [UInt8](repeating: 7, count: 1 << 20)
    let text = [UInt8](repeating: 8, count: 300_000)
    let items: [RoomOutput.Item] = [
      .broadcast(at: SequenceNumber(4), full: megabyte, delta: nil), .transient([1]), .to(one, .message([2])),
      .to(other, .sync(head: SequenceNumber(4), nil)), .to(one, .resuming(head: SequenceNumber(4), [3])),
      .to(one, .history(Array(repeating: text, count: 10), isLast: true)), .to(other, .history([], isLast: true)),
      .to(one, .history(Array(repeating: [9], count: 10_000), isLast: true)), .to(one, .settled(3)), .ended(.moved),
    ]
    let parts = RoomOutput(epoch: Epoch(3), items: items).parts { SessionNumber($0.number + 100) }
    #expect(parts.count > 4 && parts.allSatisfy { $0.epoch == Epoch(3) })
    #expect(parts.allSatisfy { part in part.items.count == 1 || part.items.reduce(0) { $0 + $1.textBytes } <= 1 << 20 })
    #expect(Self.joined(parts.flatMap(\.items)) == items.map { "\(Self.label($0))" })
    #expect(RoomOutput(epoch: .zero, items: []).parts { $0 }.isEmpty)
  }

  /// Joins the parts of a history and restores the original session numbers. Leaves out the texts, which are megabytes
  /// long.
  private static func joined(_ items: [RoomOutput.Item]) -> [String] {
    var (labels, history) = ([String](), [[UInt8]]())
    for item in items {
      guard case .to(let session, let output) = item else {
        labels.append(label(item))
        continue
      }
      let before = SessionNumber(session.number - 100)
      guard case .history(let texts, let isLast) = output else {
        labels.append(label(.to(before, output)))
        continue
      }
      history += texts
      if isLast {
        labels.append(label(.to(before, .history(history, isLast: true))))
        history = []
      }
    }
    return labels
  }

  private static func label(_ item: RoomOutput.Item) -> String {
    switch item {
    case .broadcast(let position, let full, _): "broadcast \(position) \(full?.count ?? 0)"
    case .to(let session, .history(let texts, _)):
      "\(session) history \(texts.count) \(texts.reduce(0) { $0 + $1.count })"
    default: "\(item)"
    }
  }

  @Test("output for closed sessions is left out")
  func closed() {
    let output = RoomOutput(epoch: .zero, items: [.to(one, .settled(1)), .to(other, .settled(2))])
    #expect(output.parts { $0 == self.one ? $0 : nil }.flatMap(\.items) == [.to(one, .settled(1))])
  }
}
