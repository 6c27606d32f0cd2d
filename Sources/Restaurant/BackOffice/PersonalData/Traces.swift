import Billing
import Customers
import Ordering
import Orders
import RecordCore
import RecordTypes
import RoomCore
import Store

/// Records of others that contain a customer's phone number or name. Found by a full search, which is only done for
/// erasing and for changing the number.
struct Traces: Sendable {
  /// Placed orders.
  var orders: [String] = []
  var collaborativeOrders: [String] = []
  var copies = EventCopies()
  /// Conversations with the customer.
  var sessions: [String] = []
  /// Stored results in other conversations that have the number as it is, and those that have it inside a link.
  var calls: [StoredCall] = []
  var links: [StoredCall] = []
  /// Browsers that have subscribed under the customer's id.
  var browsers: [String] = []

  typealias StoredCall = (session: String, call: String)
}

extension PersonalDataService {
  /// Searches all of a tenant's history, in periods that are short enough for a statement's timeout. The write that
  /// follows need only search `recent`.
  func searchHistory<Found: Sendable>(
    of tenant: TenantID, at now: Timestamp,
    _ search: @escaping @Sendable (any RecordTransaction, Range<Timestamp>) throws -> Found
  ) async throws -> (found: [Found], recent: Range<Timestamp>) {
    let recent = now.advanced(by: .zero - Directory.clockSkew)..<Range.always.upperBound
    return try await directory.asReport(of: tenant) {
      let first = try await directory.store.readRecords { try $0.firstOrderTime(of: tenant) } ?? now
      let limits = stride(from: first.utcDay + 7, to: now.utcDay, by: 7).map { Timestamp(utcDay: $0) }
      var found: [Found] = []
      for (start, end) in zip([Range.always.lowerBound] + limits, limits + [recent.upperBound]) {
        found.append(try await directory.store.readRecords { try search($0, start..<end) })
      }
      return (found, recent)
    }
  }
}

extension RecordTransaction {
  /// The forms in which old texts may contain the number, which `rewritePhones` does not change. The longest
  /// comes first, because it contains the other. Ten digits are left out if another customer's number ends with them.
  func formsOnceWritten(_ tenant: TenantID, of phone: PhoneNumber) throws -> [PhoneNumber] {
    guard phone.text.hasPrefix("+"), phone.text.utf8.count > 11 else { return [phone] }
    let short = try PhoneNumber(String(phone.text.suffix(10)))
    let sharing = try run(
      "SELECT phone FROM customers WHERE tenant = $1 AND phone LIKE $2 LIMIT 2", tenant, "%\(short.text)")
    return sharing.count == 1 ? [phone, short] : [phone]
  }

  /// - Parameter period: records of other times are skipped. Each statement reads only that range of an index.
  func traces(_ tenant: TenantID, of phone: PhoneNumber, in period: Range<Timestamp>) throws -> Traces {
    let pattern = "%\(phone.text)%"
    let (since, until) = (period.lowerBound, period.upperBound)
    let statuses = PlacedOrder.Status.allCases.map { "'\($0.rawValue)'" }.joined(separator: ", ")
    var traces = Traces()
    traces.orders = try values(
      String.self,
      """
      SELECT id FROM orders WHERE tenant = $1 AND status IN (\(statuses)) AND created_at >= $2 AND created_at < $4
        AND (items LIKE $3 OR session_id LIKE $3 OR contact LIKE $3 OR changes LIKE $3 OR reason LIKE $3
          OR discount_reason LIKE $3)
      """, tenant, since, pattern, until)
    traces.collaborativeOrders = try values(
      String.self,
      """
      SELECT id FROM collaborative_orders WHERE tenant = $1 AND updated_at >= $2 AND updated_at < $4 AND updated_at >= 0
        AND (initiated_by LIKE $3 OR state LIKE $3 OR reason LIKE $3)
      """, tenant, since, pattern, until)
    traces.copies = try copies(tenant, saying: phone.text, from: since, to: until)
    traces.sessions = try values(
      String.self,
      """
      SELECT id FROM assistant_sessions WHERE tenant = $1 AND updated_at >= $2 AND updated_at < $5
        AND (phone = $3 OR order_state LIKE $4)
      """, tenant, since, phone, pattern, until)
    traces.browsers = try values(
      String.self,
      "SELECT browser FROM push_subscriptions WHERE participant = $1 AND renewed_at >= $2 AND renewed_at < $3",
      "\(tenant)_\(phone.text)", since, until)
    traces.calls = try calls(tenant, like: pattern, in: period).map(\.id)
    traces.links = try calls(tenant, like: "%/me#%", in: period)
      .filter { CustomerLinks.numbers(in: $0.result).contains(phone.text) }.map(\.id)
    return traces
  }

  /// The stored results of agents' calls that contain one of these names, and perhaps some more.
  func calls(_ tenant: TenantID, naming names: Set<String>, in period: Range<Timestamp>) throws -> [Traces.StoredCall] {
    try names.flatMap { name in
      // JSON and LIKE each have their own way to write signs.
      let letters = name.split { !$0.isLetter && !$0.isNumber }.joined(separator: "%")
      return try calls(tenant, like: "%\(letters)%", in: period).map(\.id)
    }
  }

  private func calls(
    _ tenant: TenantID, like pattern: String, in period: Range<Timestamp>
  ) throws -> [(id: Traces.StoredCall, result: String)] {
    try run(
      """
      SELECT c.session, c.call, c.result FROM assistant_sessions s CROSS JOIN assistant_calls c
      WHERE s.id = c.session AND s.tenant = $1 AND s.updated_at >= $2 AND s.updated_at < $4 AND c.result LIKE $3
      """, tenant, period.lowerBound, pattern, period.upperBound
    ).map { try (id: (session: $0["session"], call: $0["call"]), result: $0["result"]) }
  }

  // MARK: Erasing

  /// The results stay, so that a retry of their calls does nothing again.
  func redact(_ calls: [Traces.StoredCall], with redaction: Redaction) throws {
    for (session, call) in calls {
      let sql = "SELECT result FROM assistant_calls WHERE session = $1 AND call = $2"
      guard let result = try first(String.self, sql, session, call) else { continue }
      try run(
        "UPDATE assistant_calls SET result = $3 WHERE session = $1 AND call = $2", session, call,
        redaction.result(result))
    }
  }

  /// Erases addresses from what agents have told the other members who have used them.
  func eraseFromCalls(_ contacts: [Contact], _ tenant: TenantID, as pseudonym: Pseudonym) throws {
    let streets = Set(contacts.compactMap(\.address?.street))
    let texts = streets.union(
      contacts.flatMap { [$0.note, $0.address?.apartment, $0.address?.landmark] }.compactMap(\.self))
    try redact(
      try calls(tenant, naming: streets, in: .always),
      with: Redaction(tenant: tenant, numbers: [], pseudonym: pseudonym, names: texts))
  }

  func delete(_ calls: [Traces.StoredCall]) throws {
    for call in calls {
      try run("DELETE FROM assistant_calls WHERE session = $1 AND call = $2", call.session, call.call)
    }
  }
}
