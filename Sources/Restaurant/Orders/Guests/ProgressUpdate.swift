import Billing
package import RecordCore
import RoomCore

/// The attachment of an event that changes nothing else that guests see: a step in the kitchen, or a payment.
enum ProgressUpdate {
  case order(PlacedOrder)
  case bill(OrderBill)

  var encoded: [UInt8] {
    var writer = BinaryWriter(reservingBytes: 4096)
    switch self {
    case .order(let order):
      writer.write(records: [order])
    case .bill(let bill):
      writer.write(records: [bill])
      writer.write(records: bill.entries.map { LedgerRow(bill: "", number: 0, entry: $0) })
      // In the order in which the store returns them.
      let payments = bill.payments.sorted { ($0.createdAt, $0.id) < ($1.createdAt, $1.id) }
      writer.write(records: payments.map { PaymentRow(bill: "", tenant: bill.tenant, payment: $0) })
    }
    return writer.bytes
  }

  /// - Returns: nil if followers must read the sale.
  init?(billOf sale: Sale) {
    guard let bill = sale.bill, sale.storedBill != nil, bill.refunds.isEmpty, bill.status != .cancelled,
      sale.sitting == nil,
      sale.pending.changedCarts.isEmpty
    else { return nil }
    self = .bill(bill)
  }

  /// - Parameter event: one with an attachment.
  init?(_ event: RecordEvent) throws {
    var reader = BinaryReader(event.attachment)
    if event.type == .billUpdated {
      guard var bill = try reader.records(OrderBill.self).first else { return nil }
      try bill.load((reader.records(LedgerRow.self).map(\.entry), reader.records(PaymentRow.self).map(\.payment), []))
      self = .bill(bill)
    } else {
      guard let order = try reader.records(PlacedOrder.self).first else { return nil }
      self = .order(order)
    }
  }
}

extension GuestProgress {
  /// What a read would return after these events. It may contain some of them already.
  ///
  /// - Returns: nil if only the store knows.
  package func applying(_ events: [RecordEvent]) throws -> GuestProgress? {
    // A round that is not placed yet changes without events.
    guard sitting?.next == nil else { return nil }
    // Before any is decoded in vain.
    if events.contains(where: \.attachment.isEmpty) { return nil }
    var progress = self
    for event in events {
      switch try ProgressUpdate(event) {
      case .order(let order): guard progress.replace(order) else { return nil }
      case .bill(let bill): guard progress.replace(bill) else { return nil }
      case nil: return nil
      }
    }
    return progress
  }

  private mutating func replace(_ order: PlacedOrder) -> Bool {
    let known = (outcome?.placed ?? []) + (sitting?.shown.rounds.flatMap(\.placed) ?? [])
    guard let old = known.first(where: { $0.id == order.id }) else { return false }
    guard order.version > old.version else { return true }
    guard old.status != .cancelled, order.status != .cancelled else { return false }
    outcome?.placed.replace(order)
    if var table = sitting?.shown {
      for index in table.rounds.indices { table.rounds[index].placed.replace(order) }
      sitting = GuestSitting(shown: table, next: nil)
      billOfSitting?.rounds = table.rounds
    }
    return true
  }

  private mutating func replace(_ bill: OrderBill) -> Bool {
    guard let old = ownBill?.bill, old.id == bill.id, old.status != .cancelled else { return false }
    if bill.version > old.version { ownBill?.bill = bill }
    return true
  }
}

extension [PlacedOrder] {

  fileprivate mutating func replace(_ order: PlacedOrder) {
    if let index = firstIndex(where: { $0.id == order.id }) { self[index] = order }
  }
}
