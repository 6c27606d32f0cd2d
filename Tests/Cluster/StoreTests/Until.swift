import TestSupport
import Testing

/// Polls until another thread has made the condition true.
func until(_ condition: () async throws -> Bool) async {
  do {
    try await eventually("another thread", condition)
  } catch {
    Issue.record(error)
  }
}
