import Assistant
import BackOffice
import Billing
import Gateway
import HTTPTypes
import Hummingbird
import JSONText
import Ordering
import RecordTypes
import RoomCore

/// The assistant over HTTP, for a tenant's servers: tool declarations, sessions and calls.
struct AssistantRoutes: Sendable {
  let services: RecordServices
  let urls: RoomURLs

  private func registry(for call: RecordCall) async throws -> ToolRegistry {
    services.assistant.following(try await services.phoneRule(of: call.tenant)).registry
  }

  func add(to router: RouteGroup) {
    router.answer(.get, "assistant/tools") { call in
      let registry = try await registry(for: call)
      return Response(json: registry.declarations(try call.dialect() ?? .gemini, isBlocking: try call.isBlocking()))
    }
    router.answer(.get, "assistant/instructions") { call in
      let registry = try await registry(for: call)
      return .object { $0.field("instructions", registry.instructions) }
    }
    router.answer(.post, "assistant/sessions") { call in
      let (dialect, isBlocking) = (try call.dialect() ?? .gemini, try call.isBlocking())
      let registry = try await registry(for: call)
      let session = try await services.assistant.begin(call.tenant, phone: try Self.phone(in: try await call.body()))
      return .object(status: .created) { writer in
        writer.session(session)
        writer.field("dialect", dialect.rawValue)
        writer.key("declarations")
        writer.verbatim(registry.declarations(dialect, isBlocking: isBlocking))
      }
    }
    router.answer(.get, "assistant/sessions/{session}") { call in
      let session = try await services.assistant.session(call.tenant, call.parameter("session"))
      return .object { $0.session(session) }
    }
    router.answer(.post, "assistant/sessions/{session}/tool-calls") { call in
      let message = try Self.message(try Self.json(try await call.body()), try call.dialect())
      let assistant = services.assistant(for: call, urls)
      return Response(json: try await assistant.answer(call.tenant, message, session: call.parameter("session")))
    }
    MCPRoutes(services: services, urls: urls).add(to: router)
  }

  /// `{phone?}`, or nothing.
  private static func phone(in body: [UInt8]) throws -> String? {
    if body.isEmpty { return nil }
    let asked = try json(body)
    guard asked.isObject else { throw RecordRejection(.invalidField, "the body must be an object") }
    guard let phone = asked["phone"] else { return nil }
    guard let text = phone.text else {
      throw RecordRejection(.invalidField, "phone must be a string, in quotes: a number would lose zeros")
    }
    return text.isBlank ? nil : text
  }

  private static func json(_ body: [UInt8]) throws(Problem) -> JSONTree {
    do throws(JSONError) {
      return try JSONTree(parsing: body)
    } catch {
      throw Problem(status: 400, code: "invalid_json", title: "The request's body is not valid", detail: "\(error)")
    }
  }

  private static func message(_ json: JSONTree, _ dialect: ToolDialect?) throws(Problem) -> ToolMessage {
    do throws(ToolMessage.Fault) {
      return try ToolMessage(json, dialect: dialect)
    } catch {
      throw Problem(
        status: 422, code: "invalid_field", title: "The request's body is not valid", detail: error.message)
    }
  }
}

extension RecordServices {
  /// The assistant for one request, with the addresses at which this client reaches the server.
  func assistant(for call: RecordCall, _ urls: RoomURLs) -> Assistant {
    assistant.at(pages: urls.pages(of: call.request), guests: guests(urls.settings)) {
      [request = call.request] order, participant in
      try await urls.url(of: order.room, participant, tenant: order.tenant, asked: request)
    }
  }
}

extension RecordCall {
  /// - Returns: nil if the request does not name one.
  func dialect() throws -> ToolDialect? { try query("dialect").map { try ToolDialect($0, of: "dialect") } }

  fileprivate func isBlocking() throws -> Bool {
    guard let flag = Bool(query("blocking") ?? "false") else {
      throw RecordRejection(.invalidField, "blocking must be true or false")
    }
    return flag
  }
}

extension JSONWriter {
  fileprivate mutating func session(_ session: Assistant.Session) {
    let record = session.record
    field("id", record.id)
    field("tenantId", record.tenant)
    key("orderState")
    session.state.write(to: &self)
    field("createdAt", record.createdAt.millis)
    field("updatedAt", record.updatedAt.millis)
    field("version", record.version)
  }
}
