import Testing

@testable import Store

struct BusyWaitTests {
  @Test("the time limit of a wait is measured by the clock, not by the number of naps")
  func clock() {
    let wait = BusyWait(.seconds(5))
    let start = ContinuousClock.now
    // Each entry: the number of earlier tries, the seconds since the start, and whether there is time left.
    let asked: [(tries: Int, after: Double, hasTime: Bool)] = [
      (0, 0, true), (1, 4.9, true), (2, 5, false),
      // A new wait.
      (0, 7, true), (100_000, 11.9, true), (2, 12.1, false),
    ]
    for ask in asked {
      let now = start.advanced(by: .seconds(ask.after))
      #expect(wait.hasTime(after: ask.tries, at: now) == ask.hasTime, "\(ask)")
    }
  }
}
