import Billing
import RecordCore
import RecordTypes
package import RoomCore
import Store

/// An erasure leaves the notes of open orders, because they may be about allergies. This deletes them when the order ends.
extension RecordTransaction {
  /// Notes the participants under the ids that they have after the erasure.
  func deferErasure(in cart: String, _ redaction: Redaction) throws {
    for id in redaction.participants {
      try run(
        "INSERT INTO deferred_erasures (cart, participant, tenant, pseudonym) VALUES ($1, $2, $3, $4) ON CONFLICT DO NOTHING",
        cart, redaction.withoutNumber(id.value), redaction.tenant, redaction.pseudonym.text)
    }
  }

  /// Call it when an order's new status is stored and published.
  func finishErasure(after order: PlacedOrder) throws {
    guard order.status.isEnd else { return }
    if case .erased(let pseudonym) = order.orderer {
      let redaction = Redaction(
        tenant: order.tenant, numbers: [], pseudonym: pseudonym, names: [], ownOrders: [order.id])
      let copies = try copies(order.tenant, saying: order.id, from: order.createdAt, to: order.updatedAt)
      try redact(copies, with: redaction)
    } else if !order.items.contains(where: { $0.isOfErasedGuest || $0.addedBy == Redaction.guest }) {
      return
    }
    if let cart = order.collaborativeOrder { try eraseNotes(order.tenant, inCart: cart) }
  }

  /// Does nothing while the kitchen still needs the cart.
  fileprivate func eraseNotes(_ tenant: TenantID, inCart id: String) throws {
    let rows = try run("SELECT participant, pseudonym FROM deferred_erasures WHERE cart = $1", id)
    let pseudonyms: [String] = try rows.map { try $0["pseudonym"] }
    guard let pseudonym = pseudonyms.first.flatMap(Pseudonym.init(stored:)),
      var cart = try collaborativeOrder(tenant, id), let state = cart.state
    else { return }
    let placed = try ordersPlaced(tenant, by: id)
    guard try placed.isEmpty ? bill(tenant, id)?.status != .open : placed.allSatisfy(\.status.isEnd) else { return }

    // Lines that were placed after the erasure are signed like those of any guest without a name.
    let wasPlaced = pseudonyms.allSatisfy(placed.flatMap(\.items).compactMap(\.addedBy).contains)
    let signatures = Set(pseudonyms + (wasPlaced ? [] : [Redaction.guest]))
    let sitting = try sitting(ofRound: id)
    let open = try sitting.map { try rounds(of: $0) }?.flatMap(\.placed).filter { !$0.status.isEnd } ?? []
    let redaction = Redaction(
      tenant: tenant, numbers: [], pseudonym: pseudonym, names: [],
      participants: Set(try rows.map { try $0["participant"] as ParticipantID }),
      openOrders: Set(open.map(\.id) + open.compactMap(\.collaborativeOrder)),
      signatures: (placed.map(\.id) + (sitting == nil ? [id] : try partyNames(of: cart.room))).reduce(into: [:]) {
        $0[$1] = signatures
      })
    cart.state = try state.erasing(redaction, keepsNotes: false)
    try update(cart)
    for var order in placed {
      order.rewriteLines { if $0.addedBy.map(signatures.contains) == true { $0.customization = nil } }
      try update(order)
    }
    try redactEvents(of: cart, until: placed.map(\.updatedAt).reduce(cart.updatedAt, max), with: redaction)
    try run("DELETE FROM deferred_erasures WHERE cart = $1", id)
  }
}

extension CartService {
  /// Finishes the erasures whose orders have ended in another way, such as a bill that was never paid.
  package func finishErasures(of tenant: TenantID) async throws {
    let carts = try await directory.store.readWithOneStatement {
      try $0.values(String.self, "SELECT DISTINCT cart FROM deferred_erasures WHERE tenant = $1", tenant)
    }
    for cart in carts { try await directory.write(tenant) { try $0.eraseNotes(tenant, inCart: cart) } }
  }
}
