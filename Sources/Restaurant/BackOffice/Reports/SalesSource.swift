import Billing
import Ordering
import Orders
import RecordCore
import RecordTypes
import RoomCore
import Store

/// Reads sales facts from a tenant's orders, invoices and bills.
struct SalesSource: Sendable {
  /// By the UTC day on which the order or bill was created. A bill's payments may be later.
  private typealias Days = [Int64: SalesFacts]

  let store: any RecordStore
  let tenant: TenantID
  let currency: Currency

  /// - Parameters:
  ///   - created: which orders and bills to read.
  ///   - since: earlier orders and invoices are skipped, and so are bills that have not changed since.
  ///   - take: gets each day's facts, in any number of parts.
  func read(_ created: Range<Timestamp>, since: Timestamp, _ take: (_ day: Int64, SalesFacts) -> Void) async throws {
    /// Each page is a transaction of its own, so that others need not wait.
    func pages(_ read: @escaping @Sendable (any RecordTransaction, PageToken, inout Days) throws -> PageToken?)
      async throws
    {
      var token: PageToken? = PageToken(time: created.upperBound.millis, id: "")
      while let current = token {
        let page = try await store.readRecords { records in
          var days = Days()
          return (next: try read(records, current, &days), days: days)
        }
        for (day, facts) in page.days { take(day, facts) }
        token = page.next
      }
    }
    guard !created.isEmpty else { return }
    for status in OrderBill.Status.allCases {
      try await pages { try addBills(in: status, from: created.lowerBound, changedSince: since, $0, $1, &$2) }
    }
    let start = max(created.lowerBound, since)
    guard start < created.upperBound else { return }
    for status in PlacedOrder.Status.allCases {
      try await pages { try addOrders(in: status, from: start, $0, $1, &$2) }
    }
    try await pages { try addInvoices(from: start, $0, $1, &$2) }
  }

  private func addOrders(
    in status: PlacedOrder.Status, from start: Timestamp, _ records: any RecordTransaction, _ token: PageToken,
    _ days: inout Days
  ) throws -> PageToken? {
    let page = try records.sales(of: tenant, in: status, from: start, before: token)
    for sale in page.entries where sale.currency == currency {
      days[sale.at.utcDay, default: SalesFacts()].add(sale, isCancelled: status == .cancelled)
    }
    return page.next
  }

  private static let invoices = PageQuery<(at: Timestamp, kind: Invoice.Kind, total: Int64)>(
    "SELECT ordered_at, id, kind, total FROM invoices", where: "tenant = $1 AND currency = $2 AND ordered_at >= $3",
    by: "ordered_at", "id"
  ) { try ($0["ordered_at"], $0["kind"], $0["total"]) }

  private func addInvoices(
    from start: Timestamp, _ records: any RecordTransaction, _ token: PageToken, _ days: inout Days
  ) throws -> PageToken? {
    let page = try records.page(Self.invoices, tenant, currency, start, size: SoldOrder.pageSize, after: token)
    for (at, kind, total) in page.entries {
      days[at.utcDay, default: SalesFacts()].add(total, to: kind == .invoice ? .invoiced : .credited, at: at)
    }
    return page.next
  }

  private static let bills = PageQuery<ReportedBill>(
    """
    SELECT created_at, id, placed_at, (
      SELECT CAST(coalesce(sum(amount), 0) AS int8) FROM refunds WHERE bill = bills.id AND refunds.status = 'done'
    ) AS paid_back FROM bills
    """, where: "tenant = $1 AND currency = $2 AND status = $3 AND created_at >= $4 AND updated_at >= $5",
    by: "created_at", "id"
  ) {
    try ReportedBill(
      id: $0["id"], createdAt: $0["created_at"], isPlaced: $0["placed_at"] as Timestamp? != nil,
      paidBack: $0["paid_back"])
  }

  private static let balances = """
    SELECT bill, account, CAST(sum(amount) AS int8) AS balance
    FROM (\(RowList.select("$1", "id text"))) AS page CROSS JOIN ledger
    WHERE ledger.bill = page.id AND (account = 'sales' OR account LIKE 'person/%')
    GROUP BY bill, account HAVING sum(amount) <> 0
    """

  private func addBills(
    in status: OrderBill.Status, from start: Timestamp, changedSince: Timestamp, _ records: any RecordTransaction,
    _ token: PageToken, _ days: inout Days
  ) throws -> PageToken? {
    let page = try records.page(
      Self.bills, tenant, currency, status, start, changedSince, size: SoldOrder.pageSize, after: token)
    guard !page.entries.isEmpty else { return nil }
    let ids = page.entries.map(\.id)
    let entries = try records.entries(ofBills: ids, where: "account LIKE 'money/%' OR kind = 'correction'")
    var balances: [String: [Account: Money]] = [:]
    for row in try records.run(Self.balances, RowList(ids.map { [$0] }).text) {
      let (bill, name, balance): (String, String, Money) = try (row["bill"], row["account"], row["balance"])
      if let account = Account(name) { balances[bill, default: [:]][account] = balance }
    }
    for bill in page.entries {
      days[bill.createdAt.utcDay, default: SalesFacts()].add(
        bill, entries: entries[bill.id] ?? [], balances: balances[bill.id] ?? [:])
    }
    return page.next
  }
}

extension SalesFacts {
  fileprivate mutating func add(_ sale: SoldOrder, isCancelled: Bool) {
    add(1, to: isCancelled ? .cancelled : .orders, at: sale.at)
    guard !isCancelled else { return }
    for item in sale.items {
      let total = Money(minorUnits: item.price.minorUnits * Int64(item.quantity))
      dishes.add(Sales.Dish(name: item.dishName, quantity: item.quantity, total: total))
    }
    guard let cart = sale.cart else { return }
    if sale.bill == nil { add(.zero - cart.supply.total, as: .notBilled, at: sale.at) }
    let amounts: [(SalesMeasure, Money)] = [
      (.sales, cart.supply.taxableValue), (.tax, cart.supply.tax), (.delivery, cart.supply.delivery),
      (.tips, cart.supply.tip), (.refunded, cart.ordered - cart.supply.total),
      (.discounts, cart.supply.discount),
    ]
    for (measure, amount) in amounts { add(amount.minorUnits, to: measure, at: sale.at) }
    for tax in cart.supply.taxes where tax.amount != .zero {
      taxes[tax.rate, default: TaxSeries()].amounts.append(tax.amount.minorUnits, at: sale.at.millis)
    }
    for group in cart.supply.taxGroups {
      for rate in group.rates {
        taxes[rate, default: TaxSeries()].taxableValues.append(group.taxableValue.minorUnits, at: sale.at.millis)
      }
    }
  }
}

/// What the sums need of an order.
private struct SoldOrder: Sendable {
  let at: Timestamp
  let currency: Currency
  let items: [PlacedOrder.Item]
  /// Nil if the order is cancelled, or its cart is counted with another order.
  let cart: SoldCart?
  let bill: String?

  static let pageSize = 1000

  /// Most orders are a whole cart, of whose bill nothing was taken off. `other` and `reduction` are null for them.
  static let query = PageQuery(
    """
    SELECT created_at, id, currency, total, items, charges, included_taxes, (
      SELECT o.id FROM orders o WHERE o.collaborative_order = orders.collaborative_order AND o.id <> orders.id LIMIT 1
    ) AS other, (
      SELECT bill FROM ledger
      WHERE bill = coalesce(orders.sitting, orders.collaborative_order) AND account = 'sales' AND kind <> 'due' LIMIT 1
    ) AS reduction, (
      SELECT b.id FROM bills b WHERE b.id = coalesce(orders.sitting, orders.collaborative_order)
    ) AS bill FROM orders
    """, where: "tenant = $1 AND status = $2 AND created_at >= $3", by: "created_at", "id"
  ) { $0 }
}

extension RecordTransaction {
  /// Newest first.
  fileprivate func sales(
    of tenant: TenantID, in status: PlacedOrder.Status, from start: Timestamp, before token: PageToken
  ) throws -> Page<SoldOrder> {
    // By the id of each order whose invoice has been worked out.
    var known: [String: [SoldCart]] = [:]
    func cart(_ row: RecordRow, _ items: [PlacedOrder.Item]) throws -> SoldCart? {
      let (id, total): (String, Money) = try (row["id"], row["total"])
      let (other, reduction): (String?, String?) = try (row["other"], row["reduction"])
      if other == nil, reduction == nil {
        let charges: Charges? = try row["charges"]
        let supply = Supply(items, charges ?? Charges(), including: try row["included_taxes"], for: total)
        return SoldCart(order: id, ordered: total, supply: supply)
      }
      if known[id] == nil {
        let orders = try ordersInvoiced(with: requireOrder(tenant, id))
        let carts = try sold(orders)
        for order in orders { known[order.id] = carts }
      }
      return known[id]?.first { $0.order == id }
    }
    return try page(SoldOrder.query, tenant, status, start, size: SoldOrder.pageSize, after: token).map { row in
      let items: [PlacedOrder.Item] = try row["items"]
      return try SoldOrder(
        at: row["created_at"], currency: row["currency"], items: items,
        cart: status == .cancelled ? nil : cart(row, items), bill: row["bill"])
    }
  }
}
