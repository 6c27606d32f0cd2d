import BackOffice
import Gateway
import HTTPTypes
import Hummingbird
import NIOCore
import Ordering
import Orders
import RecordCore
import RoomCore
import Tenants

/// The order page, the desk for the restaurant's staff, and the operators' page.
///
/// - `/` is the page of the restaurant in the settings, and `/at/{tenant}/` that of any other.
/// - Under both, `order/{room}` is an order's page and `me` a customer's own. All are the same document, which shows
///   what its address names. `desk` is the desk's, and `app.webmanifest` describes the page for installing it.
/// - `/setup` is the page that a set-up link opens.
struct PageRoutes: Sendable {
  let settings: APISettings
  /// Nil if this process serves no records.
  let directory: Directory?
  let guests: GuestAccess?

  private var page: OrderPage { settings.page ?? .own }

  func add(to router: Router<GatewayContext>) {
    func get(_ path: String, _ body: @escaping @Sendable (Request, GatewayContext) async throws -> Response) {
      router.get(RouterPath(path)) { request, context in
        try await Problem.translating { try await body(request, context) }
      }
    }
    for path in ["", "me", "order/{room}"] {
      get(path) { request, context in
        if let tenant = try await presentTenant() {
          return try answer(request, try await storefront(tenant, path: "/"))
        }
        // An order may have begun while its restaurant was the only one.
        guard let room = context.parameter("room").flatMap({ RoomID($0) }),
          let tenant = try await directory?.invitations.list(to: room).first?.tenant
        else { throw Problem.severalRestaurants }
        return try answer(request, try await storefront(tenant, path: "/at/\(tenant)/"))
      }
      get("at/{tenant}/\(path)") { request, context in
        try answer(request, try await storefront(try Self.tenant(context), path: Self.path(context)))
      }
    }
    get("desk") { request, _ in
      guard let tenant = try await presentTenant() else { throw Problem.severalRestaurants }
      return answer(request, page.deskHTML(for: try await profile(tenant, path: "/")))
    }
    get("at/{tenant}/desk") { request, context in
      answer(request, page.deskHTML(for: try await profile(try Self.tenant(context), path: Self.path(context))))
    }
    // It contains no data, and the link's code does not reach the server.
    get("setup") { request, _ in answer(request, page.setupHTML) }
    router.post("page/secret") { request, _ in try SecretCookie.respond(to: request) }
    get(OrderPage.manifest) { request, _ in
      guard let tenant = try await presentTenant() else { throw Problem.severalRestaurants }
      return manifest(request, try await profile(tenant, path: "/"))
    }
    get("at/{tenant}/\(OrderPage.manifest)") { request, context in
      manifest(request, try await profile(try Self.tenant(context), path: Self.path(context)))
    }
  }

  /// The operators' page at `/operator`. It contains no data, and asks `/v1/cluster` for it.
  func addOperators(to router: Router<GatewayContext>) {
    router.get("operator") { request, _ in answer(request, page.operatorHTML) }
  }

  func addFiles(to router: Router<GatewayContext>) {
    router.get("page/{version}/**") { request, context in
      let path = context.parameters.getCatchAll().joined(separator: "/")
      guard let file = page[path] else {
        throw Problem(status: 404, code: "not_found", title: "The page has no such file")
      }
      var response = Self.response(request, file.type, file.bytes, file.compressed)
      // Allows the service worker to control all pages, wherever it is loaded from.
      if path == "worker.js" { response.headers[.serviceWorkerAllowed] = "/" }
      // A page from before an upgrade requests files of the old version and gets the present ones, uncached.
      response.headers[.cacheControl] =
        context.parameters.get("version") == page.version ? "public, max-age=31536000, immutable" : "no-cache"
      return response
    }
  }

  // MARK: Restaurants

  /// The page's path as the client has it.
  private static func path(_ context: GatewayContext) -> String { "/at/\(context.parameters.get("tenant") ?? "")/" }

  private static func tenant(_ context: GatewayContext) throws(Problem) -> TenantID {
    try RecordCall.requireTenantName(context.parameter("tenant") ?? "")
  }

  /// The restaurant at `/`; nil if there are several. The sample is not one of them, even with a menu of its own.
  private func presentTenant() async throws -> TenantID? {
    if let tenant = settings.restaurant { return tenant }
    guard let directory else { return Tenant.sample }
    return try await directory.setup.frontTenant()
  }

  private func profile(_ tenant: TenantID, path: String, _ known: Tenant? = nil) async throws -> Restaurant {
    let known = if let known { known } else { try await directory?.tenants.find(tenant) }
    return Restaurant(
      tenant: tenant, name: known?.name ?? Tenant.nameWithoutRecord(tenant), path: path,
      settings: known?.settings ?? .none, defaultTablesPay: directory?.hasLegacyDefaults == true ? .eachRound : nil)
  }

  private func storefront(_ tenant: TenantID, path: String) async throws -> Storefront {
    let stored = try await directory?.menus.findOrSample(tenant)
    let known = try await directory?.tenants.find(tenant)
    guard let menu = stored ?? (tenant == Tenant.sample ? page.sample : nil) else {
      throw known == nil && tenant != settings.restaurant ? Problem.noRestaurant : Problem.noMenu
    }
    return Storefront(
      restaurant: try await profile(tenant, path: path, known), isSample: menu == page.sample,
      // Without records everybody may enter any room, unless tokens are required.
      letsGuestsBegin: guests.map { $0.rule(of: known) == .anybody } ?? (settings.gateway.tokens == nil),
      payments: try await directory?.tenants.paymentSettings(of: tenant) ?? PaymentSettings(), menu: menu)
  }

  // MARK: Answers

  private func answer(_ request: Request, _ front: Storefront) throws -> Response {
    // The router ignores empty segments.
    guard request.headers[.secWebSocketKey] == nil, !request.uri.path.contains("//") else {
      throw Problem(status: 404, code: "not_found", title: "There is no room and no page at this path")
    }
    return answer(request, page.html(for: front))
  }

  private func answer(_ request: Request, _ html: [UInt8]) -> Response {
    let compressed = request.takesGzip ? ByteBuffer(bytes: Gzip.compress(html)) : nil
    var response = Self.response(request, "text/html; charset=utf-8", ByteBuffer(bytes: html), compressed)
    response.headers[.cacheControl] = "no-cache"
    response.headers[.contentSecurityPolicy] = policy
    response.headers[.referrerPolicy] = "no-referrer"
    return response
  }

  private func manifest(_ request: Request, _ restaurant: Restaurant) -> Response {
    let text = ByteBuffer(bytes: page.manifest(for: restaurant))
    var response = Self.response(request, "application/manifest+json", text, nil)
    response.headers[.cacheControl] = "no-cache"
    return response
  }

  private static func response(
    _ request: Request, _ type: String, _ bytes: ByteBuffer, _ compressed: ByteBuffer?
  ) -> Response {
    var headers: HTTPFields = [.contentType: type, .vary: "Accept-Encoding", .xContentTypeOptions: "nosniff"]
    guard let compressed, request.takesGzip else {
      return Response(status: .ok, headers: headers, body: ResponseBody(byteBuffer: bytes))
    }
    headers[.contentEncoding] = "gzip"
    return Response(status: .ok, headers: headers, body: ResponseBody(byteBuffer: compressed))
  }

  /// Only the page's own scripts run; pictures may come from anywhere. Pages of allowed origins may embed this one.
  private var policy: String {
    let server = settings.gateway.publicURL.map { " \($0)" } ?? ""
    let frames = settings.gateway.allowedOrigins.sorted().map { " \($0)" }.joined()
    // Firefox 115 loads the icons of <use> under default-src alone.
    return """
      default-src 'self'; object-src 'none'; frame-src 'none'; media-src 'none'; \
      script-src 'self'; style-src 'self'; img-src 'self' https: data: blob:; font-src 'self'; \
      connect-src 'self'\(server); manifest-src 'self'; worker-src 'self'; base-uri 'none'; form-action 'none'; \
      frame-ancestors 'self'\(frames)
      """
  }
}
