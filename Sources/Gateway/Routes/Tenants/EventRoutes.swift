import HTTPTypes
import Hummingbird
import NIOCore
import Records

/// A tenant's events as a stream of server-sent events (WHATWG HTML, section 9.2).
struct EventRoutes: Sendable {
  let feed: EventFeed
  let authority: Authority

  func add(to router: RouteGroup) {
    router.answer(.get, "events", staff: .kitchen) { call in
      let beginning = try await feed.begin(after: call.request.headers[.lastEventID] ?? call.query("last_event_id"))
      call.allowLongResponse()
      return Response(
        status: .ok,
        headers: [
          .contentType: "text/event-stream", .cacheControl: "no-store",
          // nginx would collect events until its buffer is full.
          .accelBuffering: "no",
        ],
        body: ResponseBody { writer in
          try await feed.streaming { try await send(beginning, call, to: &writer) }
          try await writer.finish(nil)
        })
    }
  }

  private func send(
    _ beginning: EventFeed.Beginning, _ call: RecordCall, to writer: inout any ResponseBodyWriter
  ) async throws {
    var first = ByteBuffer(string: "retry: 1000\n")
    if let event = beginning.event { first.writeString("id: \(event)\n") }
    first.writeString("event: stream.opened\ndata: {\"hasGap\":\(beginning.hasGap)}\n\n")
    try await writer.write(first)
    guard var caller = call.caller else { return }
    var (number, writtenAt) = (beginning.number, NIODeadline.now())
    while let batch = try await feed.next(of: call.tenant, after: number) {
      number = batch.end
      do throws(Problem) {
        caller = try await authority.renew(caller, of: call.request)
      } catch {
        // While the store does not answer, a stream stays open as long as it has nothing to tell.
        guard error.status == 503, batch.events.isEmpty else { return }
      }
      let buffer = try text(of: batch.events, for: caller.member?.role)
      guard buffer.readableBytes > 0 || writtenAt + Self.longestSilence <= .now() else { continue }
      // A comment also shows whether the client is still there.
      try await writer.write(buffer.readableBytes > 0 ? buffer : ByteBuffer(string: ":\n\n"))
      writtenAt = .now()
    }
  }

  /// A proxy must not take a quiet stream for a dead one.
  private static let longestSilence = TimeAmount.seconds(14)

  /// - Parameter role: of the member of staff who reads; nil for others.
  private func text(of events: [RecordEvent], for role: StaffRole?) throws -> ByteBuffer {
    var buffer = ByteBuffer()
    let isForKitchen = role == .kitchen
    for event in events where !isForKitchen || event.type.isForKitchen {
      buffer.writeString("id: \(event.id)\nevent: \(event.type.rawValue)\ndata: ")
      buffer.writeBytes(try event.body(showsCustomer: !isForKitchen))
      buffer.writeString("\n\n")
    }
    return buffer
  }
}
