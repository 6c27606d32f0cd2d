import Customers
import JSONText
import Link
package import Outgoing
import RecordCore
import RecordTypes
package import RoomCore
import Store

/// A push that belongs to one worker until its lease ends.
package struct PushClaim: DeliveryClaim {
  package let lane: DeliveryLane
  let browser: String
  let subject: String
  /// The notice's id, by which the browser recognizes a push that it has shown.
  let event: String
  package let number: Int
  let url: OutgoingURL
  let keys: PushKeys
  let contact: String
  /// After this time the push service need not deliver it.
  let end: Timestamp
  let isUrgent: Bool
  /// JSON text, for the page's service worker.
  let text: [UInt8]
  let owner: String

  /// The push service.
  package var receiver: String { url.host }
}

extension Notices: DeliveryQueue {
  package static let item = "push"
  package static let keepsAttempts = false

  /// So that the size does not say which text it is.
  private static let paddingBytes = 512

  package var doesChores: Bool { directory.doesChores }

  package func makePollThrottle() -> PollThrottle { directory.news.makePollThrottle() }

  package func listen(_ wake: @escaping @Sendable ([DeliveryLane]) -> Void) {
    directory.news.listen(to: .pushes) { wake($0.deliveryLanes) }
  }

  package func dueLanes() async throws -> [DeliveryLane] {
    let now = directory.now()
    return try await directory.store.readWithOneStatement { try $0.values(String.self, PushQueries.dueLanes, now) }
      .map { DeliveryLane(ofPushes: $0) }.filter { directory.news.owns($0.tenant) }
  }

  package func claim(_ shares: [DeliveryLane: Int], lease: Duration) async throws -> [PushClaim] {
    let tenants = gate.enter(shares.keys.map(\.tenant))
    defer { gate.leave(tenants) }
    let (now, owner) = (directory.now(), directory.makeID())
    let rows = try await PushQueries.table.claim(
      shares.filter { tenants.contains($0.key.tenant) }.map { ($0.key.nameForPushes, $0.value) }, in: directory.store,
      as: owner, at: now, lease: lease, setting: "tries = tries + 1", returning: PushQueries.claimed)
    var claims: [PushClaim] = []
    var useless: [[any ColumnValue]] = []
    for row in rows {
      guard let url: String = try row["url"], try now < row["ends_at"] as Timestamp else {
        // It is too late, or the browser was forgotten.
        useless.append(try [row["browser"] as String, row["subject"] as String, owner])
        continue
      }
      claims.append(
        try PushClaim(
          lane: DeliveryLane(ofPushes: row["lane"]), browser: row["browser"], subject: row["subject"],
          event: row["notice"], number: row["tries"], url: OutgoingURL(url),
          keys: PushKeys(key: row["key"], secret: row["secret"]), contact: row["pages"], end: row["ends_at"],
          isUrgent: row["is_urgent"], text: Array((row["text"] as String).utf8), owner: owner))
    }
    _ = try await change(useless, by: PushQueries.delete)
    // More may follow behind them.
    if !useless.isEmpty { for tenant in tenants { tellOfPushes(tenant) } }
    return claims
  }

  package func request(for claim: PushClaim, at now: Timestamp) throws -> OutgoingRequest {
    let seconds = max(0, (claim.end.millis - now.millis) / 1000)
    return OutgoingRequest(
      .post, claim.url,
      headers: [
        ("Content-Type", "application/octet-stream"), ("Content-Encoding", "aes128gcm"), ("TTL", "\(seconds)"),
        ("Urgency", claim.isUrgent ? "high" : "normal"),
        // A newer push replaces one that the push service has not delivered yet (RFC 8030 section 5.4).
        ("Topic", shortDigest(claim.subject)),
        ("Authorization", try key.authorization(for: claim.url, contact: claim.contact, at: now)),
      ], body: try PushMessage.encrypt(claim.text, for: claim.keys, paddedTo: Self.paddingBytes, drawChance()),
      keepsAlive: true)
  }

  /// The attempts themselves are not kept.
  package func settle(_ results: [DeliveryResult<PushClaim>]) async throws -> [Settlement] {
    let tenants = gate.enter(results.map(\.claim.lane.tenant))
    defer { gate.leave(tenants) }
    let now = directory.now()
    var (ended, postponed): ([[any ColumnValue]], [[any ColumnValue]]) = ([], [])
    for result in results where tenants.contains(result.claim.lane.tenant) {
      let key: [any ColumnValue] = [result.claim.browser, result.claim.subject, result.claim.owner]
      switch result.outcome {
      case .released: postponed.append(key + [now, result.claim.number - 1])
      case .attempted(_, .retry(let time)) where time < result.claim.end:
        postponed.append(key + [time, result.claim.number])
      case .attempted: ended.append(key)
      }
    }
    let stored = try await change(ended, by: PushQueries.delete).union(change(postponed, by: PushQueries.postpone))
    return results.map { result in
      guard tenants.contains(result.claim.lane.tenant) else { return .later }
      return stored.contains([result.claim.browser.stored, result.claim.subject.stored]) ? .stored : .lost
    }
  }

  /// - Returns: the keys of the pushes that were changed.
  private func change(_ pushes: [[any ColumnValue]], by sql: String) async throws -> Set<[RecordValue]> {
    guard !pushes.isEmpty else { return [] }
    let list = RowList(pushes).text
    return Set(try await directory.store.writeWithOneStatement { try $0.run(sql, list) }.map(\.values))
  }

  /// Forgets the browser. That is frequent, so it takes no transaction, which could conflict with those of other nodes.
  package func endDeliveries(like claim: PushClaim) async throws {
    for sql in BrowserQueries.delete {
      _ = try await directory.store.writeWithOneStatement { try $0.run(sql, claim.browser) }
    }
  }

  package func bringForward(beyond limit: Timestamp, to now: Timestamp) async throws {
    try await PushQueries.table.bringForward(in: directory.store, beyond: limit, to: now)
  }

  package func backlog() async throws -> (waiting: Int, oldestDue: Timestamp?) {
    try await PushQueries.table.backlog(in: directory.store)
  }

  /// - Parameter hosts: their push services, if they are known.
  func tellOfPushes(_ tenant: TenantID, to hosts: Set<String> = []) {
    directory.news.tell(TenantNews(tenant: tenant, topics: .pushes, lanes: Array(hosts.prefix(TenantNews.maxLanes))))
  }

  /// Forgets browsers that have not opened the page since `time`. Sent pushes are deleted at once.
  package func deleteEnded(before time: Timestamp) async throws {
    var count = Directory.batchSize
    while count == Directory.batchSize {
      count = try await directory.store.writeRecords { records in
        let old = try records.values(
          String.self, "SELECT id FROM push_browsers WHERE renewed_at < $1 ORDER BY renewed_at LIMIT $2", time,
          Directory.batchSize)
        for id in old { try records.forget(browser: id) }
        return old.count
      }
    }
    try await directory.deleteRows(of: "push_subscriptions", key: "browser", where: "renewed_at", isBefore: time)
  }
}

extension Notice {
  /// What the page's service worker gets: JSON with the notification's parts.
  fileprivate func message(to subscription: PushSubscription, from restaurant: String) -> [UInt8] {
    JSONWriter.object { writer in
      writer.field("id", id)
      writer.field("tag", shortDigest(subject))
      writer.field("title", restaurant)
      writer.field("text", text(in: subscription.language))
      writer.field("language", subscription.language.rawValue)
      writer.field("path", path(to: page(asCustomer: subscription.isCustomers)))
    }
  }
}

extension DeliveryLane {
  /// - Parameter name: a host and a tenant; empty for the pushes of earlier versions.
  fileprivate init(ofPushes name: String) {
    let host = name.prefix { $0 != " " }
    self.init(tenant: TenantID(String(name.dropFirst(host.count + 1))), receiver: String(host))
  }

  fileprivate var nameForPushes: String { receiver.isEmpty ? "" : "\(receiver) \(tenant)" }
}

extension RecordTransaction {
  /// Adds pushes. One that waits for the same browser about the same subject is replaced, also while it is being sent.
  ///
  /// - Parameter pushes: oldest first.
  func add(_ pushes: [(notice: Notice, to: PushSubscription)], from restaurant: String, at now: Timestamp) throws {
    let newest = Dictionary(pushes.map { ([$0.to.browser, $0.notice.subject], $0) }) { _, later in later }
    let rows = newest.values.map { notice, subscription -> [any ColumnValue] in
      [
        subscription.browser, notice.subject, notice.id, subscription.host,
        DeliveryLane(tenant: notice.tenant, receiver: subscription.host).nameForPushes,
        String(decoding: notice.message(to: subscription, from: restaurant), as: UTF8.self), notice.kind.isUrgent,
        notice.end,
      ]
    }
    try run(PushQueries.add, RowList(rows).text, now)
  }
}

enum PushQueries {
  fileprivate static let table = LaneTable("pushes", lane: "lane", key: "browser, subject")
  fileprivate static let dueLanes = table.dueLanes("name")

  fileprivate static let claimed =
    "lane, browser, subject, notice, text, is_urgent, ends_at, tries, "
    + ["url", "key", "secret", "pages"].map { "(SELECT \($0) FROM push_browsers WHERE id = pushes.browser) AS \($0)" }
    .joined(separator: ", ")

  private static let added = RowList.select(
    "$1", "browser text", "subject text", "notice text", "host text", "lane text", "message text", "is_urgent int8",
    "ends_at int8")

  /// Without a `WHERE`, SQLite takes `ON` for that of a join.
  fileprivate static let add = """
    INSERT INTO pushes (browser, subject, notice, host, lane, text, is_urgent, ends_at, due_at, tries)
    SELECT given.*, CAST($2 AS int8), 0 FROM (\(added)) AS given WHERE true
    ON CONFLICT (browser, subject) DO UPDATE SET notice = excluded.notice, text = excluded.text,
      is_urgent = excluded.is_urgent, ends_at = excluded.ends_at, due_at = excluded.due_at, owner = NULL, tries = 0
    """

  fileprivate static let delete = """
    WITH result AS MATERIALIZED (\(RowList.select("$1", "reader text", "about text", "worker text")))
    DELETE FROM pushes WHERE (browser, subject, owner) IN (SELECT reader, about, worker FROM result)
    RETURNING browser, subject
    """

  fileprivate static let postpone = """
    WITH result AS MATERIALIZED (
      \(RowList.select("$1", "reader text", "about text", "worker text", "next_at int8", "tried int8")))
    UPDATE pushes SET owner = NULL, due_at = next_at, tries = tried
    FROM result WHERE browser = reader AND subject = about AND owner = worker
    RETURNING browser, subject
    """
}
