import JSONText
package import Ordering
package import RecordCore
package import RecordTypes
package import RoomCore
package import Store

extension TenantService {
  /// Creates a tenant or changes it.
  ///
  /// - Throws: `version_mismatch`.
  package func put(
    _ id: TenantID, name: String, guests: GuestRule? = nil, if condition: Precondition = .none
  ) async throws -> (tenant: Tenant, isNew: Bool) {
    let new = try Tenant.make(id: id, name: name, guests: guests, at: directory.now())
    return try await directory.write(id) { records in
      guard var tenant = try records.tenant(id) else {
        try condition.check(nil)
        try records.insert(new)
        return (new, true)
      }
      try condition.check(tenant.version)
      if try tenant.change(name: name, guests: guests, at: new.createdAt) { try records.update(tenant) }
      return (tenant, false)
    }
  }

  /// Changes a tenant's settings. A server without keys has tenants of which nothing is stored yet.
  ///
  /// - Parameter usual: the server's currency.
  /// - Throws: `invalid_field`, `version_mismatch`.
  package func changeSettings(
    of id: TenantID, _ request: SettingsRequest, usual: Currency = .inr, by staff: StaffMember? = nil,
    if condition: Precondition = .none
  ) async throws -> Tenant {
    try await directory.writeNow(id) { records, now in
      try records.changeTenant(id, by: staff, as: StaffAction(.settingsChanged), if: condition, at: now) { tenant, _ in
        let (areas, formerCurrency) = (tenant.settings.service.deliveryAreas, tenant.currency)
        tenant.name = request.name ?? tenant.name
        tenant.guests = request.guests ?? tenant.guests
        let logo = tenant.settings.logo
        request.apply(to: &tenant.settings)
        if tenant.settings.logo != logo { tenant.settings.cleanLogo() }
        if let name = request.currency { try records.setCurrency(name, of: &tenant, usual: usual, by: staff, at: now) }
        if request.invoices == nil { try records.mendFinancialYear(of: &tenant, after: formerCurrency) }
        if tenant.settings.service.deliveryAreas != areas,
          let currency = try tenant.currency ?? records.currency(of: id)
        {
          try DeliveryArea.check(tenant.settings.service.deliveryAreas, in: currency)
        }
      }
    }
  }

  /// The transaction's `changeTenant`, in a turn of its own.
  package func changeTenant(
    _ id: TenantID, by staff: StaffMember?, as action: StaffAction, if condition: Precondition = .none,
    _ change: @escaping @Sendable (inout Tenant, any RecordTransaction) throws -> Void
  ) async throws -> Tenant {
    try await directory.writeNow(id) { try $0.changeTenant(id, by: staff, as: action, if: condition, at: $1, change) }
  }

  /// - Throws: `tenant_not_found`.
  package func get(_ id: TenantID) async throws -> Tenant {
    try await directory.store.readRecords { try $0.requireTenant(id) }
  }

  /// The tenant, or what it has before anything is stored of it.
  package func getOrNew(_ id: TenantID) async throws -> Tenant {
    let new = try Tenant.unsaved(id, at: directory.now())
    return try await directory.store.readRecords { try $0.tenant(id) } ?? new
  }

  package func find(_ id: TenantID) async throws -> Tenant? {
    try await directory.store.readRecords { try $0.tenant(id) }
  }

  /// Without the logo.
  package func settings(of id: TenantID) async throws -> TenantSettings {
    try await directory.store.readWithOneStatement { try $0.settings(of: id) }
  }

  /// Newest first.
  package func list(size: Int = 20, after: PageToken? = nil) async throws -> Page<Tenant> {
    try await directory.store.readRecords { try $0.page(Tenant.newest, size: size, after: after) }
  }
}

extension RecordTransaction {
  /// Checks, stores and publishes a change of a tenant's name, rule for guests, currency or settings.
  @discardableResult
  package func changeTenant(
    _ id: TenantID, by staff: StaffMember?, as action: StaffAction, if condition: Precondition = .none,
    at now: Timestamp, _ change: (inout Tenant, any RecordTransaction) throws -> Void
  ) throws -> Tenant {
    let known = try self.tenant(id)
    var tenant = try known ?? Tenant.unsaved(id, at: now)
    // Settings can be read before they are stored, and the version that they have then is the one to send back.
    try Precondition(match: condition.match).check(tenant.version)
    try Precondition(noneMatch: condition.noneMatch).check(known?.version)
    var wanted = tenant
    try change(&wanted, self)
    let hasChanged = try tenant.change(
      name: wanted.name, guests: wanted.guests, settings: wanted.settings, currency: .some(wanted.currency), at: now)
    if known == nil { try insert(tenant) } else if hasChanged { try update(tenant) }
    guard hasChanged else { return tenant }
    try log(action, by: staff, at: tenant.updatedAt)
    try publish(RecordEvent(settingsOf: tenant))
    return tenant
  }

  func requireTenant(_ id: TenantID) throws -> Tenant {
    guard let tenant = try tenant(id) else { throw RecordRejection(.tenantNotFound, "there is no such tenant") }
    return tenant
  }

  /// The name for people.
  package func name(ofTenant id: TenantID) throws -> String {
    try first(String.self, "SELECT name FROM tenants WHERE id = $1", id) ?? Tenant.nameWithoutRecord(id)
  }

  /// The settings for rules, which need no logo.
  package func settings(of id: TenantID) throws -> TenantSettings {
    try first(TenantSettings.self, "SELECT settings FROM tenants WHERE id = $1", id) ?? .none
  }

  package func tenant(_ id: TenantID) throws -> Tenant? {
    try select(Tenant.self, "WHERE id = $1", id).first
  }
}

extension RecordEvent {
  fileprivate init(settingsOf tenant: Tenant) {
    let data = JSONWriter.object { $0.settings(of: tenant) }
    self.init(.settingsUpdated, tenant: tenant.id, key: "\(tenant.version)", at: tenant.updatedAt, data: data)
  }
}

extension Tenant: StoredRecord {
  package enum Column: Int, TableColumn {
    case id, name, guests, settings, logo, currency, version, createdAt, updatedAt
  }

  package static let sqlTable = Table<Column>("tenants", key: [.id], fixed: [.createdAt])
  static let newest = pages()

  package func value(of column: Column) -> any ColumnValue {
    switch column {
    case .id: id
    case .name: name
    case .guests: guests
    case .settings: settings.withoutLogo
    case .logo: settings.logo
    case .currency: currency
    case .version: version
    case .createdAt: createdAt
    case .updatedAt: updatedAt
    }
  }

  package init(_ row: Row<Column>) throws {
    try self.init(
      id: row[.id], name: row[.name], guests: row[.guests], settings: row[.settings] ?? TenantSettings(),
      currency: row[.currency], createdAt: row[.createdAt], updatedAt: row[.updatedAt], version: row[.version])
    // Settings that an earlier release has written contain the logo.
    if settings.logo == nil { settings.logo = try row[.logo] }
  }
}

extension TenantSettings {
  fileprivate var withoutLogo: TenantSettings {
    var settings = self
    settings.logo = nil
    return settings
  }
}

extension GuestRule: TextColumn {}
