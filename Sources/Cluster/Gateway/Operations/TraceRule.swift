import HTTPTypes
import Hummingbird
import NIOCore
import RoomCore
import Traces
import Tracing

/// Gives sampled requests of the API a span, which ends when the response begins.
///
/// Hummingbird's own middleware records paths, which here hold phone numbers and the names of rooms.
struct TraceRule: RouterMiddleware {
  let sampler: TraceSampler

  func handle(
    _ request: Request, context: GatewayContext,
    next: (Request, GatewayContext) async throws -> Response
  ) async throws -> Response {
    guard let route = context.endpointPath, route.hasPrefix("/v1/"), !route.hasPrefix("/v1/cluster") else {
      return try await next(request, context)
    }
    // Several headers are joined, and so are invalid.
    let parent = request.headers[.traceparent].flatMap { TraceParent($0) }
    guard sampler.samples(parent, now: NIODeadline.now().uptimeNanoseconds) else {
      return try await next(request, context)
    }
    let span = TraceSpan("\(request.method.rawValue) \(route)", kind: .server, parent: parent)
    span.set("http.request.method", request.method.rawValue)
    span.set("http.route", route)
    return try await span.run {
      let response = try await next(request, context)
      span.set("http.response.status_code", response.status.code)
      if response.status.kind == .serverError { span.fail("\(response.status.code)") }
      return response
    }
  }
}
