import Link
package import Ordering
package import RecordCore
package import RecordTypes
package import RoomCore
package import Store

/// Something that one person is told, by their browsers and by the tenant's servers.
package struct Notice: Sendable {
  package let kind: NoticeKind
  package let tenant: TenantID
  /// The order or circle. A newer notice replaces the older ones of the same subject.
  package let subject: String
  /// Their place in a room; nil if they take part in none.
  package let participant: (room: RoomID, id: ParticipantID)?
  /// Nil for guests without an account.
  package let phone: PhoneNumber?
  /// A browser of a circle's member, if that is all that it is sent to.
  package let browser: String?
  /// For members who can enter the order, or the circle, from their own page.
  package let circle: String?
  package let at: Timestamp
  /// Why the order was cancelled. It is read from the order when the notice is passed on.
  package var reason: String?

  package init(
    kind: NoticeKind, tenant: TenantID, subject: String, participant: (room: RoomID, id: ParticipantID)?,
    phone: PhoneNumber?, browser: String? = nil, circle: String?, at: Timestamp, reason: String? = nil
  ) {
    self.kind = kind
    self.tenant = tenant
    self.subject = subject
    self.participant = participant
    self.phone = phone
    self.browser = browser
    self.circle = circle
    self.at = at
    self.reason = reason
  }

  /// Sorted as the notices are told: by time, and then by this.
  package var id: String {
    let person = participant.map { "\($0.room.name)\n\($0.id.value)" } ?? phone?.text ?? browser ?? ""
    return "\(kind.rank)-\(shortDigest("\(subject)\n\(person)\n\(at.millis)"))"
  }

  /// The kind that a browser must have chosen. Guests are also told of a circle through their subscriptions for the order
  /// from which it was made, and an order invites nobody.
  package var topic: NoticeKind { kind == .invited && participant != nil ? .choose : kind.topic }

  /// After this time nobody is told any more.
  package var end: Timestamp { at.advanced(by: kind.life) }

  package func text(in language: NoticeLanguage) -> String {
    let text = NoticeTexts.text(of: kind, isOfCircle: subject == circle, in: language)
    return reason.map { "\(text) \(NoticeTexts.reason($0, in: language))" } ?? text
  }

  /// Where the reader can do something about it, on the restaurant's page.
  ///
  /// - Parameter asCustomer: whether the reader's browser, or a code in the link, opens the customer's own records.
  ///   Other browsers only have a place in the room.
  package func page(asCustomer: Bool) -> String {
    if kind == .invited, let circle { return "me?circle=\(circle)" }
    if let participant, !asCustomer || circle == nil { return "order/\(participant.room.name)" }
    if participant != nil, let circle { return "me?circle=\(circle)&order=\(subject)" }
    return circle.map { "me?circle=\($0)" } ?? "me"
  }

  package func path(to page: String) -> String { "/at/\(tenant)/\(page)" }
}

extension RecordTransaction {
  /// Tells members of a circle who take no part in its order, unless they are customers who were told too much today.
  ///
  /// - Parameter order: nil if it is only about the circle.
  package func notify(
    _ kind: NoticeKind, of circle: Circle, order: String?, to members: some Sequence<Circle.Member>, at now: Timestamp
  ) throws {
    func tell(phone: PhoneNumber? = nil, browser: String? = nil, seat: Circle.Seat? = nil) throws {
      // A saved group is known to its clients by its room.
      let name = circle.savedFrom == nil ? circle.id : seat?.room.name ?? circle.id
      try add(
        Notice(
          kind: kind, tenant: circle.tenant, subject: order ?? circle.id,
          participant: seat.map { ($0.room, $0.participant) }, phone: phone, browser: browser, circle: name, at: now))
    }
    for member in members {
      if let phone = member.phone, try count(.notices(circle.tenant, to: phone), at: now) == nil {
        try tell(phone: phone)
      }
      if let seat = member.origin { try tell(seat: seat) }
      for browser in member.browsers { try tell(browser: browser) }
    }
  }

  /// Whether a notification to this number would become a message now.
  func wouldSendMessage(to phone: PhoneNumber, of tenant: TenantID, at now: Timestamp) throws -> Bool {
    try sendsMessages(tenant) && mayNotify(phone, of: tenant, at: now)
  }

  /// Whether the number's quota has room for a notification.
  package func mayNotify(_ phone: PhoneNumber, of tenant: TenantID, at now: Timestamp) throws -> Bool {
    let quota = Quota.notices(tenant, to: phone)
    return try used(quota, at: now) < quota.most
  }

  /// Whether the tenant's servers get notifications, which they may send as text messages.
  package func sendsMessages(_ tenant: TenantID) throws -> Bool {
    try !webhooks(of: tenant, subscribedTo: .guestNotified).isEmpty
  }

  package func add(_ notice: Notice) throws {
    try insert(notice, onConflict: .ignore)
    tell(.notices)
  }
}

extension Notice: StoredRecord {
  package enum Column: Int, TableColumn {
    case id, tenant, kind, subject, room, participant, phone, circle, at
  }

  package static let sqlTable = Table<Column>("notices", key: [.id])

  package func value(of column: Column) -> any ColumnValue {
    switch column {
    case .id: id
    case .tenant: tenant
    case .kind: kind
    case .subject: subject
    case .room: participant?.room
    case .participant: participant?.id.value ?? browser
    case .phone: phone
    case .circle: circle
    case .at: at
    }
  }

  package init(_ row: Row<Column>) throws {
    let room: RoomID? = try row[.room]
    try self.init(
      kind: row[.kind], tenant: row[.tenant], subject: row[.subject],
      participant: room.map { ($0, try row[.participant]) }, phone: row[.phone],
      browser: room == nil ? row[.participant] : nil, circle: row[.circle], at: row[.at])
  }
}

extension NoticeKind: TextColumn {}
