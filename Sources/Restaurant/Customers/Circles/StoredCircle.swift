package import Ordering
package import RecordCore
import RecordTypes
package import RoomCore
package import Store

/// Circles in the store. Guests have a table of their own, because 0.4.0 expects a phone number in each row of `circle_members`.
extension RecordTransaction {
  package func requireCircle(_ tenant: TenantID, _ id: String) throws -> Circle {
    guard let circle = try circle(tenant, id) else { throw RecordRejection(.circleNotFound, "there is no such circle") }
    return circle
  }

  package func circles(_ tenant: TenantID, of phone: PhoneNumber, size: Int, after: PageToken?) throws -> Page<Circle> {
    try page(Circle.ofCustomer, tenant, phone, size: size, after: after).map { try requireCircle(tenant, $0) }
  }

  /// The circles in which a browser acts for a member.
  package func circles(_ tenant: TenantID, ofBrowser browser: String) throws -> [Circle] {
    try values(String.self, "SELECT circle FROM circle_browsers WHERE browser = $1", browser)
      .compactMap { try circle(tenant, $0) }
  }

  package func circle(_ tenant: TenantID, _ id: String) throws -> Circle? {
    let rows = try run(Circle.withMembers, tenant, id)
    guard let row = rows.first else { return nil }
    var circle = try Circle(row: row)
    circle.activeOrders = try (row["running_order"] as String?).map { [$0] } ?? []
    var inferred: [Int: RecordRow] = [:]
    for row in rows {
      // A circle without members has one row.
      guard let joinedAt: Timestamp = try row["joined_at"] else { continue }
      let id =
        try row["member_id"] as String? ?? "\(Circle.provisionalPrefix)\(joinedAt.millis)-\(circle.members.count)"
      if circle.members.last?.id != id { circle.members.append(try Circle.Member(row).joined(as: id, at: joinedAt)) }
      if let browser: String = try row["browser"] { circle.members[circle.members.count - 1].browsers.insert(browser) }
      if try row["needs_acceptance"] as Bool? == nil, try row["membership"] as Circle.Membership == .invited {
        inferred[circle.members.count - 1] = row
      }
    }
    // 0.5.0 does not store who has invited. It was a page if the circle was made there, or if a browser has made their link.
    let isFromPage = circle.createdBy == .unknown || circle.owner?.usesPage == true
    for (index, row) in inferred {
      let inviter = try (row["invited_by"] as String?).flatMap { circle[id: $0] }
      circle.members[index].needsAcceptance = isFromPage || inviter?.usesPage == true
    }
    circle.hasInferredInvitations = !inferred.isEmpty
    // 0.4.0 sees no guests. When the last customer leaves there, it closes the circle and leaves it without an owner.
    if let heir = circle.members.firstIndex(where: { $0.phone == nil && $0.status == .accepted }) {
      if circle.closedAt == nil { circle.status = .active }
      if circle.owner == nil { circle.members[heir].role = .owner }
    }
    return circle
  }

  /// Loads, changes and saves a circle.
  @discardableResult
  package func changeCircle(_ tenant: TenantID, _ id: String, _ body: (inout Circle) throws -> Void) throws -> Circle {
    let before = try requireCircle(tenant, id)
    var circle = before
    try body(&circle)
    try update(circle, from: before)
    return circle
  }

  package func add(_ circle: Circle) throws {
    try insert(circle)
    for member in circle.members { try put(member, in: circle, replacing: nil) }
    try noteUse(of: circle, at: circle.updatedAt)
  }

  /// Whoever is no longer a member loses their browsers, their seats and their invitations.
  package func update(_ circle: Circle, from before: Circle) throws {
    guard circle != before else { return }
    try update(circle)
    // A member whose number changes gets a new row.
    var movedProfiles: [(member: Circle.Member, profile: String?)] = []
    for old in before.members {
      let new = circle[id: old.id]
      if let new, new.phone != old.phone { movedProfiles.append((new, try storedProfile(of: old, in: circle))) }
      if let phone = old.phone, new?.phone != phone {
        try run("DELETE FROM circle_members WHERE circle = $1 AND phone = $2", circle.id, phone)
      } else if old.phone == nil, new == nil || new?.phone != nil {
        try run("DELETE FROM circle_guests WHERE circle = $1 AND id = $2", circle.id, old.id)
      }
      for browser in old.browsers.subtracting(new?.browsers ?? []) {
        try run("DELETE FROM circle_browsers WHERE circle = $1 AND browser = $2", circle.id, browser)
      }
      guard new == nil else { continue }
      try run("DELETE FROM circle_seats WHERE circle = $1 AND member = $2", circle.id, old.id)
      try run(
        "DELETE FROM circle_invitations WHERE circle = $1 AND (member = $2 OR invited_by = $2)", circle.id, old.id)
    }
    for member in circle.members where before[id: member.id] != member {
      try put(member, in: circle, replacing: before)
    }
    for (member, profile) in movedProfiles { try store(profile: profile, of: member, in: circle) }
    // Or its people would be members again.
    if circle.members.isEmpty, let order = circle.savedFrom {
      try run("DELETE FROM guest_circles WHERE collaborative_order = $1", order)
    }
    try persistMemberIDs(of: circle)
    try persistInferredInvitations(of: circle)
    try noteUse(of: circle, at: circle.updatedAt)
  }

  /// A member whom 0.4.0 has stored has no id, and gets one from their position. It must be stored before positions change, and
  /// before another row names it.
  package func persistMemberIDs(of circle: Circle) throws {
    for member in circle.members where member.id.hasPrefix(Circle.provisionalPrefix) {
      try run(
        "UPDATE circle_members SET id = $3 WHERE circle = $1 AND phone = $2 AND id IS NULL", circle.id, member.phone,
        member.id)
    }
  }

  /// Call it when the owner, the browsers or the links change, from which they were inferred.
  func persistInferredInvitations(of circle: Circle) throws {
    guard circle.hasInferredInvitations else { return }
    for member in circle.members where member.status == .invited {
      try run(
        "UPDATE circle_members SET needs_acceptance = $3 WHERE circle = $1 AND phone = $2", circle.id, member.phone,
        member.needsAcceptance)
    }
  }

  /// What the circle's orders remember of a member. It is not loaded with the circle.
  package func storedProfile<Profile: ColumnValue>(of member: Circle.Member, in circle: Circle) throws -> Profile? {
    let (table, column, key) = member.row
    return try first(Profile.self, "SELECT profile FROM \(table) WHERE circle = $1 AND \(column) = $2", circle.id, key)
  }

  package func store(profile: String?, of member: Circle.Member, in circle: Circle) throws {
    let (table, column, key) = member.row
    try run("UPDATE \(table) SET profile = $3 WHERE circle = $1 AND \(column) = $2", circle.id, key, profile)
  }

  /// Guests and browsers are deleted a year after this.
  package func noteUse(of circle: Circle, at time: Timestamp) throws {
    guard circle.members.contains(where: \.usesPage) else { return }
    try run("UPDATE circles SET used_at = $2 WHERE id = $1 AND (used_at IS NULL OR used_at < $2)", circle.id, time)
  }

  /// Ends what a customer's links have let browsers do in circles.
  package func forgetBrowsersInCircles(_ tenant: TenantID, of phone: PhoneNumber) throws {
    for row in try run(
      "SELECT circle, id FROM circle_members WHERE tenant = $1 AND phone = $2 AND id IS NOT NULL", tenant, phone)
    {
      try run(
        "DELETE FROM circle_browsers WHERE circle = $1 AND member = $2", try row["circle"] as String,
        try row["id"] as String)
    }
  }

  private func put(_ member: Circle.Member, in circle: Circle, replacing before: Circle?) throws {
    if let phone = member.phone {
      try run(
        """
        INSERT INTO circle_members (circle, id, role, status, joined_at, phone, tenant, needs_acceptance, invited_as)
        VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9)
        ON CONFLICT (circle, phone) DO UPDATE SET id = excluded.id, role = excluded.role, status = excluded.status,
          needs_acceptance = excluded.needs_acceptance, invited_as = excluded.invited_as
        """, circle.id, member.id, member.role, member.status, member.joinedAt, phone, circle.tenant,
        member.needsAcceptance, member.invitedAs)
    } else {
      try run(
        """
        INSERT INTO circle_guests (circle, id, role, status, joined_at, name, origin_room, origin_participant)
        VALUES ($1, $2, $3, $4, $5, $6, $7, $8)
        ON CONFLICT (circle, id) DO UPDATE SET role = excluded.role, status = excluded.status, name = excluded.name,
          origin_room = excluded.origin_room, origin_participant = excluded.origin_participant
        """, circle.id, member.id, member.role, member.status, member.joinedAt, member.name, member.origin?.room,
        member.origin?.participant)
    }
    for browser in member.browsers.subtracting(before?[id: member.id]?.browsers ?? []) {
      try run(
        """
        INSERT INTO circle_browsers (circle, browser, member) VALUES ($1, $2, $3)
        ON CONFLICT (circle, browser) DO UPDATE SET member = excluded.member
        """, circle.id, browser, member.id)
    }
  }
}

extension Circle.Member {
  fileprivate init(_ row: RecordRow) throws {
    let (phone, room): (String, RoomID?) = try (row["phone"], row["origin_room"])
    try self.init(
      phone: phone.isEmpty ? nil : row["phone"] as PhoneNumber, name: row["member_name"] as String? ?? "",
      status: row["membership"], origin: room.map { Circle.Seat(room: $0, participant: try row["origin_participant"]) })
    role = try row["role"]
    guard status == .invited else { return }
    (needsAcceptance, invitedAs) = try (row["needs_acceptance"] as Bool? ?? false, row["invited_as"])
  }

  fileprivate var usesPage: Bool { phone == nil || !browsers.isEmpty }

  fileprivate var row: (table: String, column: String, key: String) {
    phone.map { ("circle_members", "phone", $0.text) } ?? ("circle_guests", "id", id)
  }
}

extension Circle {
  static let ofCustomer = PageQuery(
    "SELECT circle, joined_at FROM circle_members", where: "tenant = $1 AND phone = $2", by: "joined_at", "circle"
  ) { try $0["circle"] as String }

  /// A condition on `circle_members`. It misses invitations that are only inferred.
  static let isPending = "(status = 'invited' AND coalesce(needs_acceptance, 0) = 1)"

  static let ofActiveCustomer = PageQuery(
    "SELECT circle, joined_at FROM circle_members", where: "tenant = $1 AND phone = $2 AND NOT \(isPending)",
    by: "joined_at", "circle"
  ) { try $0["circle"] as String }

  static let ofTenant = PageQuery("SELECT id, created_at FROM circles", where: "tenant = $1", by: "created_at", "id") {
    try $0["id"] as String
  }

  fileprivate static let provisionalPrefix = "~"

  /// A row for each browser of each member, in joining order, with the circle's running order.
  fileprivate static let withMembers = """
    SELECT \(sqlTable.columns(of: "c")), m.*, b.browser, (
      SELECT id FROM collaborative_orders o
      WHERE o.circle = c.id AND for_members = 1 AND o.status IN ('active', 'locked') AND o.tenant = c.tenant
    ) AS running_order
    FROM circles c LEFT JOIN (
      SELECT id AS member_id, phone, role, status AS membership, joined_at, NULL AS origin_room, NULL AS origin_participant,
        (SELECT name FROM customers p WHERE p.tenant = $1 AND p.phone = circle_members.phone) AS member_name,
        needs_acceptance, invited_as, CASE WHEN needs_acceptance IS NULL AND status = 'invited' THEN (
          SELECT min(invited_by) FROM circle_invitations i WHERE i.circle = $2 AND i.member = circle_members.id
        ) END AS invited_by
      FROM circle_members WHERE circle = $2
      UNION ALL
      SELECT id, '', role, status, joined_at, origin_room, origin_participant, name, 0, NULL, NULL
      FROM circle_guests WHERE circle = $2
    ) m ON true LEFT JOIN circle_browsers b ON b.circle = $2 AND b.member = m.member_id
    WHERE c.tenant = $1 AND c.id = $2 ORDER BY m.joined_at, m.phone, length(m.member_id), m.member_id
    """
}

/// Without its members and orders.
extension Circle: StoredRecord {
  package enum Column: Int, TableColumn {
    case id, tenant, name, type, status, version, createdBy, savedFrom, closedAt, createdAt, updatedAt
  }

  package static let sqlTable = Table<Column>("circles", key: [.id], fixed: [.tenant, .savedFrom, .createdAt])

  package func value(of column: Column) -> any ColumnValue {
    switch column {
    case .id: id
    case .tenant: tenant
    case .name: name
    case .type: kind
    case .status: status
    case .version: version
    case .createdBy: createdBy
    case .savedFrom: savedFrom
    case .closedAt: closedAt
    case .createdAt: createdAt
    case .updatedAt: updatedAt
    }
  }

  package init(_ row: Row<Column>) throws {
    try self.init(
      id: row[.id], tenant: row[.tenant], name: row[.name], kind: row[.type], createdBy: row[.createdBy],
      status: row[.status], members: [], savedFrom: row[.savedFrom], closedAt: row[.closedAt],
      createdAt: row[.createdAt],
      updatedAt: row[.updatedAt], version: row[.version])
  }
}

extension Circle.Kind: TextColumn {}
extension Circle.Membership: TextColumn {}
extension Circle.Role: TextColumn {}
extension Circle.Status: TextColumn {}
