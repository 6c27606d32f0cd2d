package import Ordering
package import RoomCore

/// How the total of a sitting is divided.
///
/// The rounds are divided anew after each change until somebody has paid. From then on that division stands, and shares
/// are its parts with what has changed since. So nobody who has paid is asked for a part of a later round of others.
package struct Division: Equatable, Sendable {
  /// Nil: everybody pays their shares of the rounds.
  package internal(set) var split: Split?
  /// Who pays for whom: the key is who is paid for.
  package var payers: [ParticipantID: ParticipantID] = [:]
  /// What each round cost each person when the rounds were last divided.
  var costs: [[ParticipantID: Money]] = []
  /// What that made each person's part, before anybody pays for others.
  var parts: [ParticipantID: Money] = [:]

  /// - Throws: `invalid_split`.
  package mutating func choose(_ request: OrderCommand.SplitRequest, for rounds: [PlacedRound]) throws(OrderRejection) {
    let chosen = try OrderLogic.split(request, among: rounds.people, of: rounds.total, in: rounds.currency)
    if case .custom(let amounts) = chosen {
      // Unlike in a room, the amounts cannot follow later.
      try OrderLogic.require(amounts, toBe: rounds.total, in: rounds.currency)
      parts = amounts
    }
    // If everybody has a part of their own, nobody pays for others.
    if chosen != .equal, chosen != .itemized { payers = [:] }
    split = chosen
    costs = costs(of: rounds)
  }

  /// Divides the rounds as they are now. Amounts that people have chosen stay.
  mutating func divide(_ rounds: [PlacedRound]) {
    let people = rounds.people
    let weights: [Int64]
    switch split {
    case .custom: return
    case nil, .itemized:
      costs = costs(of: rounds)
      parts = costs.reduce(into: [:]) { $0.merge($1, uniquingKeysWith: +) }
      return
    case .equal:
      // A round that staff have taken adds nobody to the party.
      let guests = Set(rounds.presentGuests)
      weights = people.map { guests.contains($0) ? 1 : 0 }
    case .percentage(let numbers), .shares(let numbers): weights = people.map { Int64(numbers[$0] ?? 0) }
    }
    costs = costs(of: rounds)
    parts = Dictionary(uniqueKeysWithValues: zip(people, Apportionment.divide(rounds.total, by: weights)))
  }

  /// What each person has to pay. It adds up to the total of the rounds.
  ///
  /// What was added since the last division is owed by whose it is. What was taken away is taken off as it was divided.
  func shares(of rounds: [PlacedRound]) -> [ParticipantID: Money] {
    let people = rounds.people
    var more = people.map { _ in Money.zero }
    var less = more
    // Round by round, because what somebody adds and what is taken from them may be paid by different people.
    for (number, round) in rounds.enumerated() {
      let growth = growth(of: round, since: number < costs.count ? costs[number] : [:], among: people)
      for (index, amount) in growth.enumerated() {
        if amount > .zero { more[index] += amount } else { less[index] -= amount }
      }
    }
    if let split, split != .itemized {
      less = Apportionment.divide(less.reduce(.zero, +), by: people.map { parts[$0]?.minorUnits ?? 0 })
    }
    var shares: [ParticipantID: Money] = [:]
    for (index, person) in people.enumerated() {
      shares[payers[person] ?? person, default: .zero] += (parts[person] ?? .zero) - less[index]
      shares[person, default: .zero] += more[index]
    }
    return shares
  }

  private func growth(
    of round: PlacedRound, since before: [ParticipantID: Money], among people: [ParticipantID]
  ) -> [Money] {
    let now = costs(of: round)
    let growth = people.map { (now[$0] ?? .zero) - (before[$0] ?? .zero) }
    guard split == .itemized, round.state.split != .itemized else { return growth }
    // Its tip and other charges are divided anew with each change. That must not move the shares of the others.
    let sum = growth.reduce(.zero, +)
    if sum >= .zero { return Apportionment.divide(sum, by: growth.map { max(0, $0.minorUnits) }) }
    return Apportionment.divide(.zero - sum, by: growth.map { max(0, -$0.minorUnits) }).map { .zero - $0 }
  }

  private func costs(of rounds: [PlacedRound]) -> [[ParticipantID: Money]] { rounds.map { costs(of: $0) } }

  private func costs(of round: PlacedRound) -> [ParticipantID: Money] {
    split == .itemized ? round.itemizedShares : round.shares
  }
}
