import HTTPTypes
import Hummingbird
import Ordering
import Records
import RoomCore
import Rooms

/// Who asks about a room over HTTP, without a key: a participant, with the room's token.
struct RoomCaller: Sendable {
  let room: RoomID
  /// Nil if the server uses no tokens.
  let participant: ParticipantID?
  /// The only tenant whose orders the token is for; nil: any.
  let tenant: TenantID?
  /// Nil if nobody has joined yet.
  let order: CollaborativeOrder?

  /// - Throws: `unauthorized`, `forbidden`, `removed`.
  init(_ request: Request, _ context: GatewayContext, _ tokens: RoomTokens?, _ guests: GuestAccess) async throws {
    guard let room = context.parameter("room").flatMap({ RoomID($0) }) else { throw Problem.misnamedRoom }
    self.room = room
    let identity: TokenIdentity?
    do throws(TokenRefusal) {
      identity = try await tokens?.identify(
        query: Query(""), authorization: request.headers[.authorization], protocols: [], room: room)
    } catch {
      throw Problem(error)
    }
    (participant, tenant) = (identity?.participant, identity?.tenant)
    order = try await guests.order(in: room)
    try identity?.requireValid(in: order)
  }

  /// Who calls. Without tokens the query says it.
  func participant(of request: Request) throws(Problem) -> ParticipantID {
    try participant(otherwise: request.query("participantId").map { ParticipantID(String($0)) })
  }

  /// - Parameter said: who the caller says to be, which counts only without tokens.
  func participant(otherwise said: ParticipantID?) throws(Problem) -> ParticipantID {
    guard let participant = participant ?? said else {
      throw Problem(
        status: 422, code: "invalid_field", title: "The request was refused; nothing has changed",
        detail: "participantId is missing")
    }
    return participant
  }

  /// The room's order, if the caller is its host. Without tokens everybody counts as the host.
  func hostedOrder() throws(RecordRejection) -> CollaborativeOrder {
    guard let order else {
      throw RecordRejection(.orderNotFound, "nobody has started an order in this room")
    }
    guard participant == nil || participant == order.owner else {
      throw RecordRejection(.notOwner, "only the order's host may do this")
    }
    return order
  }
}

extension RouterMethods<GatewayContext> {
  /// Adds a route for those without a key. `body` also gets the request's body.
  func answerGuest(
    _ method: HTTPRequest.Method, _ path: RouterPath, _ authority: Authority,
    _ body: @escaping @Sendable (Request, GatewayContext, [UInt8]) async throws -> Response
  ) {
    on(path, method: method) { request, context in
      try await authority.answerStranger(context) {
        try await Problem.translating { try await body(request, context, try await request.wholeBody(upTo: 1 << 16)) }
      }
    }
  }
}
