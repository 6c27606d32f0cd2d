import RecordCore
import RecordTypes
package import RoomCore
import Store
import Tenants

/// A link with which somebody becomes the manager of a new restaurant, or of one that exists. It works once.
///
/// All changes of a link take the turn of its `tenant`, so two requests with one code never both find it unused. Links
/// for new restaurants share one turn, so two of them never choose the same id.
struct SetupLink {
  /// The digest of the code. The code has 128 random bits, so a fast digest protects it.
  let id: String
  /// `nobody` if the link creates a restaurant.
  let tenant: TenantID
  let expiresAt: Timestamp
  var usedAt: Timestamp?
  /// The digest of the code and the idempotency key with which it was used.
  var attempt: String?
  /// The session that it has opened.
  var session: String?

  fileprivate static let lifetime = Duration.seconds(24 * 3600)
  /// How long after its use the same request gets another answer, in case the first was lost.
  private static let repeatable = Duration.seconds(3600)
  /// How long after its end it is still told from a wrong one.
  fileprivate static let remembered = Duration.seconds(30 * 24 * 3600)
  fileprivate static let mostUnused = 100

  fileprivate func mayRepeat(_ ticket: SetupTicket, at now: Timestamp) -> Bool {
    guard let usedAt, let attempt else { return false }
    return attempt == ticket.attempt && now < usedAt.advanced(by: Self.repeatable)
  }
}

/// What a browser shows to use a set-up link.
package struct SetupTicket: Sendable {
  let link: String
  let attempt: String?

  /// - Parameter key: a secret of the browser, with which it can repeat its request.
  package init(code: String, key: String? = nil) {
    link = shortDigest("set-up link\n\(code)")
    attempt = key.map { shortDigest("set-up attempt\n\(code)\n\($0)") }
  }
}

extension SetupService {
  /// - Parameters:
  ///   - tenant: nil for a new restaurant.
  ///   - withdrawsEarlier: whether the unused links for the same purpose stop working.
  /// - Returns: the code, which is returned here only and not stored.
  /// - Throws: `tenant_not_found`, `limit_exceeded`.
  package func createLink(
    for tenant: TenantID? = nil, withdrawsEarlier: Bool = false
  ) async throws -> (code: String, expiresAt: Timestamp) {
    // Hexadecimal, because apps that find links in a text leave out a `-` or `_` at the end.
    let (now, code) = (directory.now(), shortDigest(Base64URL.text(of: directory.makeSecret())))
    let link = SetupLink(
      id: SetupTicket(code: code).link, tenant: tenant ?? .nobody, expiresAt: now.advanced(by: SetupLink.lifetime))
    try await directory.write(link.tenant) { records in
      if let tenant, try !records.isTaken(tenant) { throw RecordRejection(.tenantNotFound, "there is no such tenant") }
      let unused = "tenant = $1 AND expires_at > $2 AND used_at IS NULL"
      if withdrawsEarlier {
        try records.run("UPDATE setup_links SET expires_at = $2 WHERE \(unused)", link.tenant, now)
      }
      guard try records.run("SELECT id FROM setup_links WHERE \(unused)", link.tenant, now).count < SetupLink.mostUnused
      else {
        throw RecordRejection(
          .limitExceeded, "at most \(SetupLink.mostUnused) set-up links may be unused: set withdrawsEarlier")
      }
      try records.insert(link)
    }
    return (code, link.expiresAt)
  }

  /// Deletes links that have ended long ago.
  package func deleteExpiredLinks() async throws {
    let cutoff = directory.now().advanced(by: .zero - SetupLink.remembered)
    try await directory.deleteRows(of: "setup_links", where: "expires_at", isBefore: cutoff)
  }
}

extension RecordTransaction {
  /// Only somebody who has a link's code learns whether it was used or has expired.
  ///
  /// - Returns: the link, and if it was used by the same request, the session whose token has not arrived.
  /// - Throws: `wrong_code`, `link_used`, `link_expired`.
  func requireLink(_ ticket: SetupTicket, at now: Timestamp) throws -> (link: SetupLink, lost: StaffSession?) {
    guard let link = try select(SetupLink.self, "WHERE id = $1", ticket.link).first else {
      throw RecordRejection(
        .wrongCode, "this set-up link is not known: check that it is complete, or ask for a new one")
    }
    guard let opened = link.session else {
      guard now < link.expiresAt else {
        throw RecordRejection(.linkExpired, "this set-up link has expired or was replaced: ask for a new one")
      }
      return (link, nil)
    }
    guard link.mayRepeat(ticket, at: now), let session = try sessions("s.id = $1", opened).first?.session,
      session.isGood(at: now), !session.wasUsed
    else {
      throw RecordRejection(.linkUsed, "this set-up link was used before: open the desk, or ask for a new one")
    }
    return (link, session)
  }
}

extension SetupLink: StoredRecord {
  enum Column: Int, TableColumn {
    case id, tenant, expiresAt, usedAt, attempt, session
  }

  static let sqlTable = Table<Column>("setup_links", key: [.id], fixed: [.tenant, .expiresAt])

  func value(of column: Column) -> any ColumnValue {
    switch column {
    case .id: id
    case .tenant: tenant
    case .expiresAt: expiresAt
    case .usedAt: usedAt
    case .attempt: attempt
    case .session: session
    }
  }

  init(_ row: Row<Column>) throws {
    try self.init(
      id: row[.id], tenant: row[.tenant], expiresAt: row[.expiresAt], usedAt: row[.usedAt], attempt: row[.attempt],
      session: row[.session])
  }
}
