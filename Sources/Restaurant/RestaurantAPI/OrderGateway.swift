import CServedFiles
package import Gateway
import HTTPTypes
package import Hummingbird
import JSONText
package import Link
package import Logging
import NIOCore
import RecordCore
package import RoomCore
package import Rooms
import Tenants

/// What a gateway serves for restaurants: orders' sessions, conversations, the HTTP API and the pages.
package final class OrderGateway: GatewayApplication {
  package let party = "collaborative_order"
  package let emptyRoom = Problem(
    status: 404, code: "room_not_found", title: "Nobody has started an order in this room")
  package let openModeRefusal = Problem(
    status: 503, code: "open_mode", title: "The server is not ready for guests",
    detail: "it runs in open mode: run `sudo stonepot setup` on its machine")
  /// A restaurant's guests request hundreds of pictures at once, which would keep their orders out.
  package let uncountedRoutes: Set<String> = [PictureRoutes.route]

  private let settings: APISettings
  // All four are nil if this process serves no records.
  let api: TenantAPI?
  let followers: Followers?
  let conversations: Conversations?
  package let socketRoute: SocketRoute?

  package init(settings: APISettings, records: RecordServices?, time: any TimeSource, logger: Logger) {
    self.settings = settings
    // Made even without records, so that every process exports them.
    let metrics = AuthorityMetrics()
    api = records.map { records in
      TenantAPI(
        services: records, settings: settings,
        authority: Authority(directory: records.directory, settings: settings, time: time, metrics: metrics),
        time: time,
        starts: settings.ordersPerAddress.map { OrderStarts(perHour: $0, time: time) })
    }
    followers = records.map { Followers($0, logger: logger) }
    conversations = api.map { Conversations($0, logger: logger) }
    socketRoute = conversations.map { Self.socketRoute(for: $0, hasToken: settings.gateway.tokens != nil) }
  }

  // MARK: - WebSockets

  package func makeSessionDelegate() -> any SessionDelegate {
    OrderSession(followers: followers, speakingTimeout: TimeAmount(settings.speakingLasts))
  }

  package func requireValid(_ identity: TokenIdentity, in room: RoomID, over link: any RoomLink) async throws(Problem) {
    try await identity.requireValid(in: room, over: link)
  }

  private static func socketRoute(for conversations: Conversations, hasToken: Bool) -> SocketRoute {
    SocketRoute(name: "conversation") { room, query, address throws(Problem) in
      try conversations.api.authority.count(address: address)
      let anonymous = try ConversationEntry(room: room, query: query, address: address, hasToken: hasToken)
      return AdmittedSocket(maxMessageBytes: ConversationSession.maxMessageBytes) { identity, hub, loopIndex in
        var entry = anonymous
        if let identity { entry.identify(as: identity) }
        return ConversationSession(entry: entry, conversations: conversations, hub: hub, loopIndex: loopIndex)
      }
    }
  }

  // MARK: - HTTP

  package func addRoutes(to router: Router<GatewayContext>, beside routes: Routes) {
    let (hub, directory) = (routes.hub, api?.services.directory)
    if let api {
      router.add(middleware: TenantGate(authority: api.authority))
      // In open mode anybody may create tenants.
      if settings.gateway.tokens != nil {
        router.add(
          middleware: RestaurantGate(
            directory: api.services.directory, authority: api.authority, builtIn: [Tenant.sample, settings.restaurant]))
      }
      router.add(middleware: UnknownFieldsMiddleware())
    }
    router.add(
      middleware: UnsentResponses(hub: hub) { $0.principal != nil || Self.isSharedFile($0.endpointPath ?? "") })
    router.get("openapi.json") { _, _ in Self.document }
    guard hub.settings.waitsFor == nil else { return }
    router.get("v1/process") { _, _ in Self.process(of: hub) }
    let pages = PageRoutes(settings: settings, directory: directory, guests: api?.guests)
    pages.addFiles(to: router)
    if let cluster = routes.cluster {
      OperatorRoutes(control: cluster, hub: hub, store: routes.store, directory: directory).add(to: router)
      pages.addOperators(to: router)
    }
    if hub.settings.takesClients {
      api?.add(to: router)
      pages.add(to: router)
    }
  }

  /// All responses of these routes share their bytes, and a full restaurant loads thousands at once.
  private static func isSharedFile(_ route: String) -> Bool {
    route == PictureRoutes.route || route.hasPrefix("/page/")
  }

  private static let openAPI = api_document().content

  /// The OpenAPI document.
  private static var document: Response {
    var response = Response(json: openAPI)
    response.headers[.cacheControl] = "public, max-age=300"
    return response
  }

  /// Lets `stonepot setup` see whether an address leads to this process, and whether that has its new settings.
  private static func process(of hub: SessionHub) -> Response {
    .object { writer in
      // Unique like the seed, which clients need not learn.
      writer.field("id", Signer(secret: hub.operationSeed, purpose: "process").signature(of: []))
      writer.field("auth", hub.settings.tokens == nil ? "open" : "token")
      writer.field("monitoring", hub.settings.monitoring.rawValue)
      if let url = hub.settings.publicURL { writer.field("publicUrl", "http" + url.dropFirst("ws".count)) }
    }
  }

  package func runsOnEventLoop(_ request: Request) -> Bool { request.isLight }

  package func errorPage(for problem: Problem, target: String, accept: String?, languages: String?) -> ErrorPage? {
    ProblemPage(problem, target: target, accept: accept, languages: languages).map {
      ErrorPage(html: $0.html, contentSecurityPolicy: ProblemPage.policy)
    }
  }

  // MARK: - Lifecycle

  package func run(on executor: LoopExecutor) async {
    await withTaskGroup { [api, followers] group in
      group.addTask { await executor.run { await api?.services.feed.run(clock: $0) } }
      group.addTask { await executor.run { await followers?.run(clock: $0) } }
    }
  }

  package func beginDraining() {
    followers?.finish()
    api?.services.feed.finish()
  }

  package func finish() async { await conversations?.allEnded() }
}
