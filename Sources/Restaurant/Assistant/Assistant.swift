package import BackOffice
package import Billing
package import Customers
package import Dictation
package import JSONText
package import Logging
package import Ordering
package import Orders
import RecordCore
import RecordTypes
package import RoomCore
import Store
import Synchronization
import Tenants

/// Runs the tools that voice agents call.
///
/// Each call with an id runs once per conversation. Its result is stored in the same transaction as the changes, and a
/// repeated call gets the stored result. What a call creates elsewhere is named after conversation and call, so a retry
/// creates nothing twice.
package struct Assistant: Sendable {
  package private(set) var registry: ToolRegistry
  private var namingRegistry: ToolRegistry
  private(set) var services: ToolServices
  package var links: CustomerLinks { services.links }
  private let makeID: @Sendable () -> String
  private let queue = CallQueue()
  private let logger: Logger

  package struct WeakSecret: Error, CustomStringConvertible {
    package var description: String { "the assistant's secret must have at least 32 bytes" }
  }

  /// - Parameters:
  ///   - secret: signs confirmations. The same in all processes of a cluster, as a customer may confirm at another one.
  ///   - makeID: returns a new string that cannot be guessed.
  package init(
    orders: CollaborativeOrders, menuSearch: MenuSearch, context: TenantContext, secret: String,
    registry: ToolRegistry? = nil,
    now: @escaping @Sendable () -> Timestamp, makeID: @escaping @Sendable () -> String, logger: Logger
  ) throws(WeakSecret) {
    guard secret.utf8.count >= 32 else { throw WeakSecret() }
    self.registry = registry ?? .standard(context.phoneRule)
    namingRegistry = self.registry.namingConversations
    var orders = orders
    // The results of tool calls are stored.
    orders.redactsErasedNames = true
    services = ToolServices(
      orders: orders, menuSearch: menuSearch, context: context, confirmations: ConfirmationTokens(secret: secret),
      links: CustomerLinks(secret: secret), guests: GuestAccess(orders, rule: .invited),
      now: now)
    self.makeID = makeID
    self.logger = logger
  }

  /// The same assistant, with the addresses at which this client reaches pages and rooms.
  package func at(
    pages: String, guests: GuestAccess,
    roomURL: @escaping @Sendable (CollaborativeOrderRecord, ParticipantID) async throws -> String
  ) -> Assistant {
    var copy = self
    copy.services.pages = pages
    copy.services.guests = guests
    copy.services.roomURL = roomURL
    return copy
  }

  /// The same assistant, whose declarations ask for phone numbers as a tenant takes them.
  package func following(_ rule: PhoneRule) -> Assistant {
    guard rule.wording != services.context.phoneRule.wording else { return self }
    var copy = self
    (copy.registry, copy.namingRegistry) = Self.registries.withLock { registries in
      if let cached = registries[rule.wording] { return cached }
      let plain = ToolRegistry.standard(rule)
      let built = (plain, plain.namingConversations)
      registries[rule.wording] = built
      return built
    }
    return copy
  }

  /// Countries share them, because a registry takes only the wording from its rule.
  private static let registries = Mutex<[PhoneWording: (plain: ToolRegistry, naming: ToolRegistry)]>([:])

  /// The same assistant, with the rights of one guest.
  func serving(_ guest: Guest, guests: GuestAccess, with registry: ToolRegistry) -> Assistant {
    var copy = self
    copy.registry = registry
    copy.services.guest = guest
    copy.services.guests = guests
    return copy
  }

  /// The same assistant, for agents that pass the conversation's id in each call.
  var namingConversations: Assistant {
    var copy = self
    copy.registry = namingRegistry
    return copy
  }

  // MARK: Sessions

  /// Starts a conversation.
  ///
  /// - Parameter phone: the customer's number as people say it, if it is known already.
  /// - Throws: `RecordRejection`, `StoreError`.
  package func begin(_ tenant: TenantID, phone: String? = nil) async throws -> Session {
    var state = OrderState()
    var number: PhoneNumber?
    if let phone {
      do {
        number = try await services.phone(phone, of: tenant)
      } catch let error as SpokenPhoneFault {
        throw RecordRejection(.invalidField, "phone: \(error.advice)")
      }
    }
    if let number { state.customer = try await customer(tenant, number) }
    let record = try await services.directory.conversations.beginSession(tenant, phone: number, orderState: state.text)
    return Session(record: record, state: state)
  }

  /// What is known of a customer who has not confirmed anything yet.
  private func customer(_ tenant: TenantID, _ phone: PhoneNumber) async throws -> OrderState.Customer {
    do {
      let known = try await services.directory.customers.get(tenant, phone)
      return OrderState.Customer(
        name: known.name, phone: phone, email: known.email, deliveryAddress: known.deliveryAddress)
    } catch let rejection as RecordRejection where rejection.code == .customerNotFound {
      return OrderState.Customer(phone: phone)
    }
  }

  /// - Throws: `session_not_found`, `StoreError`.
  package func session(_ tenant: TenantID, _ id: String) async throws -> Session {
    let record = try await services.directory.conversations.session(tenant, Self.name(id))
    return Session(record: record, state: try Self.state(of: record))
  }

  /// Opens a client's connection and starts a conversation in it.
  ///
  /// - Returns: the connection's id.
  func connect(_ tenant: TenantID) async throws -> String {
    try await services.directory.conversations.beginConnection(tenant, orderState: OrderState().text)
  }

  /// Lets a client's session join a conversation.
  ///
  /// - Returns: the conversation's id.
  /// - Throws: `session_not_found`, `StoreError`.
  func join(_ tenant: TenantID, _ id: String) async throws -> String {
    try await services.directory.conversations.joinConversation(tenant, Self.name(id))
  }

  /// How many sessions of clients have joined a conversation.
  func joins(_ tenant: TenantID, of conversation: String) async throws -> Int64 {
    try await services.directory.conversations.joins(tenant, of: Self.name(conversation))
  }

  /// Closes a connection. Does nothing for a conversation's id.
  ///
  /// - Throws: `session_not_found`, `StoreError`.
  func disconnect(_ tenant: TenantID, _ id: String) async throws {
    try await services.directory.conversations.endConnection(tenant, Self.name(id)) {
      try Self.state(of: $0).order != nil
    }
  }

  /// Deletes a conversation. If that fails, it expires later.
  func forget(_ tenant: TenantID, session: String) async {
    do {
      try await services.directory.conversations.deleteSession(tenant, session)
    } catch {
      logger.debug("a conversation was not deleted", metadata: ["error": "\(error)"])
    }
  }

  /// - Returns: the id of the connection's conversation, or `session` itself if it is a conversation's id.
  /// - Throws: `session_not_found`, `StoreError`.
  func conversation(_ tenant: TenantID, of session: String) async throws -> String {
    let session = Self.name(session)
    guard ConversationService.isConnection(session) else {
      return try await services.directory.conversations.session(tenant, session).id
    }
    return try await services.directory.conversations.useConnection(tenant, session, orderState: OrderState().text)
  }

  package struct Session: Sendable {
    package let record: AssistantSession
    package let state: OrderState
  }

  /// The id, or an empty string, which matches nothing, if it is not a valid name.
  static func name(_ id: String) -> String { id.isName(maxBytes: 200) ? id : "" }

  private static func state(of record: AssistantSession) throws(StoreError) -> OrderState {
    try state(record.orderState, record.phone)
  }

  private static func state(_ text: String, _ phone: PhoneNumber?) throws(StoreError) -> OrderState {
    do throws(JSONError) {
      return try OrderState(text: text, phone: phone)
    } catch {
      throw .corrupt("a session's order state is no JSON: \(error.reason)")
    }
  }

  // MARK: Calls

  /// A tool call as received.
  package struct Request: Sendable, Equatable {
    /// Nil: the agent sends no ids, so a repeated call runs again.
    package let id: String?
    package let tool: String
    package let arguments: JSONTree

    package init(id: String?, tool: String, arguments: JSONTree) {
      self.id = id
      self.tool = tool
      self.arguments = arguments
    }

    /// Tells a retry from another call with the same id.
    var fingerprint: String {
      var writer = JSONWriter()
      arguments.write(to: &writer)
      return shortDigest("\(tool)\n" + String(decoding: writer.bytes, as: UTF8.self))
    }
  }

  /// Runs a call, or returns the result that it had before. Errors are results, too.
  ///
  /// - Parameters:
  ///   - session: nil for a call outside of a conversation, which runs each time. If agents pass conversations' ids,
  ///     such a call may start one.
  ///   - connection: the connection over which the call came.
  /// - Throws: `session_not_found`.
  package func run(
    _ tenant: TenantID, _ request: Request, session: String?, over connection: String? = nil
  ) async throws -> ToolResult {
    guard let tool = registry[request.tool] else {
      return ToolResult(
        ToolFailure("unknown_tool", "There is no tool with this name. Use one of the declared tools."))
    }
    guard request.id?.isName(maxBytes: 300) ?? true else {
      return ToolResult(ToolFailure("invalid_call_id", "A call's id has 1 to 300 bytes without control characters."))
    }
    guard let session else {
      let outcome = await outcome(tenant, of: request, tool, session: nil, OrderState())
      guard tool.tellsConversation, outcome.result.isSuccess else { return outcome.result }
      do {
        return outcome.result.telling(try await begin(tenant, with: outcome.changes))
      } catch {
        return ToolResult(failure(error, request.tool))
      }
    }
    do {
      return try await inTurn(tenant, session) {
        try await answer(tenant, request, tool, Self.name(session), over: connection)
      } ?? ToolResult(.overloaded)
    } catch let rejection as RecordRejection where rejection.code == .sessionNotFound {
      throw rejection
    } catch {
      return ToolResult(failure(error, request.tool))
    }
  }

  /// Runs a call in the connection's conversation, read when it is the call's turn: the previous call may have started
  /// another one.
  package func run(_ tenant: TenantID, _ request: Request, over connection: String) async throws -> ToolResult {
    try await queue.run("over \(tenant)/\(connection)") {
      let session = try await conversation(tenant, of: connection)
      return try await run(tenant, request, session: session, over: connection)
    } ?? ToolResult(.overloaded)
  }

  /// Runs the body after the conversation's earlier calls in this process.
  ///
  /// - Returns: nil if too many are waiting.
  func inTurn<Value>(_ tenant: TenantID, _ session: String, _ body: () async throws -> Value) async throws -> Value? {
    try await queue.run("\(tenant)/\(session)", body)
  }

  /// - Returns: the new conversation's id.
  private func begin(_ tenant: TenantID, with changes: [OrderState.Change]) async throws -> String {
    var state = OrderState()
    for change in changes { state.apply(change) }
    return try await services.directory.conversations.beginSession(
      tenant, phone: state.customer?.phone, orderState: state.text
    ).id
  }

  /// Must be called in the conversation's turn.
  func answer(
    _ tenant: TenantID, _ request: Request, _ tool: Tool, _ session: String, over connection: String?
  ) async throws -> ToolResult {
    func told(_ result: ToolResult, in conversation: String) -> ToolResult {
      tool.tellsConversation && result.isSuccess ? result.telling(conversation) : result
    }

    let (record, known) = try await services.directory.conversations.session(tenant, session, answering: request.id)
    if let known { return told(try given(known, to: request), in: record.id) }
    // A connection may serve several callers, and one who starts an order has not said who they are.
    let isNewCaller = connection != nil && tool.name == Tool.startOrder.name
    let before = try isNewCaller ? OrderState() : Self.state(of: record)
    let outcome = await outcome(tenant, of: request, tool, session: record.id, before, isShared: connection != nil)
    // Results that may differ next time are not stored.
    if outcome.result.isRetryable { return outcome.result }
    await notePresence(in: outcome.changes.reduce(into: before) { $0.apply($1) }.order)
    let answered = request.id.map { id in
      AnsweredCall(id: id, fingerprint: request.fingerprint, result: outcome.result.kept(of: tool))
    }
    var conversation = record.id
    if let connection, isNewCaller && outcome.result.isSuccess || outcome.isWithAnother(than: before.customer) {
      // Agents that know the conversation's id go on with the customer of that conversation.
      conversation = try await services.directory.conversations.renewConversation(
        tenant, of: connection, orderState: OrderState().text)
    }
    let kept = try await services.directory.conversations.answer(tenant, answered, in: conversation) { text, phone in
      var state = try Self.state(text, phone)
      for change in outcome.changes { state.apply(change) }
      return (state.text, state.customer?.phone)
    }
    guard let kept, kept != answered else { return told(outcome.result, in: conversation) }
    return told(try given(kept, to: request), in: conversation)
  }

  /// A host on the telephone is there, also while they only ask about the menu. If the room cannot be told, the call's
  /// result is still right, and the next call tries again.
  private func notePresence(in order: OrderState.OrderNote?) async {
    guard services.guest == nil, let order, order.isRunning,
      let room = CollaborativeOrderRecord.room(ofOrder: order.id)
    else { return }
    do {
      try await services.orders.notePresence(of: order.participant, in: room)
    } catch {
      logger.debug("a room was not told of its caller", metadata: ["error": "\(error)"])
    }
  }

  private func given(_ known: AnsweredCall, to request: Request) throws -> ToolResult {
    guard known.fingerprint == request.fingerprint || known.isCancelled else {
      return ToolResult(
        ToolFailure(
          "call_conflict", "This call id was used for another call in this conversation. Give each call its own id."))
    }
    return try Self.result(known).result
  }

  static func result(_ known: AnsweredCall) throws(StoreError) -> (result: ToolResult, changedBy: String?) {
    do throws(JSONError) {
      return try ToolResult.read(kept: known.result)
    } catch {
      throw StoreError.corrupt("a kept result is no JSON: \(error.reason)")
    }
  }

  private func outcome(
    _ tenant: TenantID, of request: Request, _ tool: Tool, session: String?, _ state: OrderState, isShared: Bool = false
  ) async -> ToolOutcome {
    do {
      guard case .object(let given) = request.arguments.withoutBlanks else {
        throw ToolFailure("invalid_argument", "The arguments must be an object.")
      }
      // Guests' tools lack some parameters, and must not get them all the same.
      let arguments = JSONTree.object(given.filter { name, _ in tool.parameters.contains { $0.name == name } })
      try Parameter.check(arguments, against: tool.parameters)
      let name =
        if let session, let id = request.id { ToolCall.name(tenant, session: session, call: id) } else { makeID() }
      return try await tool.run(
        ToolCall(
          services: services, tenant: tenant, session: session, name: name, state: state, arguments: arguments,
          mayLackConversation: tool.takesConversation && arguments.conversation == nil, isShared: isShared))
    } catch {
      return ToolOutcome(ToolResult(failure(error, request.tool)))
    }
  }

  func failure(_ error: any Error, _ tool: String) -> ToolFailure {
    if let failure = ToolFailure(error) { return failure }
    logger.error("a tool has failed", metadata: ["tool": "\(tool)", "error": "\(error)"])
    return .unforeseen
  }
}

extension JSONTree {
  /// Without null fields and blank texts, which agents send for what they do not know.
  var withoutBlanks: JSONTree {
    switch self {
    case .object(let fields):
      .object(
        fields.compactMapValues { $0.isBlank ? nil : $0.withoutBlanks })
    case .array(let elements): .array(elements.filter { !$0.isBlank }.map(\.withoutBlanks))
    case .null, .bool, .number, .string: self
    }
  }

  private var isBlank: Bool {
    switch self {
    case .null: true
    case .string(let text): text.isBlank
    case .array, .bool, .number, .object: false
    }
  }
}
