package import Hummingbird
package import Link
package import RoomCore

/// What one kind of room adds to a gateway: its clients' messages, and optionally routes and background work.
package protocol GatewayApplication: Sendable {
  /// Rooms are at `/parties/{party}/{room}`.
  var party: String { get }

  /// The response to reading a room that has no events.
  var emptyRoom: Problem { get }
  /// The response to a public proxy's request in open mode.
  var openModeRefusal: Problem { get }

  func makeSessionDelegate() -> any SessionDelegate

  /// As in the room's `RoomEncoder`.
  var hasFullTransients: Bool { get }

  /// The participant that a client without a token names in its URL. By default its first operation does.
  func participant(in query: Query) -> ParticipantID?

  /// - Throws: if the room does not accept this token any more.
  func requireValid(_ identity: TokenIdentity, in room: RoomID, over link: any RoomLink) async throws(Problem)

  var socketRoute: SocketRoute? { get }

  func addRoutes(to router: Router<GatewayContext>, beside routes: Routes)

  /// Routes with limits of their own, whose requests do not count among the connections of a proxied client.
  var uncountedRoutes: Set<String> { get }

  /// Whether a request is light enough for its connection's event loop, where it delays rooms.
  func runsOnEventLoop(_ request: Request) -> Bool

  /// A page that is sent instead of the problem's JSON.
  func errorPage(for problem: Problem, target: String, accept: String?, languages: String?) -> ErrorPage?

  /// Background work, until the task is cancelled.
  func run(on executor: LoopExecutor) async

  /// The gateway refuses new sessions from now on.
  func beginDraining()

  /// Called when all connections have closed.
  func finish() async
}

extension GatewayApplication {
  package var emptyRoom: Problem { Problem(status: 404, code: "room_not_found", title: "This room has no events yet") }
  package var openModeRefusal: Problem {
    Problem(
      status: 503, code: "open_mode", title: "The server is not public",
      detail: "it runs in open mode: use --auth token")
  }
  package var hasFullTransients: Bool { false }
  package func participant(in query: Query) -> ParticipantID? { nil }
  package func requireValid(_ identity: TokenIdentity, in room: RoomID, over link: any RoomLink) async throws(Problem) {
  }
  package var socketRoute: SocketRoute? { nil }
  package func addRoutes(to router: Router<GatewayContext>, beside routes: Routes) {}
  package var uncountedRoutes: Set<String> { [] }
  package func runsOnEventLoop(_ request: Request) -> Bool { false }
  package func errorPage(for problem: Problem, target: String, accept: String?, languages: String?) -> ErrorPage? {
    nil
  }
  package func run(on executor: LoopExecutor) async {}
  package func beginDraining() {}
  package func finish() async {}
}

/// Decodes the messages of one session. Called on the session's event loop.
package protocol SessionDelegate {
  /// Handles a text message that is within the rate limits, mostly with `RoomSession.submit`.
  ///
  /// - Throws: the error for the client.
  func received(_ message: UnsafeRawBufferPointer, in session: RoomSession) throws(RefusalNotice)

  /// For the error about a message that is over the rate limit; nil if it is dropped unread.
  func opId(of message: UnsafeRawBufferPointer) -> String?

  /// The room's output was passed to the client; only if `RoomSession.reportsDeliveries` is set.
  func delivered(in session: RoomSession)

  /// The socket accepts data again.
  func drained(in session: RoomSession)

  /// Called before the room is told.
  func closed(in session: RoomSession)
}

extension SessionDelegate {
  package func opId(of message: UnsafeRawBufferPointer) -> String? { nil }
  package func delivered(in session: RoomSession) {}
  package func drained(in session: RoomSession) {}
  package func closed(in session: RoomSession) {}
}

/// WebSockets at `/v1/rooms/{room}/{name}`. They need the room's token, but are not sessions of the room.
package struct SocketRoute: Sendable {
  package typealias Admit = @Sendable (RoomID, Query, _ address: String?) throws(Problem) -> AdmittedSocket

  let name: String
  /// Checks a request before its token is.
  let admit: Admit

  package init(name: String, admit: @escaping Admit) {
    (self.name, self.admit) = (name, admit)
  }
}

package struct AdmittedSocket: Sendable {
  /// Called on the connection's event loop.
  package typealias MakeHandler = @Sendable (TokenIdentity?, SessionHub, _ loopIndex: Int) -> any WebSocketApplication

  let maxMessageBytes: Int
  let makeHandler: MakeHandler

  package init(maxMessageBytes: Int, makeHandler: @escaping MakeHandler) {
    (self.maxMessageBytes, self.makeHandler) = (maxMessageBytes, makeHandler)
  }
}
