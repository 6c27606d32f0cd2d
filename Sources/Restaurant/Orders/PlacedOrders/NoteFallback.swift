import RecordTypes
import Synchronization

/// Keeps an item's `note` or `notes` from failing a request that 0.2.0 accepted. A value is one attempt at the request.
package final class NoteFallback: Sendable {
  @TaskLocal static var current: NoteFallback?

  let ignoresNotes: Bool
  let hasNotes = Atomic(false)

  private init(ignoresNotes: Bool) { self.ignoresNotes = ignoresNotes }

  /// - Parameters:
  ///   - perform: must parse the request's body, and may run twice.
  ///   - shouldRetry: whether to retry with the notes as unknown fields. A strict request is never retried.
  package static func run<Value>(
    _ perform: () async throws -> Value, retryWithoutNotesIf shouldRetry: (any Error) -> Bool
  ) async throws -> Value {
    let first = NoteFallback(ignoresNotes: false)
    do {
      return try await $current.withValue(first) { try await perform() }
    } catch {
      guard shouldRetry(error), first.hasNotes.load(ordering: .relaxed), UnknownFields.current?.isStrict == false else {
        throw error
      }
      return try await $current.withValue(NoteFallback(ignoresNotes: true)) { try await perform() }
    }
  }
}
