/// The requests that a tenant's servers send to its records.
package enum DirectoryOperation: String, Sendable, CaseIterable {
  case getCustomer
  /// The first page of a customer's orders.
  case orderHistory
  case getCircle
  /// The circles that a customer belongs to.
  case customerCircles
  /// Renames an existing customer.
  case upsertCustomer
  case createOrder
  /// Moves an order to its next status.
  case changeStatus
  /// The first page of the orders with a status.
  case ordersByStatus
  /// Invites a customer into a circle, or removes one.
  case changeMembers

  /// The default weights: how often each operation comes in proportion to the others.
  package static let usualMix: [String: Int] = [
    "getCustomer": 25, "orderHistory": 25, "getCircle": 10, "customerCircles": 5, "upsertCustomer": 10,
    "createOrder": 10, "changeStatus": 8, "ordersByStatus": 5, "changeMembers": 2,
  ]

  package var latency: LoadLatency {
    switch self {
    case .getCustomer: .getCustomer
    case .orderHistory: .orderHistory
    case .getCircle: .getCircle
    case .customerCircles: .customerCircles
    case .upsertCustomer: .upsertCustomer
    case .createOrder: .createOrder
    case .changeStatus: .changeStatus
    case .ordersByStatus: .ordersByStatus
    case .changeMembers: .changeMembers
    }
  }
}

/// Selects elements in proportion to their weights, and spreads the turns of each element evenly. This is the smooth
/// weighted round-robin of nginx: on each turn, every element's credit grows by its weight. The one with the most
/// credit is selected, and the sum of all weights is subtracted from its credit.
package struct WeightedTurns<Element> {
  private var entries: [(element: Element, weight: Int, credit: Int)]
  private let total: Int

  /// - Parameter weights: at least one must be above 0.
  package init(_ weights: [(Element, Int)]) {
    entries = weights.filter { $0.1 > 0 }.map { ($0.0, $0.1, 0) }
    total = entries.reduce(0) { $0 + $1.weight }
    precondition(total > 0, "all weights are 0")
  }

  package mutating func next() -> Element {
    var richest = 0
    for index in entries.indices {
      entries[index].credit += entries[index].weight
      if entries[index].credit > entries[richest].credit { richest = index }
    }
    entries[richest].credit -= total
    return entries[richest].element
  }
}

/// Goes through a number of elements in a scattered order. No element is repeated before all had their turn.
struct ScatteredTurns {
  private var taken = 0

  mutating func next(of count: Int) -> Int {
    defer { taken += 1 }
    // A prime larger than any count, so that the two have no common factor.
    return taken % count * 15_485_863 % count
  }
  /// Removes an element and returns it. The order of the others is not preserved.
  mutating func take<Element>(from all: inout [Element]) -> Element? {
    guard !all.isEmpty else { return nil }
    all.swapAt(next(of: all.count), all.count - 1)
    return all.removeLast()
  }
}
