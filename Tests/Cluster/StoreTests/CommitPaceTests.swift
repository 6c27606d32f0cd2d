import RoomCore
import Testing

@testable import Store

@Suite("When the writing thread pauses") struct CommitPaceTests {
  /// For each of 40 transactions, whether a pause follows it.
  private func pauses(_ pace: inout CommitPace, apart micros: Int, slots: (Int) -> [Int]) -> [Bool] {
    let start = ContinuousClock.now
    return (0..<40).map { number in
      let began = start + .microseconds(number * micros)
      let next = pace.next(afterTransactionOf: slots(number).map(Slot.init), began: began)
      #expect(next == nil || next == began + CommitPace.interval)
      return next != nil
    }
  }

  @Test("it pauses once other rooms keep coming in quick succession", arguments: [300, 1100])
  func busy(micros: Int) {
    var pace = CommitPace()
    #expect(pauses(&pace, apart: micros) { [$0] } == (0..<40).map { $0 >= 8 })
  }

  @Test("a quiet store, clients who wait for their answers, and other writes are not delayed")
  func undelayed() {
    let loads: [(micros: Int, slots: (Int) -> [Int])] = [
      (2000, { [$0] }), (300, { _ in [7] }), (300, { [$0 % 3, ($0 + 1) % 3, ($0 + 2) % 3] }), (300, { _ in [] }),
    ]
    for (micros, slots) in loads {
      var pace = CommitPace()
      #expect(!pauses(&pace, apart: micros, slots: slots).contains(true), "\(micros) µs, \(slots(1))")
    }
  }

  @Test("it stops pausing soon after the load has changed")
  func calming() {
    var pace = CommitPace()
    #expect(pauses(&pace, apart: 500) { [$0] }.last == true)
    #expect(!pauses(&pace, apart: 500) { _ in [39] }.dropFirst(2).contains(true))
  }
}
