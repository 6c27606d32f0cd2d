import Foundation

/// Compares what parties, desks, the receiver and the records say about a run of whole orders.
///
/// Records and events of rooms that are not the run's are ignored, so a restaurant may have other guests.
package struct OrderAudit: Sendable {
  package enum Kind: String, Sendable, CaseIterable {
    /// Final for its guests, and not placed.
    case lost
    case doubled
    /// Placed, and a desk has not heard of it.
    case neverShown
    /// Placed without being finalized, or with other dishes or another status than the server has confirmed.
    case wrong
    case unbalanced
    case missingEvent
    case missingWebhook
    case missingPush

    /// Whether waiting can still mend it.
    var mayBeLate: Bool { [.neverShown, .missingEvent, .missingWebhook, .missingPush].contains(self) }
  }

  package private(set) var violations: [(kind: Kind, text: String)] = []
  /// The ids of the orders of each room.
  private(set) var placed: [String: Set<String>] = [:]
  /// When the last desk got the order of each room; missing if one has not.
  private(set) var shownAt: [String: UInt64] = [:]

  private let history: OrderHistory
  /// The last event of each record, with its room.
  private var latest: [OrderHistory.Event: (version: Int, room: String)] = [:]

  package init(of history: OrderHistory) {
    self.history = history
    gatherEvents()
    checkPlacing()
    checkEvents()
    if let records = history.records {
      for order in records.orders { check(order) }
      checkBills(records)
    }
  }

  var notTested: [Kind] {
    Kind.allCases.filter { kind in
      switch kind {
      case .wrong: history.records == nil && !violations.contains { $0.kind == .wrong }
      case .unbalanced: history.records == nil || !history.carts.values.contains(where: \.isBilled)
      case .missingWebhook: history.webhooks == nil
      case .missingPush: !history.carts.values.contains { $0.isServed && !$0.subscribers.isEmpty }
      case .lost, .doubled, .neverShown, .missingEvent: false
      }
    }
  }

  private mutating func note(_ kind: Kind, _ text: String) { violations.append((kind, text)) }

  /// An event must have happened if anybody knows of it, or of a later one of the same record.
  private mutating func gatherEvents() {
    for (room, cart) in history.carts where cart.isFinal {
      expect(.init(.started, room), in: room)
      expect(.init(.finalized, room), in: room)
    }
    for arrivals in Array(history.desks.joined()) + [history.webhooks ?? [:]] {
      for (event, arrival) in arrivals { expect(event, in: arrival.room) }
    }
    guard let records = history.records else { return }
    for order in records.orders { expect(.init(.order, order.id, version: order.version), in: order.sessionId ?? "") }
    for bill in records.bills { expect(.init(.bill, bill.orderId, version: bill.version), in: bill.sessionId) }
    for (id, version) in records.sittings { expect(.init(.sitting, id, version: version), in: id) }
    for (id, room) in records.invoices { expect(.init(.invoice, id), in: room) }
  }

  private mutating func expect(_ event: OrderHistory.Event, in room: String) {
    guard history.carts[room] != nil else { return }
    let first = OrderHistory.Event(event.kind, event.subject)
    if event.version > latest[first]?.version ?? 0 { latest[first] = (event.version, room) }
    if event.kind == .order { placed[room, default: []].insert(event.subject) }
  }

  private mutating func checkPlacing() {
    let stored = history.records.map { Set($0.orders.compactMap(\.sessionId)) }
    for (room, cart) in history.carts {
      let orders = placed[room] ?? []
      if cart.isFinal, !(stored?.contains(room) ?? !orders.isEmpty) { note(.lost, "room \(room) has no order") }
      if orders.count > 1 { note(.doubled, "room \(room) has the orders \(orders.sorted().joined(separator: ", "))") }
      if cart.finalizedAt == nil, !orders.isEmpty { note(.wrong, "room \(room) has an order and was not finalized") }
      if cart.isServed {
        for guest in cart.subscribers where history.pushes[guest] == nil {
          note(.missingPush, "a guest of room \(room) got no push")
        }
      }
      guard !orders.isEmpty else { continue }
      let times = history.desks[cart.restaurant].map { desk in orders.compactMap { desk[.init(.order, $0)]?.time }.min()
      }
      if let desk = times.firstIndex(of: nil) {
        note(.neverShown, "desk \(desk + 1) did not get the order of room \(room)")
      } else {
        shownAt[room] = times.compactMap(\.self).max()
      }
    }
  }

  private mutating func checkEvents() {
    for (first, last) in latest {
      guard let cart = history.carts[last.room], !history.unsent.contains(first.kind) else { continue }
      for version in 1...last.version {
        let event = OrderHistory.Event(first.kind, first.subject, version: version)
        var name: String { "\(event.kind.rawValue) \(event.subject), version \(version)" }
        for (number, desk) in history.desks[cart.restaurant].enumerated() where desk[event] == nil && !event.isPlacing {
          note(.missingEvent, "desk \(number + 1) did not get \(name)")
        }
        // These are the events of a webhook that names none.
        if event.kind == .order || event.kind == .finalized, let webhooks = history.webhooks, webhooks[event] == nil {
          note(.missingWebhook, "the receiver did not get \(name)")
        }
      }
    }
  }

  private mutating func check(_ order: OrderHistory.Order) {
    guard let room = order.sessionId, let cart = history.carts[room], placed[room]?.count == 1 else { return }
    let dishes = order.items.reduce(0) { $0 + $1.quantity }
    if dishes != cart.dishes { note(.wrong, "order \(order.id) has \(dishes) dishes, and its cart \(cart.dishes)") }
    if cart.isServed, order.status != "delivered" {
      note(.wrong, "order \(order.id) was served and is \(order.status)")
    }
  }

  private mutating func checkBills(_ records: OrderHistory.Records) {
    let bills = Dictionary(records.bills.map { ($0.orderId, $0) }) { first, _ in first }
    let billed = records.orders.filter { history.carts[$0.sessionId ?? ""]?.isBilled == true }
    for (id, orders) in Dictionary(grouping: billed, by: { $0.bill ?? "" }) {
      let total = orders.reduce(0) { $0 + $1.total }
      guard let bill = bills[id] else {
        if total > 0 { note(.unbalanced, "bill \(id) does not exist") }
        continue
      }
      let isPaid = orders.allSatisfy { history.carts[$0.sessionId ?? ""]?.isPaid == true }
      if let flaw = Self.flaw(of: bill, ordered: total, isPaid: isPaid) { note(.unbalanced, "bill \(id) \(flaw)") }
    }
  }

  private static func flaw(of bill: OrderHistory.Bill, ordered: Decimal, isPaid: Bool) -> String? {
    let ledger = bill.entries.reduce(0) { $0 + $1.amount }
    let shares = bill.shares.reduce(0) { $0 + $1.share }
    let paid = bill.payments.filter { $0.status == "paid" }.reduce(0) { $0 + $1.amount }
    if ledger != 0 { return "has a ledger that adds up to \(ledger)" }
    if bill.total != ordered || shares != ordered {
      return "has a total of \(bill.total) and shares of \(shares) for orders of \(ordered)"
    }
    if paid > ordered || isPaid && paid < ordered { return "has payments of \(paid) for orders of \(ordered)" }
    if isPaid, bill.status != "settled" { return "was paid and is \(bill.status)" }
    return nil
  }
}
