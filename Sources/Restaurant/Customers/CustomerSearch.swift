import Ordering
import RecordCore
import RecordTypes
package import RoomCore
import Store

extension CustomerService {
  /// It is compared with each customer.
  static let longestSearch = 200

  /// Customers whose name or number contains a text, last changed first.
  ///
  /// Reads all customers of the tenant, at about a million per second.
  package func search(_ tenant: TenantID, _ text: String, atMost limit: Int = 50) async throws -> [Customer] {
    guard text.unicodeScalars.count <= Self.longestSearch else {
      throw RecordRejection(.invalidField, "text must have at most \(Self.longestSearch) characters")
    }
    // In a number only digits count.
    let digits = text.filter { $0.isASCII && $0.isNumber }
    let isNumber = !digits.isEmpty && text.allSatisfy { $0.isNumber || $0.isWhitespace || "+-().".contains($0) }
    // A number in E.164 is stored without the 0 that is dialled before it at home.
    let significant = digits.drop { $0 == "0" }
    let international = isNumber && significant.count >= 3 ? "+%\(significant)%" : ""
    return try await directory.store.readRecords { records in
      try records.select(
        Customer.self,
        """
        WHERE tenant = $1 AND (lower(name) LIKE $2 ESCAPE '\\' OR phone LIKE $3 OR phone LIKE $5)
        ORDER BY updated_at DESC, phone LIMIT $4
        """, tenant, "%\(text.trimmed.lowercased().escapedForLike)%", isNumber ? "%\(digits)%" : "", limit,
        international)
    }
  }
}

extension String {
  fileprivate var escapedForLike: String {
    reduce(into: "") { result, character in
      if "%_\\".contains(character) { result.append("\\") }
      result.append(character)
    }
  }
}
