import BackOffice
import RecordCore
import RecordTypes
package import RoomCore
import Store

/// Executes the steps of the protocol for all clients of a tenant.
///
/// The protocol's sessions are stored with the assistant's, so any process can serve them. Some clients have no
/// session, or a new one for each call, so agents can also pass a conversation's id as an argument.
package struct MCPEndpoint: Sendable {
  private let assistant: Assistant
  private let mcp: MCPProtocol

  package init(_ assistant: Assistant, server: MCPServerInfo) {
    self.assistant = assistant.namingConversations
    mcp = MCPProtocol(registry: self.assistant.registry, server: server)
  }

  package func answer(_ tenant: TenantID, _ request: MCPRequest) async -> MCPAnswer {
    let step = mcp.step(for: request)
    do {
      return try await carryOut(tenant, step)
    } catch {
      return Self.answer(to: error, reply(to: step))
    }
  }

  /// How errors in a step are answered.
  private func reply(to step: MCPStep) -> MCPReply {
    switch step {
    case .begin(_, _, let reply), .within(_, _, let reply), .call(_, _, let reply): reply
    case .answer, .end: MCPReply(id: nil, era: .sessions, server: mcp.server)
    }
  }

  private static func answer(to error: any Error, _ reply: MCPReply) -> MCPAnswer {
    switch error {
    case let rejection as RecordRejection where rejection.code == .sessionNotFound:
      reply.error(.invalidRequest, "there is no such session; begin with initialize", status: 404)
    case StoreError.unavailable:
      reply.error(.internalError, "the records cannot be reached now; try again", status: 503)
    default: reply.error(.internalError, "the request cannot be answered", status: 500)
    }
  }

  private func carryOut(_ tenant: TenantID, _ step: MCPStep) async throws -> MCPAnswer {
    switch step {
    case .answer(let answer): return answer
    case .begin(var answer, let conversation, _):
      if let conversation {
        answer.session = try await assistant.join(tenant, conversation)
      } else {
        answer.session = try await assistant.connect(tenant)
      }
      return answer
    case .within(let session, let answer, _):
      _ = try await assistant.conversation(tenant, of: session)
      return answer
    case .end(let session):
      try await assistant.disconnect(tenant, session)
      return MCPAnswer(status: 204)
    case .call(let request, let client, let reply):
      do {
        return reply.called(try await run(tenant, request, reply.id, for: client))
      } catch let error as StoreError {
        // The model gets the error as a result, with whether to retry.
        guard let failure = ToolFailure(error) else { throw error }
        return reply.called(ToolResult(failure))
      }
    }
  }

  /// Within one session of the protocol, a request with the same id and arguments is a retry. Many clients restart
  /// counting in each session, so in another one it is "one more, please".
  private func identified(
    _ tenant: TenantID, _ request: Assistant.Request, by id: MCPRequestID?, in session: String
  ) async throws -> Assistant.Request {
    guard request.id == nil, let id, assistant.registry[request.tool]?.effect != .reads else { return request }
    // All sessions that join one conversation have its id.
    let joins = ConversationService.isConnection(session) ? 0 : try await assistant.joins(tenant, of: session)
    let name = shortDigest("\(session)\n\(joins)\n\(id.name)\n\(request.fingerprint)")
    return Assistant.Request(id: "mcp/\(name)", tool: request.tool, arguments: request.arguments)
  }

  /// Runs a call in the conversation that the client or, failing that, the agent has named.
  private func run(
    _ tenant: TenantID, _ request: Assistant.Request, _ id: MCPRequestID?, for client: MCPStep.Conversation
  ) async throws -> ToolResult {
    let wrong = ToolResult(
      ToolFailure("wrong_conversation", "This call belongs to another conversation. Leave conversationId out."))
    let named = request.arguments.conversation
    switch client {
    case .session(let session):
      let own = try await assistant.conversation(tenant, of: session)
      let isConnection = ConversationService.isConnection(session)
      let request = try await identified(tenant, request, by: id, in: session)
      guard let named else {
        return isConnection
          ? try await assistant.run(tenant, request, over: session)
          : try await assistant.run(tenant, request, session: own)
      }
      // A connection only says where a call came from: it may serve several customers, or last for one call.
      guard isConnection || named == own else { return wrong }
      return try await run(tenant, request, id, for: .named(nil))
    case .named(let session):
      do {
        if let session, let named, try await assistant.conversation(tenant, of: session) != named { return wrong }
        return try await assistant.run(tenant, request, session: session ?? named)
      } catch let rejection as RecordRejection where rejection.code == .sessionNotFound {
        let advice =
          session == nil
          ? "Pass the conversationId that capture_customer_info has returned, or leave it out there to begin anew."
          : "Begin a new one."
        return ToolResult(ToolFailure(rejection.code.rawValue, "\(sentence(rejection.message)) \(advice)"))
      }
    }
  }
}
