package import Ordering
package import RoomCore

/// A round of a sitting as it is now: its cart, and what the kitchen has made of it.
package struct PlacedRound: Sendable {
  package let order: CollaborativeOrderRecord
  package let state: CollaborativeOrder
  /// Empty until the sale that has added the round is saved.
  package var placed: [PlacedOrder]
  package let number: Int
  package let isTakenByStaff: Bool
  package let sharedBy: [ParticipantID]

  package init(
    _ round: Sitting.Round, order: CollaborativeOrderRecord, state: CollaborativeOrder, placed: [PlacedOrder]
  ) {
    self.order = order
    self.state = state
    self.placed = placed
    number = round.number ?? order.room.round
    (isTakenByStaff, sharedBy) = (round.isTakenByStaff, round.sharedBy ?? [])
  }

  package var isCancelled: Bool { !placed.isEmpty && placed.allSatisfy { $0.status == .cancelled } }

  /// Who has a share that is not cancelled, with that share.
  var shares: [ParticipantID: Money] {
    guard !isCancelled else { return [:] }
    let cancelled = placed.filter { $0.status == .cancelled }.compactMap { state.share(of: $0)?.participant }
    let left = (state.shares ?? []).filter { !cancelled.contains($0.participant) }
    var shares = Dictionary(left.map { ($0.participant, $0.amount) }, uniquingKeysWith: +)
    guard !sharedBy.isEmpty, let common = shares.updateValue(.zero, forKey: .table) else { return shares }
    return shares.merging(zip(sharedBy, Apportionment.divide(common, by: sharedBy.map { _ in 1 })), uniquingKeysWith: +)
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
    let costs = people.map { person in
      items.filter { eater(of: $0) == person }.reduce(Money.zero) { $0 + $1.total + state.classTax(on: $1) }.minorUnits
    }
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
    return flatMap { $0.state.participants.map(\.id) + $0.sharedBy }.filter { seen.insert($0).inserted }
  }

  /// The same without staff.
  package var guests: [ParticipantID] { filter { !$0.isTakenByStaff }.people }

  /// Those of a cancelled round may have left.
  var presentGuests: [ParticipantID] {
    let served = filter { !$0.isCancelled }.guests
    return served.isEmpty ? guests : served
  }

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

extension ParticipantID {
  /// Has what staff add for nobody in particular, and the money that nobody in particular has paid.
  package static let table = ParticipantID("counter")
  package static let tableName = "Whole table"
}
