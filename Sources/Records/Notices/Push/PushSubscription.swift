package import JSONText
package import Ordering
import Outgoing
package import RoomCore
import Store
package import Wire

/// For whom a browser gets notices.
package enum PushReader: Equatable, Sendable {
  case participant(ParticipantID, in: RoomID)
  case customer(PhoneNumber, of: TenantID)

  /// Room, participant, tenant and phone. A subscription holds for all rounds of a sitting.
  var columns: [any ColumnValue] {
    switch self {
    case .participant(let id, let room): [room.sitting ?? room.name, id, "", ""]
    case .customer(let phone, let tenant): ["", "", tenant, phone]
    }
  }
}

/// A browser that gets some kinds of notices for somebody.
package struct PushSubscription: Equatable, Sendable {
  package static let maxPerReader = 10
  /// Whoever has an invitation can come as any number of guests.
  package static let maxPerRoom = 500

  /// The browser's id, from its URL at the push service. The URL itself is a secret.
  package let browser: String
  package let kinds: [NoticeKind]
  package let language: NoticeLanguage
  let host: String
  let isCustomers: Bool
}

/// `{endpoint, keys: {p256dh, auth}, kinds?, language?, participantId?}`: a browser's `PushSubscription` as JSON, and
/// what it wants.
package struct PushRequest: RecordRequest, Sendable {
  /// Browsers add fields of their own.
  package static let others = OtherFields.ignored(unlessLike: ["kinds", "kind", "language"])

  let endpoint, key, secret: String
  let kinds: [NoticeKind]
  let language: NoticeLanguage
  /// Only used in open mode.
  package let participant: ParticipantID?

  package init(from body: inout InputObject) throws(WireError) {
    endpoint = try body.required("endpoint")
    let keys: Keys = try body.required("keys")
    (key, secret) = (keys.key, keys.secret)
    let kinds: WordList<NoticeKind>? = try body.optional("kinds")
    self.kinds = kinds?.words ?? NoticeKind.topics
    language = NoticeLanguage(tag: try body.optional("language") ?? "")
    participant = try body.optional("participantId")
  }

  private struct Keys: FieldValue {
    let key, secret: String

    static let rule = "an object with p256dh and auth"

    static func read(_ kind: JSONReader.Kind, from reader: inout JSONReader) throws(WireError) -> Keys? {
      guard case .object = kind else { return nil }
      return try reader.inputObject { keys throws(WireError) in
        try Keys(key: keys.required("p256dh"), secret: keys.required("auth"))
      }
    }
  }
}

extension Notices {
  /// Subscribes a browser, or changes what it gets.
  ///
  /// - Parameter pages: the base URL of the page that the browser shows.
  /// - Throws: `invalid_field`, `limit_exceeded`.
  package func subscribe(_ reader: PushReader, _ asked: PushRequest, pages: String) async throws -> PushSubscription {
    let (url, keys) = (try OutgoingURL(asked.endpoint), try PushKeys(key: asked.key, secret: asked.secret))
    guard url.isSecure || allowsPrivateAddresses else {
      throw RecordRejection(.invalidField, "endpoint must begin with https://")
    }
    let (now, id) = (directory.now(), shortDigest(url.text))
    return try await directory.store.writeRecords { records in
      let known = try records.subscriptions(of: reader)
      let others = known.filter { $0.browser != id }
      if case .participant(_, let room) = reader, others.count == known.count {
        let most = PushSubscription.maxPerRoom
        let all = try records.run(
          "SELECT browser FROM push_subscriptions WHERE room = $1 LIMIT $2", room.sitting ?? room.name, most)
        guard all.count < most else {
          throw RecordRejection(.limitExceeded, "at most \(most) browsers get an order's notices")
        }
      }
      guard others.count < PushSubscription.maxPerReader else {
        throw RecordRejection(
          .limitExceeded, "at most \(PushSubscription.maxPerReader) browsers get somebody's notices")
      }
      try records.run(
        """
        INSERT INTO push_browsers (id, url, key, secret, language, pages, renewed_at) VALUES ($1, $2, $3, $4, $5, $6, $7)
        ON CONFLICT (id) DO UPDATE SET key = excluded.key, secret = excluded.secret, language = excluded.language,
          pages = excluded.pages, renewed_at = excluded.renewed_at
        """, id, url.text, keys.key, keys.secret, asked.language, pages, now)
      try records.run(
        """
        INSERT INTO push_subscriptions (room, participant, tenant, phone, browser, kinds, renewed_at)
        VALUES ($1, $2, $3, $4, $5, $6, $7)
        ON CONFLICT (room, participant, tenant, phone, browser) DO UPDATE SET kinds = excluded.kinds,
          renewed_at = excluded.renewed_at
        """, with: reader.columns + [id, asked.kinds.map(\.rawValue), now])
      return PushSubscription(
        browser: id, kinds: asked.kinds, language: asked.language, host: url.host, isCustomers: reader.isCustomer)
    }
  }

  package func subscriptions(of reader: PushReader) async throws -> [PushSubscription] {
    try await directory.store.readRecords { try $0.subscriptions(of: reader) }
  }

  /// Forgets a browser with its last subscription. Doing it again changes nothing.
  package func unsubscribe(_ reader: PushReader, browser: String) async throws {
    try await directory.store.writeRecords { records in
      try records.run(
        """
        DELETE FROM push_subscriptions WHERE room = $1 AND participant = $2 AND tenant = $3 AND phone = $4 AND browser = $5
        """, with: reader.columns + [browser])
      if try records.run("SELECT browser FROM push_subscriptions WHERE browser = $1 LIMIT 1", browser).isEmpty {
        try records.forget(browser: browser)
      }
    }
  }
}

extension PushReader {
  fileprivate var isCustomer: Bool { if case .customer = self { true } else { false } }
}

extension RecordTransaction {
  func subscriptions(of reader: PushReader) throws -> [PushSubscription] {
    try run(
      """
      SELECT s.browser, s.kinds, b.language, b.url FROM push_subscriptions s JOIN push_browsers b ON b.id = s.browser
      WHERE s.room = $1 AND s.participant = $2 AND s.tenant = $3 AND s.phone = $4 ORDER BY s.browser
      """, with: reader.columns
    ).map { row in
      // A later version may know more kinds.
      let kinds: [String] = try row["kinds"]
      return try PushSubscription(
        browser: row["browser"], kinds: kinds.compactMap { NoticeKind(rawValue: $0) },
        language: row["language"], host: OutgoingURL(row["url"]).host,
        isCustomers: reader.isCustomer)
    }
  }

  /// Forgets a browser whose subscription has ended.
  func forget(browser id: String) throws {
    for table in ["pushes", "push_subscriptions"] { try run("DELETE FROM \(table) WHERE browser = $1", id) }
    try run("DELETE FROM push_browsers WHERE id = $1", id)
  }
}

extension JSONWriter {
  package mutating func subscription(_ subscription: PushSubscription) {
    field("id", subscription.browser)
    array("kinds", subscription.kinds) { writer, kind in writer.string(kind.rawValue) }
    field("language", subscription.language.rawValue)
  }
}
