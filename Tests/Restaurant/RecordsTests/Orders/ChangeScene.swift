import JSONText
import Ordering
import Outgoing
import RecordsTesting
import RoomCore
import Rooms
import StoreTesting
import Testing

@testable import BackOffice
@testable import Billing
@testable import Customers
@testable import Orders
@testable import RecordCore
@testable import RecordTypes
@testable import Tenants

/// A restaurant with 5 % tax and a till, whose customers Asha, Ravi and Mina order together.
struct ChangeScene {
  let base: NoticeScene
  let circle: String
  var directory: Directory { base.node.directory }

  static let phones = [NoticeScene.asha, NoticeScene.ravi, NoticeScene.mina]
  static let prices: [String: Int64] = ["Dal": 100, "Mutton": 420, "Chicken": 340, "Prawns": 500, "Soup": 99]

  /// - Parameter payments: their settings; nil: guests pay as they like.
  static func run(
    _ engine: Engine = .sqlite, payments: String? = #"{"ways":["till"]}"#, _ body: (ChangeScene) async throws -> Void
  ) async throws {
    try await withNotices(engine) { base in
      let directory = base.node.directory
      let dishes = prices.sorted { $0.key < $1.key }.map {
        Menu.Dish(id: $0.key, name: $0.key, type: .veg, price: Money(minorUnits: $0.value * 100))
      }
      let gone = Menu.Dish(id: "Fish", name: "Fish", type: .nonVeg, price: Money(minorUnits: 100), isAvailable: false)
      _ = try await directory.menus.put("t", dishes + [gone], currency: .inr)
      _ = try await directory.menus.putCharges(
        "t", .init(delivery: .init(amount: 30)),
        taxRates: ["CGST", "SGST"].map { TaxRate(name: $0, milliPercent: 2500) })
      await base.node.menuCache.look()
      if let payments {
        _ = try await Payments(directory, box: { nil }, send: { _ in .failure(.cancelled) })
          .change("t", try PaymentSettingsRequest(Array(payments.utf8)))
      }
      try await body(ChangeScene(base: base, circle: try await base.circle().id))
    }
  }

  struct Dinner {
    let id: String
    let room: RoomID
    let people: [ParticipantID]
  }

  /// A final order.
  ///
  /// - Parameters:
  ///   - dishes: each person's, beginning with the host's. Twice the same is one line.
  ///   - commands: what the host does last.
  func dinner(
    _ dishes: [[String]] = [["Dal"], ["Mutton"], ["Soup", "Soup"]], _ orders: KitchenOrders = .group,
    commands: ([ParticipantID]) -> [OrderCommand] = { _ in [.updateSplit(.itemized)] }
  ) async throws -> Dinner {
    let rooms = base.node.orders
    var seats: [OrderSeat] = []
    for (phone, own) in zip(Self.phones, dishes) {
      seats.append(try await rooms.start("t", circle: circle, by: phone))
      for dish in Set(own).sorted() {
        let count = DecimalNumber(significand: Int64(own.count { $0 == dish }))
        let item = OrderCommand.NewItem(dishName: dish, dishType: nil, quantity: count, price: nil)
        _ = try await rooms.perform("t", seats[0].order.id, .addItem(item), by: phone, operation: dish)
      }
    }
    let (order, people) = (seats[0].order, seats.map(\.participant.id))
    for (index, command) in (commands(people) + [.finalize(orders)]).enumerated() {
      _ = try await rooms.perform("t", order.id, command, by: Self.phones[0], operation: "\(index)")
    }
    return Dinner(id: order.id, room: order.room, people: people)
  }

  /// - Parameter fields: of the request, beside its reason.
  static func request(_ fields: String, because reason: String = "Sold out") throws -> LineRequest {
    try LineRequest(Array(#"{"reason":"\#(reason)",\#(fields)}"#.utf8))
  }

  @discardableResult
  func change(_ order: String, _ line: Int, _ fields: String) async throws -> PlacedOrder {
    try await directory.orders.changeLine("t", order, line, try Self.request(fields))
  }

  func counter(_ body: String, id: String? = nil) async throws -> (order: PlacedOrder, bill: String?) {
    try await directory.orders.placeAtCounter("t", try CounterRequest(Array(body.utf8)), rule: .tenDigits, id: id)
  }

  /// Takes in cash what they owe.
  func pay(_ bill: String, _ people: [ParticipantID]) async throws {
    _ = try await directory.bills.change("t", bill) { bill, now in
      for person in people where bill.owed(by: person) > .zero {
        try bill.take(TillPayment(from: person, in: .cash), id: "\(bill.id)/\(bill.payments.count)", at: now)
      }
    }
  }

  func bill(_ id: String) async throws -> OrderBill { try await directory.bills.get("t", id).bill }

  /// In minor units.
  func shares(_ dinner: Dinner) async throws -> [Int64] {
    let bill = try await bill(dinner.id)
    return dinner.people.map { bill.share(of: $0).minorUnits }
  }

  func refunds(_ dinner: Dinner) async throws -> [Int64] {
    let bill = try await bill(dinner.id)
    return dinner.people.map { person in bill.refundTotal { $0.participant == person }.minorUnits }
  }

  func outcome(_ dinner: Dinner) async throws -> OrderOutcome {
    let state = try await base.node.orders.ask(nil, dinner.room).state
    let found = try await base.node.orders.outcome(in: dinner.room, state, for: dinner.people[0])
    return try #require(found)
  }

  /// What the audit of all bills finds.
  func faults() async throws -> [String] {
    try await directory.audits.bills(of: "t", after: "").flatMap(\.faults)
  }
}
