import HTTPTypes
import Hummingbird
import Link
package import Logging
package import NIOCore
import RoomCore
package import Rooms

extension Gateway {
  /// Serves the port while the process is not ready yet: health checks get their answers, everybody else a 503.
  ///
  /// - Parameter reason: what the process waits for.
  package static func standIn(
    settings: GatewaySettings, application: any GatewayApplication, group: any EventLoopGroup, time: any TimeSource,
    metrics: PrometheusRegistry, logger: Logger, reason: String
  ) async throws -> Gateway {
    var settings = settings
    settings.waitsFor = reason
    return try await Gateway(
      settings: settings, application: application, link: NoRooms(), group: group, operationSeed: "", time: time,
      metrics: metrics, logger: logger, hindrance: { reason })
  }
}

extension Problem {
  static let starting = Problem(status: 503, code: "starting", title: "The server is starting; try again soon")
}

/// Answers 503 to everything without a route.
struct StartingRule: RouterMiddleware {
  func handle(
    _ request: Request, context: GatewayContext,
    next: (Request, GatewayContext) async throws -> Response
  ) async throws -> Response {
    var response = Problem.starting.response
    response.headers[.retryAfter] = "1"
    return response
  }
}

/// The link of a gateway without rooms.
struct NoRooms: RoomLink {
  var movesRooms: Bool { false }

  func open(_ opening: SessionOpening, in room: RoomID, from subscriber: any RoomSubscriber) -> Int? { 1 }

  func send(_ request: RoomRequest<AnyCommand>, to room: RoomID, from subscriber: any RoomSubscriber) -> Admission {
    .full
  }

  func ask(_ question: RoomQuestion<AnyCommand>, of room: RoomID) async -> RoomReply<AnyState> { .unavailable }

  func read(_ room: RoomID, for reader: ParticipantID?) async -> RoomReading { .unavailable }

  func canOpen(_ room: RoomID) -> Bool { false }
}
