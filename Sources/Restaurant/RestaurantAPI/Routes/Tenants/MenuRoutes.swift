import Gateway
import HTTPTypes
import Hummingbird
import MenuImport
import Ordering
import RecordCore
import RecordTypes
import Tenants

/// A tenant's menu over HTTP, under `/v1/tenants/{tenant}/menu`.
struct MenuRoutes: Sendable {
  let services: RecordServices
  let queue = WorkQueue(.files)

  private var directory: Directory { services.directory }
  private var tenant: TenantContext { services.tenant }

  func add(to router: RouteGroup) {
    let menu = router.group("menu")
    dishes(menu)
    files(menu)
    charges(menu)
  }

  // MARK: Dishes

  private func dishes(_ router: RouteGroup) {
    router.answer(.put, "", staff: .manager) { call in
      let asked = try MenuRequest(
        try await call.menuBody(), present: try await directory.tenants.currency(of: call.tenant),
        new: try await directory.tenants.find(call.tenant)?.currency ?? tenant.currency)
      let menu = try await directory.menus.put(
        call.tenant, asked.dishes, currency: asked.currency, keepingAllergensOf: asked.idsWithoutAllergens,
        by: call.member, if: call.condition)
      await services.menuCache.refresh(call.tenant)
      return .entity(menu.version, status: menu.version == 1 ? .created : .ok) { $0.menu(menu) }
    }
    router.answer(.get, "", staff: .kitchen) { call in
      let menu = try await directory.menus.get(call.tenant)
      return .entity(menu.version) { $0.menu(menu) }
    }
    router.answer(.patch, "dishes/{dish}", staff: .kitchen) { call in
      let change = try DishChange(try await call.body())
      // Who cooks knows what is sold out. The rest is the manager's.
      if !change.changesOnlyAvailability, let member = call.member, member.role < .manager { throw Problem.forbidden }
      let id = call.parameter("dish")
      guard
        let (dish, menu) = try await directory.menus.changeDish(
          call.tenant, id, change, by: call.member, if: call.condition)
      else {
        throw Problem(
          status: 404, code: "dish_not_found", title: "The request was refused; nothing has changed",
          detail: "the menu has no dish with the id \(id)")
      }
      await services.menuCache.refresh(call.tenant)
      return .entity(menu.version) { $0.dish(dish, of: menu) }
    }
  }

  // MARK: Files

  private func files(_ router: RouteGroup) {
    router.answer(.post, "import", staff: .manager) { call in
      let present = try await directory.menus.find(call.tenant)
      let currency = try await directory.tenants.currency(of: call.tenant) ?? tenant.currency
      let query = call.request.uri.queryParameters
      let country = try await directory.tenants.settings(of: call.tenant).country.flatMap { Country(code: $0) }
      let choices = try MenuChoices(ignoresCurrency: try call.flag("ignore_currency"), country: country) { name in
        query[values: name[...]].map { String($0) }
      }
      let place = try queue.place(for: call.tenant)
      let bytes = try await call.file()
      let file = try await place.run { try MenuFile(bytes, present: present, currency: currency, choices: choices) }
      guard try call.flag("apply") else {
        return .object { $0.menuFile(file, version: present?.version, isApplied: false) }
      }
      try file.requireUsable()
      let menu = try await directory.menus.put(
        call.tenant, file.dishes, currency: file.currency, by: call.member,
        // What has changed since the menu was read must not be lost.
        if: call.condition == .none
          ? present.map { Precondition(match: .oneOf([$0.version])) } ?? .none : call.condition)
      await services.menuCache.refresh(call.tenant)
      return .object { $0.menuFile(file, version: menu.version, isApplied: true) }
    }
    router.answer(.get, "export", staff: .manager) { call in
      let format = try Self.format(of: call)
      let menu = try await directory.menus.get(call.tenant)
      let file = try await queue.place(for: call.tenant).run { try MenuExport(menu).file(format) }
      var response = Response.download(file, format, name: "\(call.tenant)-menu")
      response.headers[.eTag] = EntityTag.text(of: menu.version)
      return response
    }
    router.answer(.get, "template", staff: .manager) { call in
      let format = try Self.format(of: call)
      return .download(MenuExport.template.file(format), format, name: "menu-template")
    }
  }

  private static func format(of call: RecordCall) throws -> MenuExport.Format {
    try MenuExport.Format(call.query("format") ?? MenuExport.Format.csv.rawValue, of: "format")
  }

  // MARK: Charges

  private func charges(_ router: RouteGroup) {
    router.answer(.put, "charges", staff: .manager) { call in
      let asked = try MenuChargesRequest(try await call.body())
      let menu = try await directory.menus.putCharges(
        call.tenant, asked.amounts, taxRates: asked.taxRates, areIncluded: asked.areIncluded, taxRules: asked.taxRules,
        by: call.member,
        if: call.condition)
      await services.menuCache.refresh(call.tenant)
      return .entity(menu.version) { $0.charges(of: menu) }
    }
    router.answer(.get, "charges", staff: .kitchen) { call in
      let menu = try await directory.menus.get(call.tenant)
      return .entity(menu.version) { $0.charges(of: menu) }
    }
  }
}
