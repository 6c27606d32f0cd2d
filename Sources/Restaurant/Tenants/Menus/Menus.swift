import JSONText
package import Ordering
package import RecordCore
package import RecordTypes
package import RoomCore
package import Store

extension MenuService {
  /// Creates or replaces a menu. Its charges stay.
  ///
  /// - Parameter ids: of the dishes whose allergens stay as they are stored.
  /// - Throws: `version_mismatch`, or `invalid_field` if guests could not pay in a new currency.
  package func put(
    _ tenant: TenantID, _ dishes: [Menu.Dish], currency: Currency, keepingAllergensOf ids: Set<String> = [],
    by staff: StaffMember? = nil, if condition: Precondition = .none
  ) async throws -> Menu {
    let now = directory.now()
    try Menu(tenant: tenant, currency: currency, dishes: dishes, updatedAt: now, version: 1).check()
    return try await directory.write(tenant) { records in
      let known = try records.menu(tenant)
      try condition.check(known?.version)
      if let own = try records.first(
        Currency.self, "SELECT currency FROM tenants WHERE id = $1 AND currency <> $2", tenant, currency)
      {
        throw RecordRejection(.invalidField, "currency must be \(own.code), as the settings say")
      }
      let dishes = Allergens.keep(of: ids, in: dishes, from: known?.dishes ?? [])
      return try records.replace(known, of: tenant, with: dishes, in: currency, by: staff, at: now)
    }
  }

  /// Sets the charges for a menu's orders.
  ///
  /// - Parameter areIncluded: whether the prices include the rates, so that no tax is added.
  /// - Throws: `menu_not_found`, `version_mismatch`, `invalid_field`.
  package func putCharges(
    _ tenant: TenantID, _ request: OrderCommand.ChargesRequest, taxRates: [TaxRate] = [], areIncluded: Bool = false,
    taxRules: TaxRules? = nil,
    by staff: StaffMember? = nil, if condition: Precondition = .none
  ) async throws -> Menu {
    try await directory.writeNow(tenant) { records, now in
      let known = try records.requireMenu(tenant)
      try condition.check(known.version)
      var charges = try Charges(ofMenu: request, taxRates, in: known.currency)
      if areIncluded { charges.tax.rates = [] }
      if taxRules != nil { try records.require(.tableService) }
      try taxRules?.check(for: known.dishes)
      charges.taxRules = taxRules
      let menu = Menu(
        tenant: tenant, currency: known.currency, dishes: known.dishes, charges: charges,
        includedTaxes: areIncluded ? taxRates : [], updatedAt: max(known.updatedAt, now),
        version: known.version + 1)
      try records.save(menu, by: staff)
      return menu
    }
  }

  /// The number of menus in each other currency, without those of tenants that have chosen it.
  package func countByCurrency(except currency: Currency) async throws -> [(currency: String, count: Int)] {
    try await directory.store.readRecords { records in
      try records.run(
        """
        SELECT currency, count(*) AS count FROM menus
        WHERE currency <> $1 AND tenant NOT IN (SELECT id FROM tenants WHERE currency IS NOT NULL)
        GROUP BY currency ORDER BY currency
        """, currency
      ).map { try ($0["currency"], $0["count"]) }
    }
  }

  /// - Throws: `menu_not_found` if the tenant has none.
  package func get(_ tenant: TenantID) async throws -> Menu {
    try await directory.store.readRecords { try $0.requireMenu(tenant) }
  }

  /// Nil if the tenant has none.
  package func find(_ tenant: TenantID) async throws -> Menu? {
    try await directory.store.readRecords { try $0.menu(tenant) }
  }

  /// The sample menu, if its tenant has none of its own.
  package func findOrSample(_ tenant: TenantID) async throws -> Menu? {
    try await find(tenant) ?? sample(of: tenant)
  }

  package func sample(of tenant: TenantID) -> Menu? {
    tenant == directory.sampleMenu?.tenant ? directory.sampleMenu : nil
  }
}

extension Menu: StoredRecord {
  package enum Column: Int, TableColumn {
    case tenant, currency, dishes, charges, includedTaxes, version, updatedAt
  }

  package static let sqlTable = Table<Column>("menus", key: [.tenant])

  package func value(of column: Column) -> any ColumnValue {
    switch column {
    case .tenant: tenant
    case .currency: currency
    case .dishes: dishes
    case .charges: charges
    case .includedTaxes: includedTaxes
    case .version: version
    case .updatedAt: updatedAt
    }
  }

  package convenience init(_ row: Row<Column>) throws {
    try self.init(
      tenant: row[.tenant], currency: row[.currency], dishes: row[.dishes], charges: row[.charges] ?? Charges(),
      includedTaxes: row[.includedTaxes], updatedAt: row[.updatedAt], version: row[.version])
  }
}

extension Menu {
  fileprivate static let withoutDishes = sqlTable.select.replacing("dishes", with: "'[]' AS dishes")
}

extension RecordTransaction {
  /// Stores a menu's next version, tells streams of it, and writes down who has made it.
  func save(_ menu: Menu, by staff: StaffMember?, _ detail: String? = nil) throws {
    try insert(menu, onConflict: .update)
    let data = JSONWriter.object { writer in
      writer.field("tenantId", menu.tenant)
      writer.field("version", menu.version)
    }
    try publish(
      RecordEvent(.menuUpdated, tenant: menu.tenant, key: "\(menu.version)", at: menu.updatedAt, data: data))
    try log(StaffAction(.menuChanged, nil, detail), by: staff, at: menu.updatedAt)
  }

  /// Stores other dishes in place of a menu's. Its charges stay.
  ///
  /// - Throws: `invalid_field` if they or the ways to pay do not fit a new currency.
  func replace(
    _ known: Menu?, of tenant: TenantID, with dishes: [Menu.Dish], in currency: Currency, by staff: StaffMember?,
    at now: Timestamp
  ) throws -> Menu {
    var charges = known?.charges ?? Charges()
    if let known { charges.taxRules?.follow(from: known, to: dishes) }
    let menu = Menu(
      tenant: tenant, currency: currency, dishes: dishes, charges: charges,
      includedTaxes: known?.includedTaxes ?? [],
      updatedAt: max(known?.updatedAt ?? now, now), version: (known?.version ?? 0) + 1)
    if let known, known.currency != currency, !known.charges.areZero {
      throw RecordRejection(
        .invalidField,
        "the menu's charges are in \(known.currency.code): remove them before changing the menu to \(currency.code)")
    }
    if known?.currency != currency { try paymentSettings(of: tenant).requireWays(for: currency) }
    try usePictures(of: menu, replacing: known)
    try save(menu, by: staff)
    return menu
  }

  /// - Parameter withDishes: false to leave them out, which is fast for any size.
  package func menu(_ tenant: TenantID, withDishes: Bool = true) throws -> Menu? {
    try run("\(withDishes ? Menu.sqlTable.select : Menu.withoutDishes) WHERE tenant = $1", tenant).first.map(
      Menu.init(row:))
  }

  func requireMenu(_ tenant: TenantID) throws -> Menu {
    guard let menu = try menu(tenant) else { throw RecordRejection.noMenu }
    return menu
  }
}

extension RecordRejection {
  package static let noMenu = RecordRejection(.menuNotFound, "this tenant has no menu")
}
