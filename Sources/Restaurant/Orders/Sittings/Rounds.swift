import Billing
import Ordering
import RecordCore
import RecordTypes
import RoomCore
import Store
import Tenants

/// How a cart joins its sitting.
///
/// A room is finalized without asking the records, so a round can arrive at any time, also after its sitting has ended.
/// It is never lost: it goes on its party's bill, or gets one of its own.
extension TenantTurn {
  func beginRound(_ cart: CollaborativeOrderRecord, _ state: CollaborativeOrder) throws {
    guard let sitting = try sitting(of: cart), sitting.isOpen else { return }
    var sale = try sale(of: sitting)
    sale.beginRound(cart, by: state.owner, at: state.createdAt)
    try save(&sale, at: state.createdAt)
  }

  /// Gives a final cart to the kitchen as a round of its sitting, and puts it on the sitting's bill.
  ///
  /// - Returns: false if it is no round, and nothing was done.
  func addRound(_ cart: CollaborativeOrderRecord, _ state: CollaborativeOrder, at now: Timestamp) throws -> Bool {
    guard let sitting = try sitting(of: cart) else { return false }
    guard !sitting.rounds.contains(where: { $0.order == cart.id }) else { return true }
    var sale = try sale(of: sitting)
    let earlier = sale.rounds
    guard earlier.isEmpty || earlier.currency == state.currency else { return false }
    if !sitting.isOpen {
      // The next party may have scanned the code while this one was paying.
      let isSameParty = earlier.people.contains { id in state.participants.contains { $0.id == id } }
      let isStillThere =
        sitting.ending == .left || state.total > .zero && sitting.wasPaid(within: .seconds(900), at: now)
      if isStillThere, isSameParty || earlier.isEmpty { try sale.changeSitting { try resume(&$0, in: cart.room) } }
      guard isSameParty || sale.sitting?.isOpen == true else { return false }
    }
    try takeOverCustomers(of: earlier, into: cart, state)
    let isShared = try cart.isOfCounter && state.owner == .table && supports(.tableService)
    sale.addRound(cart, takesPayments: try !paymentSettings(of: tenant).ways.isEmpty, isShared: isShared, at: now)
    try save(&sale, at: now)
    return true
  }

  /// In open mode anybody may name a room like a round that was never given out.
  private func sitting(of order: CollaborativeOrderRecord) throws -> Sitting? {
    guard let sitting = try sitting(of: order.room), sitting.tenant == order.tenant,
      order.room.round <= sitting.roomCount
    else { return nil }
    return sitting
  }

  /// Gives a party its table back, unless somebody else has it.
  func resume(_ sitting: inout Sitting, in room: RoomID?) throws {
    guard let code = try code(sitting.tenant, atTable: sitting.table), code.room == nil,
      code.invitation.createdAt <= sitting.createdAt, try openSitting(sitting.tenant, atTable: sitting.table) == nil
    else { return }
    sitting.reopen()
    try assign(room, toTable: sitting.table)
  }

  /// Who came to an earlier round as a customer is one in this round, too.
  private func takeOverCustomers(
    of earlier: [PlacedRound], into order: CollaborativeOrderRecord, _ state: CollaborativeOrder
  ) throws {
    for known in try earlier.flatMap({ try participants(of: $0.order) })
    where state.participants.contains(where: { $0.id == known.id }) {
      let again = KnownParticipant(
        order: order.id, tenant: known.tenant, phone: known.phone, id: known.id, name: known.name,
        joinedAt: state.createdAt)
      try insert(again, onConflict: .ignore)
    }
  }
}
