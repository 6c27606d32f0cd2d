package import Ordering
import RecordCore
import RecordTypes
package import RoomCore
import Store
package import Tenants

/// What a set-up link that still works is for.
package struct SetupOffer: Sendable {
  package let expiresAt: Timestamp
  /// Nil if it creates a restaurant.
  package let tenant: Tenant?
  /// The tenant's own or its menu's.
  package let currency: Currency?
}

extension SetupService {
  /// Uses nothing up.
  ///
  /// - Throws: `wrong_code`, `link_used`, `link_expired`.
  package func checkLink(_ ticket: SetupTicket) async throws -> SetupOffer {
    let now = directory.now()
    return try await directory.store.readRecords { records in
      let (link, lost) = try records.requireLink(ticket, at: now)
      let id = lost?.member.tenant ?? link.tenant
      guard id != .nobody else { return SetupOffer(expiresAt: link.expiresAt, tenant: nil, currency: nil) }
      let tenant = try records.tenant(id) ?? Tenant.unsaved(id, at: now)
      return SetupOffer(expiresAt: link.expiresAt, tenant: tenant, currency: try records.currency(of: id))
    }
  }

  /// Uses a set-up link up: creates or changes its restaurant, and signs a manager in. After a refusal it still works.
  ///
  /// - Parameter usual: the server's currency.
  /// - Returns: the session, and its token, which is returned here only and not stored.
  /// - Throws: `wrong_code`, `link_used`, `link_expired`, `invalid_field`, `limit_exceeded`.
  package func setUp(
    _ request: SetupRequest, key: String? = nil, usual: Currency
  ) async throws -> (session: StaffSession, token: CredentialText) {
    let (now, ticket) = (directory.now(), SetupTicket(code: request.code, key: key))
    let turn = try await directory.store.readRecords { try $0.requireLink(ticket, at: now).link.tenant }
    try request.check()
    let ids = TenantID.candidates(for: request.name ?? "", random: shortDigest(directory.makeID()))
    let (memberID, token) = (
      directory.makeID(),
      CredentialText(.session, id: directory.credentials.credentialID(), secret: directory.makeSecret())
    )
    let session = try await directory.write(turn) { records in
      var (link, lost) = try records.requireLink(ticket, at: now)
      let manager: StaffMember
      if let lost {
        try records.run("UPDATE staff_sessions SET ended_at = $1 WHERE id = $2", now, lost.id)
        try records.change(lost.member.tenant, by: request, usual: usual, at: now)
        manager = lost.member
      } else {
        if turn != .nobody { try records.change(turn, by: request, usual: usual, at: now) }
        let tenant = turn == .nobody ? try records.create(request, as: ids, usual: usual, at: now) : turn
        manager = try records.manager(of: tenant, called: request.ownerName, otherwise: memberID, at: now)
        (link.usedAt, link.attempt) = (now, ticket.attempt)
      }
      link.session = token.id
      try records.update(link)
      return try records.openSession(token, of: manager, on: request.device, at: now)
    }
    return (session, token)
  }
}

extension RecordTransaction {
  /// - Parameter ids: the first that is free becomes its id.
  fileprivate func create(
    _ request: SetupRequest, as ids: [TenantID], usual: Currency, at now: Timestamp
  ) throws -> TenantID {
    guard let name = request.name else { throw RecordRejection(.invalidField, "name is missing") }
    guard let id = try ids.first(where: { try !isTaken($0) }) else {
      throw RecordRejection(.limitExceeded, "no id is free for this name: try again")
    }
    var tenant = try Tenant.make(id: id, name: name, at: now)
    tenant.currency = try request.currency.map { try Currency(named: $0, known: [usual]) } ?? usual
    tenant.settings.country = request.country
    tenant.settings.timeZone = request.timeZone
    tenant.settings.invoices.yearBeginsIn = (tenant.currency ?? usual).usualFirstMonth
    try tenant.settings.check(replacing: .none)
    try keepFrontTenant(adding: id)
    try insert(tenant)
    try insert(StoredChecklist(tenant: id, isOpen: true), onConflict: .update)
    return id
  }

  fileprivate func change(_ id: TenantID, by request: SetupRequest, usual: Currency, at now: Timestamp) throws {
    try changeTenant(id, by: nil, as: StaffAction(.settingsChanged), at: now) { tenant, records in
      tenant.name = request.name ?? tenant.name
      tenant.settings.country = request.country ?? tenant.settings.country
      tenant.settings.timeZone = request.timeZone ?? tenant.settings.timeZone
      guard let name = request.currency else { return }
      let former = tenant.currency
      try records.setCurrency(name, of: &tenant, usual: usual, by: nil, at: now)
      try records.mendFinancialYear(of: &tenant, after: former)
    }
  }

  /// An owner who has lost their phone stays one member of staff.
  ///
  /// - Parameter id: for a new member.
  fileprivate func manager(
    of tenant: TenantID, called name: String, otherwise id: String, at now: Timestamp
  ) throws -> StaffMember {
    if let known = try staff(of: tenant).first(where: { $0.role == .manager && $0.name.folded == name.folded }) {
      return known
    }
    let member = try StaffMember.make(id: id, tenant: tenant, name: name, role: .manager, at: now)
    try add(member)
    return member
  }
}
