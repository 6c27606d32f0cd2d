package import Customers
package import Ordering
import RecordCore
import RecordTypes
package import RoomCore
import Store
package import Tenants

/// Lets people without an account into orders.
package struct GuestAccess: Sendable {
  let orders: CollaborativeOrders
  /// For tenants who have not set a rule.
  private let rule: GuestRule
  /// How many orders a table's code may start per hour; nil: no limit.
  let ordersPerTable: Int?

  var directory: Directory { orders.directory }

  package init(_ orders: CollaborativeOrders, rule: GuestRule, ordersPerTable: Int? = nil) {
    self.orders = orders
    self.ordersPerTable = ordersPerTable
    self.rule = rule
  }

  /// A tenant's rule for guests.
  ///
  /// - Parameter tenant: nil if it has no record.
  package func rule(of tenant: Tenant?) -> GuestRule { tenant?.guests ?? rule }

  func rule(of tenant: TenantID) async throws -> GuestRule {
    try await directory.store.readWithOneStatement {
      try $0.first(GuestRule.self, "SELECT guests FROM tenants WHERE id = $1", tenant)
    } ?? rule
  }

  /// Starts an order for a visitor of the tenant's page, with an invitation for others.
  ///
  /// - Parameters:
  ///   - key: a secret of the visitor's browser.
  ///   - isCustomer: whether they are a customer, who may always start an order.
  /// - Throws: `no_guests`.
  package func begin(
    _ tenant: TenantID, key: String, isCustomer: Bool
  ) async throws -> (entry: Entry, invitation: Invitation) {
    guard isCustomer ? true : try await rule(of: tenant) == .anybody else { throw RecordRejection.noVisitors }
    let entry = directory.invitations.beginOrder(tenant, key: key)
    return (entry, try await directory.invitations.invite(toNew: entry))
  }

  /// Lets in somebody with an invitation's code.
  ///
  /// - Parameters:
  ///   - name: if given they join at once, which orders of a circle require.
  ///   - customer: the one whose link the browser has.
  ///   - refusesNewParty: whether a table's code only admits to its running order or sitting.
  /// - Throws: `invitation_not_found`, `invitation_ended`, `limit_exceeded`, `no_guests`, `table_closed`,
  ///   `RefusalNotice`.
  package func enter(
    _ code: String, key: String, name: String?, customer: Customer? = nil, refusesNewParty: Bool = false
  ) async throws -> (entry: Entry, invitation: Invitation) {
    if let name { try TextRule.name.require(name, "name") }
    let (invitation, last, ownRule) = try await directory.invitations.get(withCode: code)
    try (ownRule ?? rule).requireGuests()
    var room = last
    if case .table = invitation.place {
      room = try await seat(invitation, last, .scanning(key: key), refusesNewParty: refusesNewParty)
    }
    guard let room else { throw RecordRejection(.invitationNotFound, "this invitation leads to no order") }
    let order = try await order(in: room)
    let visitor = Visitor(tenant: invitation.tenant, key: key, customer: customer)
    let (entry, circle) = try await entry(of: visitor, to: room, with: order, isJoining: name != nil)
    if order?.refuses(entry.participant, admittedAt: invitation.createdAt) == true { throw RefusalNotice.removed }
    try await directory.invitations.count(entry, for: invitation)
    guard let name else { return (entry, invitation) }
    if let circle, order?.status.isTerminal == false {
      let request = CircleOrderRequest(
        tenant: entry.tenant, caller: .visitor(visitor, ownRule ?? rule), target: .room(room, circle: circle),
        name: name)
      _ = try await orders.enter(request)
    } else {
      let join = OrderCommand.Join(name: name, tenant: entry.tenant, authority: .membership)
      _ = try await orders.ask(orders.operation(.join(join), by: entry.participant, from: .person), room)
    }
    return (entry, invitation)
  }

  /// A browser's place in a room. A circle's member is the same person on all their devices.
  ///
  /// - Parameter isJoining: whether an order of guests is worth a look for its circle, too.
  /// - Returns: also the order's circle, if the visitor is its member.
  private func entry(of visitor: Visitor, to room: RoomID, with order: CollaborativeOrder?, isJoining: Bool = false)
    async throws -> (entry: Entry, circle: String?)
  {
    let entry = try await directory.sittings.entry(visitor.tenant, to: room, key: visitor.key)
    guard let order, order.isForMembers || isJoining && room.table == nil else { return (entry, nil) }
    return try await directory.store.readRecords { records in
      guard let circle = try records.circle(of: order, in: room), let member = circle[visitor], !member.isPending else {
        return (entry, nil)
      }
      var seated = entry
      seated.member = member.id
      seated.participant = try records.participant(member, of: circle, in: room) ?? entry.participant
      return (seated, circle.id)
    }
  }

  func requireGuests(at tenant: TenantID) async throws { try await rule(of: tenant).requireGuests() }

  /// Who was removed needs an invitation from after that.
  func requireWelcome(_ person: ParticipantID, in room: RoomID, by invitation: Invitation) async throws {
    let order = try await order(in: room)
    if order?.refuses(person, admittedAt: invitation.createdAt) == true { throw RefusalNotice.removed }
  }

  /// Lets a participant return to an order, even if the invitation has expired.
  ///
  /// - Throws: `not_joined`.
  package func comeBack(to room: RoomID, key: String, customer: Customer? = nil) async throws -> Entry {
    let found = try await order(in: room)
    if let entry = try await comeBack(toSittingOf: room, found, key: key) { return entry }
    guard let order = found != nil ? found : try await unpaidOrder(in: room) else {
      throw RecordRejection(.orderNotFound, "nobody has started an order in this room")
    }
    let entry = try await entry(of: Visitor(tenant: order.tenant, key: key, customer: customer), to: room, with: order)
      .entry
    guard order.participants.contains(where: { $0.id == entry.participant }) else {
      throw RecordRejection(.notJoined, "this browser does not take part in the order")
    }
    return entry
  }

  /// A bill outlives its room.
  private func unpaidOrder(in room: RoomID) async throws -> CollaborativeOrder? {
    try await directory.store.readRecords { records in
      try records.first(
        CollaborativeOrder.self,
        "SELECT state FROM collaborative_orders WHERE id = $1 AND (SELECT status FROM bills WHERE id = $1) = 'open'",
        records.orderID(notedAs: room.name))
    }
  }

  /// - Returns: nil if nobody has joined yet.
  package func order(in room: RoomID) async throws -> CollaborativeOrder? {
    try await orders.ask(nil, room).state
  }
}

extension GuestRule {
  func requireGuests() throws {
    guard self != .nobody else {
      throw RecordRejection(.noGuests, "this restaurant only admits people with an account")
    }
  }
}

extension RecordRejection {
  static let noVisitors = RecordRejection(.noGuests, "only the restaurant and its customers may start an order")
}

extension RefusalNotice {
  /// Load tests recognize it by the first two words.
  package static let loadShed = RefusalNotice(
    code: "overloaded", message: "load shedding: the server is too busy for a new order; try again", isRetryable: true)
}
