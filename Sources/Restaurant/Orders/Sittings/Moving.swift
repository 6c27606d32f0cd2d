package import Billing
import Ordering
import RecordCore
import RecordTypes
package import RoomCore
import Store
package import Tenants

extension SittingService {
  /// Moves a party to another table. Doing it again changes nothing.
  ///
  /// - Parameter merges: whether it may join a party that sits there.
  /// - Returns: the sitting at that table.
  /// - Throws: `sitting_not_found`, `sitting_ended`, `invitation_not_found`, `table_occupied`, `invalid_transition`,
  ///   `limit_exceeded`, `upgrade_pending`.
  @discardableResult
  package func move(
    _ tenant: TenantID, sitting id: String, to table: String, merges: Bool = false, by staff: StaffMember? = nil
  ) async throws -> SittingView {
    try await directory.writeNow(tenant) { records, now in
      try records.require(.tableService)
      let moving = try records.requireSitting(tenant, id)
      let seated = try records.openSitting(tenant, atTable: table)
      if let seated, seated.id == moving.mergedInto ?? moving.id { return try records.view(of: seated) }
      try moving.requireOpen()
      guard moving.hasRounds else {
        throw RecordRejection(.invalidTransition, "this table pays each round: clear it, and open the other")
      }
      _ = try records.requireInvitation(tenant, atTable: table)
      guard seated == nil || merges else {
        throw RecordRejection(.tableOccupied, "another party has this table: merge the two, or clear it first")
      }
      let room = try seated.flatMap(records.presentRoom) ?? records.presentRoom(of: moving)
      var sale = try seated.map { try records.merge(moving, with: $0, at: now) } ?? records.sale(of: moving)
      sale.move(to: table, at: now)
      try records.assign(nil, toTable: moving.table)
      try records.assign(room, toTable: table)
      try records.save(&sale, at: now)
      try records.log(StaffAction(.tableMoved, moving.table, table), by: staff, at: now)
      return try records.view(of: records.requireSitting(tenant, sale.id))
    }
  }

}

extension TenantTurn {
  /// Payments and invoices cannot change their bill, so the sitting that has any takes over the other.
  ///
  /// - Returns: that one, which is not saved yet.
  fileprivate func merge(_ moving: Sitting, with seated: Sitting, at now: Timestamp) throws -> Sale {
    func mustStay(_ sale: Sale) throws -> Bool { try sale.hasPayments || !invoices(tenant, of: sale.id).isEmpty }
    var (staying, ending) = try (sale(of: seated), sale(of: moving))
    if try mustStay(ending) { swap(&staying, &ending) }
    guard try !mustStay(ending) else {
      throw RecordRejection(
        .invalidTransition, "both tables have a payment or an invoice: settle one of the bills first")
    }
    try staying.merge(&ending, at: now)
    try save(&ending, at: now)
    try deleteBill(ending.id)
    let (old, new) = ending.id == moving.id.name ? (moving.id, seated.id) : (seated.id, moving.id)
    try moveSubscriptions(from: old, to: new)
    return staying
  }
}
