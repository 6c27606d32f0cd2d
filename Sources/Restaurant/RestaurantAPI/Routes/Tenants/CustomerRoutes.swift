import Assistant
import BackOffice
import Customers
import HTTPTypes
import Hummingbird
import JSONText
import Ordering
import Orders
import RecordCore
import RecordTypes
import RoomCore
import Rooms
import Tenants

/// A tenant's customers, with their personal data and their links.
struct CustomerRoutes: Sendable {
  let services: RecordServices
  let urls: RoomURLs

  private var directory: Directory { services.directory }

  func add(to router: RouteGroup) {
    let group = router.group("customers")
    customers(group)
    personalData(group)
    links(group)
  }

  private func customers(_ router: RouteGroup) {
    router.answer(.post, "", staff: .till) { call in
      let asked = try CustomerRequest(try await call.body())
      let (customer, isNew) = try await directory.customers.upsert(
        call.tenant, try await services.phone(asked.phone, "phone", in: call), asked.change, by: call.member,
        if: call.condition)
      return .entity(customer.version, status: isNew ? .created : .ok) { writer in
        writer.field("customerId", customer.id)
        writer.field("isNew", isNew)
        writer.object("customer") { $0.customer(customer) }
      }
    }
    router.answer(.get, "{phone}", staff: .till) { call in
      let customer = try await directory.customers.get(call.tenant, try await services.phone(in: call))
      return .entity(customer.version) { $0.customer(customer) }
    }
    // In a body, because addresses are logged.
    router.answer(.post, "search", staff: .till) { call in
      let asked = try CustomerSearch(try await call.body())
      let found = try await directory.customers.search(call.tenant, asked.text)
      return .list("customers", Page(entries: found)) { $0.customer($1) }
    }
    router.answer(.put, "{phone}/phone", staff: .manager) { call in
      let asked = try NumberRequest(try await call.body())
      let old = try await services.phone(in: call)
      let customer = try await directory.personalData.changeNumber(
        call.tenant, from: old, to: try await services.newPhone(asked.phone, replacing: old, in: call), by: call.member,
        if: call.condition)
      return .entity(customer.version) { $0.customer(customer) }
    }
    router.answer(.get, "{phone}/orders", staff: .till) { call in
      let page = try await directory.orders.list(
        call.tenant, of: try await services.phone(in: call), size: try call.pageSize(),
        after: try call.pageToken())
      return .list("orders", page) { $0.order($1) }
    }
    router.answer(.get, "{phone}/circles", staff: .till) { call in
      let page = try await directory.circles.list(
        call.tenant, of: try await services.phone(in: call), size: try call.pageSize(),
        after: try call.pageToken())
      return .list("circles", page) { $0.circle($1) }
    }
  }

  private func personalData(_ router: RouteGroup) {
    router.answer(.get, "{phone}/export", staff: .manager) { call in
      let phone = try await services.phone(in: call)
      let export = try await directory.personalData.exportCustomer(call.tenant, phone)
      try await directory.staff.log(StaffAction(.customerExported), by: call.member)
      return .object { writer in
        writer.field("exportedAt", export.exportedAt.millis)
        writer.object("customer") { $0.customer(export.customer) }
        writer.objects("circles", export.circles) { writer, membership in
          writer.membership(membership.member, in: membership.circle)
          writer.field("dietaryNote", membership.dietaryNote)
          writer.field("address", membership.address)
        }
        writer.objects("orders", export.orders) { writer, order in writer.order(order) }
        writer.field("contacts", export.contacts)
      }
    }
    router.answer(.delete, "{phone}", staff: .manager) { call in
      let phone = try await services.phone(in: call)
      try await services.orders.eraseCustomer(call.tenant, phone, by: call.member, if: call.condition)
      return Response(status: .noContent)
    }
  }

  private func links(_ router: RouteGroup) {
    router.answer(.delete, "{phone}/links", staff: .till) { call in
      let phone = try await services.phone(in: call)
      try await directory.customers.revokeLinks(call.tenant, phone, by: call.member)
      return Response(status: .noContent)
    }
    router.answer(.post, "{phone}/links", staff: .till) { call in
      let phone = try await services.phone(in: call)
      let customer = try await directory.customers.get(call.tenant, phone)
      let international = try await services.phoneRule(of: call.tenant).international(phone)
      let link = services.assistant.links.url(to: customer, on: urls.pages(of: call.request), now: urls.time.now())
      try await directory.staff.log(StaffAction(.customerLinked), by: call.member)
      return .object(status: .created) { writer in
        writer.field("url", link.text)
        writer.field("expiresAt", link.end.millis)
        writer.field("internationalPhone", international)
      }
    }
  }
}
