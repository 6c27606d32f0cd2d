import HTTPTypes
import Hummingbird
import JSONText
import Records
import RoomCore

/// Subscriptions of participants' and customers' browsers, and the host's reminder.
struct NoticeRoutes: Sendable {
  let notices: Notices
  let guests: GuestAccess
  let own: OwnRecordRoutes

  private var urls: RoomURLs { own.urls }

  func add(to router: Router<GatewayContext>) {
    let ofRoom = router.group("v1/rooms/{room}/notices")
    ofRoom.answerGuest(.get, "", own.authority) { request, context, _ in
      try await list(try await RoomCaller(request, context, urls.settings.tokens, guests).reader(request.participant))
    }
    ofRoom.answerGuest(.put, "", own.authority) { request, context, body in
      let caller = try await RoomCaller(request, context, urls.settings.tokens, guests)
      let asked = try PushRequest(body)
      return try await subscribe(try caller.reader(asked.participant ?? request.participant), asked, request)
    }
    ofRoom.answerGuest(.delete, "{browser}", own.authority) { request, context, _ in
      let caller = try await RoomCaller(request, context, urls.settings.tokens, guests)
      return try await unsubscribe(try caller.reader(request.participant), context.parameter("browser"))
    }
    ofRoom.answerGuest(.post, "reminders", own.authority) { request, context, _ in
      let caller = try await RoomCaller(request, context, urls.settings.tokens, guests)
      let reminder = try await notices.remind(try caller.hostedOrder(), in: caller.room)
      return .object { writer in
        writer.array("told", reminder.told) { writer, id in writer.string(id.value) }
        writer.array("missed", reminder.missed) { writer, id in writer.string(id.value) }
      }
    }
    ofCustomers(router.group("v1/me/notices"))
  }

  private func ofCustomers(_ router: RouteGroup) {
    own.asCustomer(.get, "", router) { call, phone in
      try await list(.customer(phone, of: call.tenant))
    }
    own.asCustomer(.put, "", router) { call, phone in
      try await subscribe(.customer(phone, of: call.tenant), try PushRequest(try await call.body()), call.request)
    }
    own.asCustomer(.delete, "{browser}", router) { call, phone in
      try await unsubscribe(.customer(phone, of: call.tenant), call.parameter("browser"))
    }
  }

  func list(_ reader: PushReader) async throws -> Response {
    let subscriptions = try await notices.subscriptions(of: reader)
    return .object { writer in
      writer.field("publicKey", notices.key.publicText)
      writer.objects("subscriptions", subscriptions) { $0.subscription($1) }
    }
  }

  func subscribe(_ reader: PushReader, _ asked: PushRequest, _ request: Request) async throws -> Response {
    let subscription = try await notices.subscribe(reader, asked, pages: urls.pages(of: request))
    return .object { $0.subscription(subscription) }
  }

  func unsubscribe(_ reader: PushReader, _ browser: String?) async throws -> Response {
    try await notices.unsubscribe(reader, browser: browser ?? "")
    return Response(status: .noContent)
  }
}

extension RoomCaller {
  /// - Parameter said: who the caller says to be, which counts only without tokens.
  fileprivate func reader(_ said: ParticipantID?) throws(Problem) -> PushReader {
    .participant(try participant(otherwise: said), in: room)
  }
}

extension Request {
  /// Who the caller says to be.
  fileprivate var participant: ParticipantID? {
    query("participantId").map { ParticipantID($0) }.flatMap { $0.isWellFormed ? $0 : nil }
  }
}
