import Link
import Logging
import Metrics
import RoomCore
import ServiceLifecycle
import Store

/// Why a process is not ready. The raw value is a label of `stonepot_not_ready`.
enum Hindrance: String, CaseIterable {
  case starting, store, commits, unreachable, minority
  case oldPrimary = "old_primary"
  case storeCopy = "store_copy"
  case noOwner = "no_owner"

  static func record(_ present: Hindrance?) {
    for cause in allCases {
      Meter(label: "stonepot_not_ready", dimensions: [("cause", cause.rawValue)]).set(cause == present ? 1 : 0)
    }
  }
}

/// Asks the store and the cluster for each readiness probe, and regularly for the metric.
///
/// If the store takes longer than 2 s, the answer is no until it has responded. Concurrent probes share one question.
final class Readiness: Service {
  /// What a process needs of its store.
  enum Need {
    /// For rooms.
    case writes
    /// For a gateway. It must only know whether it is cut off: a store that refuses writes does so for all gateways,
    /// which can still show pages and orders.
    case answers
    /// The same, but no other gateway could do better if the nodes have lost the store too.
    case answersUnlessOutage
  }

  private static let timeout = Duration.seconds(2)
  private static let interval = Duration.seconds(5)

  private let store: (any RoomStore)?
  private let member: ClusterMember?
  private let need: Need
  private let logger: Logger
  private let probe = SingleFlight<Bool>(timeout: Readiness.timeout)

  init(of store: (any RoomStore)?, _ member: ClusterMember?, for need: Need, logger: Logger) {
    self.store = store
    self.member = member
    self.need = need
    self.logger = logger
  }

  func run() async throws {
    await cancelWhenGracefulShutdown { await ContinuousClock().repeatEvery(Self.interval) { _ = await self.reason() } }
  }

  /// For `/readyz`; nil if the process is ready.
  func reason() async -> String? {
    var hindrance = await storeHindrance() ?? member?.hindrance
    if !Task.isCancelled { Hindrance.record(hindrance) }
    if need == .answersUnlessOutage, hindrance == .store, let member {
      member.agent.requestHeartbeats()
      if !member.agent.hasHeartbeatResponse(within: Self.interval * 2) { hindrance = member.hindrance }
    }
    return hindrance.map(text)
  }

  private func text(of hindrance: Hindrance) -> String {
    let store = need == .writes ? "the store does not accept writes" : "the store does not answer"
    return switch hindrance {
    case .starting: "starting"
    case .store: store
    case .commits: "\(store): commits fail"
    case .oldPrimary:
      "\(store): only an old primary is left; see \(StoreIdentity.newHistoryCommand(for: self.store?.identity.cluster ?? ""))"
    case .unreachable: "other nodes have not reached this one at its peer address"
    case .minority: "this node does not reach a majority of the nodes, and serves no rooms"
    case .storeCopy: "the store is a copy of the one that the cluster uses"
    case .noOwner: "no slot has an owner"
    }
  }

  private func storeHindrance() async -> Hindrance? {
    guard let store else { return nil }
    guard await isResponding(store) else { return store.statistics.isOnOldPrimary ? .oldPrimary : .store }
    guard let failure = store.statistics.commitFailure else { return nil }
    logger.warning("not ready: commits fail", metadata: ["reason": "\(failure)"])
    return .commits
  }

  private func isResponding(_ store: any RoomStore) async -> Bool {
    if let isReady = await probe.run({ await self.check(store) }) { return isReady }
    guard !Task.isCancelled else { return false }
    let call = need == .writes ? "write" : "read"
    logger.warning("not ready", metadata: ["reason": "the store has not finished a \(call) for \(Self.timeout)"])
    return false
  }

  private func check(_ store: any RoomStore) async -> Bool {
    do throws(StoreError) {
      if need == .writes { try await store.checkHealth() } else { try await store.checkConnection() }
      return true
    } catch {
      logger.warning("not ready", metadata: ["reason": "\(error)"])
      return false
    }
  }
}
