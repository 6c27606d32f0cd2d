import Foundation
import TestSupport
import Testing

@testable import Server

@Suite("Steps that do not end")
struct StallDetectorTests {
  /// The findings, by the number of their check.
  private func findings(_ steps: [UInt64?], share: Double = 1) -> [Int: StallDetector.Finding] {
    var detector = StallDetector(timeoutSeconds: 2)
    return Dictionary(
      uniqueKeysWithValues: steps.enumerated().compactMap { index, step in
        detector.check(step, ownTime: StallDetector.interval * share).map { (index, $0) }
      })
  }

  @Test("an idle lane and a busy one are not stalled")
  func healthy() {
    #expect(findings(Array(repeating: nil, count: 20)).isEmpty)
    #expect(findings((0..<20).map { $0 / 2 }).isEmpty)
  }

  @Test("a step stalls after half a second, and then ends or times out")
  func slow() {
    #expect(findings([1, 1, 1, nil, nil]) == [2: .stalled, 3: .recovered])
    #expect(findings([1, 1, 1, 1, 1, 1, 1, 1, 2, 2]) == [2: .stalled, 8: .recovered])
    #expect(findings(Array(repeating: 1, count: 9)) == [2: .stalled, 8: .timedOut])
  }

  @Test("a lane that mostly waits for a processor stalls later, or not at all")
  func starved() {
    #expect(findings(Array(repeating: 1, count: 90) + [nil], share: 0.01).isEmpty)
    #expect(findings(Array(repeating: 1, count: 33), share: 0.125) == [8: .stalled, 13: .timedOut])
  }

  @Test("a thread that runs is responsible for its processor time, and one that blocks for all time")
  func blocked() async throws {
    let year = Duration.seconds(365 * 86400)
    var running = ThreadActivity()
    #expect(running.ownTime(in: year) < year)
    let semaphore = DispatchSemaphore(value: 0)
    defer { semaphore.signal() }
    var waiting = await withCheckedContinuation { continuation in
      Thread.detachNewThread {
        continuation.resume(returning: ThreadActivity())
        semaphore.wait()
      }
    }
    try await eventually("the thread blocks") { waiting.ownTime(in: year) == year }
  }
}
