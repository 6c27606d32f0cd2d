import HTTPTypes
import Hummingbird
import Outgoing
import RecordCore
import RecordTypes

/// A tenant's webhooks and their deliveries.
struct WebhookRoutes: Sendable {
  let webhooks: Webhooks

  func add(to router: RouteGroup) {
    endpoints(router.group("webhooks"))
    deliveries(router.group("webhooks/{webhook}/deliveries"))
  }

  private func endpoints(_ router: RouteGroup) {
    router.answer(.post, "") { call in
      let asked = try WebhookRequest(try await call.body())
      let draft = WebhookDraft(
        url: try OutgoingURL(asked.url), events: asked.events, secret: try asked.secret.map { try WebhookSecret($0) })
      let endpoint = try await webhooks.create(call.tenant, draft, id: try call.repeatable("webhook"))
      return .entity(endpoint.version, status: .created) { $0.webhook(endpoint, showsSecret: true) }
    }
    router.answer(.get, "") { call in
      let page = try await webhooks.endpoints(call.tenant, size: try call.pageSize(), after: try call.pageToken())
      return .list("webhooks", page) { $0.webhook($1) }
    }
    router.answer(.get, "{webhook}") { call in
      let endpoint = try await webhooks.endpoint(call.tenant, call.parameter("webhook"))
      return .entity(endpoint.version) { $0.webhook(endpoint) }
    }
    router.answer(.patch, "{webhook}") { call in
      let asked = try WebhookChangeRequest(try await call.body())
      let change = WebhookChange(
        url: try asked.url.map { try OutgoingURL($0) }, events: asked.events, isEnabled: asked.isEnabled)
      let endpoint = try await webhooks.change(
        call.tenant, call.parameter("webhook"), change, if: call.condition)
      return .entity(endpoint.version) { $0.webhook(endpoint) }
    }
    router.answer(.delete, "{webhook}") { call in
      try await webhooks.delete(call.tenant, call.parameter("webhook"), if: call.condition)
      return Response(status: .noContent)
    }
    router.answer(.post, "{webhook}/rotate") { call in
      let endpoint = try await webhooks.rotate(call.tenant, call.parameter("webhook"), if: call.condition)
      return .entity(endpoint.version) { $0.webhook(endpoint, showsSecret: true) }
    }
  }

  private func deliveries(_ router: RouteGroup) {
    router.answer(.get, "") { call in
      let status = try call.query("status").map { try WebhookDelivery.Status($0, of: "status") }
      let page = try await webhooks.deliveries(
        call.tenant, call.parameter("webhook"), in: status, size: try call.pageSize(),
        after: try call.pageToken())
      return .list("deliveries", page) { $0.delivery($1, isWhole: false) }
    }
    router.answer(.get, "{delivery}") { call in
      let delivery = try await webhooks.delivery(
        call.tenant, call.parameter("webhook"), call.parameter("delivery"))
      return .object { $0.delivery(delivery, isWhole: true) }
    }
    router.answer(.post, "{delivery}/redeliver") { call in
      let delivery = try await webhooks.redeliver(
        call.tenant, call.parameter("webhook"), call.parameter("delivery"))
      return .object(status: .accepted) { $0.delivery(delivery, isWhole: true) }
    }
  }
}
