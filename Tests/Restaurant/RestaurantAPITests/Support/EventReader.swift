import NIOCore

/// A client of a tenant's stream of events.
struct EventReader {
  struct Event: Equatable {
    let id, type, data: String
  }

  private let connection: RawConnection

  init(_ port: Int, _ headers: [String]) async throws {
    connection = try await RawConnection.open(port)
    connection.send(HTTPText.request("GET /v1/tenants/t/events HTTP/1.1", headers))
  }

  /// The next event. Comments are skipped.
  func next() async throws -> Event {
    while true {
      let block = try await connection.take("an event") { buffer, _ -> Substring? in
        let text = buffer.getString(at: buffer.readerIndex, length: buffer.readableBytes) ?? ""
        guard let end = text.firstRange(of: "\n\n") else { return nil }
        buffer.moveReaderIndex(forwardBy: text[..<end.upperBound].utf8.count)
        return text[..<end.lowerBound]
      }
      // Lines of the header and of the chunks are between the events.
      let lines = block.split(whereSeparator: \.isNewline)
      func field(_ name: String) -> String? {
        lines.last { $0.hasPrefix("\(name): ") }.map { String($0.dropFirst(name.count + 2)) }
      }
      if let type = field("event"), let data = field("data") {
        return Event(id: field("id") ?? "", type: type, data: data)
      }
    }
  }

  /// Waits for the last chunk.
  func end() async throws {
    try await connection.take("the end of the stream") { buffer, _ -> Void? in
      let text = buffer.getString(at: buffer.readerIndex, length: buffer.readableBytes) ?? ""
      return text.hasSuffix("\r\n0\r\n\r\n") || text == "0\r\n\r\n" ? () : nil
    }
  }
}
