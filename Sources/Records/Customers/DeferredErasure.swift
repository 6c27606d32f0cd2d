import Ordering
import RoomCore
import Store

/// An erasure leaves the notes of open orders, because they may be about allergies. This deletes them when the order ends.
extension RecordTransaction {
  /// Notes the participants under the ids that they have after the erasure.
  func deferErasure(in cart: String, _ redaction: Redaction, at time: Timestamp) throws {
    for id in redaction.participants {
      try noteErased(ParticipantID(redaction.withoutNumber(id.value)), in: cart, as: redaction.pseudonym, at: time)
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
    if let cart = order.collaborativeOrder { try finishErasure(order.tenant, in: cart) }
  }

  /// Does nothing while the kitchen still needs the cart.
  fileprivate func finishErasure(_ tenant: TenantID, in id: String) throws {
    let rows = try run("SELECT digest, pseudonym FROM erased_participants WHERE room = $1", id)
    let (digests, pseudonyms): ([String], [String]) = try (
      rows.map { try $0["digest"] }, rows.map { try $0["pseudonym"] }
    )
    guard let pseudonym = pseudonyms.first.flatMap(Pseudonym.init(stored:)),
      var cart = try collaborativeOrder(tenant, id),
      cart.status == .finalized, let state = cart.state
    else { return }
    let placed = try ordersPlaced(tenant, by: id)
    guard try placed.isEmpty ? bill(tenant, id)?.status != .open : placed.allSatisfy(\.status.isEnd) else { return }

    let ids = state.participants.map(\.id) + state.items.map(\.addedBy) + state.dietaryNotes.keys
    let sitting = try sitting(ofRound: id)
    let open = try sitting.map { try rounds(of: $0) }?.flatMap(\.placed).filter { !$0.status.isEnd } ?? []
    let redaction = Redaction(
      tenant: tenant, numbers: [], pseudonym: pseudonym, names: [],
      participants: Set(ids.filter { digests.contains($0.digest(in: id)) }),
      openOrders: Set(open.map(\.id) + open.compactMap(\.collaborativeOrder)),
      aliases: Set(pseudonyms + [Redaction.guest]))
    cart.state = try state.erasing(redaction, keepsNotes: false)
    try update(cart)
    for var order in placed {
      order.rewriteLines { if $0.addedBy.map(redaction.aliases.contains) == true { $0.customization = nil } }
      try update(order)
    }
    let copies = try copies(
      tenant, saying: sitting?.id.name ?? cart.room.name,
      from: cart.createdAt.advanced(by: .zero - Directory.clockSkew),
      to: placed.map(\.updatedAt).reduce(cart.updatedAt, max).advanced(by: Directory.clockSkew))
    try redact(copies, with: redaction)
    try run("DELETE FROM erased_participants WHERE room = $1", id)
  }
}

extension Directory {
  /// Finishes the erasures whose orders have ended in another way, such as a bill that was never paid.
  package func finishErasures() async throws {
    let carts: [(TenantID, String)] = try await store.readWithOneStatement { records in
      try records.run(
        """
        SELECT DISTINCT c.tenant, c.id FROM erased_participants CROSS JOIN collaborative_orders c
        WHERE c.id = room AND c.status = 'finalized'
        """
      ).map { try ($0["tenant"], $0["id"]) }
    }
    for (tenant, cart) in carts { try await write(tenant) { try $0.finishErasure(tenant, in: cart) } }
  }
}
