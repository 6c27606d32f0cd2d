import Link
import Logging
import Store
import Synchronization

/// Asks the store for each readiness probe.
///
/// If that takes longer than 2 s, the answer is no until it has ended. Concurrent probes share one question.
final class Readiness: Sendable {
  /// What a process needs of its store.
  enum Need {
    /// For rooms.
    case writes
    /// For a gateway. It must only know whether it is cut off: a store that refuses writes does so for all gateways,
    /// which can still show pages and orders.
    case answers
  }

  private static let patience = Duration.seconds(2)

  private let store: any RoomStore
  private let need: Need
  private let logger: Logger
  /// The answer to the present question; nil if there is none.
  private let answer = Mutex<Latch<Bool>?>(nil)

  init(of store: any RoomStore, for need: Need, logger: Logger) {
    self.store = store
    self.need = need
    self.logger = logger
  }

  /// Why the process is not ready; nil if it is.
  func hindrance() async -> String? {
    if await isReady() { return nil }
    return need == .writes ? "the store does not accept writes" : "the store does not answer"
  }

  private func isReady() async -> Bool {
    let (present, isNew) = answer.withLock { answer -> (Latch<Bool>, Bool) in
      if let answer { return (answer, false) }
      let new = Latch<Bool>()
      answer = new
      return (new, true)
    }
    if isNew { begin(present) }
    return await present.wait() ?? false
  }

  private func begin(_ present: Latch<Bool>) {
    let timer = Task {
      // Cancelled if the write ends first.
      guard (try? await Task.sleep(for: Self.patience)) != nil, present.open(false) else { return }
      let call = need == .writes ? "write" : "read"
      logger.warning("not ready", metadata: ["reason": "the store has not finished a \(call) for \(Self.patience)"])
    }
    Task {
      var isReady = true
      do throws(StoreError) {
        switch need {
        case .writes: try await store.checkHealth()
        case .answers: try await store.checkConnection()
        }
      } catch {
        logger.warning("not ready", metadata: ["reason": "\(error.message)"])
        isReady = false
      }
      timer.cancel()
      answer.withLock { $0 = nil }
      present.open(isReady)
    }
  }
}
