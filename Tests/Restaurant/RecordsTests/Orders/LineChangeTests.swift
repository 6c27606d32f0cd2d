import JSONText
import Ordering
import RecordsTesting
import RoomCore
import Rooms
import Store
import StoreTesting
import TestSupport
import Testing

@testable import BackOffice
@testable import Billing
@testable import Customers
@testable import Orders
@testable import RecordTypes
@testable import Tenants

@Suite("Changing a line of a placed order", .timeLimit(.minutes(10)))
struct LineChangeTests {
  private let remove = #""quantity":0"#

  @Test("who has paid for a dish gets the difference back, and nobody else is concerned", arguments: Engine.allCases)
  func replaced(engine: Engine) async throws {
    try await ChangeScene.run(engine) { scene in
      let dinner = try await scene.dinner()
      let id = "\(dinner.id)-0"
      try await scene.pay(dinner.id, dinner.people)
      try await scene.base.sendAll()
      let ashas = try await scene.base.subscribe(.customer(NoticeScene.asha, of: "t"), "/asha", [.placed])
      let ravis = try await scene.base.subscribe(.customer(NoticeScene.ravi, of: "t"), "/ravi", [.placed])
      let before = try await scene.bill(dinner.id)

      let asked = try ChangeScene.request(#""dishName":"chicken""#)
      let preview = try await scene.directory.orders.previewChange("t", id, 1, asked)
      #expect(preview.shares.map(\.name) == ["Ravi"] && preview.shares.map(\.refund.minorUnits) == [84_00])
      #expect(try await scene.bill(dinner.id) == before)

      let order = try await scene.directory.orders.changeLine("t", id, 1, asked)
      #expect(order.items.map(\.dishName) == ["Dal", "Chicken", "Soup"] && order.total.minorUnits == 669_90)
      #expect(order.changes.map(\.before.dishName) == ["Mutton"] && order.changes.map(\.after) == [order.items[1]])
      #expect(try await scene.shares(dinner) == [105_00, 357_00, 207_90])
      #expect(try await scene.refunds(dinner) == [0, 84_00, 0])
      #expect(try await scene.outcome(dinner).cart.items.map(\.dishName) == ["Dal", "Chicken", "Soup"])
      let invoices = try await scene.directory.invoices.list("t", ofOrder: id)
      #expect(invoices.map(\.kind) == [.invoice, .creditNote])
      #expect(invoices.map { abs($0.supply.total.minorUnits) } == [753_90, 84_00])
      #expect(try await scene.faults() == [])
      try await scene.base.sendAll()
      #expect(try scene.base.texts(ravis, "/ravi") == [NoticeTexts.text(of: .changed, isOfCircle: false, in: .en)])
      #expect(try scene.base.texts(ashas, "/asha") == [])
    }
  }

  @Test("a dearer replacement costs no more, unless the guest agrees")
  func dearer() async throws {
    try await ChangeScene.run { scene in
      let dinner = try await scene.dinner()
      try await scene.pay(dinner.id, dinner.people)
      let order = try await scene.change("\(dinner.id)-0", 1, #""dishName":"Prawns""#)
      #expect(order.items[1].dishName == "Prawns" && order.items[1].price.minorUnits == 420_00)
      #expect(try await scene.bill(dinner.id).status == .settled)
      try await scene.change(order.id, 0, #""dishName":"Chicken","chargesExtra":true"#)
      let bill = try await scene.bill(dinner.id)
      #expect(dinner.people.map { bill.owed(by: $0).minorUnits } == [252_00, 0, 0] && bill.status == .open)
      #expect(bill.dueAt == nil)
      #expect(try await scene.faults() == [])
    }
  }

  @Test("a host who has taken over a share, or pays for somebody, gets their dish back", arguments: [true, false])
  func paidForOthers(isCovered: Bool) async throws {
    try await ChangeScene.run { scene in
      let dinner = try await scene.dinner { people in
        [.updateSplit(.itemized)] + (isCovered ? [] : [.payFor(people[1], isPaying: true)])
      }
      if isCovered { _ = try await scene.directory.bills.change("t", dinner.id) { $0.cover(dinner.people[1], at: $1) } }
      try await scene.pay(dinner.id, dinner.people)
      try await scene.change("\(dinner.id)-0", 1, remove)
      #expect(try await scene.refunds(dinner) == [441_00, 0, 0])
      #expect(try await scene.shares(dinner) == [105_00, 0, 207_90])
      #expect(try await scene.faults() == [])
    }
  }

  @Test("with an order for each person all totals follow, also that of one that is cancelled and counts again")
  func individual() async throws {
    try await ChangeScene.run { scene in
      let dinner = try await scene.dinner([["Dal"], ["Dal", "Mutton"], ["Dal"]], .individual) { _ in [] }
      _ = try await scene.directory.orders.updateStatus("t", "\(dinner.id)-2", to: .cancelled)
      let order = try await scene.change("\(dinner.id)-1", 1, remove)
      #expect(order.items.map(\.dishName) == ["Dal"] && order.charges?.tax.amount.minorUnits == 5_00)
      #expect(try await scene.shares(dinner) == [105_00, 105_00, 0])
      _ = try await scene.directory.orders.updateStatus("t", "\(dinner.id)-2", to: .pending, isUndo: true)
      #expect(try await scene.shares(dinner) == [105_00, 105_00, 105_00])
      #expect(try await scene.faults() == [])
    }
  }

  @Test("a person's order ends with their last line, and the others go on")
  func lastOfOne() async throws {
    try await ChangeScene.run { scene in
      let dinner = try await scene.dinner([["Dal"], ["Mutton"]], .individual)
      let order = try await scene.change("\(dinner.id)-1", 0, remove)
      #expect(order.status == .cancelled && order.reason == "Sold out" && order.total == .zero)
      #expect(try await scene.shares(dinner) == [105_00, 0])
      #expect(try await scene.outcome(dinner).status == .placed)
    }
  }

  @Test("removing the last line cancels the order with its fee, also after it was served")
  func lastLine() async throws {
    try await ChangeScene.run { scene in
      let address = #""contact":{"deliveryAddress":{"street":"Lake Road"}}"#
      let (taken, id) = try await scene.counter(
        #"{"orderType":"delivery","phone":"9000000001",\#(address),"items":[{"dishName":"Dal"}]}"#)
      let before = try await scene.bill(try #require(id))
      try await scene.pay(before.id, before.people)
      for status in [PlacedOrder.Status.confirmed, .preparing, .ready, .delivered] {
        _ = try await scene.directory.orders.updateStatus("t", taken.id, to: status)
      }
      #expect(try await scene.directory.orders.previewChange("t", taken.id, 0, ChangeScene.request(remove)).isCancelled)
      let order = try await scene.change(taken.id, 0, remove)
      #expect(order.status == .cancelled && order.reason == "Sold out" && order.items.count == 1)
      #expect(try await scene.bill(before.id).refunds.map(\.amount.minorUnits) == [135_00])
      #expect(try await DirectoryHarness.refusal { try await scene.change(taken.id, 0, remove) } == .invalidTransition)
    }
  }

  @Test("an order that was placed directly has its own charges, which follow", arguments: Engine.allCases)
  func direct(engine: Engine) async throws {
    try await ChangeScene.run(engine) { scene in
      let item = PlacedOrder.Item(
        dishName: "Dal", quantity: 3, price: Money(minorUnits: 100_00), customization: "no peanuts")
      let id = try await scene.directory.orders.create(
        "t", NoticeScene.asha, OrderDraft(kind: .delivery, items: [item]), currency: .inr
      ).id
      _ = try await scene.directory.orders.tickLine("t", id, 0, TickRequest(Array(#"{"isDone":true}"#.utf8)))
      let reduced = try await scene.change(id, 0, #""quantity":2"#)
      #expect(reduced.total.minorUnits == 240_00 && reduced.items[0].isDone)
      let replaced = try await scene.change(id, 0, #""dishName":"Soup""#)
      #expect(replaced.total.minorUnits == 237_90 && !replaced.items[0].isDone)
      #expect(replaced.items[0].customization == "no peanuts" && replaced.changes.count == 2)
    }
  }

  @Test("what cannot be done changes nothing")
  func refusals() async throws {
    try await ChangeScene.run { scene in
      let id = "\(try await scene.dinner().id)-0"
      let cases: [(Int, String, RecordRejection.Code)] = [
        (3, remove, .orderNotFound), (-1, remove, .orderNotFound), (0, #""quantity":1"#, .invalidField),
        (0, #""quantity":2"#, .invalidField), (0, #""dishName":"Fish""#, .dishUnavailable),
        (0, #""dishName":"Pizza""#, .dishUnavailable), (0, #""size":"Huge""#, .dishUnavailable),
        (0, #""customization":"\u0001""#, .invalidField),
      ]
      for (line, fields, code) in cases {
        #expect(try await DirectoryHarness.refusal { try await scene.change(id, line, fields) } == code, "\(fields)")
      }
      for reason in [" ", String(repeating: "x", count: 201)] {
        let asked = try ChangeScene.request(remove, because: reason)
        let code = try await DirectoryHarness.refusal {
          _ = try await scene.directory.orders.changeLine("t", id, 0, asked)
        }
        #expect(code == .invalidField)
      }
      #expect(try await scene.directory.orders.get("t", id).version == 1)
      for turn in 0..<PlacedOrder.maxChanges { try await scene.change(id, 0, #""customization":"\#(turn)""#) }
      #expect(try await DirectoryHarness.refusal { try await scene.change(id, 0, remove) } == .limitExceeded)
    }
  }

  @Test("the audit finds a changed order that does not agree with its cart")
  func audit() async throws {
    try await ChangeScene.run { scene in
      let id = "\(try await scene.dinner().id)-0"
      try await scene.change(id, 1, remove)
      _ = try await scene.base.node.store.writeRecords { try $0.run("UPDATE orders SET total = 1, items = '[]'").count }
      #expect(
        try await scene.faults() == [
          "\(id) costs 0.01 INR, and by its cart 312.90 INR", "\(id) has other lines than its cart",
        ])
    }
  }

  @Test("erasing a customer reaches reasons, and lines that were removed", arguments: Engine.allCases)
  func erasure(engine: Engine) async throws {
    try await ChangeScene.run(engine) { scene in
      let (directory, phone) = (scene.directory, NoticeScene.ravi)
      let reason = "Ravi called from \(phone.text)"
      let shared = "\(try await scene.dinner().id)-0"
      let dishes = #""items":[{"dishName":"Dal"},{"dishName":"Soup","customization":"for Ravi"}]"#
      let own = try await scene.counter(#"{"orderType":"takeaway","phone":"\#(phone.text)",\#(dishes)}"#).order.id
      for id in [shared, own] {
        _ = try await directory.orders.changeLine("t", id, 1, try ChangeScene.request(remove, because: reason))
        _ = try await directory.orders.updateStatus("t", id, to: .cancelled, because: reason)
      }
      let walkIn = try await scene.counter(#"{"orderType":"takeaway","items":[{"dishName":"Dal"}]}"#).order.id
      _ = try await directory.orders.updateStatus("t", walkIn, to: .cancelled, because: "The same as \(phone.text)")
      try await directory.personalData.eraseCustomer("t", phone)
      let left = try await DirectoryHarness.everything(in: scene.base.node.store, engine)
        .filter { $0.row.contains("Ravi") || $0.row.contains(phone.text) }
      // Rooms forget when they are deleted.
      #expect(Set(left.map(\.table)).subtracting(["journal", "snapshots"]) == [])
      #expect(try await directory.orders.get("t", shared).changes.map(\.before.dishName) == ["Mutton"])
    }
  }

  @Test(
    "after any changes, payments and cancellations, the bill asks for what the kitchen has, and invoices agree",
    arguments: 0..<(12 * rounds))
  func anyEvening(seed: Int) async throws {
    var random = SplitMix64(seed: UInt64(seed))
    let names = ChangeScene.prices.keys.sorted()
    let dishes = (0..<3).map { person in (0..<random.below(4) + (person == 0 ? 1 : 0)).map { _ in random.pick(names) } }
    let (kind, paysForOne) = (seed % 3, random.once(in: 3))
    try await ChangeScene.run(seed == 0 ? .postgres : .sqlite) { scene in
      let directory = scene.directory
      _ = try await directory.menus.putCharges("t", .init(discount: .init(amount: random.pick([0, 70]))))
      await scene.base.node.menuCache.look()
      let dinner = try await scene.dinner(dishes, seed.isMultiple(of: 2) ? .individual : .group) { people in
        [.updateSplit([.itemized, .equal, .shares([people[0]: 1, people[1]: 2])][kind])]
          + (paysForOne ? [.payFor(people[1], isPaying: true)] : [])
      }
      for _ in 0..<25 {
        let order = random.pick(try await directory.carts.orders("t", placedBy: dinner.id))
        let (person, line) = (random.pick(dinner.people), random.below(order.items.count + 1))
        let fields = random.pick([
          remove, #""quantity":1"#, #""dishName":"\#(random.pick(names))","chargesExtra":\#(random.once(in: 2))"#,
        ])
        let step = random.below(8)
        _ = try await DirectoryHarness.refusal {
          switch step {
          case 0: try await scene.pay(dinner.id, [person])
          case 1: _ = try await directory.bills.change("t", dinner.id) { $0.cover(person, at: $1) }
          case 2: _ = try await directory.orders.updateStatus("t", order.id, to: .cancelled)
          case 3, 4: _ = try await directory.orders.updateStatus("t", order.id, to: .pending, isUndo: true)
          default: try await scene.change(order.id, line, fields)
          }
        }
        let standing = try await directory.carts.orders("t", placedBy: dinner.id).filter { $0.status != .cancelled }
        let total = standing.reduce(0) { $0 + $1.total.minorUnits }
        #expect(try await scene.shares(dinner).reduce(0, +) == total)
        #expect(try await scene.faults() == [])
        let invoices = try await directory.invoices.list("t", ofOrder: order.id)
        let sums = invoices.map { abs($0.supply.total.minorUnits) * ($0.kind == .creditNote ? -1 : 1) }
        #expect(invoices.isEmpty || sums.reduce(0, +) == total)
      }
    }
  }
}
