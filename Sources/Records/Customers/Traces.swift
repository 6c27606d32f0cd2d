import Ordering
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

  typealias StoredCall = (session: String, call: String)
}

/// Stored events.
struct EventCopies: Sendable {
  /// For webhooks, by endpoint and event.
  var deliveries: [(endpoint: String, event: String)] = []
  /// For streams.
  var events: [String] = []
}

extension RecordTransaction {
  /// The forms in which old texts may contain the number, which `Directory.rewritePhones` does not change. The longest
  /// comes first, because it contains the other. Ten digits are left out if another customer's number ends with them.
  func formsOnceWritten(of phone: PhoneNumber, _ tenant: String) throws -> [PhoneNumber] {
    guard phone.text.hasPrefix("+"), phone.text.utf8.count > 11 else { return [phone] }
    let short = try PhoneNumber(String(phone.text.suffix(10)))
    let sharing = try run(
      "SELECT phone FROM customers WHERE tenant = $1 AND phone LIKE $2 LIMIT 2", .text(tenant), .text("%\(short.text)"))
    return sharing.count == 1 ? [phone, short] : [phone]
  }

  /// - Parameter since: older records are skipped.
  func traces(of phone: PhoneNumber, _ tenant: String, since: Timestamp) throws -> Traces {
    let (owner, time, pattern) = (RecordValue.text(tenant), RecordValue.integer(since.millis), "%\(phone.text)%")
    var traces = Traces()
    traces.orders = try run(DirectoryQueries.ordersSaying, owner, time, .text(pattern)).map { try $0.text(0) }
    traces.collaborativeOrders = try run(
      """
      SELECT id FROM collaborative_orders WHERE tenant = $1 AND updated_at >= $2
        AND (initiated_by LIKE $3 OR state LIKE $3)
      """, owner, time, .text(pattern)
    ).map { try $0.text(0) }
    traces.copies = try copies(saying: phone.text, tenant, from: since, to: Timestamp(millis: .max))
    traces.sessions = try run(
      """
      SELECT id FROM assistant_sessions WHERE tenant = $1 AND updated_at >= $2 AND (phone = $3 OR order_state LIKE $4)
      """, owner, time, .text(phone.text), .text(pattern)
    ).map { try $0.text(0) }
    traces.calls = try calls(like: pattern, tenant, since: since).map(\.id)
    traces.links = try calls(like: "%/me#%", tenant, since: since)
      .filter { CustomerLinks.numbers(in: $0.result).contains(phone.text) }.map(\.id)
    return traces
  }

  /// The events of a time that contain a text, and perhaps some more.
  func copies(saying text: String, _ tenant: String, from: Timestamp, to: Timestamp) throws -> EventCopies {
    let parameters: [RecordValue] = [.text(tenant), .integer(from.millis), .integer(to.millis), .text("%\(text)%")]
    var copies = EventCopies()
    copies.deliveries = try run(
      """
      SELECT d.endpoint, d.event FROM webhook_deliveries d JOIN webhook_endpoints e ON e.id = d.endpoint
      WHERE e.tenant = $1 AND d.at >= $2 AND d.at <= $3 AND (d.data LIKE $4 OR d.attempts LIKE $4)
      """, parameters
    ).map { (try $0.text(0), try $0.text(1)) }
    copies.events = try run(
      "SELECT id FROM events WHERE tenant = $1 AND at >= $2 AND at <= $3 AND data LIKE $4", parameters
    ).map { try $0.text(0) }
    return copies
  }

  /// The stored results of agents' calls that contain one of these names, and perhaps some more.
  func calls(naming names: Set<String>, _ tenant: String, since: Timestamp) throws -> [Traces.StoredCall] {
    try names.flatMap { name in
      // JSON and LIKE each have their own way to write signs.
      let letters = name.split { !$0.isLetter && !$0.isNumber }.joined(separator: "%")
      return try calls(like: "%\(letters)%", tenant, since: since).map(\.id)
    }
  }

  private func calls(
    like pattern: String, _ tenant: String, since: Timestamp
  ) throws -> [(id: Traces.StoredCall, result: String)] {
    try run(
      """
      SELECT c.session, c.call, c.result FROM assistant_calls c JOIN assistant_sessions s ON s.id = c.session
      WHERE s.tenant = $1 AND s.updated_at >= $2 AND c.result LIKE $3
      """, .text(tenant), .integer(since.millis), .text(pattern)
    ).map { row in (id: (session: try row.text(0), call: try row.text(1)), result: try row.text(2)) }
  }

  // MARK: Erasing

  /// Also removes what receivers have answered, which may repeat the event.
  func redact(_ copies: EventCopies, with redaction: Redaction) throws {
    for delivery in copies.deliveries {
      let key: [RecordValue] = [.text(delivery.endpoint), .text(delivery.event)]
      let rows = try run("SELECT data, attempts FROM webhook_deliveries WHERE endpoint = $1 AND event = $2", key)
      guard let row = rows.first else { continue }
      var attempts: [DeliveryAttempt] = try StoredParts.value(try row.text(1))
      for index in attempts.indices { attempts[index].response = nil }
      let data = try redaction.event(try row.text(0))
      try run(
        "UPDATE webhook_deliveries SET data = $3, attempts = $4 WHERE endpoint = $1 AND event = $2",
        key + [.text(data), .text(StoredParts.text(attempts))])
    }
    for id in copies.events {
      guard let row = try run("SELECT data FROM events WHERE id = $1", .text(id)).first else { continue }
      try run("UPDATE events SET data = $2 WHERE id = $1", .text(id), .text(try redaction.event(try row.text(0))))
    }
  }

  /// The results stay, so that a retry of their calls does nothing again.
  func redact(_ calls: [Traces.StoredCall], with redaction: Redaction) throws {
    for call in calls {
      let key: [RecordValue] = [.text(call.session), .text(call.call)]
      guard let row = try run("SELECT result FROM assistant_calls WHERE session = $1 AND call = $2", key).first else {
        continue
      }
      let result = try redaction.result(try row.text(0))
      try run("UPDATE assistant_calls SET result = $3 WHERE session = $1 AND call = $2", key + [.text(result)])
    }
  }

  func delete(_ calls: [Traces.StoredCall]) throws {
    for call in calls {
      try run("DELETE FROM assistant_calls WHERE session = $1 AND call = $2", .text(call.session), .text(call.call))
    }
  }

  /// Forgets the browsers that have one of these subscriptions, with all their others.
  ///
  /// - Parameter condition: SQL whose parameters follow.
  func forgetBrowsers(_ condition: String, _ texts: String...) throws {
    for row in try run("SELECT browser FROM push_subscriptions WHERE \(condition)", texts.map { .text($0) }) {
      try forget(browser: try row.text(0))
    }
  }
}
