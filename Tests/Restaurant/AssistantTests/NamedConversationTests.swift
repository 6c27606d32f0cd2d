import BackOffice
import JSONText
import RoomCore
import StoreTesting
import Testing

@testable import Assistant

/// MCP 2026-07-28, server/tools, "Stateful Tools": one tool returns a handle for the state, and others take it as an
/// ordinary argument.
@Suite("Conversations that agents name in each call", .timeLimit(.minutes(10)))
struct NamedConversationTests {
  /// How clients behave that know nothing of this server.
  enum Habit: CaseIterable, Sendable {
    /// Sends requests without a session, as today's libraries do by default.
    case stateless
    /// Keeps one MCP session.
    case session
    /// Begins and ends an MCP session for each call.
    case sessionForEachCall
  }

  private struct Client {
    let harness: AssistantHarness
    let habit: Habit
    var tenant = AssistantHarness.tenant
    /// The conversation that the client's program has chosen in the header `Stonepot-Session`.
    var chosen: String?
    private var session: String?
    private var number = 0

    init(_ harness: AssistantHarness, _ habit: Habit, chosen: String? = nil) {
      (self.harness, self.habit, self.chosen) = (harness, habit, chosen)
    }

    mutating func call(_ tool: String, _ fields: String..., conversation: String? = nil) async throws -> JSONTree {
      let named = conversation.map { ["\"conversationId\":\"\($0)\""] } ?? []
      let call =
        "\"name\":\"\(tool)\",\"arguments\":{\((fields.filter { !$0.isEmpty } + named).joined(separator: ","))}"
      if habit == .stateless {
        number += 1
        return try await result(
          MCPPlatform.request(.stateless, id: number, "tools/call", call, name: tool, session: chosen))
      }
      if session == nil { try await open() }
      number += 1
      let result = try await result(
        MCPPlatform.request(.sessions, id: number, "tools/call", call, session: session))
      if habit == .sessionForEachCall { try await close() }
      return result
    }

    private func result(_ request: MCPRequest) async throws -> JSONTree {
      let answer = await harness.mcp.answer(tenant, request)
      return try #require(try JSONTree(parsing: answer.body ?? [])["result"]?["structuredContent"], "\(answer)")
    }

    /// Request ids start again in each connection.
    private mutating func open() async throws {
      var hello = MCPPlatform.request(.sessions, id: 0, "initialize", #""protocolVersion":"2025-11-25""#)
      hello.conversation = chosen
      let begun = await harness.mcp.answer(tenant, hello)
      session = begun.session
      #expect(begun.status == 200 && session != nil)
      number = 0
    }

    mutating func close() async throws {
      var end = MCPRequest(.delete)
      end.session = session
      #expect(await harness.mcp.answer(tenant, end).status == 204)
      session = nil
    }
  }

  private static let (asha, ravi) = (#""name":"Asha","phone":"9876543210""#, #""name":"Ravi","phone":"9876543211""#)
  private static let home = #""name":"Home","type":"family""#

  @Test("an agent can complete an order by following what the tools say", arguments: Habit.allCases)
  func order(habit: Habit) async throws {
    let harness = try await AssistantHarness(habit == .stateless ? .postgres : .sqlite)
    try await harness.putMenu()
    var client = Client(harness, habit)
    let captured = try await client.call("capture_customer_info", Self.asha)
    let id = try #require(captured["conversationId"]?.text)
    func call(_ tool: String, _ fields: String...) async throws -> JSONTree {
      let result = try await client.call(tool, fields.joined(separator: ","), conversation: id)
      #expect(result.isDone, "\(tool): \(result)")
      return result
    }
    _ = try await call("create_circle", Self.home)
    _ = try await call("start_collaborative_order")
    // Equal calls each add a dish.
    for _ in 0..<3 { _ = try await call("add_item", #""dishName":"Dal""#) }
    #expect(try await call("get_order")["order"]?["total"]?.number == 597)
    let token = try #require(try await call("finalize_collaborative_order")["confirmationToken"]?.text)
    let done = try await call("finalize_collaborative_order", "\"confirmationToken\":\"\(token)\"")
    #expect(done.status == "finalized")
    await harness.close()
  }

  @Test("each customer has a separate conversation, which other tenants cannot use", arguments: Habit.allCases)
  func apart(habit: Habit) async throws {
    let harness = try await AssistantHarness(.sqlite)
    var client = Client(harness, habit)
    let asha = try #require(try await client.call("capture_customer_info", Self.asha)["conversationId"]?.text)
    let ravi = try #require(try await client.call("capture_customer_info", Self.ravi)["conversationId"]?.text)
    #expect(asha != ravi)
    _ = try await client.call("create_circle", Self.home, conversation: asha)
    #expect(try await client.call("get_my_circles", conversation: asha)["circles"]?.elements?.count == 1)
    #expect(try await client.call("get_my_circles", conversation: ravi)["circles"]?.elements?.count == 0)
    // A call that names no conversation uses the last one of the session, if there is a session.
    if habit == .session {
      #expect(try await client.call("get_my_circles")["circles"]?.elements?.count == 0)
      _ = try await client.call("capture_customer_info", Self.asha)
      #expect(try await client.call("get_my_circles")["circles"]?.elements?.count == 1)
    }
    // A correction of the customer's data stays in the same conversation.
    let again = try await client.call("capture_customer_info", Self.asha, conversation: asha)
    #expect(again["conversationId"]?.text == asha && again["isNewCustomer"] == .bool(false))

    var stranger = Client(harness, habit)
    stranger.tenant = "u"
    #expect(try await stranger.call("get_my_circles", conversation: asha).status == "session_not_found")
    await harness.close()
  }

  @Test("a refusal says which argument to pass", arguments: Habit.allCases)
  func refusals(habit: Habit) async throws {
    let harness = try await AssistantHarness(.sqlite)
    var client = Client(harness, habit)
    let phone = #""customerPhone":"9876543210""#
    let nobody = try await client.call("get_my_circles")
    #expect(nobody.status == "customer_unknown" && nobody.message.contains("conversationId"))
    let nothing = try await client.call("get_order", phone)
    #expect(nothing.status == "no_order" && nothing.message.contains("conversationId"))
    let unknown = try await client.call("get_my_circles", conversation: "conversation-1")
    #expect(unknown.status == "session_not_found" && unknown.message.contains("capture_customer_info"))
    #expect(try await client.call("get_my_circles", #""conversationId":1"#).status == "invalid_argument")

    let id = try #require(try await client.call("capture_customer_info", Self.asha)["conversationId"]?.text)
    let blank = try await client.call("get_my_circles", phone, conversation: " ")
    #expect(blank.isDone, "\(blank)")
    let without = try await client.call("get_order", conversation: id)
    #expect(without.status == "no_order" && !without.message.contains("conversationId"))
    harness.pass(.seconds(31 * 24 * 3600))
    _ = try await harness.directory.conversations.deleteSessions()
    var later = Client(harness, habit)
    #expect(try await later.call("get_order", conversation: id).status == "session_not_found")
    await harness.close()
  }

  @Test(
    "if the client has chosen the conversation, the agent need not name it and cannot choose another",
    arguments: Habit.allCases)
  func chosen(habit: Habit) async throws {
    let harness = try await AssistantHarness(.sqlite)
    let session = try await harness.scene()
    var client = Client(harness, habit, chosen: session)
    #expect(try await client.call("get_order").isDone)
    #expect(try await client.call("get_order", conversation: session).isDone)
    #expect(try await client.call("capture_customer_info", Self.asha)["conversationId"]?.text == session)
    var other = Client(harness, .stateless)
    let ravi = try #require(try await other.call("capture_customer_info", Self.ravi)["conversationId"]?.text)
    #expect(try await client.call("get_my_circles", conversation: ravi).status == "wrong_conversation")

    // The conversation continues after the end of the connection.
    if habit == .session { try await client.close() }
    #expect(try await harness.assistant.session(AssistantHarness.tenant, session).state.order != nil)
    await harness.close()
  }
}
