package import Ordering
package import RoomCore

/// A round of a sitting as it is now: its cart, and what the kitchen has made of it.
package struct PlacedRound: Sendable {
  package let order: CollaborativeOrderRecord
  package let state: CollaborativeOrder
  /// Empty until the sale that has added the round is saved.
  package let placed: [PlacedOrder]
  package internal(set) var isTakenByStaff = false

  package init(
    order: CollaborativeOrderRecord, state: CollaborativeOrder, placed: [PlacedOrder], isTakenByStaff: Bool = false
  ) {
    self.order = order
    self.state = state
    self.placed = placed
    self.isTakenByStaff = isTakenByStaff
  }

  package var isCancelled: Bool { !placed.isEmpty && placed.allSatisfy { $0.status == .cancelled } }

  /// Who has a share that is not cancelled, with that share.
  var shares: [ParticipantID: Money] {
    guard !isCancelled else { return [:] }
    let cancelled = placed.filter { $0.status == .cancelled }.compactMap { state.share(of: $0)?.participant }
    let left = (state.shares ?? []).filter { !cancelled.contains($0.participant) }
    return Dictionary(left.map { ($0.participant, $0.amount) }, uniquingKeysWith: +)
  }

  package var total: Money { shares.values.reduce(.zero, +) }

  /// The dishes that are not cancelled.
  package var items: [OrderItem] {
    let shares = shares
    return state.items.filter { shares[eater(of: $0)] != nil }
  }

  /// The same total, by what each has had.
  var itemizedShares: [ParticipantID: Money] {
    guard state.split != .itemized else { return shares }
    let (people, items) = (state.participants.map(\.id), items)
    let costs = people.map { person in items.reduce(0) { eater(of: $1) == person ? $0 + $1.total.minorUnits : $0 } }
    guard costs.contains(where: { $0 > 0 }) else { return shares }
    return Dictionary(zip(people, Apportionment.divide(total, by: costs)), uniquingKeysWith: +)
  }

  /// Dishes of somebody who has left the round are its host's.
  private func eater(of item: OrderItem) -> ParticipantID {
    state.participants.contains { $0.id == item.addedBy } ? item.addedBy : state.owner
  }
}

extension [PlacedRound] {
  /// Everybody who took part in one of them, in the order in which they came.
  package var people: [ParticipantID] {
    var seen: Set<ParticipantID> = []
    return flatMap { $0.state.participants.map(\.id) }.filter { seen.insert($0).inserted }
  }

  /// The same without staff.
  package var guests: [ParticipantID] { filter { !$0.isTakenByStaff }.people }

  /// What people were called last.
  package var names: [ParticipantID: String] {
    Dictionary(flatMap { $0.state.participants.map { ($0.id, $0.name) } }) { _, last in last }
  }

  package var total: Money { reduce(.zero) { $0 + $1.total } }

  /// That of all rounds. Without one there is no amount.
  package var currency: Currency { first?.state.currency ?? .inr }

  /// The sums of the charges, with the rates of the last round.
  package var charges: Charges {
    var sum = last?.state.charges ?? Charges()
    let all = flatMap(\.placed).filter { $0.status != .cancelled }.compactMap(\.charges)
    let amounts: [WritableKeyPath<Charges, Money>] = [\.tax.amount, \.delivery.amount, \.tip.amount, \.discount.amount]
    for charge in amounts {
      sum[keyPath: charge] = all.reduce(.zero) { $0 + $1[keyPath: charge] }
    }
    return sum
  }
}
