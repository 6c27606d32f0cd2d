import Billing
import Gateway
import HTTPTypes
import Hummingbird
import Orders
import RoomCore
import Rooms

/// Builds the URLs of rooms and pages.
struct RoomURLs: Sendable {
  let settings: APISettings
  let time: any TimeSource

  /// How long a token in a URL is valid. A client can get a new one from the same route.
  static let tokenLife = Duration.seconds(12 * 3600)

  /// The room's URL, with a token if the server uses tokens.
  ///
  /// - Throws: `Problem` if there is no key to sign with.
  func url(of seat: OrderSeat, asked request: Request) async throws -> String {
    try await url(of: seat.order.room, seat.participant.id, tenant: seat.order.tenant, asked: request)
  }

  func url(
    of room: RoomID, _ participant: ParticipantID, tenant: TenantID, asked request: Request
  ) async throws -> String {
    let url = "\(base(of: request))/parties/collaborative_order/\(room.name)"
    guard let tokens = settings.gateway.tokens else { return url }
    do {
      let token = try await tokens.sign(
        participant: participant, room: room, tenant: tenant, expiresAt: time.now().advanced(by: Self.tokenLife))
      return "\(url)?token=\(token)"
    } catch is RoomTokens.NoSigner {
      throw Problem(
        status: 503, code: "no_token_key", title: "No room token can be signed",
        detail: "the server only has keys for checking tokens")
    }
  }

  /// The base URL of this server's pages.
  func pages(of request: Request) -> String { "http" + base(of: request).dropFirst("ws".count) }

  /// The configured public URL, or else the host that the client used.
  private func base(of request: Request) -> String {
    if let url = settings.gateway.publicURL { return url }
    let authority = request.head.authority ?? "\(settings.gateway.host):\(settings.gateway.port)"
    let isSecure = settings.gateway.certificate != nil || Self.cameOverTLS(request.headers)
    return "\(isSecure ? "wss" : "ws")://\(authority)"
  }

  /// Whether the client uses TLS, according to a proxy's `X-Forwarded-Proto` or `Forwarded` (RFC 7239 section 5.4). The
  /// first proxy counts.
  ///
  /// The host is never taken from such headers: a client can send them itself, and the URL, which may contain a token,
  /// is shown to others.
  static func cameOverTLS(_ headers: HTTPFields) -> Bool {
    func first(_ name: HTTPField.Name) -> Substring { headers[name]?.prefix { $0 != "," } ?? "" }
    let standard = first(.forwarded).split(separator: ";").map { $0.filter { !" \"".contains($0) }.lowercased() }
      .first { $0.hasPrefix("proto=") }?.dropFirst("proto=".count)
    let usual = first(.forwardedProto).filter { $0 != " " }.lowercased()
    return [usual[...], standard ?? ""].contains { $0 == "https" || $0 == "wss" }
  }
}
