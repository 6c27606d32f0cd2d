import Foundation
import Gateway
import HTTPTypes
import Hummingbird
import Logging
import RecordTypes

/// Names the ignored fields of a request's body in the response and in the log. With `Prefer: handling=strict`
/// (RFC 7240) they are refused instead.
struct UnknownFieldsMiddleware: RouterMiddleware {
  private let logLimit = LogLimit(burst: 10)

  /// Proxies allow as little as 4 KiB for all headers of a response.
  private static let maxHeaderBytes = 1500
  private static let unescaped = CharacterSet(
    charactersIn: "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-")

  func handle(
    _ request: Request, context: GatewayContext,
    next: (Request, GatewayContext) async throws -> Response
  ) async throws -> Response {
    guard request.method != .get else { return try await next(request, context) }
    let unknown = UnknownFields(isStrict: Self.isStrict(request.headers[.prefer] ?? ""))
    var response = try await UnknownFields.$current.withValue(unknown) { try await next(request, context) }
    guard !unknown.ignored.isEmpty else { return response }
    let fields = Self.header(naming: unknown.ignored)
    response.headers[.ignoredFields] = fields
    if logLimit.take() {
      context.logger.notice(
        "unknown fields of a request were ignored",
        metadata: [
          "route": "\(request.method.rawValue) \(context.endpointPath ?? "")", "fields": "\(fields)",
          "tenant": "\(Self.escaped(context.parameter("tenant") ?? "none"))",
        ])
    }
    return response
  }

  private static func isStrict(_ preferences: String) -> Bool {
    preferences.lowercased().split(separator: ",").contains { preference in
      preference.prefix { $0 != ";" }.filter { !$0.isWhitespace && $0 != "\"" } == "handling=strict"
    }
  }

  private static func header(naming paths: [String]) -> String {
    var names = paths.map(escaped)
    while names.joined(separator: ", ").utf8.count > maxHeaderBytes { names.removeLast() }
    return names.joined(separator: ", ")
  }

  private static func escaped(_ text: String) -> String {
    text.addingPercentEncoding(withAllowedCharacters: unescaped) ?? ""
  }
}
