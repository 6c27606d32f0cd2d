import Billing
import Hummingbird
import JSONText
import Orders
import RecordCore
import RecordTypes
import RoomCore
import Tenants

/// Bills and the settings of payments, for a tenant's staff.
struct BillRoutes: Sendable {
  let payments: Payments
  let urls: RoomURLs

  private var directory: Directory { payments.directory }

  func add(to router: RouteGroup) {
    bills(router)
    settings(router.group("payment-settings"))
  }

  private func bills(_ router: RouteGroup) {
    router.answer(.get, "bills", staff: .till) { call in
      let word = call.query("status") ?? "open"
      let status = word == "attention" ? nil : try OrderBill.Status(word, of: "status")
      let page = try await directory.bills.list(
        call.tenant, in: status, size: try call.pageSize(), after: try call.pageToken())
      return .list("bills", page) { $0.bill($1, for: .staff) }
    }
    router.answer(.get, "bills/{order}", staff: .till) { call in
      let shown = try await directory.bills.get(call.tenant, call.parameter("order"))
      return response(shown)
    }
    router.answer(.post, "bills/{order}/payments", staff: .till) { call in
      let (order, asked) = (call.parameter("order"), try TakenMoney(try await call.body()))
      // Each bill has its own idempotency keys.
      let id = try call.repeatable("payment for \(order)") ?? directory.makeID()
      let shown = try await directory.bills.take(call.tenant, order, asked.payment, as: id, by: call.member)
      return response(shown)
    }
    router.answer(.post, "bills/{order}/cancel", staff: .till) { call in
      let body = try await call.body()
      let reason = body.isEmpty ? nil : try CancelRequest(body).reason
      let shown = try await directory.bills.cancel(
        call.tenant, call.parameter("order"), because: reason, by: call.member)
      return response(shown)
    }
    router.answer(.post, "bills/{order}/write-off", staff: .manager) { call in
      let body = try await call.body()
      let amount = body.isEmpty ? nil : try SeenAmount(body).amount
      let shown = try await directory.bills.writeOff(call.tenant, call.parameter("order"), amount, by: call.member)
      return response(shown)
    }
    router.answer(.post, "payments/{payment}/confirm", staff: .till) { call in
      let payment = call.parameter("payment")
      let order = try await directory.bills.id(call.tenant, ofPayment: payment)
      return try await change(call, order, .paymentTaken, "upi") { bill, now in try bill.confirm(payment, at: now) }
    }
    router.answer(.post, "payments/{payment}/reject", staff: .till) { call in
      let payment = call.parameter("payment")
      let order = try await directory.bills.id(call.tenant, ofPayment: payment)
      return try await change(call, order, .paymentRejected) { bill, now in try bill.reject(payment, at: now) }
    }
    router.answer(.post, "refunds/{refund}/done", staff: .till) { call in
      let (refund, body) = (call.parameter("refund"), try await call.body())
      let amount = body.isEmpty ? nil : try SeenAmount(body).amount
      let order = try await directory.bills.id(call.tenant, ofRefund: refund)
      return try await change(call, order, .refundPaid) { bill, now in
        try bill.refundedByHand(refund, amount, at: now)
      }
    }
    router.answer(.post, "refunds/{refund}/retry", staff: .till) { call in
      let refund = call.parameter("refund")
      let order = try await directory.bills.id(call.tenant, ofRefund: refund)
      return try await change(call, order, .refundRetried) { bill, now in try bill.retryRefund(refund, at: now) }
    }
    router.answer(.post, "bills/{order}/tasks/{task}", staff: .till) { call in
      let (task, asked) = (call.parameter("task"), try EndedTask(try await call.body()))
      return try await change(call, call.parameter("order"), .taskEnded, asked.outcome.rawValue) { bill, now in
        try bill.endTask(task, asked.outcome, asked.amount, at: now)
      }
    }
  }

  private func change(
    _ call: RecordCall, _ order: String, _ action: StaffAction.Kind, _ detail: String? = nil,
    _ change: @escaping @Sendable (inout OrderBill, Timestamp) throws -> Void
  ) async throws -> Response {
    let shown = try await directory.bills.change(
      call.tenant, order, by: call.member, as: StaffAction(action, order, detail), change)
    return response(shown)
  }

  private func response(_ shown: BillView) -> Response { .entity(shown.bill.version) { $0.bill(shown, for: .auditor) } }

  private func settings(_ router: RouteGroup) {
    router.answer(.get, "", staff: .manager) { call in
      let settings = try await payments.settings(of: call.tenant)
      return .entity(settings.settings.version) { write(settings, call, to: &$0) }
    }
    router.answer(.patch, "", staff: .manager) { call in
      let asked = try PaymentSettingsRequest(try await call.body())
      let settings = try await payments.change(call.tenant, asked, by: call.member, if: call.condition)
      return .entity(settings.settings.version) { write(settings, call, to: &$0) }
    }
  }

  private func write(_ settings: ShownPaymentSettings, _ call: RecordCall, to writer: inout JSONWriter) {
    writer.paymentSettings(settings) { provider in
      "\(urls.pages(of: call.request))/v1/payments/\(call.tenant)/\(provider)"
    }
  }
}
