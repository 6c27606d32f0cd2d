import Billing
import Customers
package import JSONText
package import Ordering
import Outgoing
import RecordCore
package import RecordTypes
package import RoomCore
import Store
package import Wire

/// For whom a browser gets notices.
package enum PushReader: Hashable, Sendable {
  case participant(ParticipantID, in: RoomID)
  case customer(PhoneNumber, of: TenantID)
  /// For the circles in which this browser acts for a member.
  case visitor(browser: String, of: TenantID)

  /// Room, participant, tenant and phone. A subscription holds for all rounds of a sitting.
  var columns: [any ColumnValue] {
    switch self {
    case .participant(let id, let room): [room.sitting ?? room.name, id, "", ""]
    case .customer(let phone, let tenant): ["", "", tenant, phone]
    case .visitor(let browser, let tenant): ["", browser, tenant, ""]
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
  /// A browser's subscription has it.
  package static let readOnlyFields: Set<String> = ["expirationTime"]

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
      return try reader.requestObject(in: "keys") { keys throws(WireError) in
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
    let (now, id, reader) = (directory.now(), shortDigest(url.text), try await resolved(reader))
    // Without a transaction, which would conflict with those of all other guests. So requests of the same moment may exceed
    // a limit by their number.
    let isAdded = try await directory.store.writeWithOneStatement { records in
      let browser = DependentWrite(
        id, url.text, keys.key, keys.secret, asked.language, pages, now, sql: Self.upsertBrowser)
      let subscription = reader.columns + [id, asked.kinds.map(\.rawValue), now]
      return try !records.execute(Self.subscribing, subscription.map { $0.stored }, ifChanged: browser).isEmpty
    }
    guard isAdded else {
      let isRoomFull = try await subscriptions(of: reader).count < PushSubscription.maxPerReader
      throw RecordRejection(
        .limitExceeded,
        isRoomFull
          ? "at most \(PushSubscription.maxPerRoom) browsers get an order's notices"
          : "at most \(PushSubscription.maxPerReader) browsers get somebody's notices")
    }
    return PushSubscription(
      browser: id, kinds: asked.kinds, language: asked.language, host: url.host, isCustomers: reader.isCustomer)
  }

  private static func upsertBrowser(if condition: String) -> String {
    """
    INSERT INTO push_browsers (id, url, key, secret, language, pages, renewed_at)
    SELECT $1, $2, $3, $4, $5, $6, CAST($7 AS int8) WHERE \(condition)
    ON CONFLICT (id) DO UPDATE SET key = excluded.key, secret = excluded.secret, language = excluded.language,
      pages = excluded.pages, renewed_at = excluded.renewed_at
    """
  }

  /// Returns no row if a limit is reached. `$1` to `$4` are the reader, and `$5` is the browser.
  private static let subscribing = """
    INSERT INTO push_subscriptions (room, participant, tenant, phone, browser, kinds, renewed_at)
    SELECT $1, $2, $3, $4, $5, CAST($6 AS text), CAST($7 AS int8)
    WHERE EXISTS (
        SELECT 1 FROM push_subscriptions
        WHERE room = $1 AND participant = $2 AND tenant = $3 AND phone = $4 AND browser = $5)
      OR (SELECT count(*) FROM push_subscriptions WHERE room = $1 AND participant = $2 AND tenant = $3 AND phone = $4)
        < \(PushSubscription.maxPerReader)
      AND (SELECT count(*) FROM push_subscriptions WHERE room = $1 AND $1 <> '') < \(PushSubscription.maxPerRoom)
    ON CONFLICT (room, participant, tenant, phone, browser) DO UPDATE SET kinds = excluded.kinds,
      renewed_at = excluded.renewed_at
    RETURNING browser
    """

  package func subscriptions(of reader: PushReader) async throws -> [PushSubscription] {
    let reader = try await resolved(reader)
    return try await directory.store.readWithOneStatement { try $0.subscriptions(of: reader) }
  }

  private func resolved(_ reader: PushReader) async throws -> PushReader {
    guard reader.tableRoom != nil else { return reader }
    return try await directory.store.readRecords { try $0.resolved(reader) }
  }

  /// Forgets a browser with its last subscription. Doing it again changes nothing.
  package func unsubscribe(_ reader: PushReader, browser: String) async throws {
    try await directory.store.writeRecords { records in
      try records.run(
        """
        DELETE FROM push_subscriptions WHERE room = $1 AND participant = $2 AND tenant = $3 AND phone = $4 AND browser = $5
        """, with: try records.resolved(reader).columns + [browser])
      if try records.run("SELECT browser FROM push_subscriptions WHERE browser = $1 LIMIT 1", browser).isEmpty {
        try records.forget(browser: browser)
      }
    }
  }
}

extension PushReader {
  fileprivate var isCustomer: Bool { if case .customer = self { true } else { false } }

  fileprivate var tableRoom: RoomID? {
    if case .participant(_, let room) = self, room.sitting != nil { room } else { nil }
  }
}

extension RecordTransaction {
  /// A table's subscriptions are stored under the sitting that has its rounds now.
  fileprivate func resolved(_ reader: PushReader) throws -> PushReader {
    guard case .participant(let id, let room) = reader, let sitting = try sitting(of: room) else { return reader }
    return .participant(id, in: sitting.id)
  }

  /// For a sitting that is merged into another.
  func moveSubscriptions(from old: RoomID, to new: RoomID) throws {
    try run(
      """
      INSERT INTO push_subscriptions (room, participant, tenant, phone, browser, kinds, renewed_at)
      SELECT CAST($2 AS text), participant, tenant, phone, browser, kinds, renewed_at FROM push_subscriptions WHERE room = $1
      ON CONFLICT DO NOTHING
      """, old, new)
    try run("DELETE FROM push_subscriptions WHERE room = $1", old)
  }

  func subscriptions(of reader: PushReader) throws -> [PushSubscription] {
    try run(
      """
      SELECT s.browser, s.kinds, b.language, b.url FROM push_subscriptions s JOIN push_browsers b ON b.id = s.browser
      WHERE s.room = $1 AND s.participant = $2 AND s.tenant = $3 AND s.phone = $4 ORDER BY s.browser
      """, with: reader.columns
    ).map { try PushSubscription($0, of: reader) }
  }

  /// The same for many, in one statement.
  func subscriptions(of readers: Set<PushReader>) throws -> [PushReader: [PushSubscription]] {
    let readers = Array(readers)
    try expect { for room in Set(readers.compactMap(\.tableRoom)) { _ = try $0.sitting(of: room) } }
    // 0.4.0 leaves the subscriptions of a merged party under its old name.
    let list = RowList(
      try readers.enumerated().flatMap { place, reader in
        try Set([reader, resolved(reader)]).map { [place] + $0.columns }
      })
    let matches = ["room", "participant", "tenant", "phone"].map { "s.\($0) \(indexedIn("SELECT readers.\($0)"))" }
    let rows = try run(
      """
      WITH readers AS MATERIALIZED (
        \(RowList.select("$1", "place int8", "room text", "participant text", "tenant text", "phone text")))
      SELECT place, s.browser, s.kinds, b.language, b.url
      FROM readers CROSS JOIN push_subscriptions s JOIN push_browsers b ON b.id \(indexedIn("SELECT s.browser"))
      WHERE \(matches.joined(separator: " AND "))
      ORDER BY s.browser
      """, list.text)
    return try rows.reduce(into: [:]) { found, row in
      let reader = readers[try row["place"] as Int]
      found[reader, default: []].append(try PushSubscription(row, of: reader))
    }
  }
}

extension PushSubscription {
  fileprivate init(_ row: RecordRow, of reader: PushReader) throws {
    // A later version may know more kinds.
    let kinds: [String] = try row["kinds"]
    try self.init(
      browser: row["browser"], kinds: kinds.compactMap { NoticeKind(rawValue: $0) }, language: row["language"],
      host: OutgoingURL(row["url"]).host, isCustomers: reader.isCustomer)
  }
}

extension JSONWriter {
  package mutating func subscription(_ subscription: PushSubscription) {
    field("id", subscription.browser)
    array("kinds", subscription.kinds) { writer, kind in writer.string(kind.rawValue) }
    field("language", subscription.language.rawValue)
  }
}
