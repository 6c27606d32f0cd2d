import Gateway
import Hummingbird
import Ordering
import RecordCore
import RecordTypes
import Tenants

/// Tenants, their API keys and their settings. All but the settings are for operators.
struct TenantRoutes: Sendable {
  let services: RecordServices
  let authority: Authority

  private var directory: Directory { services.directory }

  func add(to router: Router<GatewayContext>) {
    router.answer(.get, "v1/tenants") { call in
      try call.requireOperator()
      let page = try await directory.tenants.list(size: try call.pageSize(), after: try call.pageToken())
      return .list("tenants", page) { $0.tenant($1) }
    }
    router.ofTenant.answer(.get, "") { call in
      try call.requireOperator()
      let tenant = try await directory.tenants.get(call.tenant)
      return .entity(tenant.version) { $0.tenant(tenant) }
    }
    router.ofTenant.answer(.put, "") { call in
      try call.requireOperator()
      let asked = try TenantRequest(try await call.body())
      let (tenant, isNew) = try await directory.tenants.put(
        call.tenant, name: asked.name, guests: asked.guests, if: call.condition)
      return .entity(tenant.version, status: isNew ? .created : .ok) { $0.tenant(tenant) }
    }
    keys(router.ofTenant.group("keys"))
    settings(router.ofTenant.group("settings"))
  }

  private func settings(_ router: RouteGroup) {
    router.answer(.get, "", staff: .kitchen) { call in
      let tenant = try await directory.tenants.getOrNew(call.tenant)
      return .entity(tenant.version) { $0.settings(of: tenant) }
    }
    router.answer(.patch, "", staff: .manager) { call in
      let asked = try SettingsRequest(try await call.body())
      let tenant = try await directory.tenants.changeSettings(
        of: call.tenant, asked, usual: services.tenant.currency, by: call.member, if: call.condition)
      if asked.concernsRooms { await services.menuCache.refresh(call.tenant) }
      return .entity(tenant.version) { $0.settings(of: tenant) }
    }
  }

  private func keys(_ router: RouteGroup) {
    router.answer(.post, "") { call in
      try call.requireOperator()
      let asked = try KeyRequest(try await call.body())
      let (key, text) = try await directory.credentials.issueKey(
        call.tenant, label: asked.label, expiresAt: asked.expiresAt)
      return .object(status: .created) { $0.apiKey(key, text: text.text) }
    }
    router.answer(.get, "") { call in
      try call.requireOperator()
      let page = try await directory.credentials.keys(
        of: call.tenant, size: try call.pageSize(), after: try call.pageToken())
      return .list("keys", page) { $0.apiKey($1) }
    }
    router.answer(.delete, "{key}") { call in
      try call.requireOperator()
      let key = try await directory.credentials.revokeKey(call.tenant, call.parameter("key"))
      authority.forget(.apiKey, key.id)
      return .object { $0.apiKey(key) }
    }
  }
}
