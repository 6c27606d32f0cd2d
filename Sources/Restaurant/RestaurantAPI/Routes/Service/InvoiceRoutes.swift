import BackOffice
import Billing
import Gateway
import Hummingbird
import JSONText
import MenuImport
import NIOCore
import Ordering
import Orders
import RecordCore
import RecordTypes
import RoomCore
import Tenants

/// Invoices and credit notes, for guests and for staff, and the figures that they add up to.
struct InvoiceRoutes: Sendable {
  let services: RecordServices
  let rooms: RoomAccess
  let queue = WorkQueue(.files)

  private var directory: Directory { services.directory }

  /// - Parameter tenant: the routes below a tenant's path.
  func add(to router: Router<GatewayContext>, tenant: RouteGroup) {
    rooms.answer(.get, "invoices", in: router) { caller, _ in
      guard let owner = caller.order?.tenant ?? caller.tenant else { return Self.all([]) }
      return Self.all(
        try await directory.invoices.list(owner, in: caller.room, caller.order, for: caller.participant()))
    }
    ofOrders(tenant)
    ofPeriods(tenant)
  }

  private func ofOrders(_ router: RouteGroup) {
    router.answer(.post, "orders/{order}/invoices", staff: .till) { call in
      Self.all(try await directory.invoices.issue(call.tenant, for: call.parameter("order"), by: call.member))
    }
    router.answer(.get, "orders/{order}/invoices", staff: .till) { call in
      Self.all(try await directory.invoices.list(call.tenant, ofOrder: call.parameter("order")))
    }
    router.answer(.get, "orders/{order}/pro-forma", staff: .till) { call in
      let draft = try await directory.invoices.proForma(call.tenant, for: call.parameter("order"))
      return .object { $0.contents(of: draft) }
    }
    router.answer(.put, "orders/{order}/buyer", staff: .till) { call in
      let buyer = try BuyerRequest(try await call.body()).buyer
      try await directory.invoices.setBuyer(call.tenant, for: call.parameter("order"), buyer, by: call.member)
      return Response(status: .noContent)
    }
    router.answer(.delete, "orders/{order}/buyer", staff: .till) { call in
      try await directory.invoices.setBuyer(call.tenant, for: call.parameter("order"), nil, by: call.member)
      return Response(status: .noContent)
    }
    router.answer(.get, "invoices/{invoice}", staff: .till) { call in
      let invoice = try await directory.invoices.get(call.tenant, call.parameter("invoice"))
      return .object { $0.invoice(invoice) }
    }
  }

  private func ofPeriods(_ router: RouteGroup) {
    router.answer(.get, "invoices", staff: .manager) { call in
      let page = try await directory.invoices.list(
        call.tenant, try await selection(of: call), size: try call.pageSize(), after: try call.pageToken())
      return .list("invoices", page) { $0.invoice($1) }
    }
    router.answer(.get, "invoices/export", staff: .manager) { call in
      let selection = try await selection(of: call)
      let place = try queue.place(for: call.tenant)
      call.allowLongResponse()
      let table = try await InvoiceTable(
        of: call.tenant, selection, hasDetails: call.query("details") == "true", in: directory)
      let body = ResponseBody { writer in
        // The download counts for the tenant until it ends.
        defer { withExtendedLifetime(place) {} }
        try await table.write { try await writer.write(ByteBuffer(bytes: $0)) }
        try await writer.finish(nil)
      }
      return .download(body, .csv, name: "\(call.tenant)-invoices")
    }
    router.answer(.get, "figures", staff: .manager) { call in
      let currency = try await directory.tenants.currency(of: call.tenant) ?? services.tenant.currency
      let period = try await period(of: call)
      let isByHour = call.query("day") != nil && call.query("step") == nil
      let sales = try await directory.reports.sales(
        of: call.tenant, from: period.lowerBound, to: period.upperBound,
        stepMillis: isByHour ? 3_600_000 : try call.number("step"), in: currency)
      return .object { $0.sales(sales) }
    }
  }

  private static func all(_ invoices: [Invoice]) -> Response {
    .list("invoices", Page(entries: invoices)) { $0.invoice($1) }
  }

  /// Not inlined, because the optimizer of Swift 6.3.1 crashes on the result.
  @inline(never)
  private func selection(of call: RecordCall) async throws -> InvoiceSelection {
    InvoiceSelection(try await period(of: call), by: try InvoiceSelection.Time(call.query("by") ?? "issued", of: "by"))
  }

  /// `from` and `to`, or a business `day`.
  private func period(of call: RecordCall) async throws -> Range<Timestamp> {
    if let day = call.query("day"), call.query("from") == nil, call.query("to") == nil {
      return try await directory.invoices.calendar(of: call.tenant).period(ofBusinessDay: day)
    }
    let (start, end) = (try call.number("from"), try call.number("to"))
    guard start < end else { throw RecordRejection(.invalidField, "the time must end after it begins") }
    return Timestamp(millis: start)..<Timestamp(millis: end)
  }
}
