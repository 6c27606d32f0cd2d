package import Ordering
import RoomCore
import Store

extension Directory {
  /// Creates a customer, or changes the given fields of an existing one.
  ///
  /// - Throws: `RecordRejection`, `StoreError`.
  package func upsertCustomer(
    _ tenant: String, _ phone: PhoneNumber, _ change: CustomerChange, if condition: Precondition = .none
  ) async throws -> (customer: Customer, isNew: Bool) {
    try change.check()
    let now = now()
    return try await store.writeRecords { records in
      guard var customer = try records.customer(tenant, phone) else {
        guard let name = change.name else { throw RecordRejection(.invalidField, "name must be given") }
        try condition.check(nil)
        var customer = Customer(
          tenant: tenant, phone: phone, name: name, isVerified: true, createdAt: now, updatedAt: now)
        _ = try customer.apply(change, at: now)
        customer.version = 1
        try records.insert(customer)
        return (customer, true)
      }
      try condition.check(customer.version)
      if try customer.apply(change, at: now) { try records.update(customer) }
      return (customer, false)
    }
  }

  /// - Throws: `customer_not_found`.
  package func customer(_ tenant: String, _ phone: PhoneNumber) async throws -> Customer {
    try await store.readWithOneStatement { try $0.requireCustomer(tenant, phone) }
  }
}

extension RecordTransaction {
  func customer(_ tenant: String, _ phone: PhoneNumber) throws -> Customer? {
    try run(
      "SELECT \(DirectoryQueries.customerColumns) FROM customers WHERE tenant = $1 AND phone = $2", .text(tenant),
      .text(phone.text)
    ).first.map { try Customer($0, tenant: tenant) }
  }

  func requireCustomer(_ tenant: String, _ phone: PhoneNumber) throws -> Customer {
    guard let customer = try customer(tenant, phone) else {
      throw RecordRejection(.customerNotFound, "there is no customer with this number")
    }
    return customer
  }

  func insert(_ customer: Customer) throws {
    try run(
      """
      INSERT INTO customers (
        name, email, addresses, is_verified, updated_at, version, language, tenant, phone, created_at,
        number_changed_at)
      VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11)
      """,
      customer.columns + [.integer(customer.createdAt.millis), RecordValue(customer.numberChangedAt?.millis)])
  }

  func update(_ customer: Customer) throws {
    try run(
      """
      UPDATE customers SET name = $1, email = $2, addresses = $3, is_verified = $4, updated_at = $5, version = $6,
        language = $7
      WHERE tenant = $8 AND phone = $9
      """, customer.columns)
  }
}

extension Customer {
  fileprivate var columns: [RecordValue] {
    [
      .text(name), RecordValue(email), .text(StoredParts.text(addresses)), .integer(isVerified ? 1 : 0),
      .integer(updatedAt.millis), .integer(version), RecordValue(language?.rawValue), .text(tenant), .text(phone.text),
    ]
  }
}

extension RecordValue {
  /// The text; nil for NULL.
  var text: String? { if case .text(let text) = self { text } else { nil } }
  var integer: Int64? { if case .integer(let integer) = self { integer } else { nil } }
  var time: Timestamp? { integer.map { Timestamp(millis: $0) } }
}

extension DirectoryQueries {
  static let customerColumns = """
    phone, name, email, addresses, is_verified, created_at, updated_at, version, number_changed_at, language,
    links_revoked_at
    """
}

extension Customer {
  /// - Parameter row: the `customerColumns`.
  init(_ row: RecordRow, tenant: String) throws {
    self.init(
      tenant: tenant, phone: try row.phone(0), name: try row.text(1), email: row[2].text,
      addresses: try StoredParts.value(try row.text(3)), isVerified: try row.integer(4) != 0,
      language: row[9].text.map { NoticeLanguage(tag: $0) },
      numberChangedAt: row[8].time, linksRevokedAt: row[10].time, createdAt: try row.time(5),
      updatedAt: try row.time(6),
      version: try row.integer(7))
  }
}
