import Testing

@testable import Server

@Suite("Steps that do not end")
struct StallDetectorTests {
  /// The findings, by the number of their check.
  private func findings(_ steps: [UInt64?]) -> [Int: StallDetector.Finding] {
    var detector = StallDetector(timeoutSeconds: 2)
    return Dictionary(
      uniqueKeysWithValues: steps.enumerated().compactMap { index, step in detector.check(step).map { (index, $0) } })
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
}
