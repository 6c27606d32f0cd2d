import RoomCore
import Store

extension RecordTransaction {
  /// Issues the difference between what was sold and what was invoiced.
  ///
  /// - Parameter issuing: false to correct only what has an invoice.
  func reconcileInvoices(of order: PlacedOrder, issuing: Bool, at now: Timestamp) throws {}
}
