package import Rooms

extension RoomOutput {
  /// The amount of text per frame, unless a single text is longer. So a long output does not delay everything else.
  private static let partBytes = 1 << 20
  private static let partItems = 1 << 12

  /// The output as one or more parts, in order.
  ///
  /// - Parameter number: a session's number on the connection; nil if it has closed.
  package func parts(_ number: (SessionNumber) -> SessionNumber?) -> [RoomOutput] {
    var parts: [RoomOutput] = []
    var part: [Item] = []
    var bytes = 0
    func add(_ item: Item) {
      if !part.isEmpty, bytes + item.textBytes > Self.partBytes || part.count == Self.partItems {
        parts.append(RoomOutput(epoch: epoch, items: part))
        part = []
        bytes = 0
      }
      part.append(item)
      bytes += item.textBytes
    }
    for item in items {
      guard case .to(let session, let output) = item else {
        add(item)
        continue
      }
      guard let session = number(session) else { continue }
      if case .history(let texts, _) = output {
        for some in Self.parts(of: texts) { add(.to(session, some)) }
      } else {
        add(.to(session, output))
      }
    }
    if !part.isEmpty { parts.append(RoomOutput(epoch: epoch, items: part)) }
    return parts
  }

  private static func parts(of history: [[UInt8]]) -> [SessionOutput<[UInt8]>] {
    var parts: [SessionOutput<[UInt8]>] = []
    var (start, bytes) = (0, 0)
    for (index, text) in history.enumerated() {
      if index > start, bytes + text.count > partBytes || index - start == partItems {
        parts.append(.history(Array(history[start..<index]), isLast: false))
        (start, bytes) = (index, 0)
      }
      bytes += text.count
    }
    return parts + [.history(Array(history[start...]), isLast: true)]
  }
}

extension RoomOutput.Item {
  /// The total size of its texts.
  var textBytes: Int {
    switch self {
    case .broadcast(_, let full, let delta): (full?.count ?? 0) + (delta?.count ?? 0)
    case .transient(let text), .to(_, .message(let text)), .to(_, .change(_, let text)): text.count
    case .to(_, .sync(_, let text)), .to(_, .resuming(_, let text)): text?.count ?? 0
    case .to(_, .history(let texts, _)): texts.reduce(0) { $0 + $1.count }
    case .to, .rehoming, .ended: 0
    }
  }
}
