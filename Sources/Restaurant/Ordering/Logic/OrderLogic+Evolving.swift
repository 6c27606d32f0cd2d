public import RoomCore

extension OrderLogic {
  public static func evolve(_ state: inout OrderRoom, applying record: Recorded<OrderEvent>) {
    if case .created(let creation) = record.event {
      if state.order == nil { state.order = CollaborativeOrder(creation, at: record.at) }
      return
    }
    state.order?.apply(record.event, by: record.participant, at: record.at)
  }
}

extension CollaborativeOrder {
  init(_ creation: OrderEvent.Creation, at now: Timestamp) {
    self.init(
      tenant: creation.tenant, circle: creation.circle, currency: creation.currency, initiatedBy: creation.owner,
      isForMembers: creation.isForMembers, isUnreported: creation.isUnreported,
      missesKitchen: creation.missesKitchen, owner: creation.owner, participants: [], items: [], charges: Charges(),
      split: .equal, status: .active,
      deadline: creation.deadline, limits: creation.limits, idleLimitMillis: creation.idleLimitMillis,
      editing: creation.editing, createdAt: now, updatedAt: now, finalizedAt: nil, kitchenOrders: .group, shares: nil,
      undoable: [:])
  }

  /// Applies an event, perhaps of an earlier version. What does not fit any more is ignored.
  mutating func apply(_ event: OrderEvent, by actor: ParticipantID?, at now: Timestamp) {
    updatedAt = now
    switch event {
    case .created, .unchanged: break
    case .participantJoined(let newcomer):
      guard participant(newcomer.id) == nil else { return }
      participants.append(newcomer)
      removals[newcomer.id] = nil
    case .participantLeft(let id, _, _, let revokesTokens):
      removeParticipant(id, by: actor)
      if revokesTokens { noteRemoval(of: id, at: now) }
    case .ownershipTransferred(let heir):
      // The last owner's part was kept for this moment.
      if participant(owner) == nil { split.movePart(of: owner, to: heir) }
      owner = heir
    case .itemAdded(let item, let index): insert(item, at: index, by: actor)
    case .itemRemoved(let id): removeItem(id, by: actor)
    case .itemLeftOut(let id):
      if let item = item(id) { leftOut.append(item) }
      removeItem(id, by: nil)
    case .quantityUpdated(let id, let quantity): changeItem(id, by: actor) { $0.quantity = quantity }
    case .itemUpdated(let item): changeItem(item.id, by: actor) { $0 = item }
    case .undone(let id): undoable[id] = nil
    case .splitUpdated(let split, let payers, let excludesOnlookers):
      self.split = split
      self.payers = payers
      self.excludesOnlookers = excludesOnlookers
    case .readyChanged(let id, let isReady):
      guard let index = participantIndex(of: id) else { return }
      participants[index].isReady = isReady
    case .dietaryNoteSet(let id, let note): dietaryNotes[id] = note
    case .deadlineSet(let deadline): self.deadline = deadline
    case .limitsSet(let limits, let editing):
      self.limits = limits
      self.editing = editing
    case .chargesSet(let charges): self.charges = charges
    case .fulfilmentSet(let fulfilment): self.fulfilment = fulfilment
    case .locked: status = .locked
    case .unlocked: status = .active
    case .cancelled: end(as: .cancelled)
    case .expired: end(as: .expired)
    case .finalized(let shares, let kitchenOrders):
      end(as: .finalized)
      self.kitchenOrders = kitchenOrders
      self.shares = shares
      finalizedAt = now
    }
  }

  private mutating func end(as status: OrderStatus) {
    self.status = status
    undoable = [:]
  }

  /// The leaver's part of the split goes to the owner, like their items. If the owner leaves last, it stays until
  /// somebody takes over the order.
  private mutating func removeParticipant(_ id: ParticipantID, by actor: ParticipantID?) {
    participants.removeAll { $0.id == id }
    payers = payers.filter { $0.key != id && $0.value != id }
    if !dietaryNotes.isEmpty {
      let present = Set(participants.map(\.id) + items.map(\.addedBy))
      dietaryNotes = dietaryNotes.filter { present.contains($0.key) }
    }
    split.movePart(of: id, to: owner)
    undoable[id] = nil
    // Items that the owner removed with a participant are not restored one by one.
    if let actor { undoable[actor] = nil }
  }

  /// Limits the state of an order whose owner removes people without end.
  private static let maxRemovals = 500

  private mutating func noteRemoval(of id: ParticipantID, at now: Timestamp) {
    removals[id] = nil
    if removals.count >= Self.maxRemovals, let oldest = removals.min(by: { ($0.value, $0.key) < ($1.value, $1.key) }) {
      removals[oldest.key] = nil
    }
    removals[id] = now
  }

  private mutating func insert(_ item: OrderItem, at index: Int, by actor: ParticipantID?) {
    guard self.item(item.id) == nil else { return }
    items.insert(item, at: min(max(index, 0), items.count))
    remember(.added(itemID: item.id), by: actor)
  }

  private mutating func removeItem(_ id: String, by actor: ParticipantID?) {
    guard let index = items.firstIndex(where: { $0.id == id }) else { return }
    let item = items.remove(at: index)
    remember(.removed(item, index: index), by: actor)
  }

  private mutating func changeItem(_ id: String, by actor: ParticipantID?, _ change: (inout OrderItem) -> Void) {
    guard let index = items.firstIndex(where: { $0.id == id }) else { return }
    let before = items[index]
    change(&items[index])
    remember(.changed(before: before, after: items[index]), by: actor)
  }

  /// Remembers a participant's last change and forgets another participant's change of the same item, which cannot be
  /// undone any more.
  private mutating func remember(_ change: ReversibleChange, by actor: ParticipantID?) {
    let itemID = change.itemID
    if let index = undoable.values.firstIndex(where: { $0.itemID == itemID }), undoable.keys[index] != actor {
      undoable.remove(at: index)
    }
    if let actor { undoable[actor] = change }
  }
}

extension ReversibleChange {
  fileprivate var itemID: String {
    switch self {
    case .added(let itemID): itemID
    case .removed(let item, _): item.id
    case .changed(let before, _): before.id
    }
  }
}
