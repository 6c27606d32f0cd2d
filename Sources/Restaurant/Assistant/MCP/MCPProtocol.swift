internal import Foundation
import JSONText

/// What to do for a request.
enum MCPStep: Sendable {
  case answer(MCPAnswer)
  /// Start a conversation, or take the named one, and answer with its id.
  case begin(MCPAnswer, conversation: String?, MCPReply)
  /// Answer this if the session exists, else with 404.
  case within(session: String, MCPAnswer, MCPReply)
  case end(session: String)
  case call(Assistant.Request, Conversation, MCPReply)

  enum Conversation: Sendable {
    /// A protocol session. If it does not exist, the request fails.
    case session(String)
    /// A conversation named in the request. If it does not exist, the tool fails, so that the model sees the error.
    case named(String?)
  }
}

/// The Model Context Protocol over streamable HTTP, as a value: a request comes in, what to do comes out.
///
/// Two kinds of revisions share one address. Up to 2025-11-25 a client starts with `initialize` and names its session
/// in a header. From 2026-07-28 on each request names its revision in `_meta` and in headers, which must agree. Each
/// request is handled as the kind that it looks like.
///
/// Source: modelcontextprotocol.io/specification, 2025-11-25 and 2026-07-28, "Streamable HTTP" and "Versioning".
struct MCPProtocol: Sendable {
  static let sessionVersions = ["2025-11-25", "2025-06-18"]
  static let statelessVersions = ["2026-07-28"]

  let registry: ToolRegistry
  let server: MCPServerInfo

  private static let prefix = "io.modelcontextprotocol/"
  private static let prompt = "voice_ordering"

  func step(for request: MCPRequest) -> MCPStep {
    switch request.verb {
    // The server never sends unsolicited messages.
    case .get: return .answer(MCPAnswer(status: 405, allows: "POST, DELETE"))
    case .delete:
      guard let session = request.session else {
        return .answer(reply(nil, .sessions).error(.invalidRequest, "Mcp-Session-Id is missing", status: 400))
      }
      return .end(session: session)
    case .post: break
    }
    do throws(MCPMessage.Fault) {
      let message = try MCPMessage(request.body)
      return isStateless(request, message) ? stateless(request, message) : inSession(request, message)
    } catch {
      let isStateless = request.version.map { !Self.sessionVersions.contains($0) } ?? false
      return .answer(
        reply(error.id, isStateless ? .stateless : .sessions).error(error.code, error.message, status: 400))
    }
  }

  private func reply(_ id: MCPRequestID?, _ era: MCPReply.Era) -> MCPReply {
    MCPReply(id: id, era: era, server: server)
  }

  private func isStateless(_ request: MCPRequest, _ message: MCPMessage) -> Bool {
    if case .request(_, "initialize") = message.kind { return false }
    if case .request(_, "server/discover") = message.kind { return true }
    return message.meta("protocolVersion") != nil
      || request.version.map { !Self.sessionVersions.contains($0) } ?? false
  }

  // MARK: - With sessions

  private func inSession(_ request: MCPRequest, _ message: MCPMessage) -> MCPStep {
    guard case .request(let id, let method) = message.kind else {
      guard let session = request.session else { return .answer(sessionMissing(nil)) }
      return .within(session: session, .accepted, reply(nil, .sessions))
    }
    let reply = reply(id, .sessions)
    if method == "initialize" { return initialize(request, message.params, reply) }
    guard let session = request.session else { return .answer(sessionMissing(id)) }
    switch method {
    case "ping": return .within(session: session, reply.result { _ in }, reply)
    case "tools/call":
      return call(request, message, reply, in: .session(session))
    default: return .within(session: session, list(method, message.params, reply), reply)
    }
  }

  private func sessionMissing(_ id: MCPRequestID?) -> MCPAnswer {
    reply(id, .sessions).error(
      .invalidRequest, "Mcp-Session-Id is missing; begin with initialize", status: 400)
  }

  private func initialize(_ request: MCPRequest, _ params: JSONTree, _ reply: MCPReply) -> MCPStep {
    guard let wanted = params["protocolVersion"]?.text else {
      return .answer(reply.error(.invalidParams, "protocolVersion must be a string"))
    }
    let version = Self.sessionVersions.contains(wanted) ? wanted : Self.sessionVersions[0]
    let answer = reply.result { writer in
      writer.field("protocolVersion", version)
      writer.capabilities()
      writer.implementation("serverInfo", server)
      writer.field("instructions", registry.instructions)
    }
    return .begin(answer, conversation: request.conversation, reply)
  }

  // MARK: - Stateless

  private func stateless(_ request: MCPRequest, _ message: MCPMessage) -> MCPStep {
    guard case .request(let id, let method) = message.kind else {
      // No notification needs an action.
      if case .notification = message.kind { return .answer(.accepted) }
      return .answer(reply(nil, .stateless).error(.invalidRequest, "responses are not expected", status: 400))
    }
    let reply = reply(id, .stateless)
    if let refusal = refusal(of: request, message, method, reply) { return .answer(refusal) }
    switch method {
    case "server/discover": return .answer(discovery(reply))
    case "tools/call":
      let named = message.params["_meta"]?["stonepot/session"]?.text
      if let named, let conversation = request.conversation, named != conversation {
        return .answer(
          reply.error(.invalidParams, "Stonepot-Session and _meta name different sessions", status: 400))
      }
      return call(request, message, reply, in: .named(named ?? request.conversation))
    default: return .answer(list(method, message.params, reply))
    }
  }

  /// Why a request is refused; nil if it is not.
  private func refusal(
    of request: MCPRequest, _ message: MCPMessage, _ method: String, _ reply: MCPReply
  ) -> MCPAnswer? {
    func mismatch(_ text: String) -> MCPAnswer { reply.error(.headerMismatch, text, status: 400) }

    guard let version = request.version else { return mismatch("MCP-Protocol-Version is missing") }
    let claimed = message.meta("protocolVersion")?.text
    if let claimed, claimed != version {
      return mismatch("MCP-Protocol-Version differs from the version in _meta")
    }
    guard Self.statelessVersions.contains(version) else { return unsupported(version, reply) }
    for field in ["protocolVersion", "clientCapabilities"] where message.meta(field) == nil {
      return reply.error(.invalidParams, "_meta must have \(Self.prefix)\(field)", status: 400)
    }
    guard request.method == method else {
      return mismatch(request.method == nil ? "Mcp-Method is missing" : "Mcp-Method differs from the body's method")
    }
    guard ["tools/call", "prompts/get", "resources/read"].contains(method) else { return nil }
    let named = message.params[method == "resources/read" ? "uri" : "name"]?.text
    guard let header = request.name else { return mismatch("Mcp-Name is missing") }
    guard let name = Self.decoded(header), name == named else {
      return mismatch("Mcp-Name differs from the name in the body")
    }
    return nil
  }

  private func unsupported(_ version: String, _ reply: MCPReply) -> MCPAnswer {
    reply.error(.unsupportedVersion, "Unsupported protocol version", status: 400) { writer in
      writer.object("data") { writer in
        writer.versions("supported")
        writer.field("requested", version)
      }
    }
  }

  private func discovery(_ reply: MCPReply) -> MCPAnswer {
    reply.cacheable { writer in
      writer.versions("supportedVersions")
      writer.capabilities()
      writer.field("instructions", registry.instructions)
    }
  }

  /// A header's value, which may be base64; nil if that is malformed.
  private static func decoded(_ header: String) -> String? {
    let (prefix, suffix) = ("=?base64?", "?=")
    guard header.hasPrefix(prefix), header.hasSuffix(suffix), header.count >= prefix.count + suffix.count else {
      return header
    }
    guard let data = Data(base64Encoded: String(header.dropFirst(prefix.count).dropLast(suffix.count))) else {
      return nil
    }
    return String(data: data, encoding: .utf8)
  }

  // MARK: - Methods

  private func list(_ method: String, _ params: JSONTree, _ reply: MCPReply) -> MCPAnswer {
    switch method {
    case "tools/list": tools(params, reply)
    case "prompts/list": prompts(reply)
    case "prompts/get": prompt(params, reply)
    default: reply.error(.methodNotFound, "there is no method with this name")
    }
  }

  /// All tools are on one page, since many clients never ask for a second. Released nodes return cursors, so a cursor
  /// is accepted.
  private func tools(_ params: JSONTree, _ reply: MCPReply) -> MCPAnswer {
    var first = 0
    if let cursor = params["cursor"] {
      guard let start = cursor.text.flatMap({ Int($0) }), registry.tools.indices.contains(start) else {
        return reply.error(.invalidParams, "cursor must come from a previous list")
      }
      first = start
    }
    return reply.cacheable { writer in
      writer.objects("tools", registry.tools[first...]) { writer, tool in writer.mcp(tool) }
    }
  }

  private func prompts(_ reply: MCPReply) -> MCPAnswer {
    reply.cacheable { writer in
      writer.objects("prompts", [Self.prompt]) { writer, name in
        writer.field("name", name)
        writer.field("title", word: "Take orders by voice")
        writer.field("description", word: "How to collect customer information, order together, and finish an order")
      }
    }
  }

  private func prompt(_ params: JSONTree, _ reply: MCPReply) -> MCPAnswer {
    guard params["name"]?.text == Self.prompt else {
      return reply.error(.invalidParams, "there is no prompt with this name")
    }
    return reply.result { writer in
      writer.field("description", word: "How to collect customer information, order together, and finish an order")
      writer.objects("messages", [registry.instructions]) { writer, text in
        writer.field("role", word: "user")
        writer.object("content") { writer in
          writer.field("type", word: "text")
          writer.field("text", text)
        }
      }
    }
  }

  /// A client may name a call in `_meta`, so that it runs once per conversation.
  private func call(
    _ request: MCPRequest, _ message: MCPMessage, _ reply: MCPReply, in conversation: MCPStep.Conversation
  ) -> MCPStep {
    guard let name = message.params["name"]?.text else {
      return .answer(reply.error(.invalidParams, "name must be a string"))
    }
    guard registry[name] != nil else {
      return .answer(reply.error(.invalidParams, "Unknown tool: \(name.prefix(100))"))
    }
    let arguments = message.params["arguments"] ?? .object([:])
    guard arguments.isObject else { return .answer(reply.error(.invalidParams, "arguments must be an object")) }
    let id = message.params["_meta"]?["stonepot/callId"]?.text.map { "mcp/named/\($0)" }
    return .call(Assistant.Request(id: id, tool: name, arguments: arguments), conversation, reply)
  }
}

extension MCPMessage {
  /// A field of the protocol in `_meta`.
  fileprivate func meta(_ name: String) -> JSONTree? { params["_meta"]?["io.modelcontextprotocol/\(name)"] }
}

extension MCPReply {
  func called(_ result: ToolResult) -> MCPAnswer {
    self.result { writer in
      writer.objects("content", [String(decoding: result.json, as: UTF8.self)]) { writer, text in
        writer.field("type", word: "text")
        writer.field("text", text)
      }
      writer.key("structuredContent")
      writer.verbatim(result.json)
      writer.field("isError", !result.isSuccess)
    }
  }
}

extension JSONWriter {
  /// The lists never change while the server runs, so there are no change notifications.
  fileprivate mutating func capabilities() {
    object("capabilities") { writer in
      writer.object("tools") { _ in }
      writer.object("prompts") { _ in }
    }
  }

  fileprivate mutating func versions(_ key: StaticString) {
    let versions = MCPProtocol.statelessVersions + MCPProtocol.sessionVersions
    array(key, versions) { writer, version in writer.string(version) }
  }
}
