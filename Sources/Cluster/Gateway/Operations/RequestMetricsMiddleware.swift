import HTTPTypes
import Hummingbird
import Metrics
import NIOCore
import NIOHTTP1
import Synchronization

/// Counts HTTP requests by route, and times them until their response begins.
///
/// Hummingbird's own middleware takes the method from the client, also without a route, and so has unbounded labels.
final class RequestMetricsMiddleware: RouterMiddleware {
  private struct Labels: Hashable {
    let method, route: String
    let status: Int
  }

  /// Looking a metric up by its labels renders them.
  private let series = Mutex<[Labels: (count: Counter, duration: Timer)]>([:])

  func handle(
    _ request: Request, context: GatewayContext,
    next: (Request, GatewayContext) async throws -> Response
  ) async throws -> Response {
    let (start, route) = (NIODeadline.now(), context.endpointPath)
    func record(_ status: HTTPResponse.Status) {
      let method = route == nil ? "other" : request.method.rawValue
      let (count, duration) = metrics(for: Labels(method: method, route: route ?? "other", status: status.code))
      count.increment()
      duration.recordNanoseconds((NIODeadline.now() - start).nanoseconds)
    }
    do {
      let response = try await next(request, context)
      record(response.status)
      return response
    } catch {
      // Like nginx, for a client that has left during its request.
      let isAborted = error is HTTPParserError || !context.channel.isActive
      record(isAborted ? HTTPResponse.Status(code: 499) : .internalServerError)
      throw error
    }
  }

  private func metrics(for labels: Labels) -> (count: Counter, duration: Timer) {
    if let known = series.withLock({ $0[labels] }) { return known }
    let route = [("method", labels.method), ("route", labels.route)]
    let new = (
      Counter(label: "stonepot_http_requests_total", dimensions: route + [("status", "\(labels.status)")]),
      Timer(label: "stonepot_http_request_seconds", dimensions: route)
    )
    series.withLock { $0[labels] = new }
    return new
  }
}
