import JSONText
import Logging
import Ordering
import Outgoing
import RecordsTesting
import RoomCore
import Rooms
import Store
import StoreTesting
import Synchronization
import Testing

@testable import BackOffice
@testable import Billing
@testable import Customers
@testable import Orders
@testable import RecordCore
@testable import RecordTypes
@testable import Tenants

@Suite("Bills in the records", .timeLimit(.minutes(10)))
struct BillRecordTests {
  private let phones: [PhoneNumber]

  init() throws {
    phones = try ["9876543210", "9876543211"].map { try PhoneNumber($0) }
  }

  /// A tenant with two customers, and a clock that tests can advance.
  private final class Scene: Sendable {
    let node: TestNode
    let seconds = Mutex<Int64>(0)
    var directory: Directory { node.directory }

    init(_ engine: Engine, _ settings: String) async throws {
      let clock = Mutex<Int64>(TimeOfDay().now().millis)
      let ahead = Mutex<@Sendable () -> Int64>({ 0 })
      node = try await TestNode(
        try await RecordPlace(engine, records: DirectorySchema.migrations),
        now: {
          Timestamp(
            millis: clock.withLock { millis in
              millis += 1
              return millis
            } + ahead.withLock { $0 }() * 1000)
        })
      ahead.withLock { $0 = { [unowned self] in seconds.withLock { $0 } } }
      let payments = Payments(node.directory, box: { nil }, send: { _ in .failure(.cancelled) })
      _ = try await payments.change("t", try PaymentSettingsRequest(Array(settings.utf8)))
    }
  }

  /// An order of two people, who owe 100 and 250.
  private func order(
    _ scene: Scene, kitchenOrders: KitchenOrders = .group
  ) async throws -> (id: String, people: [ParticipantID]) {
    for (phone, name) in zip(phones, ["Asha", "Ravi"]) {
      _ = try await scene.directory.customers.upsert("t", phone, CustomerChange(name: name))
    }
    let circle = try await scene.directory.circles.create("t", name: "Home", kind: .family, owner: phones[0])
    _ = try await scene.directory.circles.invite("t", circle.id, phones[1], name: nil, by: phones[0])
    var people: [ParticipantID] = []
    var id = ""
    for (phone, price) in zip(phones, [100, 250]) {
      let seat = try await scene.node.orders.start("t", circle: circle.id, by: phone)
      people.append(seat.participant.id)
      id = seat.order.id
      let dish = OrderCommand.NewItem(
        dishName: "Dal", dishType: .veg, quantity: 1, price: DecimalNumber(significand: Int64(price)))
      _ = try await scene.node.orders.perform("t", id, .addItem(dish), by: phone, operation: "dish")
    }
    _ = try await scene.node.orders.perform("t", id, .updateSplit(.itemized), by: phones[0], operation: "split")
    _ = try await scene.node.orders.perform("t", id, .finalize(kitchenOrders), by: phones[0], operation: "end")
    return (id, people)
  }

  private func owed(_ bill: OrderBill, _ people: [ParticipantID]) -> [Int64] {
    people.map { bill.owed(by: $0).minorUnits / 100 }
  }

  @Test("a kitchen that waits gets the order when everybody has paid", arguments: Engine.allCases)
  func kitchen(engine: Engine) async throws {
    let scene = try await Scene(engine, #"{"ways": ["till"], "kitchenBegins": "paid"}"#)
    let (id, people) = try await order(scene)
    let directory = scene.directory
    #expect(owed(try await directory.bills.get("t", id).bill, people) == [100, 250])
    #expect(try await directory.carts.orders("t", placedBy: id).isEmpty)
    for (number, person) in people.enumerated() {
      _ = try await directory.bills.change("t", id) { bill, now in
        try bill.take(TillPayment(from: person, in: .cash), id: "payment-\(number)", at: now)
      }
    }
    let shown = try await directory.bills.get("t", id)
    #expect(shown.bill.status == .settled && shown.bill.placedAt != nil)
    let placed = try await directory.carts.orders("t", placedBy: id)
    #expect(placed.map(\.total.minorUnits) == [35_000] && placed[0].createdAt == shown.bill.placedAt)
    #expect(try await directory.bills.list("t", in: .settled).entries.map(\.bill) == [shown.bill])
    #expect(try await directory.bills.list("t", in: .open).entries.isEmpty)
    await scene.node.stop()
  }

  @Test("what is not paid in time cancels the order, and the payments go back", arguments: Engine.allCases)
  func late(engine: Engine) async throws {
    let scene = try await Scene(
      engine, #"{"ways": ["till"], "kitchenBegins": "paid", "unpaid": "cancel", "minutes": 20}"#)
    let (id, people) = try await order(scene)
    _ = try await scene.directory.bills.change("t", id) { bill, now in
      try bill.take(TillPayment(from: people[1], in: .card), id: "payment", at: now)
    }
    let worker = PaymentWorker(
      Payments(scene.directory, box: { nil }, send: { _ in .failure(.cancelled) }),
      logger: Logger(label: "test") { _ in SwiftLogNoOpLogHandler() })
    scene.seconds.withLock { $0 = 19 * 60 }
    #expect(try await scene.directory.bills.listOverdue(of: "t").isEmpty)
    scene.seconds.withLock { $0 = 20 * 60 + 30 }
    try await worker.expireBills(of: "t")
    #expect(try await scene.directory.bills.listOverdue(of: "t").isEmpty)
    let bill = try await scene.directory.bills.get("t", id).bill
    #expect(bill.status == .cancelled && bill.refunds.map(\.amount.minorUnits) == [25_000])
    #expect(try await scene.directory.bills.get("t", id).order.reason == "Not paid in time")
    #expect(try await scene.directory.bills.list("t", in: nil).entries.map(\.bill.id) == [id])
    let refund = try #require(bill.refunds.first?.id)
    #expect(try await scene.directory.bills.id("t", ofRefund: refund) == id)
    _ = try await scene.directory.bills.change("t", id) { bill, now in try bill.refundedByHand(refund, at: now) }
    #expect(try await scene.directory.bills.list("t", in: nil).entries.isEmpty)
    #expect(try await scene.directory.carts.orders("t", placedBy: id).isEmpty)
    await scene.node.stop()
  }

  @Test("a cancelled order of one person gives that person's money back, until staff take it back")
  func oneOrder() async throws {
    let scene = try await Scene(.sqlite, #"{"ways": ["till"]}"#)
    let (id, people) = try await order(scene, kitchenOrders: .individual)
    _ = try await scene.directory.bills.change("t", id) { bill, now in
      try bill.take(TillPayment(from: people[1], in: .cash), id: "payment", at: now)
    }
    let ravis = "\(id)-1"
    _ = try await scene.directory.orders.updateStatus("t", ravis, to: .cancelled)
    var bill = try await scene.directory.bills.get("t", id).bill
    #expect(owed(bill, people) == [100, 0] && bill.refunds.map(\.participant) == [people[1]])
    _ = try await scene.directory.orders.updateStatus("t", ravis, to: .pending, isUndo: true)
    bill = try await scene.directory.bills.get("t", id).bill
    #expect(owed(bill, people) == [100, 0] && bill.refunds.isEmpty && bill.share(of: people[1]).minorUnits == 25_000)
    let cancelled = try await scene.directory.bills.cancel("t", id).bill
    #expect(cancelled.status == .cancelled && cancelled.refunds.count == 1)
    #expect(try await scene.directory.carts.orders("t", placedBy: id).allSatisfy { $0.status == .cancelled })
    _ = try await scene.directory.orders.updateStatus("t", ravis, to: .pending, isUndo: true)
    bill = try await scene.directory.bills.get("t", id).bill
    #expect(bill.status == .settled && bill.share(of: people[1]).minorUnits == 25_000 && bill.refunds.isEmpty)
    await scene.node.stop()
  }

  @Test("settings that cannot work are refused with the reason")
  func settings() async throws {
    let scene = try await Scene(.sqlite, "{}")
    let payments = Payments(scene.directory, box: { nil }, send: { _ in .failure(.cancelled) })
    for (text, field) in [
      (#"{"unpaid": "cancel"}"#, "unpaid"), (#"{"minutes": 0}"#, "minutes"), (#"{"ways": ["upi"]}"#, "upi.address"),
      (#"{"ways": ["upi"], "upi": {"address": "nobody", "name": "A"}}"#, "upi.address"),
      (#"{"ways": ["stripe"]}"#, "stripe"),
      (#"{"stripe": {"secretKey": "sk_test_1", "webhookSecret": "whsec_1"}}"#, "stripe"),
    ] {
      do {
        _ = try await payments.change("t", try PaymentSettingsRequest(Array(text.utf8)))
        Issue.record("\(text) was accepted")
      } catch let rejection as RecordRejection {
        #expect(rejection.code == .invalidField && rejection.message.hasPrefix(field), "\(rejection.message)")
      }
    }
    #expect(try await scene.directory.tenants.paymentSettings(of: "t").version == 1)
    await scene.node.stop()
  }

  @Test("a way in which not every share can be paid is refused, also when the menu gets another currency")
  func currencies() async throws {
    let scene = try await Scene(.sqlite, "{}")
    let directory = scene.directory
    let dinars = (2...3).map { Currency(code: "KWD", minorDigits: $0) }
    let box = KeyBox(secrets: [String(repeating: "x", count: 32)])
    let inDinars = Payments(
      directory, box: { box }, currency: dinars[1], send: ProviderMock(.answer("{}"), .answer("{}")).send)
    let settings = #"{"ways": ["stripe"], "stripe": {"secretKey": "sk_1", "webhookSecret": "whsec_1"}}"#
    let request = try PaymentSettingsRequest(Array(settings.utf8))
    let refusal = RecordRejection(
      .invalidField, "guests could not pay every share by stripe, because Stripe cannot charge exactly 0.001 KWD")
    await #expect(throws: refusal) { try await inDinars.change("t", request) }

    let payments = Payments(directory, box: { box }, send: ProviderMock(.answer("{}"), .answer("{}")).send)
    _ = try await payments.change("t", request)
    await #expect(throws: refusal) { try await directory.menus.put("t", [], currency: dinars[1]) }
    _ = try await directory.menus.put("t", [], currency: dinars[0])
    await #expect(throws: RecordRejection(.invalidField, "UPI payments are in rupees, not 0.01 KWD")) {
      let upi = #"{"ways": ["upi"], "upi": {"address": "a@b", "name": "A"}}"#
      return try await payments.change("t", try PaymentSettingsRequest(Array(upi.utf8)))
    }
    await scene.node.stop()
  }

  @Test("keys can only be decrypted with the same secret, for the same tenant")
  func box() throws {
    let (old, new) = (String(repeating: "a", count: 32), String(repeating: "b", count: 32))
    #expect(KeyBox(secrets: []) == nil && KeyBox(secrets: ["short"]) == nil)
    let sealed = try #require(KeyBox(secrets: [old])).seal("sk_live_1", of: "t/stripe")
    #expect(!sealed.contains("sk_live"))
    let both = try #require(KeyBox(secrets: [new, old]))
    #expect(both.open(sealed, of: "t/stripe") == "sk_live_1" && both.open(sealed, of: "u/stripe") == nil)
    #expect(try #require(KeyBox(secrets: [new])).open(sealed, of: "t/stripe") == nil)
  }
}
