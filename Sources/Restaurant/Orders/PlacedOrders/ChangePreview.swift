import Billing
package import JSONText
import Ordering
import RecordCore
package import RoomCore
package import Tenants
import Wire

/// What a step would do to an order and its bill.
package struct ChangePreview: Sendable, Equatable {
  struct Share: Sendable, Equatable {
    let participant: ParticipantID
    let name: String?
    let difference: Money
    /// What they have paid, and would get back.
    let refund: Money
  }

  let currency: Currency
  /// Of what the cart costs.
  let difference: Money
  let isCancelled: Bool
  /// Those that change.
  let shares: [Share]
}

extension OrderService {
  /// What `changeLine` would do. It throws the same.
  package func previewChange(
    _ tenant: TenantID, _ id: String, _ index: Int, _ request: LineRequest, by staff: StaffMember? = nil
  ) async throws -> ChangePreview {
    try await preview(tenant, id) { records, order, now in
      try records.changeLine(index, of: order, request, sample: directory.sampleMenu, by: staff, at: now)
    }
  }

  /// What cancelling an order would do. It throws what `updateStatus` throws.
  package func previewCancellation(
    _ tenant: TenantID, _ id: String, by staff: StaffMember? = nil
  ) async throws -> ChangePreview {
    try await preview(tenant, id) { records, before, now in
      var order = before
      guard try order.transition(to: .cancelled, at: now) else { return }
      try records.changeStatus(from: before, to: order, by: staff, at: now)
    }
  }

  /// Ends a transaction without its changes.
  private struct Rollback: Error {
    let preview: ChangePreview
  }

  /// Takes the step in a transaction that is rolled back, so that a preview cannot differ from the real thing.
  private func preview(
    _ tenant: TenantID, _ id: String,
    _ step: @escaping @Sendable (TenantTurn, PlacedOrder, Timestamp) throws -> Void
  ) async throws -> ChangePreview {
    do {
      return try await directory.writeNow(tenant) { records, now -> ChangePreview in
        let order = try records.requireOrder(tenant, id)
        let before = try records.money(of: order)
        try step(records, order, now)
        let changed = try records.requireOrder(tenant, id)
        let after = try records.money(of: changed)
        throw Rollback(
          preview: ChangePreview(
            currency: order.currency, difference: after.total - before.total, isCancelled: changed.status == .cancelled,
            shares: after.bill?.shares(since: before.bill?.bill) ?? []))
      }
    } catch let rollback as Rollback {
      return rollback.preview
    }
  }
}

extension TenantTurn {
  fileprivate func money(of order: PlacedOrder) throws -> (total: Money, bill: BillView?) {
    let sale = try sale(of: order)
    let active = sale.activeOrders(inCartOf: order)
    return (active.reduce(.zero) { $0 + $1.total }, sale.bill == nil ? nil : try billView(of: sale))
  }
}

extension BillView {
  fileprivate func shares(since old: OrderBill?) -> [ChangePreview.Share] {
    bill.people.map { person in
      ChangePreview.Share(
        participant: person, name: name(of: person),
        difference: bill.share(of: person) - (old?.share(of: person) ?? .zero),
        refund: max(.zero, bill.surplus(of: person) - (old?.surplus(of: person) ?? .zero)))
    }.filter { $0.difference != .zero }
  }
}

extension JSONWriter {
  package mutating func preview(_ preview: ChangePreview) {
    field("currency", preview.currency.code)
    money("difference", preview.difference, preview.currency)
    field("isCancelled", preview.isCancelled)
    objects("shares", preview.shares) { writer, share in
      writer.field("participantId", share.participant.value)
      writer.field("participantName", share.name)
      writer.money("difference", share.difference, preview.currency)
      writer.money("refund", share.refund, preview.currency)
    }
  }
}
