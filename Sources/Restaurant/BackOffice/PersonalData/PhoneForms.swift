package import Ordering
import RecordCore
import RoomCore
import Store
import Tenants

/// Customers are found by their stored numbers, so changing the form of numbers (`--phone`) requires rewriting them
/// first.
extension PersonalDataService {
  /// How many customers a server with this form finds by their numbers, and how many it does not.
  package func reach(of form: PhoneForm) async throws -> (found: Int, lost: Int) {
    try await directory.store.readRecords { records in
      let row = try records.run(
        "SELECT count(*) AS total, count(CASE WHEN phone LIKE '+%' THEN 1 END) AS international FROM customers")[0]
      let (all, international): (Int, Int) = try (row["total"], row["international"])
      if form == .e164 { return (international, all - international) }
      let lost = international == 0 ? 0 : try records.countLostWithTenDigits()
      return (all - lost, lost)
    }
  }

  /// The form with which a server last started; nil if the numbers were rewritten since.
  package func lastPhoneForm() async throws -> PhoneForm? {
    try await directory.store.readRecords { records in
      try records.first(String.self, "SELECT value FROM meta WHERE key = $1", Self.formKey)
        .flatMap { PhoneForm(rawValue: $0) }
    }
  }

  package func recordPhoneForm(_ form: PhoneForm) async throws {
    try await directory.store.writeRecords { records in
      _ = try records.run(
        "INSERT INTO meta (key, value) VALUES ($1, $2) ON CONFLICT (key) DO UPDATE SET value = excluded.value",
        Self.formKey, form.rawValue)
    }
  }

  private static let formKey = "phone_form"

  /// Rewrites all stored numbers: to E.164 by adding a country code to ten digits, or to ten digits by removing it.
  /// Numbers that cannot be rewritten stay, and so do those whose new form belongs to another customer already.
  ///
  /// - Parameter countryCode: its digits, as `91`.
  /// - Returns: how many customers now have numbers of the form, and how many do not.
  package func rewritePhones(to form: PhoneForm, countryCode: String) async throws -> (found: Int, lost: Int) {
    precondition((1...3).contains(countryCode.count) && countryCode.allSatisfy(\.isNumber), countryCode)
    let code = "+" + countryCode
    try await directory.store.writeRecords { records in
      try records.run("DELETE FROM meta WHERE key = $1", Self.formKey)
      for (table, name) in Self.phoneColumns {
        let column = "\(table).\(name)"
        let (new, isOld) =
          switch form {
          // Excludes numbers in E.164 and pseudonyms.
          case .e164: ("'\(code)' || \(column)", "length(\(column)) = 10 AND substr(\(column), 1, 1) NOT IN ('+', 'e')")
          case .tenDigits:
            (
              "substr(\(column), \(code.count + 1))",
              "length(\(column)) = \(code.count + 10) AND substr(\(column), 1, \(code.count)) = '\(code)'"
            )
          }
        try records.run(
          """
          UPDATE \(table) SET \(name) = \(new) WHERE \(isOld)
            AND NOT EXISTS (SELECT 1 FROM customers AS other WHERE other.tenant = \(table).tenant AND other.phone = \(new))
          """)
      }
    }
    return try await reach(of: form)
  }

  /// Columns with phone numbers. The customers' own are last, because until then they show whether a customer exists
  /// under both forms.
  private static let phoneColumns = [
    ("circles", "created_by"), ("circle_members", "phone"), ("orders", "phone"),
    ("order_participants", "phone"), ("assistant_sessions", "phone"), ("notices", "phone"),
    ("push_subscriptions", "phone"), ("order_contacts", "phone"),
    ("customers", "phone"),
  ]
}

extension RecordTransaction {
  /// The numbers in E.164 that their tenant would refuse, or look for as ten digits. Calling code and length decide.
  fileprivate func countLostWithTenDigits() throws -> Int {
    let groups = try run(
      """
      SELECT tenant, min(phone) AS sample, count(*) AS total FROM customers WHERE phone LIKE '+%'
      GROUP BY tenant, substr(phone, 1, 4), length(phone)
      """)
    var rules: [TenantID: PhoneRule] = [:]
    return try groups.reduce(0) { lost, group in
      let (tenant, sample, count): (TenantID, String, Int) = try (group["tenant"], group["sample"], group["total"])
      let rule = try rules[tenant] ?? settings(of: tenant).phoneRule(.tenDigits)
      rules[tenant] = rule
      return (try? SpokenPhone.read(sample, rule: rule))?.text == sample ? lost : lost + count
    }
  }
}
