import Gateway
import HTTPTypes
import Hummingbird
import JSONText
import NIOCore
import RecordCore
import Tenants

/// A tenant's events as a stream of server-sent events (WHATWG HTML, section 9.2).
struct EventRoutes: Sendable {
  let feed: EventFeed
  let authority: Authority

  func add(to router: RouteGroup) {
    router.answer(.get, "events", staff: .kitchen) { call in
      let beginning = try await feed.begin(
        call.tenant, after: call.request.headers[.lastEventID] ?? call.query("last_event_id"))
      call.allowLongResponse()
      return Response(
        status: .ok,
        headers: [
          .contentType: "text/event-stream", .cacheControl: "no-store",
          // nginx would collect events until its buffer is full.
          .accelBuffering: "no",
        ],
        body: ResponseBody { writer in
          try await writer.write(opening(beginning, hasGap: beginning.hasGap))
          if try await feed.following(beginning, { try await send($0, call, to: &writer) }) {
            try await writer.write(opening(try await feed.begin(call.tenant, after: nil), hasGap: true))
          }
          try await writer.finish(nil)
        })
    }
  }

  private func opening(_ beginning: EventFeed.Beginning, hasGap: Bool) -> ByteBuffer {
    var buffer = ByteBuffer(string: "retry: 1000\n")
    if let event = beginning.event { buffer.writeString("id: \(event)\n") }
    buffer.writeString("event: stream.opened\ndata: ")
    buffer.writeBytes(
      JSONWriter.object { writer in
        writer.field("hasGap", hasGap)
        writer.field("history", beginning.history)
      })
    buffer.writeString("\n\n")
    return buffer
  }

  /// - Returns: whether it has ended because the store no longer has what was sent.
  private func send(
    _ stream: EventStream, _ call: RecordCall, to writer: inout any ResponseBodyWriter
  ) async throws -> Bool {
    guard var caller = call.caller else { return false }
    var writtenAt = NIODeadline.now()
    while let events = try await stream.next() {
      do throws(Problem) {
        caller = try await authority.renew(caller, of: call.request, during: stream)
      } catch {
        // If the store is gone, the feed ends the stream.
        guard error.status == 503, events.isEmpty else { return false }
      }
      let buffer = try text(of: events, for: caller.member?.role)
      guard buffer.readableBytes > 0 || writtenAt + Self.longestSilence <= .now() else { continue }
      // A comment also shows whether the client is still there.
      try await writer.write(buffer.readableBytes > 0 ? buffer : ByteBuffer(string: ":\n\n"))
      writtenAt = .now()
    }
    return stream.hasGap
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
