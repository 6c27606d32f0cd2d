import Foundation

/// Reads what the records hold of the run, through the API as the restaurant would.
extension OrderLoad {
  /// Orders are listed back to this long before the run, because the servers' clocks may differ from the driver's.
  private static let clockToleranceSeconds = 2 * 3600.0

  func readRecords() async throws -> OrderHistory.Records {
    let reading = Reading()
    try await each(restaurants.count) { try await self.readOrders(of: $0, into: reading) }
    let orders = await reading.records.orders
    let subjects = Dictionary(grouping: orders) { $0.bill ?? $0.id }.values.compactMap(\.first)
    try await each(subjects.count) { try await self.readBill(of: subjects[$0], into: reading) }
    if scenario.createsRestaurants {
      try await each(restaurants.count) { try await self.readSales(of: $0, among: orders, into: reading) }
    }
    return await reading.records
  }

  /// Lists all orders of the restaurant: one that was placed twice may have no event.
  private func readOrders(of place: Int, into reading: Reading) async throws {
    struct Page: Decodable {
      let orders: [OrderHistory.Order]
      let nextPageToken: String?
    }
    guard let restaurant = restaurants[place] else { return }
    let now = DrillRunner.now
    let runSeconds = Double(now - min(board.window.start, now)) / 1e9
    let oldest = (Date().timeIntervalSince1970 - runSeconds - Self.clockToleranceSeconds) * 1000
    for status in ["pending", "confirmed", "preparing", "ready", "delivered", "cancelled"] {
      var next: String? = ""
      while let query = next {
        let path = "\(restaurant.path)/orders?status=\(status)&page_size=200\(query)"
        let page: Page = try await ask(request("GET", path)).decoded()
        let own = page.orders.filter { board.history.carts[$0.sessionId ?? ""] != nil }
        await reading.change { $0.orders += own }
        if own.count < page.orders.count { await reading.markShared(place) }
        let token = page.nextPageToken?.addingPercentEncoding(withAllowedCharacters: .alphanumerics)
        next = page.orders.contains { $0.createdAt >= oldest } ? token.map { "&page_token=\($0)" } : nil
      }
    }
  }

  /// The bill, the sitting and the invoices of an order.
  private func readBill(of order: OrderHistory.Order, into reading: Reading) async throws {
    struct Invoices: Decodable { let invoices: [OrderHistory.Invoice] }
    guard let room = order.sessionId, let cart = board.history.carts[room],
      let path = restaurants[cart.restaurant]?.path
    else { return }
    if cart.isBilled, let id = order.bill, let bill: OrderHistory.Bill = try await find("\(path)/bills/\(id)") {
      await reading.change { $0.bills.append(bill) }
    }
    if let id = order.sittingId, let sitting: OrderHistory.Sitting = try await find("\(path)/sittings/\(id)") {
      await reading.change { $0.sittings[id] = sitting }
    }
    guard cart.isServed || cart.isPaid, let found: Invoices = try await find("\(path)/orders/\(order.id)/invoices")
    else { return }
    await reading.change { $0.invoices[room] = found.invoices }
  }

  private func readSales(of place: Int, among orders: [OrderHistory.Order], into reading: Reading) async throws {
    struct Report: Decodable { let steps: [OrderHistory.Sales] }
    let times = orders.filter { board.history.carts[$0.sessionId ?? ""]?.restaurant == place }.map { Int($0.createdAt) }
    guard await !reading.shared.contains(place), let path = restaurants[place]?.path, let first = times.min(),
      let last = times.max(),
      let report: Report = try await find("\(path)/figures?from=\(first)&to=\(last + 1)&step=\(last - first + 60_000)")
    else { return }
    await reading.change { $0.sales[place] = report.steps.first ?? OrderHistory.Sales(orders: 0, total: 0) }
  }

  /// - Returns: nil if there is no such record, or if the server is of a release without such records.
  private func find<Value: Decodable & SendableMetatype>(_ path: String) async throws -> Value? {
    do {
      return try await ask(request("GET", path)).decoded() as Value
    } catch let failure as OrderFailure where failure.code?.hasSuffix("not_found") == true {
      return nil
    }
  }
}

private actor Reading {
  private(set) var records = OrderHistory.Records()
  /// Restaurants that also have the orders of others.
  private(set) var shared: Set<Int> = []

  func markShared(_ place: Int) { shared.insert(place) }
  func change(_ body: @Sendable (inout OrderHistory.Records) -> Void) { body(&records) }
}
