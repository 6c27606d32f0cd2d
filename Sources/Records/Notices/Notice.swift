import Ordering
package import RoomCore
package import Store

/// Something that one person is told, by their browsers and by the tenant's servers.
struct Notice: Sendable {
  let kind: NoticeKind
  let tenant: String
  /// The order or circle. A newer notice replaces the older ones of the same subject.
  let subject: String
  /// Their place in a room; nil if they take part in none.
  let participant: (room: RoomID, id: ParticipantID)?
  /// Nil for guests without an account.
  let phone: PhoneNumber?
  /// For customers who can enter the order, or the circle, from their own page.
  let circle: String?
  let at: Timestamp

  /// Sorted as the notices are told: by time, and then by this.
  var id: String {
    let person = participant.map { "\($0.room.name)\n\($0.id.value)" } ?? phone?.text ?? ""
    return "\(kind.rank)-\(shortDigest("\(subject)\n\(person)\n\(at.millis)"))"
  }

  /// After this time nobody is told any more.
  var end: Timestamp { at.advanced(by: kind.life) }

  func text(in language: NoticeLanguage) -> String {
    NoticeTexts.text(of: kind, isOfCircle: subject == circle, in: language)
  }

  /// Where the reader can do something about it, on the restaurant's page.
  ///
  /// - Parameter asCustomer: whether the reader's browser, or a code in the link, opens the customer's own records.
  ///   Other browsers only have a place in the room.
  func page(asCustomer: Bool) -> String {
    if let participant, !asCustomer || circle == nil { return "order/\(participant.room.name)" }
    if participant != nil, let circle { return "me?circle=\(circle)&order=\(subject)" }
    return circle.map { "me?circle=\($0)" } ?? "me"
  }

  func path(to page: String) -> String { "/at/\(tenant)/\(page)" }
}

extension RecordTransaction {
  /// Tells participants of an order. Call this in the transaction that causes it, so that they are told if and only if
  /// that transaction commits.
  ///
  /// It only writes a row for each of them. A worker finds out how they can be reached.
  package func notify(
    _ kind: NoticeKind, of order: CollaborativeOrderRecord, to participants: some Sequence<ParticipantID>,
    at now: Timestamp
  ) throws {
    let phones = Dictionary(
      try guests(of: order).map { ($0.participant, $0.phone) }, uniquingKeysWith: { first, _ in first })
    for participant in participants {
      try add(
        Notice(
          kind: kind, tenant: order.tenant, subject: order.id, participant: (order.room, participant),
          phone: phones[participant], circle: order.isOfCircle ? order.circle : nil, at: now))
    }
  }

  /// Tells members of a circle who take no part in its order, unless they were told too much today.
  ///
  /// - Parameter order: nil if it is only about the circle.
  func notify(
    _ kind: NoticeKind, of circle: String, _ tenant: String, order: String?, to members: some Sequence<PhoneNumber>,
    at now: Timestamp
  ) throws {
    for phone in members where try count(.notices(to: phone, tenant), at: now) == nil {
      try add(
        Notice(
          kind: kind, tenant: tenant, subject: order ?? circle, participant: nil, phone: phone, circle: circle, at: now)
      )
    }
  }

  /// Tells everybody who gets something from a placed order.
  func notify(_ kind: NoticeKind, of placed: PlacedOrder, at now: Timestamp) throws {
    if let id = placed.collaborativeOrder, let order = try collaborativeOrder(placed.tenant, id) {
      return try notify(kind, of: order, to: order.eaters(of: placed), at: now)
    }
    guard case .customer(let phone) = placed.orderer else { return }
    try add(
      Notice(
        kind: kind, tenant: placed.tenant, subject: placed.id, participant: nil, phone: phone, circle: nil, at: now))
  }

  private func add(_ notice: Notice) throws {
    try run(
      """
      INSERT INTO notices (id, tenant, kind, subject, room, participant, phone, circle, at)
      VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9) ON CONFLICT (id) DO NOTHING
      """,
      [
        .text(notice.id), .text(notice.tenant), .text(notice.kind.rawValue), .text(notice.subject),
        RecordValue(notice.participant?.room.name), RecordValue(notice.participant?.id.value),
        RecordValue(notice.phone?.text), RecordValue(notice.circle), .integer(notice.at.millis),
      ])
  }

  func remove(_ notice: Notice) throws { try run("DELETE FROM notices WHERE id = $1", .text(notice.id)) }

  /// Notices that nobody has passed on yet, oldest first. Those of a later version wait for its nodes.
  func notices(atMost limit: Int) throws -> [Notice] {
    try run(
      """
      SELECT tenant, kind, subject, room, participant, phone, circle, at FROM notices
      WHERE kind IN (\(NoticeKind.allCases.map { "'\($0.rawValue)'" }.joined(separator: ", "))) ORDER BY at, id LIMIT $1
      """, RecordValue(limit)
    ).map { row in
      var participant: (RoomID, ParticipantID)?
      if let room = row[3].text.flatMap({ RoomID($0) }) { participant = (room, ParticipantID(try row.text(4))) }
      return Notice(
        kind: try row.value(1), tenant: try row.text(0), subject: try row.text(2), participant: participant,
        phone: try row[5] == .null ? nil : row.phone(5), circle: row[6].text, at: try row.time(7))
    }
  }
}

extension CollaborativeOrder {
  /// Who has not placed the order themselves. At its deadline nobody has.
  var surprisedParticipants: [ParticipantID] {
    let isByItself = deadline.map { $0 <= finalizedAt ?? updatedAt } ?? false
    return participants.map(\.id).filter { isByItself || $0 != owner }
  }
}

extension CollaborativeOrderRecord {
  /// Whether the order is that of a circle in the records. Those of guests have the room's name as circle.
  var isOfCircle: Bool { id == room.name }

  /// Who gets something from one of the order's placed orders.
  fileprivate func eaters(of placed: PlacedOrder) -> [ParticipantID] {
    guard let state else { return [] }
    return state.share(of: placed).map { [$0.participant] } ?? state.participants.map(\.id)
  }
}
