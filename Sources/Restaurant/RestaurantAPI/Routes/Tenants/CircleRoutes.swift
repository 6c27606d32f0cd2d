import Customers
import HTTPTypes
import Hummingbird
import Ordering
import Orders
import RecordCore
import Tenants

/// The circles of a tenant's customers and guests.
struct CircleRoutes: Sendable {
  let services: RecordServices

  private var directory: Directory { services.directory }

  func add(to router: RouteGroup) {
    router.answer(.post, "circles", staff: .till) { call in
      let asked = try CircleRequest(try await call.body())
      let circle = try await directory.circles.create(
        call.tenant, name: asked.name, kind: asked.kind,
        owner: try await services.phone(asked.owner, "owner", in: call),
        id: try call.repeatable("circle"), staff: call.member)
      return .entity(circle.version, status: .created) { $0.circle(circle) }
    }
    router.answer(.get, "circles", staff: .till) { call in
      let page = try await directory.circles.list(call.tenant, size: try call.pageSize(), after: try call.pageToken())
      return .list("circles", page) { $0.circle($1) }
    }
    router.answer(.post, "circles/{circle}/close", staff: .manager) { call in
      let circle = try await directory.circles.close(
        call.tenant, call.parameter("circle"), by: call.member, if: call.condition)
      return .entity(circle.version) { $0.circle(circle) }
    }
    router.answer(.delete, "circles/{circle}/memberships/{memberId}", staff: .manager) { call in
      let id = call.parameter("memberId")
      let circle = try await services.orders.removeMembers(
        call.tenant, of: call.parameter("circle"), by: call.member, if: call.condition
      ) { circle, now in
        if let member = circle[id: id] { circle.leave(member, at: now) }
        return .removed
      }
      return .entity(circle.version) { $0.circle(circle) }
    }
    router.answer(.get, "circles/{circle}", staff: .till) { call in
      let circle = try await directory.circles.get(call.tenant, call.parameter("circle"))
      return .entity(circle.version) { $0.circle(circle) }
    }
    router.answer(.get, "circles/{circle}/members", staff: .till) { call in
      let circle = try await directory.circles.get(call.tenant, call.parameter("circle"))
      return .entity(circle.version) { $0.members(of: circle) }
    }
    router.answer(.post, "circles/{circle}/members", staff: .till) { call in
      let asked = try MemberRequest(try await call.body())
      let circle = try await directory.circles.invite(
        call.tenant, call.parameter("circle"), try await services.phone(asked.phone, "phone", in: call),
        name: asked.name,
        by: try await services.phone(asked.by, "by", in: call), staff: call.member, if: call.condition)
      return .entity(circle.version) { $0.circle(circle) }
    }
    router.answer(.post, "circles/{circle}/members/{phone}/accept", staff: .till) { call in
      let circle = try await directory.circles.acceptInvitation(
        call.tenant, call.parameter("circle"), try await services.phone(in: call), staff: call.member,
        if: call.condition)
      return .entity(circle.version) { $0.circle(circle) }
    }
    router.answer(.delete, "circles/{circle}/members/{phone}", staff: .till) { call in
      let phone = try await services.phone(in: call)
      let circle = try await services.orders.removeFromCircle(
        call.tenant, call.parameter("circle"), phone,
        by: try await services.phone(call.phoneQuery("by"), "by", in: call),
        staff: call.member, if: call.condition)
      return .entity(circle.version) { $0.circle(circle) }
    }
    router.answer(.post, "circles/{circle}/transfer", staff: .till) { call in
      let asked = try MemberRequest(try await call.body())
      let circle = try await directory.circles.transfer(
        call.tenant, call.parameter("circle"), to: try await services.phone(asked.phone, "phone", in: call),
        by: try await services.phone(asked.by, "by", in: call), staff: call.member, if: call.condition)
      return .entity(circle.version) { $0.circle(circle) }
    }
  }
}
