import Logging
import Store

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

  private static let timeout = Duration.seconds(2)

  private let store: any RoomStore
  private let need: Need
  private let logger: Logger
  private let probe = SingleFlight<Bool>(timeout: Readiness.timeout)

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
    if let isReady = await probe.run({ await self.check() }) { return isReady }
    guard !Task.isCancelled else { return false }
    let call = need == .writes ? "write" : "read"
    logger.warning("not ready", metadata: ["reason": "the store has not finished a \(call) for \(Self.timeout)"])
    return false
  }

  private func check() async -> Bool {
    do throws(StoreError) {
      switch need {
      case .writes: try await store.checkHealth()
      case .answers: try await store.checkConnection()
      }
      return true
    } catch {
      logger.warning("not ready", metadata: ["reason": "\(error)"])
      return false
    }
  }
}
