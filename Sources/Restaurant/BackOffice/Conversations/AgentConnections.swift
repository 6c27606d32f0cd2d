import Ordering
import RecordCore
package import RoomCore
import Store

/// Connections of agents' clients, such as sessions of the Model Context Protocol. They have their own ids, because a
/// connection may end before its conversation, and may serve several customers.
///
/// They are stored among the assistant's sessions, with the conversation's id in place of the order's state. Reading a
/// connection's session returns its conversation.
extension ConversationService {
  private static var prefix: String { "mcp-" }

  /// Whether an id is a connection's.
  package static func isConnection(_ id: String) -> Bool { id.hasPrefix(prefix) }

  /// Opens a connection and starts a conversation in it.
  ///
  /// - Returns: the connection's id, which cannot be guessed.
  package func beginConnection(_ tenant: TenantID, orderState: String) async throws -> String {
    let (now, id, conversation) = (directory.now(), Self.prefix + directory.makeID(), directory.makeID())
    return try await directory.write(tenant) { records in
      try records.insert(AssistantSession(id: conversation, tenant: tenant, orderState: orderState, at: now))
      try records.insert(AssistantSession(id: id, tenant: tenant, orderState: "\"\(conversation)\"", at: now))
      return id
    }
  }

  /// Counts a client that uses an existing conversation instead of a connection of its own.
  ///
  /// - Returns: the conversation's id.
  /// - Throws: `session_not_found`.
  package func joinConversation(_ tenant: TenantID, _ id: String) async throws -> String {
    try await directory.write(tenant) { records in
      let conversation = try records.requireSession(tenant, id).id
      try records.run("UPDATE assistant_sessions SET joins = joins + 1 WHERE id = $1", conversation)
      return conversation
    }
  }

  /// How often `joinConversation` was called.
  package func joins(_ tenant: TenantID, of conversation: String) async throws -> Int64 {
    try await directory.store.readRecords { records in
      try records.first(
        Int64.self, "SELECT joins FROM assistant_sessions WHERE id = $1 AND tenant = $2", conversation, tenant) ?? 0
    }
  }

  /// - Parameter orderState: for a new conversation, if the last one was erased or has expired.
  /// - Returns: the id of the connection's conversation.
  /// - Throws: `session_not_found`.
  package func useConnection(_ tenant: TenantID, _ id: String, orderState: String) async throws -> String {
    let (connection, isThere) = try await directory.store.readRecords { records in
      let connection = try records.requireStored(tenant, id)
      return (connection, try records.isStored(connection.linked))
    }
    guard isThere else { return try await renewConversation(tenant, of: id, orderState: orderState) }
    // Updated often enough that the connection does not expire.
    let now = directory.now()
    if connection.updatedAt < now.advanced(by: .seconds(-24 * 3600)) {
      try await directory.write(tenant) { records in
        _ = try records.run("UPDATE assistant_sessions SET updated_at = $1 WHERE id = $2", now, id)
      }
    }
    return connection.linked
  }

  /// Starts a new conversation in a connection. The previous one stays available under its id.
  ///
  /// - Returns: the new conversation's id.
  package func renewConversation(_ tenant: TenantID, of connection: String, orderState: String) async throws -> String {
    let (now, id) = (directory.now(), directory.makeID())
    return try await directory.write(tenant) { records in
      _ = try records.requireStored(tenant, connection)
      try records.insert(AssistantSession(id: id, tenant: tenant, orderState: orderState, at: now))
      try records.run(
        "UPDATE assistant_sessions SET order_state = $1, updated_at = $2 WHERE id = $3", "\"\(id)\"", now, connection)
      return id
    }
  }

  /// Closes a connection. Its conversation is kept if it has a customer or an order, because an agent may have its id.
  ///
  /// - Parameters:
  ///   - id: ignored if it is not a connection's.
  ///   - hasOrder: reads the conversation's state.
  /// - Throws: `session_not_found`.
  package func endConnection(
    _ tenant: TenantID, _ id: String, hasOrder: @escaping @Sendable (AssistantSession) throws -> Bool = { _ in false }
  ) async throws {
    try await directory.write(tenant) { records in
      let stored = try records.requireStored(tenant, id)
      guard Self.isConnection(id) else { return }
      try records.deleteSession(id)
      guard try records.isStored(stored.linked) else { return }
      let conversation = try records.requireStored(tenant, stored.linked)
      if conversation.phone == nil, try !hasOrder(conversation) { try records.deleteSession(stored.linked) }
    }
  }
}

extension AssistantSession {
  init(id: String, tenant: TenantID, phone: PhoneNumber? = nil, orderState: String, at time: Timestamp) {
    self.init(
      id: id, tenant: tenant, phone: phone, orderState: orderState, createdAt: time, updatedAt: time, version: 1)
  }

  /// The id of a connection's conversation, stored as a JSON string.
  fileprivate var linked: String { orderState.filter { $0 != "\"" } }
}

extension RecordTransaction {
  /// - Parameter id: a conversation's, or a connection's, which returns its conversation.
  /// - Throws: `session_not_found`.
  func requireSession(_ tenant: TenantID, _ id: String) throws -> AssistantSession {
    let stored = try requireStored(tenant, id)
    return ConversationService.isConnection(id) ? try requireStored(tenant, stored.linked) : stored
  }

  fileprivate func isStored(_ id: String) throws -> Bool {
    try !run("SELECT 1 FROM assistant_sessions WHERE id = $1", id).isEmpty
  }
}
