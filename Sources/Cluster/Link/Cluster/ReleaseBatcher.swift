import RoomCore
import Store
import Synchronization

/// Writes one release of slots at a time. Those that wait share the next write.
///
/// Releases go before other calls. With a slow store, concurrent hand-offs would keep all connections from the rooms.
final class ReleaseBatcher: Sendable {
  typealias Write = @Sendable ([Slot: Epoch]) async throws(StoreError) -> Void
  private typealias Request = (record: SlotRecord, caller: CheckedContinuation<StoreError?, Never>)

  private let write: Write
  /// Nil while nothing is written. Bounded by the hand-offs that the governor runs at once.
  private let waiting = Mutex<[Request]?>(nil)

  var waitingCount: Int { waiting.withLock { $0?.count ?? 0 } }

  init(write: @escaping Write) { self.write = write }

  func release(_ record: SlotRecord) async throws(StoreError) {
    let failure: StoreError? = await withCheckedContinuation { caller in
      let isFirst = waiting.withLock { waiting in
        defer { waiting = (waiting ?? []) + [(record, caller)] }
        return waiting == nil
      }
      if isFirst { Task { await writeAll() } }
    }
    if let failure { throw failure }
  }

  private func writeAll() async {
    while let batch = takeBatch() {
      var failure: StoreError?
      do {
        try await write(Dictionary(batch.map { ($0.record.slot, $0.record.epoch) }, uniquingKeysWith: max))
      } catch {
        failure = error
      }
      for request in batch { request.caller.resume(returning: failure) }
    }
  }

  private func takeBatch() -> [Request]? {
    waiting.withLock { waiting in
      guard let batch = waiting.take(), !batch.isEmpty else { return nil }
      waiting = []
      return batch
    }
  }
}
