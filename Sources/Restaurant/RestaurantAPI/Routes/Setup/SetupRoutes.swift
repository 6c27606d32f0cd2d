import BackOffice
import Gateway
import HTTPTypes
import Hummingbird
import JSONText
import Ordering
import RecordCore
import RecordTypes
import RoomCore
import Tenants

/// Setting a restaurant up in the browser: the links that operators make, their use, and the checklist.
///
/// A link's code is only in bodies and after the `#` of its address, so no log or trace of requests has it.
struct SetupRoutes: Sendable {
  let services: RecordServices
  let urls: RoomURLs
  let authority: Authority
  let tries: SetupTries

  private var directory: Directory { services.directory }

  private static let maxBodyBytes = 1 << 13
  private static let mostRestaurants = 200
  /// With the code, a short key could be guessed.
  private static let keyBytes = 16...200

  func add(to router: Router<GatewayContext>) {
    forOperators(router)
    forOwners(router)
    router.ofTenant.answer(.get, "checklist", staff: .manager) { call in
      let checklist = try await directory.setup.checklist(of: call.tenant)
      return .object { $0.checklist(checklist) }
    }
    router.ofTenant.answer(.patch, "checklist", staff: .manager) { call in
      let checklist = try await directory.setup.changeChecklist(
        of: call.tenant, try ChecklistRequest(try await call.body()))
      return .object { $0.checklist(checklist) }
    }
  }

  private func forOperators(_ router: Router<GatewayContext>) {
    router.get("v1/setup") { request, context in
      try await authority.answerOperator(request, context) {
        let restaurants = try await directory.setup.restaurants(atMost: Self.mostRestaurants)
        return .object { $0.objects("restaurants", restaurants) { $0.restaurant($1) } }
      }
    }
    router.post("v1/setup-links") { request, context in
      try await authority.answerOperator(request, context) {
        let body = try await request.wholeBody(upTo: Self.maxBodyBytes)
        let asked = try SetupLinkRequest(body.isEmpty ? Array("{}".utf8) : body)
        let link = try await directory.setup.createLink(
          for: try asked.tenant.map { try RecordCall.requireTenantName($0) }, withdrawsEarlier: asked.withdrawsEarlier)
        let url = "\(urls.pages(of: request))/setup#\(link.code)"
        return .object(status: .created) { writer in
          writer.field("url", url)
          writer.field("code", link.code)
          writer.field("qr", QRCode.svg(of: url))
          writer.field("expiresAt", link.expiresAt.millis)
        }
      }
    }
  }

  private func forOwners(_ router: Router<GatewayContext>) {
    withCode(router, "v1/setup/check") { body, key in
      let offer = try await directory.setup.checkLink(SetupTicket(code: try SetupCheckRequest(body).code, key: key))
      return .object { $0.setupOffer(offer, usual: services.tenant.currency, phones: services.tenant.phoneRule.form) }
    }
    withCode(router, "v1/setup") { body, key in
      let (session, token) = try await directory.setup.setUp(
        try SetupRequest(body), key: key, usual: services.tenant.currency)
      await services.menuCache.refresh(session.member.tenant)
      return .signedIn(session, token)
    }
  }

  /// Adds a route for whoever has a link.
  private func withCode(
    _ router: Router<GatewayContext>, _ path: RouterPath,
    _ answer: @escaping @Sendable (_ body: [UInt8], _ key: String?) async throws -> Response
  ) {
    router.post(path) { request, context in
      try await authority.answerStranger(context) {
        try await Problem.translating {
          let key = request.headers[.idempotencyKey]
          if let key, !Self.keyBytes.contains(key.utf8.count) {
            throw RecordRejection(.invalidField, "Idempotency-Key must be a secret of 16 to 200 characters here")
          }
          let body = try await request.wholeBody(upTo: Self.maxBodyBytes)
          return try await tries.counting(context.rateLimitKey ?? "") { try await answer(body, key) }
        }
      }
    }
  }
}
