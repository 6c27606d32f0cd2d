package import RoomCore

// MARK: - Joining

extension OrderLogic {
  /// Decides a join.
  ///
  /// - The first to join creates the order, and must name the tenant and the circle.
  /// - A participant who joins again changes nothing, in any state of the order, and may give the id alone. While they
  ///   can still leave, the join is remembered, so that a late retry does not bring them back.
  /// - After the end nobody joins. A join that changes nothing is answered with the full state.
  /// - If a tenant or circle is given, it must be the order's, because the state must not be shown to others.
  /// - An order that began in the records accepts only participants that the records confirm.
  /// - A locked order accepts no new participants, unless nobody is left who could unlock it, or they replace one.
  /// - If everybody has left, the next to join becomes the owner.
  static func decide(
    _ join: OrderCommand.Join, by id: ParticipantID, order: CollaborativeOrder?, context: TenantContext,
    at moment: Moment
  ) throws(OrderRejection) -> [OrderEvent] {
    guard let order else {
      guard join.authority != .membership, join.authority != .replacement else {
        throw OrderRejection(.orderNotFound, "the order has not been started")
      }
      let creation = try create(join, by: id, context: context, at: moment)
      let joined = OrderEvent.participantJoined(try newcomer(join, id, context: context, at: moment))
      return [.created(creation), joined] + charges(of: context)
    }
    if let tenant = join.tenant, tenant != order.tenant {
      throw OrderRejection(.wrongTenant, "data.tenantId is not the tenant of this order")
    }
    if let circle = join.circle, circle != order.circle {
      throw OrderRejection(.invalidJoin, "data.circleId is not the circle of this order")
    }
    if order.status.isTerminal { return [] }
    if order.participant(id) != nil { return order.expiry(at: moment.now) == nil ? [.unchanged] : [] }

    try order.requireRunning(at: moment.now)
    guard !order.isForMembers || join.authority.isOfRecords else {
      throw OrderRejection(.notMember, "the order is for members of its circle, who are let in by the tenant's server")
    }
    guard order.status == .active || order.participants.isEmpty || join.authority == .replacement else {
      throw OrderRejection(.orderLocked, "the order is locked and takes no new participants")
    }
    guard order.participants.count < order.limits.maxParticipants else {
      throw OrderRejection(
        .limitExceeded, "the order already has \(order.limits.maxParticipants) participants, which is the limit")
    }
    let joined = OrderEvent.participantJoined(try newcomer(join, id, context: context, at: moment))
    let isAbandoned = order.participants.isEmpty && order.owner != id
    return isAbandoned ? [joined, .ownershipTransferred(to: id)] : [joined]
  }

  private static func create(
    _ join: OrderCommand.Join, by id: ParticipantID, context: TenantContext, at moment: Moment
  ) throws(OrderRejection) -> OrderEvent.Creation {
    guard let tenant = join.tenant else {
      throw OrderRejection(.invalidJoin, "data.tenantId is required to start an order")
    }
    guard let circle = join.circle else {
      throw OrderRejection(.invalidJoin, "data.circleId is required to start an order")
    }
    try TextRule.name.require(tenant.value, "data.tenantId", else: .invalidJoin)
    try TextRule.name.require(circle, "data.circleId", else: .invalidJoin)
    guard context.limits.maxParticipants > 0 else {
      throw OrderRejection(.limitExceeded, "the tenant allows no participants")
    }
    return OrderEvent.Creation(
      tenant: tenant, circle: circle, currency: context.currency, owner: id,
      isForMembers: join.authority == .initiative,
      isUnreported: join.authority == .room, missesKitchen: join.authority == .room && context.hasRecords,
      limits: context.limits, editing: context.editing,
      deadline: context.deadlineAfterStart.map { moment.now.advanced(by: $0) },
      idleLimitMillis: context.idleLimit.clampedMillis)
  }

  private static func newcomer(
    _ join: OrderCommand.Join, _ id: ParticipantID, context: TenantContext, at moment: Moment
  ) throws(OrderRejection) -> Participant {
    guard id.isWellFormed else { throw OrderRejection(.invalidJoin, "participantId must have \(ParticipantID.form)") }
    // The records may have names that an earlier rule allowed.
    if !join.authority.isOfRecords { try TextRule.name.require(join.name, "participantName", else: .invalidJoin) }
    var ending: String?
    if let phone = join.phone {
      do throws(SpokenPhoneFault) {
        ending = try SpokenPhone.read(phone, rule: context.phoneRule).ending
      } catch {
        throw OrderRejection(.invalidJoin, "data.phone \(error.message)")
      }
    }
    return Participant(id: id, name: join.name, phoneEnding: ending, joinedAt: moment.now)
  }
}

// MARK: - Leaving, and being ready

extension CollaborativeOrder {
  /// - Parameter id: need not be a participant's: somebody who has left may still be listening.
  func departure(of id: ParticipantID, revokingTokens: Bool) -> [OrderEvent] {
    let left = OrderEvent.participantLeft(
      id, name: participant(id)?.name ?? "", reason: .left, revokesTokens: revokingTokens)
    guard id == owner, let heir = participants.first(where: { $0.id != id }) else { return [left] }
    // The new owner comes first, so that the owner is always a participant.
    return [.ownershipTransferred(to: heir.id), left]
  }

  /// Whether somebody was removed after their token or their invitation was issued.
  package func refuses(_ id: ParticipantID, admittedAt: Timestamp) -> Bool {
    removals[id].map { admittedAt <= $0 } ?? false
  }
}

extension Decision {
  func leave(removingItems: Bool) throws(OrderRejection) -> [OrderEvent] {
    try removal(ofItemsBy: actor.id, if: removingItems) + order.departure(of: actor.id, revokingTokens: false)
  }

  func removeParticipant(_ id: ParticipantID, removingItems: Bool) throws(OrderRejection) -> [OrderEvent] {
    try requireOwner(to: "remove participants")
    guard id != actor.id else {
      throw OrderRejection(
        .participantNotFound, "data.participantId must be another participant's; use leave to leave yourself")
    }
    let leaver = try participant(id)
    return try removal(ofItemsBy: id, if: removingItems)
      + [.participantLeft(id, name: leaver.name, reason: .removed, revokesTokens: true)]
  }

  /// Also in a locked order, and after the other seat has left.
  func mergeSeat(_ other: ParticipantID) -> [OrderEvent] {
    guard other != actor.id else { return [.unchanged] }
    var events: [OrderEvent] = order.owner == other ? [.ownershipTransferred(to: actor.id)] : []
    for var item in order.items where item.addedBy == other {
      (item.addedBy, item.addedByName) = (actor.id, actor.name)
      events.append(.itemUpdated(item))
    }
    var split = order.split
    split.movePart(of: other, to: actor.id)
    if split != order.split { events.append(.splitUpdated(split, payers: order.payers)) }
    return events + [
      .participantLeft(other, name: order.participant(other)?.name ?? "", reason: .left, revokesTokens: true)
    ]
  }

  func transferOwnership(to heir: ParticipantID) throws(OrderRejection) -> [OrderEvent] {
    try requireOwner(to: "hand the order over")
    _ = try participant(heir)
    return heir == order.owner ? [.unchanged] : [.ownershipTransferred(to: heir)]
  }

  /// Allowed in a locked order, which nobody else could unlock.
  func takeOver() throws(OrderRejection) -> [OrderEvent] {
    if actor.id == order.owner { return [.unchanged] }
    guard let absence = moment.hostAbsence else {
      throw OrderRejection(.hostPresent, "the owner is connected, or is the restaurant's server")
    }
    guard absence.takeOverAt <= moment.now else {
      let seconds = (absence.takeOverAt.millis - moment.now.millis + 999) / 1000
      throw OrderRejection(.hostPresent, "the owner was here a moment ago; try again in \(seconds) s")
    }
    return [.ownershipTransferred(to: actor.id)]
  }

  func setReady(_ isReady: Bool) throws(OrderRejection) -> [OrderEvent] {
    isReady == actor.isReady ? [.unchanged] : [.readyChanged(actor.id, isReady: isReady)]
  }

  /// Also in a locked order, because it changes no price.
  func setDietaryNote(_ text: String) throws(OrderRejection) -> [OrderEvent] {
    let note = text.isBlank ? nil : text
    if let note { try TextRule.note.require(note, "data.dietaryNote", else: .invalidItem) }
    return note == order.dietaryNotes[actor.id] ? [.unchanged] : [.dietaryNoteSet(actor.id, note)]
  }

  func participant(_ id: ParticipantID) throws(OrderRejection) -> Participant {
    guard let participant = order.participant(id) else {
      throw OrderRejection(.participantNotFound, "data.participantId is not a participant of this order")
    }
    return participant
  }

  private func removal(
    ofItemsBy id: ParticipantID, if isWanted: Bool
  ) throws(OrderRejection) -> [OrderEvent] {
    let items = isWanted ? order.items.filter { $0.addedBy == id } : []
    if !items.isEmpty { try requireUnlocked() }
    return items.map { .itemRemoved(id: $0.id) }
  }
}
