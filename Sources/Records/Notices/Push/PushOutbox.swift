import JSONText
package import Outgoing
package import RoomCore
import Store

/// A push that belongs to one worker until its lease ends.
package struct PushClaim: DeliveryClaim {
  let browser: String
  let subject: String
  /// The notice's id, by which the browser recognizes a push that it has shown.
  package let event: String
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

  /// The push service, so that a slow one does not block others.
  package var receiver: String { url.host }
}

extension Notices: DeliveryQueue {
  package static let item = "push"
  package static let keepsAttempts = false

  /// So that the size does not say which text it is.
  private static let paddingBytes = 512

  /// Passes on what waits, and claims due pushes.
  package func claim(
    _ limit: Int, perEndpoint: Int, busy: [String: Int], lease: Duration
  ) async throws -> [PushClaim] {
    let (now, owner) = (directory.now(), directory.makeID())
    let full = busy.filter { $0.value >= perEndpoint }.map(\.key)
    let (hasNotices, hasPushes) = try await directory.store.readRecords { records in
      (try !records.notices(atMost: 1).isEmpty, try !records.duePushes(at: now, passingOver: full, 1).isEmpty)
    }
    if hasNotices { try await passOn() }
    guard hasNotices || hasPushes else { return [] }
    return try await directory.store.writeRecords { records in
      var busy = busy
      return try records.duePushes(at: now, passingOver: full, limit).compactMap { browser, subject, host in
        guard busy[host, default: 0] < perEndpoint else { return nil }
        busy[host, default: 0] += 1
        return try records.claim(browser, subject, at: now, until: now.advanced(by: lease), as: owner)
      }
    }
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
      ], body: try PushMessage.encrypt(claim.text, for: claim.keys, paddedTo: Self.paddingBytes, drawChance()))
  }

  /// The attempt itself is not kept.
  package func settle(_ claim: PushClaim, _: DeliveryAttempt, as verdict: DeliveryVerdict) async throws -> Bool {
    try await directory.store.writeRecords { records in
      if verdict == .gone { try records.forget(browser: claim.browser) }
      if case .retry(let time) = verdict, time < claim.end {
        let rows = try records.run(
          """
          UPDATE pushes SET due_at = $4, owner = NULL WHERE browser = $1 AND subject = $2 AND owner = $3
          RETURNING browser
          """, claim.browser, claim.subject, claim.owner, time)
        return !rows.isEmpty
      }
      let rows = try records.run(
        "DELETE FROM pushes WHERE browser = $1 AND subject = $2 AND owner = $3 RETURNING browser", claim.browser,
        claim.subject, claim.owner)
      return !rows.isEmpty || verdict == .gone
    }
  }

  package func backlog() async throws -> (waiting: Int, oldestDue: Timestamp?) {
    try await directory.store.readRecords { try $0.backlog(of: "pushes") }
  }

  /// Forgets browsers that have not opened the page since `time`. Sent pushes are deleted at once.
  package func deleteEnded(before time: Timestamp) async throws {
    try await directory.inParts { records in
      let old = try records.values(
        String.self, "SELECT id FROM push_browsers WHERE renewed_at < $1 ORDER BY renewed_at LIMIT $2", time,
        Directory.partSize)
      for id in old { try records.forget(browser: id) }
      return old.count
    }
    try await directory.inParts { records in
      try records.run(
        """
        DELETE FROM push_subscriptions WHERE browser IN (
          SELECT browser FROM push_subscriptions WHERE renewed_at < $1 ORDER BY renewed_at LIMIT $2)
          AND renewed_at < $1
        RETURNING browser
        """, time, Directory.partSize
      ).count
    }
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

extension RecordTransaction {
  /// Adds a push to a browser. One that waits there about the same subject is replaced, also while it is being sent.
  func add(_ notice: Notice, to subscription: PushSubscription, from restaurant: String, at now: Timestamp) throws {
    try run(
      """
      INSERT INTO pushes (browser, subject, notice, host, text, is_urgent, ends_at, due_at, tries)
      VALUES ($1, $2, $3, $4, $5, $6, $7, $8, 0)
      ON CONFLICT (browser, subject) DO UPDATE SET notice = excluded.notice, text = excluded.text,
        is_urgent = excluded.is_urgent, ends_at = excluded.ends_at, due_at = excluded.due_at, owner = NULL, tries = 0
      """, subscription.browser, notice.subject, notice.id, subscription.host,
      String(decoding: notice.message(to: subscription, from: restaurant), as: UTF8.self), notice.kind.isUrgent,
      notice.end, now)
  }

  fileprivate func duePushes(
    at now: Timestamp, passingOver hosts: [String], _ limit: Int
  ) throws -> [(browser: String, subject: String, host: String)] {
    try run(
      """
      SELECT browser, subject, host FROM pushes WHERE due_at <= $1 AND host NOT IN ($3, $4, $5, $6)
      ORDER BY due_at, browser, subject LIMIT $2
      """, with: [now, limit] + hosts.parameters(4)
    ).map { try ($0["browser"], $0["subject"], $0["host"]) }
  }

  /// - Returns: nil if it is too late, or the browser was forgotten.
  fileprivate func claim(
    _ browser: String, _ subject: String, at now: Timestamp, until lease: Timestamp, as owner: String
  ) throws -> PushClaim? {
    let rows = try run(
      """
      UPDATE pushes SET owner = $3, due_at = $4, tries = tries + 1 WHERE browser = $1 AND subject = $2
      RETURNING notice, text, is_urgent, ends_at, tries
      """, browser, subject, owner, lease)
    let known = try run("SELECT url, key, secret, pages FROM push_browsers WHERE id = $1", browser)
    guard let push = rows.first, let known = known.first, try now < push["ends_at"] as Timestamp else {
      try run("DELETE FROM pushes WHERE browser = $1 AND subject = $2", browser, subject)
      return nil
    }
    return try PushClaim(
      browser: browser, subject: subject, event: push["notice"], number: push["tries"], url: OutgoingURL(known["url"]),
      keys: PushKeys(key: known["key"], secret: known["secret"]), contact: known["pages"], end: push["ends_at"],
      isUrgent: push["is_urgent"], text: Array((push["text"] as String).utf8), owner: owner)
  }
}
