import JSONText
import RoomCore
import Store

extension Directory {
  /// Creates a tenant or changes it.
  ///
  /// - Throws: `version_mismatch`.
  package func putTenant(
    _ id: String, name: String, guests: GuestRule? = nil, if condition: Precondition = .none
  ) async throws -> (tenant: Tenant, isNew: Bool) {
    let new = try Tenant.make(id: id, name: name, guests: guests, at: now())
    return try await store.writeRecords { records in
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
  /// - Throws: `invalid_field`, `version_mismatch`.
  package func changeSettings(
    of id: String, _ request: SettingsRequest, by author: StaffMember? = nil, if condition: Precondition = .none
  ) async throws -> Tenant {
    let new = try unsavedTenant(id)
    return try await store.writeRecords { records in
      let known = try records.tenant(id)
      var tenant = known ?? new
      // Settings can be read before they are stored, and the version that they have then is the one to send back.
      try Precondition(match: condition.match).check(tenant.version)
      try Precondition(noneMatch: condition.noneMatch).check(known?.version)
      var settings = tenant.settings
      request.apply(to: &settings)
      let hasChanged = try tenant.change(
        name: request.name ?? tenant.name, guests: request.guests, settings: settings, at: new.createdAt)
      if known == nil { try records.insert(tenant) } else if hasChanged { try records.update(tenant) }
      guard hasChanged else { return tenant }
      try records.log(StaffAction(.settingsChanged), by: author, at: tenant.updatedAt)
      try records.publish(RecordEvent(settingsOf: tenant))
      return tenant
    }
  }

  /// - Throws: `tenant_not_found`.
  package func tenant(_ id: String) async throws -> Tenant {
    try await store.readRecords { try $0.requireTenant(id) }
  }

  /// The tenant, or what it has before anything is stored of it.
  package func tenantOrNew(_ id: String) async throws -> Tenant {
    let new = try unsavedTenant(id)
    return try await store.readRecords { try $0.tenant(id) } ?? new
  }

  private func unsavedTenant(_ id: String) throws -> Tenant {
    try Tenant.make(id: id, name: Tenant.nameWithoutRecord(id), at: now())
  }

  package func tenantIfAny(_ id: String) async throws -> Tenant? {
    try await store.readRecords { try $0.tenant(id) }
  }

  /// Newest first.
  package func tenants(size: Int = 20, after: PageToken? = nil) async throws -> Page<Tenant> {
    let size = try Page<Tenant>.checked(size)
    return try await store.readRecords { records in
      let rows = try records.run(
        DirectoryQueries.tenants, DirectoryQueries.page(of: size, after))
      return Page(try rows.map { try Tenant($0) }, size: size) { PageToken(time: $0.createdAt.millis, id: $0.id) }
    }
  }
}

extension RecordTransaction {
  func requireTenant(_ id: String) throws -> Tenant {
    guard let tenant = try tenant(id) else { throw RecordRejection(.tenantNotFound, "there is no such tenant") }
    return tenant
  }

  /// The name for people.
  func name(ofTenant id: String) throws -> String { try tenant(id)?.name ?? Tenant.nameWithoutRecord(id) }

  fileprivate func tenant(_ id: String) throws -> Tenant? {
    try run("SELECT id, name, created_at, updated_at, version, guests, settings FROM tenants WHERE id = $1", .text(id))
      .first.map { try Tenant($0) }
  }

  fileprivate func insert(_ tenant: Tenant) throws {
    try run(
      """
      INSERT INTO tenants (name, updated_at, version, guests, settings, id, created_at)
      VALUES ($1, $2, $3, $4, $5, $6, $7)
      """, tenant.columns + [.integer(tenant.createdAt.millis)])
  }

  fileprivate func update(_ tenant: Tenant) throws {
    try run(
      "UPDATE tenants SET name = $1, updated_at = $2, version = $3, guests = $4, settings = $5 WHERE id = $6",
      tenant.columns)
  }
}

extension RecordEvent {
  fileprivate init(settingsOf tenant: Tenant) {
    var writer = JSONWriter()
    writer.settings(of: tenant)
    self.init(
      .settingsUpdated, tenant: tenant.id, key: "\(tenant.version)", at: tenant.updatedAt, data: writer.bytes)
  }
}

extension Tenant {
  fileprivate var columns: [RecordValue] {
    [
      .text(name), .integer(updatedAt.millis), .integer(version), RecordValue(guests?.rawValue),
      .text(StoredParts.text(settings)), .text(id),
    ]
  }

  fileprivate init(_ row: RecordRow) throws {
    self.init(
      id: try row.text(0), name: try row.text(1), guests: try row[5] == .null ? nil : row.value(5),
      settings: try row[6].text.map { try StoredParts.value($0) } ?? TenantSettings(),
      createdAt: try row.time(2), updatedAt: try row.time(3), version: try row.integer(4))
  }
}
