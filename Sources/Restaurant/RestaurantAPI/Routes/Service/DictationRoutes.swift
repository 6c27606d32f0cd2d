import BackOffice
import Dictation
import Gateway
import HTTPTypes
import Hummingbird
import JSONText
import Ordering
import Orders
import Outgoing
import RecordCore
import RecordTypes
import RoomCore
import Tenants
import Understanding

/// Orders that people say or type, and the menu's search. Nothing here changes an order.
///
/// The same routes are below a tenant, below a room, and below a restaurant for visitors who have no order yet.
struct DictationRoutes: Sendable {
  let services: RecordServices
  let rooms: RoomAccess
  /// False if all clients may have the address of a proxy.
  let knowsAddresses: Bool
  let texts = WorkQueue(.texts)
  let recordings = WorkQueue(.recordings)

  private struct Asker {
    let tenant: TenantID
    let request: Request
    let speaker: Speaker
    /// Whether they have shown neither a key nor a token for this tenant.
    var isVisitor = false
  }

  private typealias Handler = @Sendable (Asker) async throws -> Response

  private static let maxTextBytes = 1 << 16
  private static let maxSearchLength = 100
  private static let mostFound = 100

  private var directory: Directory { services.directory }

  /// - Parameter tenant: the routes below a tenant's path.
  func add(to router: Router<GatewayContext>, tenant: RouteGroup) {
    func add(_ method: HTTPRequest.Method, _ path: String, _ handle: @escaping Handler) {
      tenant.answer(method, RouterPath(path), staff: .till) { call in
        try await handle(Asker(tenant: call.tenant, request: call.request, speaker: .staff))
      }
      rooms.answer(method, path, in: router, readsBody: false) { caller, _ in try await handle(try await guest(caller))
      }
      router.on(RouterPath("v1/restaurants/{tenant}/" + path), method: method) { request, context in
        try await rooms.authority.answerStranger(context) {
          try await Problem.translating { try await handle(try visitor(request, context)) }
        }
      }
    }
    add(.post, "menu/understand") { try await understand($0) }
    add(.get, "menu/search") { try await search($0) }
    add(.post, "menu/transcribe") { try await transcribe($0) }
    add(.get, "speech") { try await speech($0) }
  }

  // MARK: Who asks

  private func guest(_ caller: RoomCaller) async throws -> Asker {
    let tenant = try await directory.tenant(of: caller.room, with: caller.order, orNamed: caller.tenant)
    guard let tenant else { throw RecordRejection(.orderNotFound, "nobody has started an order in this room") }
    let name = caller.participant().map { "\(caller.room) \($0.value)" }
    return Asker(
      tenant: tenant, request: caller.request, speaker: .guest(name: name, address: address(caller.context)),
      isVisitor: rooms.urls.settings.gateway.tokens != nil && caller.tenant == nil)
  }

  private func visitor(_ request: Request, _ context: GatewayContext) throws -> Asker {
    Asker(
      tenant: try RecordCall.requireTenantName(context.parameter("tenant") ?? ""), request: request,
      speaker: .guest(name: nil, address: address(context)), isVisitor: true)
  }

  private func address(_ context: GatewayContext) -> String? { knowsAddresses ? context.rateLimitKey : nil }

  /// Guests cannot keep the staff out, nor those of one address the other guests.
  private func place(in queue: WorkQueue, for asker: Asker) throws -> WorkQueue.Place {
    let most = queue.limits.mostOfTenant
    guard case .guest(_, let address) = asker.speaker else { return try queue.place(for: asker.tenant) }
    var shares = ["all guests": queue.limits.most * 3 / 4, "guests of \(asker.tenant)": most]
    if let address { shares["address \(address)"] = most / 2 }
    return try queue.place(within: shares)
  }

  /// Recordings cost money, so a visitor may only send them where they could as well start an order.
  private func maySendRecordings(_ asker: Asker) async throws -> Bool {
    guard asker.isVisitor else { return true }
    return rooms.guests.rule(of: try await directory.tenants.find(asker.tenant)) == .anybody
  }

  // MARK: Texts

  private func understand(_ asker: Asker) async throws -> Response {
    let text = try UnderstandRequest(try await asker.request.wholeBody(upTo: Self.maxTextBytes)).text
    let index = try await services.menuSearch.requireMenuIndex(asker.tenant)
    let order = try await place(in: texts, for: asker).run { index.understand(text) }
    return .object { $0.spokenOrder(order, in: index.menu.currency) }
  }

  private func search(_ asker: Asker) async throws -> Response {
    // Forms encode a blank as a plus sign.
    let text = (asker.request.query("q") ?? "").replacing("+", with: " ")
    guard text.unicodeScalars.count <= Self.maxSearchLength else {
      throw RecordRejection(.invalidField, "q has at most \(Self.maxSearchLength) characters")
    }
    let index = try await services.menuSearch.requireMenuIndex(asker.tenant)
    let ids = try await place(in: texts, for: asker).run {
      index.dishes(matching: text, limit: Self.mostFound).map(\.id)
    }
    return .object { $0.field("dishIds", ids) }
  }

  // MARK: Speech

  private func transcribe(_ asker: Asker) async throws -> Response {
    guard let transcriber = services.transcriber else {
      throw Problem(
        status: 404, code: "no_transcription", title: "This server does not turn speech into text",
        detail: "its operator has not set --transcription-url")
    }
    guard try await maySendRecordings(asker) else {
      throw RecordRejection(.noGuests, "only those who take part in an order may send recordings")
    }
    // Before the place, or invented tenants would each get a share of the places.
    try await services.menuSearch.requireAnyMenu(asker.tenant)
    let place = try place(in: recordings, for: asker)
    defer { withExtendedLifetime(place) {} }
    let recording = try Recording(
      try await asker.request.bytes(upTo: Recording.maxBytes), language: asker.request.query("language"))
    let text = try await transcriber.text(of: recording, by: asker.speaker, at: asker.tenant)
    return .object { $0.field("text", text) }
  }

  private func speech(_ asker: Asker) async throws -> Response {
    var host = services.transcriber?.server.url.host
    if host != nil, try await !maySendRecordings(asker) { host = nil }
    let offer = try await services.voice.offer(for: asker.tenant)
    return .object { writer in
      if let host {
        writer.object("transcription") { $0.field("host", host) }
      } else {
        writer.key("transcription")
        writer.null()
      }
      if let offer {
        writer.object("conversation") { writer in
          writer.field("provider", offer.provider)
          writer.field("host", offer.host)
        }
      } else {
        writer.key("conversation")
        writer.null()
      }
    }
  }
}

extension WorkQueue.Limits {
  fileprivate static let texts = Self(what: "texts", most: 256, mostOfTenant: 64)
  /// Those that are arriving or being transcribed.
  fileprivate static let recordings = Self(what: "recordings", most: 64, mostOfTenant: 8)
}
