package import Ordering
package import RecordCore
import RecordTypes
package import RoomCore
package import Store

/// A voice agent's conversation with a customer.
package struct AssistantSession: Equatable, Sendable {
  package let id: String
  package let tenant: TenantID
  /// Nil until it is known.
  package let phone: PhoneNumber?
  /// What the assistant knows of the order, as JSON.
  package let orderState: String
  package let createdAt: Timestamp
  package let updatedAt: Timestamp
  /// Counts changes, from 1.
  package let version: Int64
}

/// A call with its stored result.
package struct AnsweredCall: Equatable, Sendable {
  /// The agent's id for the call.
  package let id: String
  /// Distinguishes a retry from another call with the same id.
  package let fingerprint: String
  package let result: String

  package init(id: String, fingerprint: String, result: String) {
    self.id = id
    self.fingerprint = fingerprint
    self.result = result
  }
}

extension ConversationService {
  /// How many results a session keeps.
  package static var rememberedCalls: Int { 100 }

  /// Creates a session with an id that cannot be guessed.
  package func beginSession(
    _ tenant: TenantID, phone: PhoneNumber?, orderState: String
  ) async throws -> AssistantSession {
    let session = AssistantSession(
      id: directory.makeID(), tenant: tenant, phone: phone, orderState: orderState, at: directory.now())
    return try await directory.write(tenant) { records in
      try records.insert(session)
      return session
    }
  }

  /// - Throws: `session_not_found`.
  package func session(_ tenant: TenantID, _ id: String) async throws -> AssistantSession {
    try await directory.store.readRecords { try $0.requireSession(tenant, id) }
  }

  /// A session and its stored result for a call; nil if there is none.
  ///
  /// - Throws: `session_not_found`.
  package func session(
    _ tenant: TenantID, _ id: String, answering call: String?
  ) async throws -> (session: AssistantSession, answered: AnsweredCall?) {
    try await directory.store.readRecords { records in
      let session = try records.requireSession(tenant, id)
      return (session, try call.flatMap { try records.answeredCall($0, in: session.id) })
    }
  }

  /// Stores the result of a call together with the changes to the session. If there is a result already, nothing changes.
  ///
  /// - Parameters:
  ///   - call: nil for a call without an id.
  ///   - change: returns the new state and the customer. May run more than once.
  /// - Returns: the stored result.
  /// - Throws: `session_not_found`.
  package func answer(
    _ tenant: TenantID, _ call: AnsweredCall?, in id: String,
    changing change: @escaping @Sendable (String, PhoneNumber?) throws -> (orderState: String, phone: PhoneNumber?)
  ) async throws -> AnsweredCall? {
    try await directory.writeNow(tenant) { records, now in
      let session = try records.requireSession(tenant, id)
      if let call, let known = try records.answeredCall(call.id, in: session.id) { return known }
      let (orderState, phone) = try change(session.orderState, session.phone)
      let version = session.version + 1
      try records.run(
        "UPDATE assistant_sessions SET phone = $1, order_state = $2, updated_at = $3, version = $4 WHERE id = $5",
        phone, orderState, max(session.updatedAt, now), version, session.id)
      guard let call else { return nil }
      try records.run(
        "INSERT INTO assistant_calls (session, call, number, fingerprint, result) VALUES ($1, $2, $3, $4, $5)",
        session.id, call.id, version, call.fingerprint, call.result)
      try records.run(SessionQueries.forgotten, session.id, version - Int64(ConversationService.rememberedCalls))
      return call
    }
  }

  /// Replaces the stored result of a call, if there is one.
  ///
  /// - Throws: `session_not_found`.
  package func replaceAnswer(_ tenant: TenantID, with call: AnsweredCall, in id: String) async throws {
    try await directory.write(tenant) { records in
      _ = try records.run(
        "UPDATE assistant_calls SET fingerprint = $3, result = $4 WHERE session = $1 AND call = $2",
        try records.requireSession(tenant, id).id, call.id, call.fingerprint, call.result)
    }
  }

  /// Deletes a session with its results.
  ///
  /// - Throws: `session_not_found`.
  package func deleteSession(_ tenant: TenantID, _ id: String) async throws {
    try await directory.write(tenant) { try $0.deleteSession(try $0.requireStored(tenant, id).id) }
  }

  /// Deletes unused sessions of all tenants, oldest first.
  ///
  /// - Parameters:
  ///   - age: the time since the last use. Thirty days, as a customer may come back.
  ///   - count: a limit, so that others can write in between.
  /// - Returns: the number of deleted sessions; fewer than `count` if none is left.
  package func deleteSessions(
    unusedFor age: Duration = .seconds(30 * 24 * 3600), atMost count: Int = Directory.batchSize
  ) async throws
    -> Int
  {
    let limit = directory.now().advanced(by: .zero - age)
    return try await directory.store.writeRecords { records in
      let old = try records.values(String.self, SessionQueries.unused, limit, count)
      for id in old { try records.deleteSession(id) }
      return old.count
    }
  }
}

/// Queries across sessions, which use an index.
enum SessionQueries {
  static let unused = "SELECT id FROM assistant_sessions WHERE updated_at < $1 ORDER BY updated_at, id LIMIT $2"
  static let forgotten = "DELETE FROM assistant_calls WHERE session = $1 AND number <= $2"
}

extension RecordTransaction {
  /// - Throws: `session_not_found`.
  func requireStored(_ tenant: TenantID, _ id: String) throws -> AssistantSession {
    guard let session = try select(AssistantSession.self, "WHERE tenant = $1 AND id = $2", tenant, id).first else {
      throw RecordRejection(.sessionNotFound, "there is no such session, or it has expired")
    }
    return session
  }

  fileprivate func answeredCall(_ call: String, in session: String) throws -> AnsweredCall? {
    try run("SELECT fingerprint, result FROM assistant_calls WHERE session = $1 AND call = $2", session, call).first.map
    { try AnsweredCall(id: call, fingerprint: $0["fingerprint"], result: $0["result"]) }
  }

  func deleteSession(_ id: String) throws {
    try run("DELETE FROM assistant_calls WHERE session = $1", id)
    try run("DELETE FROM assistant_sessions WHERE id = $1", id)
  }
}

extension AssistantSession: StoredRecord {
  package enum Column: Int, TableColumn {
    case id, tenant, phone, version, orderState, createdAt, updatedAt
  }

  package static let sqlTable = Table<Column>("assistant_sessions", key: [.id])

  package func value(of column: Column) -> any ColumnValue {
    switch column {
    case .id: id
    case .tenant: tenant
    case .phone: phone
    case .version: version
    case .orderState: orderState
    case .createdAt: createdAt
    case .updatedAt: updatedAt
    }
  }

  package init(_ row: Row<Column>) throws {
    try self.init(
      id: row[.id], tenant: row[.tenant], phone: row[.phone], orderState: row[.orderState], createdAt: row[.createdAt],
      updatedAt: row[.updatedAt], version: row[.version])
  }
}
