import Foundation
import Testing

@testable import Load

@Suite("The verdict on whole orders")
struct OrderVerdictTests {
  typealias Event = OrderHistory.Event

  static let events: [Event] =
    [Event(.started, "room"), Event(.finalized, "room"), Event(.invoice, "invoice")]
    + (1...5).map { Event(.order, "order", version: $0) }
    + (1...2).flatMap { [Event(.bill, "room", version: $0), Event(.sitting, "room", version: $0)] }

  /// A round at a table that was paid and served. Its two desks got everything 30 and 40 ms after it was final.
  static func history() throws -> OrderHistory {
    func arrivals(_ events: [Event], atMillis millis: UInt64) -> OrderHistory.Arrivals {
      Dictionary(uniqueKeysWithValues: events.map { ($0, .init(room: "room", time: millis * 1_000_000)) })
    }
    let order = """
      {"id":"order","sessionId":"room","sittingId":"room","status":"delivered","total":30.3,"items":[{"quantity":2}],
       "createdAt":0,"version":5}
      """
    let bill = """
      {"orderId":"room","sessionId":"room","status":"settled","total":30.3,"shares":[{"share":10.1},{"share":20.2}],
       "payments":[{"amount":30.3,"status":"paid"},{"amount":5,"status":"ended"}],
       "entries":[{"amount":10.1},{"amount":20.2},{"amount":-30.3}],"version":2}
      """
    var cart = OrderHistory.Cart(restaurant: 0, isBilled: true)
    (cart.dishes, cart.finalizedAt, cart.subscribers) = (2, 1_000_000_000, ["guest"])
    (cart.isFinal, cart.isServed, cart.isPaid) = (true, true, true)
    var records = OrderHistory.Records()
    records.orders = [try JSONDecoder().decode(OrderHistory.Order.self, from: Data(order.utf8))]
    records.bills = [try JSONDecoder().decode(OrderHistory.Bill.self, from: Data(bill.utf8))]
    records.sittings = ["room": .init(status: "ended", version: 2)]
    records.invoices = ["room": [.init(id: "invoice", kind: "invoice", number: "1", total: records.orders[0].total)]]
    var history = OrderHistory(restaurants: 1, desksEach: 2)
    (history.carts, history.records, history.pushes) = (["room": cart], records, ["guest": 1])
    history.desks = [[arrivals(events, atMillis: 1030), arrivals(events, atMillis: 1040)]]
    history.webhooks = arrivals(events.filter { $0.kind == .order || $0.kind == .finalized }, atMillis: 1100)
    return history
  }

  private func violations(after change: (inout OrderHistory) throws -> Void) throws -> [String: Int] {
    var history = try Self.history()
    try change(&history)
    let verdict = OrderVerdict(on: history, from: 0)
    #expect(verdict.objections.isEmpty == verdict.violations.isEmpty)
    return verdict.violations
  }

  @Test("a complete order passes, and counts as shown when its last desk has it")
  func passes() throws {
    var history = try Self.history()
    history.desks[0][0][Event(.order, "of other guests", version: 3)] = .init(room: "theirs", time: 0)
    let verdict = OrderVerdict(on: history, from: 0)
    #expect(verdict.objections.isEmpty)
    #expect(verdict.final == 1 && verdict.placed == 1 && verdict.shown == 1 && verdict.served == 1)
    #expect(verdict.finalToDeskMillis.max == 40 && verdict.finalToWebhookMillis.max == 100)
    #expect(verdict.timeline.map(\.shown) == [0, 1])
  }

  @Test("any one event that is dropped is found", arguments: events)
  func dropped(event: Event) throws {
    let kind = event == Event(.order, "order") ? "neverShown" : "missingEvent"
    #expect(try violations { $0.desks[0][1][event] = nil } == [kind: 1])
    let isWebhook = try Self.history().webhooks?[event] != nil
    #expect(try violations { $0.webhooks?[event] = nil } == (isWebhook ? ["missingWebhook": 1] : [:]))
    let everywhere = try violations {
      ($0.desks[0][0][event], $0.desks[0][1][event]) = (nil, nil)
      $0.webhooks?[event] = nil
    }
    #expect(everywhere[kind] != nil)
    let withoutInvoices = try violations { ($0.unsent, $0.desks[0][1][event]) = ([.invoice], nil) }
    #expect(withoutInvoices == (event.kind == .invoice ? [:] : [kind: 1]))
  }

  @Test("an order that is lost or placed twice is found, whether only the records or only a desk know of it")
  func lostOrDoubled() throws {
    #expect(try violations { $0.records?.orders = [] } == ["lost": 1])
    var second = try #require(try Self.history().records?.orders.first)
    second.id = "second"
    #expect(try violations { $0.records?.orders.append(second) }["doubled"] == 1)
    #expect(try violations { $0.desks[0][0][Event(.order, "second")] = .init(room: "room", time: 0) }["doubled"] == 1)
  }

  @Test("wrong orders, unbalanced bills, missing pushes and unfinished parties are found")
  func flaws() throws {
    let flaws: [(kind: String, change: (inout OrderHistory) -> Void)] = [
      ("wrong", { $0.carts["room"]?.dishes = 3 }), ("wrong", { $0.carts["room"]?.finalizedAt = nil }),
      ("wrong", { $0.records?.orders[0].status = "ready" }), ("unbalanced", { $0.records?.bills = [] }),
      ("unbalanced", { $0.records?.bills[0].entries.removeLast() }),
      ("unbalanced", { $0.records?.bills[0].shares.removeLast() }),
      ("unbalanced", { $0.records?.bills[0].total = 30 }), ("unbalanced", { $0.records?.bills[0].status = "open" }),
      ("unbalanced", { $0.records?.bills[0].payments[0].status = "ended" }),
      ("unbalanced", { $0.records?.bills[0].payments[1].status = "paid" }), ("missingPush", { $0.pushes = [:] }),
      ("wrongInvoice", { $0.records?.invoices["room"]?[0].total = 30 }),
      ("wrongInvoice", { $0.records?.invoices["room"]?[0].kind = "credit_note" }),
      ("wrongInvoice", { $0.records?.invoices["room"]?.append(.init(id: "invoice", kind: "", number: "1", total: 0)) }),
      ("openSitting", { $0.records?.sittings = [:] }),
      ("unfinished", { $0.unfinished.note("refused") }),
    ]
    for (number, flaw) in flaws.enumerated() {
      #expect(try violations(after: flaw.change) == [flaw.kind: 1], "\(number)")
    }
  }

  @Test("an interrupted run does not count what it has not waited for, but what was doubled")
  func partial() throws {
    func interrupt(_ history: inout OrderHistory) {
      (history.isPartial, history.records, history.webhooks) = (true, nil, [:])
    }
    let missing = try violations {
      interrupt(&$0)
      $0.desks = [[[:], [:]]]
    }
    let doubled = try violations {
      interrupt(&$0)
      $0.desks[0][0][Event(.order, "second")] = .init(room: "room", time: 0)
    }
    #expect(missing == [:] && doubled == ["doubled": 1])
  }

  @Test("records that cannot be read do not show that no order was lost")
  func unreadable() {
    var history = OrderHistory(restaurants: 1, desksEach: 1)
    history.areRecordsUnreadable = true
    #expect(Set(OrderVerdict(on: history, from: 0).notTested).isSuperset(of: ["lost", "doubled"]))
  }

  @Test("a run in which nothing is placed fails")
  func nothing() {
    let verdict = OrderVerdict(on: OrderHistory(restaurants: 1, desksEach: 1), from: 0)
    #expect(verdict.objections == ["no order was placed"])
  }
}
