internal import Foundation

/// How long a test waits before it fails: 120 s, or as many as STONEPOT_TEST_PATIENCE says. Only ends tests that hang,
/// with a message about what they wait for. No test checks speed with it.
package let patience = Duration.seconds(
  ProcessInfo.processInfo.environment["STONEPOT_TEST_PATIENCE"].flatMap { Int($0) } ?? 120)

package struct GaveUp: Error, CustomStringConvertible {
  package let what: String

  package init(what: String) { self.what = what }

  package var description: String { "gave up waiting for \(what)" }
}

/// Polls until a condition is true, for conditions without an event. The interval grows, because polling takes CPU time
/// from the code that is being tested.
package func eventually(_ what: @autoclosure () -> String, _ isSo: () async throws -> Bool) async throws {
  let deadline = ContinuousClock.now.advanced(by: patience)
  var pause = Duration.milliseconds(1)
  while try await !isSo() {
    guard ContinuousClock.now < deadline else { throw GaveUp(what: what()) }
    try await Task.sleep(for: pause)
    pause = min(pause * 2, .milliseconds(50))
  }
}
