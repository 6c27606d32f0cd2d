package import Ordering
import RecordCore
import Store

/// Customers are found by their stored numbers, so changing the form of numbers (`--phone`) requires rewriting them
/// first.
extension PersonalDataService {
  /// How many customers have numbers of this form, and how many do not.
  package func reach(of rule: PhoneRule) async throws -> (found: Int, lost: Int) {
    try await directory.store.readRecords { records in
      let row = try records.run(
        "SELECT count(*) AS total, count(CASE WHEN \(rule.condition) THEN 1 END) AS found FROM customers")[0]
      let (all, found): (Int, Int) = try (row["total"], row["found"])
      return (found, all - found)
    }
  }

  /// Rewrites all stored numbers: to E.164 by adding a country code to ten digits, or to ten digits by removing it.
  /// Numbers that cannot be rewritten stay, and so do those whose new form belongs to another customer already.
  ///
  /// - Parameter countryCode: its digits, as `91`.
  /// - Returns: how many customers now have numbers of the form, and how many do not.
  package func rewritePhones(to rule: PhoneRule, countryCode: String) async throws -> (found: Int, lost: Int) {
    precondition((1...3).contains(countryCode.count) && countryCode.allSatisfy(\.isNumber), countryCode)
    let code = "+" + countryCode
    try await directory.store.writeRecords { records in
      for (table, name) in Self.phoneColumns {
        let column = "\(table).\(name)"
        let (new, isOld) =
          switch rule {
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
    return try await reach(of: rule)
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

extension PhoneRule {
  /// The SQL condition for a stored number of this form.
  fileprivate var condition: String {
    switch self {
    case .tenDigits: "phone NOT LIKE '+%'"
    case .e164: "phone LIKE '+%'"
    }
  }
}
