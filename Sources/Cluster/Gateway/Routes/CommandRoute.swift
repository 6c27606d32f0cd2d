import CoreMetrics
import HTTPTypes
package import Hummingbird
import Link
package import RoomCore
import Rooms
import Traces

/// `POST` on a room's URL: one operation, admitted like a WebSocket's.
///
/// The response never has the state or an event, because a room may show each participant something else.
package struct CommandRoute: Sendable {
  /// - Parameter caller: the participant in the token or, without tokens, in the URL.
  package typealias Decode =
    @Sendable (_ body: [UInt8], _ caller: ParticipantID?) throws(RefusalNotice) -> Operation<AnyCommand>

  private let hub: SessionHub
  private let decode: Decode
  /// By room and caller, as a WebSocket has one for its connection.
  private let rates: TokenBuckets

  package init(beside routes: Routes, decode: @escaping Decode) {
    (hub, self.decode) = (routes.hub, decode)
    rates = TokenBuckets(burst: hub.settings.messageBurst, perSecond: Double(hub.settings.messagesPerSecond))
  }

  package func add(to router: Router<GatewayContext>) {
    guard hub.settings.takesClients, hub.settings.waitsFor == nil else { return }
    for path in ["parties/**", "party/**"] as [RouterPath] {
      router.post(path) { request, context in try await respond(to: request, context) }
    }
  }

  private func respond(to request: Request, _ context: GatewayContext) async throws -> Response {
    guard hub.settings.allowsPage(origin: request.headers[.origin], host: request.head.authority) else {
      throw Problem.wrongOrigin
    }
    let (room, caller) = try await hub.admit(toRoom: request)
    let isOpen = hub.settings.tokens == nil
    let address = isOpen ? context.rateLimitKey : nil
    guard rates.admit("\(room) \(address ?? caller?.value ?? "")", at: hub.time.now()) else {
      hub.metrics.rateLimited.increment()
      let message = "at most \(hub.settings.messagesPerSecond) messages a second"
      return Self.response(RefusalNotice(code: "rate_limited", message: message, isRetryable: true))
    }
    let body = try await request.wholeBody(upTo: hub.settings.maxMessageBytes)
    var operation: Operation<AnyCommand>
    do throws(RefusalNotice) {
      operation = try decode(body, caller)
      guard isOpen || operation.id.participant == caller else { throw .identityMismatch }
    } catch {
      return Self.response(error)
    }
    operation.trace = TraceParent.current
    switch await hub.link.ask(RoomQuestion(operation, address: address), of: room) {
    case .stands(let sequence, _):
      return Response(json: ServerMessage.acknowledgement(of: operation.id.value, at: sequence, now: hub.time.now()))
    case .refused(let notice): return Self.response(notice)
    case .unavailable: return Self.response(.outcomeUnknown)
    }
  }

  private static func response(_ notice: RefusalNotice) -> Response {
    let status: UInt =
      switch notice.code {
      case "rate_limited" where notice.isRetryable: 429
      case _ where notice.isRetryable: 503
      case "invalid_json", "invalid_message": 400
      case "identity_mismatch": 403
      case "operation_conflict", "operation_expired": 409
      case _ where RefusalNotice.quarantineCodes.contains(notice.code): 423
      default: 422
      }
    var response = Problem(status: status, notice).response
    if notice.isRetryable { response.headers[.retryAfter] = "1" }
    return response
  }
}
