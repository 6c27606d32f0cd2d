import Gateway
import HTTPTypes
import Hummingbird
import Ordering
import Orders
import RecordCore
import RecordTypes
import RoomCore
import Rooms
import Store

/// Who asks about a room over HTTP, without a key: a participant, with the room's token.
struct RoomCaller: Sendable {
  let request: Request
  let context: GatewayContext
  let room: RoomID
  /// Nil if nobody has joined yet.
  let order: CollaborativeOrder?
  /// Nil if the server uses no tokens.
  fileprivate let identity: TokenIdentity?

  /// The only tenant whose orders the token is for; nil: any.
  var tenant: TenantID? { identity?.tenant }

  /// Who calls. Without tokens the request says it.
  ///
  /// - Parameter said: who the body names. It counts before the query.
  func participant(orSaid said: ParticipantID? = nil) -> ParticipantID? {
    identity?.participant ?? said
      ?? request.query("participantId").map { ParticipantID($0) }.flatMap { $0.isWellFormed ? $0 : nil }
  }

  func requireParticipant(orSaid said: ParticipantID? = nil) throws(Problem) -> ParticipantID {
    guard let participant = participant(orSaid: said) else {
      throw Problem(
        status: 422, code: "invalid_field", title: "The request was refused; nothing has changed",
        detail: "participantId is missing")
    }
    return participant
  }

  /// Refuses a token that is for another tenant. The room's order is checked already, but records outlive it.
  func requireAccess(to owner: TenantID) throws(Problem) {
    guard tenant == nil || tenant == owner else { throw .forbidden }
  }

  func requireOrder() throws(RecordRejection) -> CollaborativeOrder {
    guard let order else { throw RecordRejection(.orderNotFound, "nobody has started an order in this room") }
    return order
  }

  /// The room's order, if the caller is its host. Without tokens everybody counts as the host.
  func hostedOrder() throws(RecordRejection) -> CollaborativeOrder {
    let order = try requireOrder()
    guard identity == nil || identity?.participant == order.owner else {
      throw RecordRejection(.notOwner, "only the order's host may do this")
    }
    return order
  }
}

extension Directory {
  /// Whose guest a room's caller is: the tenant of its order, else the one that they name, else the one that invites to it.
  func tenant(of room: RoomID, with order: CollaborativeOrder?, orNamed named: TenantID?) async throws -> TenantID? {
    if let known = order?.tenant ?? named { return known }
    return try await invitations.tenant(inviting: room)
  }
}

/// Adds routes below a room's path, for its participants.
struct RoomAccess: Sendable {
  let guests: GuestAccess
  let urls: RoomURLs
  let authority: Authority

  /// `body` also gets the request's body. It is not called after `unauthorized`, `forbidden` or `removed`.
  ///
  /// - Parameter readsBody: false if `body` reads the request's body itself.
  func answer(
    _ method: HTTPRequest.Method, _ path: String, in router: Router<GatewayContext>, readsBody: Bool = true,
    _ body: @escaping @Sendable (RoomCaller, [UInt8]) async throws -> Response
  ) {
    router.on(RouterPath("v1/rooms/{room}/" + path), method: method) { request, context in
      let seat = await identify(request, context)
      var guest: String?
      if case .success((let room, let identity?)) = seat { guest = "\(room) \(identity.participant.value)" }
      return try await authority.answerGuest(request, context, guest: guest, readsBody: readsBody) { bytes in
        let (room, identity) = try seat.get()
        let caller = try await caller(request, context, in: room, identity)
        let workload = (caller.order?.tenant ?? caller.tenant).map(StoreWorkload.requests) ?? .shared
        return try await StoreWorkload.$current.withValue(workload) { try await body(caller, bytes) }
      }
    }
  }

  /// Checks the token, which needs neither the room nor the store. A refusal is thrown when the request has been counted.
  private func identify(
    _ request: Request, _ context: GatewayContext
  ) async -> Result<(RoomID, TokenIdentity?), Problem> {
    guard let room = context.parameter("room").flatMap({ RoomID($0) }) else { return .failure(.misnamedRoom) }
    do throws(TokenRefusal) {
      let identity = try await urls.settings.gateway.tokens?.identify(
        query: Query(""), authorization: request.headers[.authorization], protocols: [], room: room)
      return .success((room, identity))
    } catch {
      return .failure(Problem(error))
    }
  }

  private func caller(
    _ request: Request, _ context: GatewayContext, in room: RoomID, _ identity: TokenIdentity?
  ) async throws -> RoomCaller {
    let order = try await guests.order(in: room)
    try identity?.requireValid(in: order)
    let caller = RoomCaller(request: request, context: context, room: room, order: order, identity: identity)
    if let order { try caller.requireAccess(to: order.tenant) }
    return caller
  }
}

extension RouterMethods<GatewayContext> {
  /// Adds a route for those without a key. `body` also gets the request's body.
  func answerGuest(
    _ method: HTTPRequest.Method, _ path: RouterPath, _ authority: Authority,
    _ body: @escaping @Sendable (Request, GatewayContext, [UInt8]) async throws -> Response
  ) {
    on(path, method: method) { request, context in
      try await authority.answerGuest(request, context, guest: nil) { try await body(request, context, $0) }
    }
  }
}

extension Authority {
  fileprivate func answerGuest(
    _ request: Request, _ context: GatewayContext, guest: String?, readsBody: Bool = true,
    _ body: ([UInt8]) async throws -> Response
  ) async throws -> Response {
    try await answerStranger(context, guest: guest) {
      try await Problem.translating { try await body(readsBody ? try await request.wholeBody(upTo: 1 << 16) : []) }
    }
  }
}
