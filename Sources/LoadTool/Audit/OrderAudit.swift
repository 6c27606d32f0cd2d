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
    case wrongInvoice
    case openSitting
    case wrongSales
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
      checkSales(records)
      if !history.unsent.contains(.invoice) { checkInvoicesAndSittings(records) }
    }
  }

  var notTested: [Kind] {
    Kind.allCases.filter { kind in
      switch kind {
      case _ where isUndecided(kind): true
      case .wrong: history.records == nil && !violations.contains { $0.kind == .wrong }
      case .unbalanced: history.records == nil || !history.carts.values.contains(where: \.isBilled)
      case .wrongInvoice: history.records?.invoices.isEmpty ?? true || history.unsent.contains(.invoice)
      case .openSitting: history.records?.sittings.isEmpty ?? true || history.unsent.contains(.invoice)
      case .wrongSales: history.records?.sales.isEmpty ?? true
      case .missingWebhook: history.webhooks == nil
      case .missingPush: !history.carts.values.contains { $0.isServed && !$0.subscribers.isEmpty }
      case .lost, .doubled: history.areRecordsUnreadable && !violations.contains { $0.kind == kind }
      case .neverShown, .missingEvent: false
      }
    }
  }

  private func isUndecided(_ kind: Kind) -> Bool {
    history.isPartial && (kind.mayBeLate || kind == .lost && history.records == nil)
  }

  private mutating func note(_ kind: Kind, _ text: String) { if !isUndecided(kind) { violations.append((kind, text)) } }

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
    for (id, sitting) in records.sittings { expect(.init(.sitting, id, version: sitting.version), in: id) }
    for (room, invoices) in records.invoices {
      for invoice in invoices { expect(.init(.invoice, invoice.id), in: room) }
    }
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

  private func cart(of order: OrderHistory.Order) -> OrderHistory.Cart? { history.carts[order.sessionId ?? ""] }

  /// A table that is served and has paid is free. It gets its invoice then, and any other order when it is served or paid.
  private mutating func checkInvoicesAndSittings(_ records: OrderHistory.Records) {
    var numbers: [Int?: Set<String>] = [:]
    for (id, orders) in Dictionary(grouping: records.orders, by: { $0.bill ?? $0.id }) {
      if let sitting = orders[0].sittingId, records.sittings[sitting]?.status != "ended" {
        if orders.map(cart).allSatisfy({ $0?.isPaid == true && $0?.isServed == true }) {
          note(
            .openSitting, "sitting \(id) was served and paid, and is \(records.sittings[sitting]?.status ?? "missing")")
        }
        continue
      }
      guard let invoices = orders.compactMap({ records.invoices[$0.sessionId ?? ""] }).first else { continue }
      let ordered = orders.reduce(0) { $0 + $1.total }
      let invoiced = invoices.reduce(Decimal(0)) { $0 + ($1.kind == "credit_note" ? -$1.total : $1.total) }
      if invoiced != ordered { note(.wrongInvoice, "sale \(id) has invoices of \(invoiced) for orders of \(ordered)") }
      for invoice in invoices
      where !numbers[cart(of: orders[0])?.restaurant, default: []].insert(invoice.number).inserted {
        note(.wrongInvoice, "two invoices have the number \(invoice.number)")
      }
    }
  }

  private mutating func checkSales(_ records: OrderHistory.Records) {
    let sold = Dictionary(grouping: records.orders.filter { $0.status != "cancelled" }) { cart(of: $0)?.restaurant }
    for (restaurant, report) in records.sales {
      let orders = sold[restaurant] ?? []
      let total = orders.reduce(0) { $0 + $1.total }
      guard report != OrderHistory.Sales(orders: orders.count, total: total) else { continue }
      note(
        .wrongSales,
        "restaurant \(restaurant + 1) reports \(report.orders) orders of \(report.total), and has \(orders.count) of \(total)"
      )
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
