internal import Foundation

/// By how much randomized tests are extended. Set by STONEPOT_TEST_ROUNDS, as in `make test ROUNDS=5`.
package let rounds = ProcessInfo.processInfo.environment["STONEPOT_TEST_ROUNDS"].flatMap { Int($0) } ?? 1

/// Pairs the elements of both lists in turn. With more than one round, returns all combinations.
package func paired<One, Other>(_ some: [One], _ others: [Other]) -> [(One, Other)] {
  if rounds > 1 { return some.flatMap { one in others.map { (one, $0) } } }
  return some.enumerated().map { ($1, others[$0 % others.count]) }
}

/// The seed of a randomized test: `STONEPOT_SEED` or a new one. It is always printed.
package enum Seed {
  package static func next(_ test: String = #function) -> UInt64 {
    let given = ProcessInfo.processInfo.environment["STONEPOT_SEED"].flatMap { UInt64($0) }
    let seed = given ?? .random(in: 0...999_999)
    print("\(test): STONEPOT_SEED=\(seed)")
    return seed
  }
}
