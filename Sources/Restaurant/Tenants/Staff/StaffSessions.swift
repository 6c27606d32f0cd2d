import Crypto
import Ordering
import RecordCore
import RecordTypes
package import RoomCore
package import Store

extension StaffService {
  /// Signs a member of staff in. The code is used up.
  ///
  /// - Parameter device: says which device it is.
  /// - Returns: the session, and its token, which is returned here only and not stored.
  /// - Throws: `wrong_code`, `invalid_field`.
  package func signIn(
    with typed: String, on device: String
  ) async throws -> (session: StaffSession, token: CredentialText) {
    try TextRule.name.require(device, "device")
    guard let code = SignInCode(typed: typed) else { throw RecordRejection.wrongCode }
    let (now, token) = (
      directory.now(),
      CredentialText(.session, id: directory.credentials.credentialID(), secret: directory.makeSecret())
    )
    let session = try await directory.store.writeRecords { records in
      let rows = try records.run(
        """
        UPDATE staff SET code = NULL, code_expires_at = NULL
        WHERE code = $1 AND code_expires_at > $2 AND removed_at IS NULL
        RETURNING \(StaffMember.sqlTable.columns)
        """, code.digest, now)
      guard let member = try rows.first.map(StaffMember.init(row:)) else { throw RecordRejection.wrongCode }
      return try records.openSession(token, of: member, on: device, at: now)
    }
    return (session, token)
  }

  /// Ends a session. Doing it again changes nothing.
  ///
  /// - Throws: `staff_not_found`.
  package func endSession(_ tenant: TenantID, _ id: String, by staff: StaffMember? = nil) async throws {
    try await directory.writeNow(tenant) { records, now in
      guard let session = try records.sessions("s.id = $1", id).first?.session, session.member.tenant == tenant else {
        throw RecordRejection(.staffNotFound, "there is no such session")
      }
      guard session.endedAt == nil else { return }
      try records.run("UPDATE staff_sessions SET ended_at = $1 WHERE id = $2", now, id)
      try records.log(StaffAction(.sessionEnded, session.member.id, session.device), by: staff, at: now)
    }
  }
}

extension RecordRejection {
  fileprivate static var wrongCode: RecordRejection {
    RecordRejection(.wrongCode, "this code is wrong, was used before, or has expired: ask for a new one")
  }
}

extension RecordTransaction {
  package func openSession(
    _ token: CredentialText, of member: StaffMember, on device: String, at now: Timestamp
  ) throws -> StaffSession {
    try run(
      "INSERT INTO staff_sessions (id, staff, hash, device, created_at, last_used_at) VALUES ($1, $2, $3, $4, $5, $5)",
      token.id, member.id, Base64URL.text(of: token.digest), device, now)
    try log(StaffAction(.signedIn, member.id, device), by: member, at: now)
    return StaffSession(id: token.id, member: member, device: device, createdAt: now, lastUsedAt: now)
  }

  /// Those that nobody has ended. Some may have been idle for too long.
  package func openSessions(of tenant: TenantID) throws -> [StaffSession] {
    try sessions("m.tenant = $1 AND s.ended_at IS NULL AND m.removed_at IS NULL", tenant).map(\.session)
  }

  /// Sessions, last used first, each with the digest of its secret.
  ///
  /// - Parameter condition: SQL about the sessions `s` and the members `m`, whose parameter is `value`.
  package func sessions(_ condition: String, _ value: any ColumnValue) throws -> [(
    session: StaffSession, digest: String
  )] {
    try run(
      """
      SELECT \(StaffMember.sqlTable.columns(of: "m")),
        s.id AS session, s.hash, s.device, s.created_at AS signed_in_at, s.last_used_at, s.ended_at
      FROM staff_sessions s JOIN staff m ON m.id = s.staff WHERE \(condition) ORDER BY s.last_used_at DESC, s.id
      """, value
    ).map { row in
      let session = try StaffSession(
        id: row["session"], member: StaffMember(row: row), device: row["device"], createdAt: row["signed_in_at"],
        lastUsedAt: row["last_used_at"], endedAt: row["ended_at"])
      return (session, try row["hash"])
    }
  }
}
