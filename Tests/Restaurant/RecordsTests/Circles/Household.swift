import JSONText
import Ordering
import RecordsTesting
import RoomCore
import Rooms
import Store
import Testing

@testable import Customers
@testable import Orders
@testable import RecordTypes
@testable import Tenants

/// People on a restaurant's page, each with a browser that is named after them.
struct Household {
  let scene: NoticeScene
  let guests: GuestAccess

  var own: OwnCircles { OwnCircles(guests) }
  var circles: CircleService { scene.node.directory.circles }

  init(_ scene: NoticeScene, rule: GuestRule = .anybody) {
    self.scene = scene
    guests = GuestAccess(scene.node.orders, rule: rule)
  }

  static func key(_ name: String) -> String { "the secret of \(name)'s browser" }

  subscript(name: String) -> Visitor { Visitor(tenant: "t", key: Self.key(name)) }

  /// Their browser has the link of a customer, who is created if need be.
  func customer(_ name: String, _ phone: PhoneNumber) async throws -> Visitor {
    let customer = try await scene.node.directory.customers.upsert("t", phone, CustomerChange(name: name)).customer
    return Visitor(tenant: "t", key: Self.key(name), customer: customer)
  }

  func offerDelivery() async throws {
    let change = try SettingsRequest(Array(#"{"service":{"orderTypes":["delivery"]}}"#.utf8))
    _ = try await scene.node.directory.tenants.changeSettings(of: "t", change)
  }

  func create(by owner: Visitor, _ fields: String = #""memberName":"Asha""#) async throws -> String {
    try await own.create(try NewCircleRequest(Array(#"{"name":"Family",\#(fields)}"#.utf8)), by: owner).id
  }

  /// Asha's circle, which the others join by her link.
  func family(_ others: String...) async throws -> String {
    let id = try await create(by: self["Asha"])
    for name in others { _ = try await own.join(by: try await link(.anybody, to: id), as: self[name], called: name) }
    return id
  }

  func link(_ invitee: CircleInvitation.Invitee, to id: String, by name: String = "Asha") async throws -> String {
    try await circles.invite(invitee, to: id, by: self[name]).invitation.code
  }

  func member(_ name: String, of id: String) async throws -> Circle.Member {
    try #require(try await circles.get("t", id).members.first { $0.name == name })
  }

  func names(in id: String) async throws -> [String] { try await circles.get("t", id).members.map(\.name) }

  func circleNames(of visitor: Visitor, rooms: Set<RoomID> = []) async throws -> [String] {
    try await own.list(of: visitor, rooms: rooms).circles.map(\.circle.name)
  }

  @discardableResult
  func act(_ command: OrderCommand, at place: CirclePlace) async throws -> CollaborativeOrder {
    let orders = scene.node.orders
    return try #require(try await orders.ask(orders.operation(command, by: place.participant), place.room).state)
  }

  func state(at place: CirclePlace) async throws -> CollaborativeOrder {
    try #require(try await guests.order(in: place.room))
  }

  func contact(at place: CirclePlace) async throws -> Contact? {
    try await scene.node.directory.fulfilment.contact(in: place.room, state(at: place), shownTo: place.participant)
  }

  /// The host adds a dish and places the order.
  func place(_ host: CirclePlace) async throws {
    try await act(.addItem(.init(dishName: "Dal", dishType: .veg, quantity: 1, price: 120)), at: host)
    try await act(.finalize(), at: host)
    try await scene.node.orders.update(host.room)
  }

  /// Starts an order, and has it delivered.
  @discardableResult
  func deliver(with id: String, by visitor: Visitor, to contact: Contact) async throws -> CirclePlace {
    try await offerDelivery()
    let host = try await own.order(with: id, by: visitor)
    _ = try await scene.node.orders.setFulfilment(
      FulfilmentChange(type: .delivery, contact: .replace(contact)), in: host.room, try await state(at: host),
      by: host.participant)
    try await place(host)
    return host
  }

  func rows(_ sql: String) async throws -> Int { try await scene.node.store.readRecords { try $0.run(sql).count } }
}

extension CircleService {
  /// For tests without rooms.
  func removeMember(_ tenant: TenantID, _ id: String, _ phone: PhoneNumber, by remover: PhoneNumber) async throws
    -> Circle
  {
    try await change(tenant, id) { circle, now, _ in
      try circle.remove(circle[orPending: phone], by: try circle.requireMember(remover), at: now)
    }
  }
}

/// For tests without rooms.
extension CartService {
  func startOrder(_ tenant: TenantID, circle: String, by phone: PhoneNumber, kind: OrderType) async throws
    -> OrderAdmission
  {
    try await admit(tenant, phone, to: .circle(circle, kind))
  }

  func joinOrder(_ tenant: TenantID, _ id: String, _ phone: PhoneNumber) async throws -> OrderAdmission {
    try await admit(tenant, phone, to: .order(id))
  }

  private func admit(_ tenant: TenantID, _ phone: PhoneNumber, to target: CircleOrderRequest.Target) async throws
    -> OrderAdmission
  {
    let admission = try await admit(
      CircleOrderRequest(tenant: tenant, caller: .customer(phone, .tenant), target: target), mayStart: true)
    return try #require(admission?.order)
  }
}
