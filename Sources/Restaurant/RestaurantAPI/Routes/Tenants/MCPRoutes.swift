import Assistant
import Gateway
import HTTPTypes
import Hummingbird
import Logging
import NIOCore
import StonepotVersion

/// The Model Context Protocol for each tenant, at `/v1/tenants/{tenant}/mcp`.
struct MCPRoutes: Sendable {
  let services: RecordServices
  let urls: RoomURLs

  func add(to router: RouteGroup) {
    router.post("mcp") { request, context in try await answer(.post, request, context) }
    router.get("mcp") { request, context in try await answer(.get, request, context) }
    router.delete("mcp") { request, context in try await answer(.delete, request, context) }
  }

  private func answer(
    _ verb: MCPRequest.Verb, _ request: Request, _ context: GatewayContext
  ) async throws -> Response {
    try checkOrigin(of: request)
    let call = try RecordCall(request, context, staff: nil)
    var asked = MCPRequest(verb, body: verb == .post ? try await call.body() : [])
    asked.version = request.headers[.mcpVersion]
    asked.session = request.headers[.mcpSession]
    asked.method = request.headers[.mcpMethod]
    asked.name = request.headers[.mcpName]
    asked.conversation = request.headers[.conversation]
    var assistant = services.assistant(for: call, urls)
    do {
      assistant = assistant.following(try await services.phoneRule(of: call.tenant))
    } catch {
      // The rule only words the declarations. If the store stays down, the endpoint says so in its own protocol.
      context.logger.warning("a tenant's phone rule was not read", metadata: ["error": "\(error)"])
    }
    let endpoint = MCPEndpoint(assistant, server: MCPServerInfo(version: stonepotVersion))
    return Response(await endpoint.answer(call.tenant, asked))
  }

  /// Refuses web pages whose host name was pointed at this server (DNS rebinding). Requests without an `Origin` do not
  /// come from a page.
  private func checkOrigin(of request: Request) throws(Problem) {
    guard let origin = request.headers[.origin], !urls.settings.gateway.allowedOrigins.contains(origin) else { return }
    let local = /https?:\/\/(localhost|127\.0\.0\.1|\[::1\])(:[0-9]+)?/
    if urls.settings.gateway.allowedOrigins.isEmpty, origin.wholeMatch(of: local) != nil { return }
    throw Problem.wrongOrigin
  }
}

extension Response {
  fileprivate init(_ answer: MCPAnswer) {
    var headers: HTTPFields = [.cacheControl: "no-store"]
    headers[.mcpSession] = answer.session
    headers[.allow] = answer.allows
    if answer.body != nil { headers[.contentType] = "application/json" }
    self.init(
      status: .init(code: answer.status), headers: headers,
      body: answer.body.map { ResponseBody(byteBuffer: ByteBuffer(bytes: $0)) } ?? .init())
  }
}
