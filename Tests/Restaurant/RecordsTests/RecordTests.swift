import Ordering
import RoomCore
import Testing

@testable import Billing
@testable import Customers
@testable import RecordTypes
@testable import Tenants

@Suite("Rules for customers, circles and orders")
struct RecordTests {
  private let asha = phone("9876543210")
  private let ravi = phone("9876543211")
  private let meera = phone("9876543212")
  private let start = Timestamp(millis: 1_000_000)

  private static func phone(_ text: String) -> PhoneNumber {
    guard let phone = try? PhoneNumber(text) else { preconditionFailure("\(text) is no phone number") }
    return phone
  }

  private func refusal(_ body: () throws -> Void) -> RecordRejection.Code? {
    do {
      try body()
      return nil
    } catch {
      return (error as? RecordRejection)?.code
    }
  }

  // MARK: Customers

  private var customer: Customer {
    Customer(tenant: "t", phone: asha, name: "Asha", isVerified: false, createdAt: start, updatedAt: start)
  }

  @Test("fields that a change leaves out are unchanged")
  func omitted() throws {
    var customer = customer
    let street = Address(street: "MG Road")
    #expect(
      try customer.apply(CustomerChange(email: "a@b.c", deliveryAddress: street), at: start.advanced(by: .seconds(1))))
    #expect(customer.name == "Asha" && customer.email == "a@b.c" && customer.deliveryAddress == street)
    #expect(customer.version == 2 && customer.updatedAt > start && customer.isVerified)
    #expect(try customer.apply(CustomerChange(name: "Asha R"), at: start))
    #expect(customer.email == "a@b.c" && customer.deliveryAddress == street && customer.version == 3)
    #expect(customer.updatedAt == start.advanced(by: .seconds(1)), "a clock that was set back does not make it younger")
    #expect(try !customer.apply(CustomerChange(name: "Asha R"), at: start), "nothing new")
    #expect(customer.version == 3)
  }

  @Test("blanks around a mail address are removed")
  func copiedEmail() throws {
    var customer = customer
    _ = try customer.apply(CustomerChange(email: " asha@example.com\u{A0}\u{200B}"), at: start)
    #expect(customer.email == "asha@example.com")
  }

  @Test("a customer has at most one home and one work address, any number of others, and one default")
  func addresses() throws {
    var customer = customer
    let places = (1...4).map { Address(street: "\($0)") }
    try customer.save(SavedAddress(label: .work, address: places[0]))
    #expect(customer.deliveryAddress == places[0], "the first one is the default")
    try customer.save(SavedAddress(label: .home, address: places[1], isDefault: true))
    try customer.save(SavedAddress(label: .home, address: places[2]))
    #expect(customer.deliveryAddress == places[2], "who moves has a new default")
    try customer.save(SavedAddress(label: .other, address: places[3]))
    try customer.save(SavedAddress(label: .other, address: places[1]))
    try customer.save(SavedAddress(label: .other, address: places[1]))
    #expect(customer.addresses.map(\.label) == [.work, .home, .other, .other])
    #expect(customer.addresses.count { $0.isDefault } == 1)
    #expect(SavedAddress.Label(typed: "Home") == .home)
    for number in 0..<16 { try customer.save(SavedAddress(label: .other, address: Address(city: "\(number)"))) }
    #expect(
      refusal { try customer.save(SavedAddress(label: .other, address: Address(city: "one too many"))) }
        == .limitExceeded)
  }

  @Test(
    "invalid customer data is refused",
    arguments: [
      CustomerChange(name: ""), CustomerChange(name: " "), CustomerChange(name: String(repeating: "x", count: 121)),
      CustomerChange(name: "a\u{7}b"), CustomerChange(email: "nobody"), CustomerChange(email: "a@b@c"),
      CustomerChange(email: "a b@c"), CustomerChange(email: "@c"), CustomerChange(email: "a@b@\u{301}c"),
      CustomerChange(deliveryAddress: Address()),
      CustomerChange(deliveryAddress: Address(city: "\u{0}")),
    ])
  func badCustomer(change: CustomerChange) {
    var customer = customer
    let before = customer
    #expect(refusal { _ = try customer.apply(change, at: start) } == .invalidField)
    #expect(customer == before)
  }

  // MARK: Orders

  private func order() throws -> PlacedOrder {
    try PlacedOrder.place(
      "t",
      OrderDraft(
        kind: .delivery,
        items: [
          PlacedOrder.Item(dishName: "Dal", quantity: 2, price: Money(minorUnits: 29950)),
          PlacedOrder.Item(dishName: "Roti", quantity: 3, price: Money(minorUnits: 1)),
        ]), id: "o", phone: asha, currency: .inr, at: start)
  }

  @Test(
    "an order's status can only change to the allowed next ones", arguments: PlacedOrder.Status.allCases,
    PlacedOrder.Status.allCases)
  func transitions(from: PlacedOrder.Status, to: PlacedOrder.Status) throws {
    let way: [PlacedOrder.Status: [PlacedOrder.Status]] = [
      .pending: [], .confirmed: [.confirmed], .preparing: [.confirmed, .preparing],
      .ready: [.confirmed, .preparing, .ready], .delivered: [.confirmed, .preparing, .ready, .delivered],
      .cancelled: [.cancelled],
    ]
    var order = try order()
    for status in try #require(way[from]) { #expect(try order.transition(to: status, at: start)) }
    let allowed: Set<[PlacedOrder.Status]> = [
      [.pending, .confirmed], [.confirmed, .preparing], [.preparing, .ready], [.ready, .delivered],
      [.pending, .cancelled], [.confirmed, .cancelled], [.preparing, .cancelled],
    ]
    let before = order
    if from == to {
      #expect(try !order.transition(to: to, at: start))
    } else if allowed.contains([from, to]) {
      #expect(try order.transition(to: to, at: start))
      #expect(order.timeline.last?.status == to && order.version == before.version + 1)
    } else {
      #expect(refusal { _ = try order.transition(to: to, at: start) } == .invalidTransition)
      #expect(order == before)
    }
  }

  @Test("the total is the sum of the items")
  func total() throws {
    #expect(try order().total == Money(minorUnits: 59903))
  }

  @Test(
    "invalid orders are refused",
    arguments: [
      [], Array(repeating: PlacedOrder.Item(dishName: "Dal", quantity: 1, price: .zero), count: 501),
      [PlacedOrder.Item(dishName: "", quantity: 1, price: .zero)],
      [PlacedOrder.Item(dishName: "Dal", quantity: 0, price: .zero)],
      [PlacedOrder.Item(dishName: "Dal", quantity: 100, price: .zero)],
      [PlacedOrder.Item(dishName: "Dal", quantity: 1, price: Money(minorUnits: -1))],
      [PlacedOrder.Item(dishName: "Dal", quantity: 1, price: Money(minorUnits: 1_000_000_001))],
      [PlacedOrder.Item(dishName: "Dal", quantity: 1, price: .zero, customization: "\u{0}")],
    ])
  func badOrder(items: [PlacedOrder.Item]) {
    #expect(
      refusal {
        _ = try PlacedOrder.place(
          "t", OrderDraft(kind: .takeaway, items: items), id: "o", phone: asha, currency: .inr, at: start)
      } == .invalidField)
  }

  // MARK: Erasing

  private let pseudonym = Pseudonym("x")

  @Test("the order of an erased customer keeps its dishes, and its texts only until it is prepared")
  func anonymous() throws {
    let words = "Asha, no nuts. Asharam, Natasha and asha are others; 9876543210 is hers (Asha)"
    let item = PlacedOrder.Item(
      dishName: "Asha's Dal", quantity: 2, price: Money(minorUnits: 100), customization: words, addedBy: "t_9876543210")
    var order = try PlacedOrder.place(
      "t", OrderDraft(session: "voice", kind: .delivery, items: [item]), id: "o", phone: asha, currency: .inr, at: start
    )
    let total = order.total
    order.erase(customer: customer.phone, named: customer.name, as: pseudonym, at: start)
    #expect(order.orderer == .erased(pseudonym) && order.session == nil && order.total == total && order.version == 2)
    #expect(
      order.items[0].customization
        == "erased_x, no nuts. Asharam, Natasha and asha are others; erased_x is hers (erased_x)")
    #expect(order.items[0].addedBy == "t_erased_x" && order.items[0].dishName == "Asha's Dal")
    #expect(try order.transition(to: .confirmed, at: start))
    #expect(order.items[0].customization != nil)
    #expect(try order.transition(to: .cancelled, at: start))
    #expect(order.items[0].customization == nil && order.items[0].addedBy == nil && order.items[0].quantity == 2)
  }

  @Test("a key needs a label and an expiry in the future, and a tenant needs a name")
  func tenants() throws {
    var tenant = try Tenant.make(id: "t", name: "Inn", at: start)
    #expect(try !tenant.change(name: "Inn", at: start) && tenant.version == 1)
    #expect(try tenant.change(name: "The Inn", at: start) && tenant.version == 2)
    #expect(refusal { _ = try tenant.change(name: "", at: start) } == .invalidField)
    #expect(
      refusal { _ = try ApiKey.make(id: "k", tenant: "t", label: " ", expiresAt: nil, at: start) } == .invalidField)
    #expect(
      refusal { _ = try ApiKey.make(id: "k", tenant: "t", label: "l", expiresAt: start, at: start) } == .invalidField)
    #expect(Pseudonym(stored: pseudonym.text) == pseudonym && Pseudonym(stored: asha.text) == nil)
  }
}
