import HTTPTypes
import Hummingbird
import RoomCore

extension SessionHub {
  /// The room in a request's path, and the participant in its token or, without tokens, in its query.
  func admit(toRoom request: Request) async throws -> (room: RoomID, caller: ParticipantID?) {
    let route = RoomRoute(path: Substring(request.uri.path), party: application.party, servesEcho: false)
    if route == .misnamed { throw Problem.misnamedRoom }
    guard case .room(let room) = route else {
      throw Problem(
        status: 404, code: "not_found", title: "There is no such party",
        detail: "rooms are at /parties/\(application.party)/{room} and /parties/main/{room}")
    }
    if request.headers[.secWebSocketKey] != nil { throw Problem.lostUpgrade }
    let query = Query(Substring(request.uri.query ?? ""))
    guard let tokens = settings.tokens else { return (room, application.participant(in: query)) }
    let identity: TokenIdentity
    do throws(TokenRefusal) {
      identity = try await tokens.identify(
        query: query, authorization: request.headers[.authorization], protocols: [], room: room)
    } catch {
      throw Problem(error)
    }
    try await application.requireValid(identity, in: room, over: link)
    return (room, identity.participant)
  }
}
