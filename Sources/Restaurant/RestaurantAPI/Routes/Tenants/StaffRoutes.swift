import Gateway
import HTTPTypes
import Hummingbird
import JSONText
import RecordCore
import RecordTypes
import Tenants

/// A tenant's staff: who they are, how they sign in, and what they have done.
///
/// Only operators and managers may add staff. An API key may not: a stolen one could create access that survives it.
struct StaffRoutes: Sendable {
  let directory: Directory
  let urls: RoomURLs
  let authority: Authority

  func add(to router: Router<GatewayContext>) {
    signingIn(router)
    let staff = router.ofTenant.group("staff")
    members(staff)
    sessions(staff)
    managers(router.ofTenant, .get, "staff-actions") { call in
      let page = try await directory.staff.actions(
        of: call.tenant, size: try call.pageSize(), after: try call.pageToken())
      return .list("actions", page) { $0.action($1) }
    }
  }

  // MARK: Signing in

  private func signingIn(_ router: Router<GatewayContext>) {
    router.post("v1/staff/sessions") { request, context in
      try await authority.answerStranger(context) {
        try await Problem.translating {
          let asked = try SignInRequest(try await request.wholeBody(upTo: 1 << 16))
          let (session, token) = try await directory.staff.signIn(with: asked.code, on: asked.device)
          return .signedIn(session, token)
        }
      }
    }
    // In open mode everybody has the rights of a manager, without a name.
    router.ofTenant.answer(.get, "session", staff: .kitchen) { call in
      guard let member = call.member else {
        try call.requireOperator()
        return .object { $0.field("role", StaffRole.manager.rawValue) }
      }
      return .object { $0.staff(member) }
    }
    router.ofTenant.answer(.delete, "session", staff: .kitchen) { call in
      if case .staff(let session) = call.caller {
        try await directory.staff.endSession(call.tenant, session.id, by: session.member)
        authority.forget(.session, session.id)
      }
      return Response(status: .noContent)
    }
  }

  // MARK: For managers

  private func members(_ router: RouteGroup) {
    managers(router, .get, "") { call in
      let staff = try await directory.staff.list(of: call.tenant)
      return .list("staff", Page(entries: staff)) { $0.staff($1.member, $1.sessions) }
    }
    managers(router, .post, "") { call in
      let asked = try StaffRequest(try await call.body())
      let added = try await directory.staff.add(call.tenant, name: asked.name, role: asked.role, by: call.member)
      return answer(added, call, status: .created)
    }
    managers(router, .patch, "{member}") { call in
      let asked = try StaffChangeRequest(try await call.body())
      let member = try await directory.staff.change(
        call.tenant, call.parameter("member"), name: asked.name, role: asked.role, by: call.member, if: call.condition)
      return .entity(member.version) { $0.staff(member) }
    }
    managers(router, .delete, "{member}") { call in
      let ended = try await directory.staff.remove(
        call.tenant, call.parameter("member"), by: call.member, if: call.condition)
      for session in ended { authority.forget(.session, session) }
      return Response(status: .noContent)
    }
  }

  private func sessions(_ router: RouteGroup) {
    managers(router, .post, "{member}/codes") { call in
      let created = try await directory.staff.createCode(call.tenant, call.parameter("member"), by: call.member)
      return answer(created, call, status: .created)
    }
    managers(router, .delete, "{member}/sessions/{session}") { call in
      let session = call.parameter("session")
      try await directory.staff.endSession(call.tenant, session, by: call.member)
      authority.forget(.session, session)
      return Response(status: .noContent)
    }
  }

  /// The member with a code, and a link that contains it.
  private func answer(
    _ created: (member: StaffMember, code: SignInCode), _ call: RecordCall, status: HTTPResponse.Status
  ) -> Response {
    let url = "\(urls.pages(of: call.request))/at/\(call.tenant)/desk#\(created.code.text)"
    return .object(status: status) { writer in
      writer.object("staff") { $0.staff(created.member) }
      writer.field("code", created.code.text)
      writer.field("url", url)
      writer.field("qr", QRCode.svg(of: url))
    }
  }

  /// Adds a route for managers and operators.
  private func managers(
    _ router: RouteGroup, _ method: HTTPRequest.Method, _ path: RouterPath,
    _ body: @escaping @Sendable (RecordCall) async throws -> Response
  ) {
    router.answer(method, path, staff: .manager) { call in
      if call.member == nil { try call.requireOperator() }
      return try await body(call)
    }
  }
}

extension Response {
  static func signedIn(_ session: StaffSession, _ token: CredentialText) -> Response {
    .object(status: .created) { writer in
      writer.field("token", token.text)
      writer.object("staff") { $0.staff(session.member) }
    }
  }
}
