import Billing
import Gateway
import HTTPTypes
import Hummingbird
import JSONText
import Ordering
import Orders
import RecordCore
import RecordTypes
import RoomCore
import Tenants
import Wire

/// What becomes of an order after its cart: staff's own orders, ticks, estimates and changes, and what guests see of them.
struct ChangeRoutes: Sendable {
  let services: RecordServices
  let rooms: RoomAccess

  private var directory: Directory { services.directory }

  func add(to router: Router<GatewayContext>, tenant: RouteGroup) {
    rooms.answer(.get, "orders", in: router) { caller, _ in
      let outcome = try await services.orders.outcome(in: caller.room, caller.order, for: caller.participant())
      return .object { $0.outcome(outcome) }
    }
    tenant.answer(.post, "counter-orders", staff: .till) { call in
      let (order, bill) = try await directory.orders.placeAtCounter(
        call.tenant, try CounterRequest(try await call.body()), rule: try await services.phoneRule(of: call.tenant),
        id: try call.repeatable("counter order"), by: call.member)
      return .entity(order.version, status: .created) { writer in
        writer.order(order)
        writer.field("billId", bill)
      }
    }
    ofOrder(tenant.group("orders/{order}"))
  }

  private func ofOrder(_ router: RouteGroup) {
    router.answer(.put, "estimate", staff: .kitchen) { call in
      let asked = try EstimateRequest(try await call.body())
      return call.answer(try await directory.orders.setEstimate(call.tenant, call.order, asked, if: call.condition))
    }
    router.answer(.put, "lines/{index}/done", staff: .kitchen) { call in
      let asked = try TickRequest(try await call.body())
      return call.answer(
        try await directory.orders.tickLine(call.tenant, call.order, call.line, asked, if: call.condition))
    }
    router.answer(.post, "lines/{index}/change", staff: .kitchen) { call in
      let asked = try LineRequest(try await call.body())
      return call.answer(
        try await directory.orders.changeLine(
          call.tenant, call.order, call.line, asked, by: call.member, if: call.condition))
    }
    router.answer(.post, "lines/{index}/change/preview", staff: .kitchen) { call in
      let asked = try LineRequest(try await call.body())
      let preview = try await directory.orders.previewChange(call.tenant, call.order, call.line, asked, by: call.member)
      return .object { $0.preview(preview) }
    }
    router.answer(.get, "discount", staff: .manager) { call in
      let (amount, reason, currency) = try await directory.orders.discount(call.tenant, call.order)
      return .object { writer in
        writer.field("currency", currency.code)
        writer.money("amount", amount, currency)
        writer.field("reason", reason)
      }
    }
    router.answer(.put, "discount", staff: .manager) { call in
      let request = try DiscountRequest(try await call.body())
      return call.answer(try await directory.orders.setDiscount(call.tenant, call.order, request, by: call.member))
    }
    router.answer(.get, "balance", staff: .kitchen) { call in
      let (owed, claimed, currency) = try await directory.bills.balance(call.tenant, ofOrder: call.order)
      return .object { writer in
        writer.field("currency", currency.code)
        if let owed { writer.money("owed", owed, currency) }
        if claimed > .zero { writer.money("claimed", claimed, currency) }
      }
    }
    router.answer(.get, "cancellation", staff: .kitchen) { call in
      let preview = try await directory.orders.previewCancellation(call.tenant, call.order, by: call.member)
      return .object { $0.preview(preview) }
    }
  }
}

extension RecordCall {
  fileprivate var order: String { parameter("order") }

  /// What is no number matches no line.
  fileprivate var line: Int { Int(parameter("index")) ?? -1 }
}
