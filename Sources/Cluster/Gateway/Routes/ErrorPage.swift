import HTTPTypes
import Hummingbird
import NIOCore

/// A problem as HTML.
package struct ErrorPage {
  static let type = "text/html; charset=utf-8"

  let html: [UInt8]
  let contentSecurityPolicy: String

  package init(html: [UInt8], contentSecurityPolicy: String) {
    (self.html, self.contentSecurityPolicy) = (html, contentSecurityPolicy)
  }
}

/// Answers people with a page where programs get a problem as JSON.
struct ErrorPageMiddleware: RouterMiddleware {
  let application: any GatewayApplication

  func handle(
    _ request: Request, context: GatewayContext,
    next: (Request, GatewayContext) async throws -> Response
  ) async throws -> Response {
    do {
      let response = try await next(request, context)
      guard response.status.code >= 400, response.headers[.contentType] == "application/problem+json" else {
        return response
      }
      return shown(Problem(status: UInt(response.status.code), code: "", title: ""), response, to: request)
    } catch let problem as Problem {
      return shown(problem, problem.response, to: request)
    } catch let error as HTTPError {
      return shown(Problem(error), Problem(error).response, to: request)
    }
  }

  /// The response, with a page as its body if the request is a person's.
  private func shown(_ problem: Problem, _ response: Response, to request: Request) -> Response {
    guard [.get, .head].contains(request.method), request.headers[.secWebSocketKey] == nil,
      let page = application.errorPage(
        for: problem, target: request.head.path ?? "/", accept: request.headers[.accept],
        languages: request.headers[.acceptLanguage])
    else { return response }
    var headers = response.headers
    headers[.contentLength] = nil
    headers[.contentType] = ErrorPage.type
    headers[.contentSecurityPolicy] = page.contentSecurityPolicy
    headers[.cacheControl] = "no-store"
    return Response(
      status: response.status, headers: headers, body: ResponseBody(byteBuffer: ByteBuffer(bytes: page.html)))
  }
}
