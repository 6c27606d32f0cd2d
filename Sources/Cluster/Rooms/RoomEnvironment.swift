import Logging
import Metrics
public import RoomCore
public import Store
import Synchronization

/// The serial executor of rooms: in the product an event loop, in a simulation its scheduler.
///
/// It is also their task executor. Otherwise each continuation would resume on the common thread pool and only then
/// return to the actor, which wakes two more threads per turn.
public protocol RoomLane: SerialExecutor, TaskExecutor, CompletionLane {}

extension RoomLane {
  public func enqueue(_ job: consuming ExecutorJob) {
    let job = UnownedJob(job)
    // Posted jobs run on one thread at a time, so each may run as an actor's job.
    post {
      job.runSynchronously(isolatedTo: self.asUnownedSerialExecutor(), taskExecutor: self.asUnownedTaskExecutor())
    }
  }

  public func asUnownedSerialExecutor() -> UnownedSerialExecutor { UnownedSerialExecutor(ordinary: self) }
  public func asUnownedTaskExecutor() -> UnownedTaskExecutor { UnownedTaskExecutor(ordinary: self) }
}

/// The time of day.
public protocol TimeSource: Sendable {
  func now() -> Timestamp
}

/// Tells whether this node still owns its slots.
public protocol OwnershipWitness: Sendable {
  /// Whether that was confirmed by the store recently.
  var isFresh: Bool { get }

  /// Reads the store now.
  ///
  /// - Returns: whether the slot still has this epoch; nil if the store does not answer.
  func confirm(_ slot: Slot, at epoch: Epoch) async -> Bool?
}

/// For a server alone.
public struct SoleOwner: OwnershipWitness {
  public init() {}

  public var isFresh: Bool { true }
  public func confirm(_ slot: Slot, at epoch: Epoch) async -> Bool? { true }
}

/// Hears that a room has written a report. Called on the room's executor; must not block.
///
/// - Parameter isBeginning: whether the report is of the room's first turn, and the room has not ended.
public typealias ReportListener = @Sendable (RoomID, TenantID?, _ isBeginning: Bool) -> Void

/// Shared by all rooms of a node.
final class RoomEnvironment<Encoder: RoomEncoder>: Sendable {
  let store: any RoomStore
  let encoder: Encoder
  let settings: RoomSettings
  let time: any TimeSource
  let contexts: TenantContexts<Encoder.Logic.Context>
  let logger: Logger
  let metrics: RoomMetrics
  let memory: MemoryBudget
  let creations: CreationLimits
  let unloadedHosts = UnloadedHosts()
  let witness: any OwnershipWitness
  let quarantine: Quarantine
  let reported: ReportListener
  /// Called by a room whose write was refused because another node owns its slot.
  let deposed: @Sendable (Slot, Epoch) -> Void
  /// Called by a room that leaves memory.
  let retired: @Sendable (Room<Encoder>) -> Void
  /// Limits how often unreported orders are logged: a server that signs one such token signs many.
  private let unreportedNews = Mutex(TokenBucket.onceAMinute(now: 0))

  init(
    store: any RoomStore, encoder: Encoder, settings: RoomSettings, time: any TimeSource,
    contexts: TenantContexts<Encoder.Logic.Context>, logger: Logger, metrics: RoomMetrics, memory: MemoryBudget,
    creations: CreationLimits, witness: any OwnershipWitness, quarantine: Quarantine,
    reported: @escaping ReportListener,
    deposed: @escaping @Sendable (Slot, Epoch) -> Void, retired: @escaping @Sendable (Room<Encoder>) -> Void
  ) {
    self.store = store
    self.encoder = encoder
    self.settings = settings
    self.time = time
    self.contexts = contexts
    self.logger = logger
    self.metrics = metrics
    self.memory = memory
    self.creations = creations
    self.witness = witness
    self.quarantine = quarantine
    self.reported = reported
    self.deposed = deposed
    self.retired = retired
  }

  func noteUnreported(_ room: RoomID, of tenant: TenantID?, at now: Timestamp) {
    metrics.unreported.increment()
    guard unreportedNews.withLock({ $0.take(now: now.nanoseconds) }) else { return }
    logger.warning(
      "an order will not reach its kitchen: it was begun with a room token without the claim tenant",
      metadata: ["room": "\(room)", "tenant": "\(tenant?.value ?? "")"])
  }
}

public struct RoomMetrics: Sendable {
  let loads = Counter(label: "stonepot_room_loads_total")
  let events = Counter(label: "stonepot_room_events_total")
  /// From an operation's arrival in its room until it is committed and published, in whole milliseconds like all times
  /// of rooms.
  let operations = Timer(label: "stonepot_operation_seconds")
  let refusals = Counter(label: "stonepot_operations_refused_total")
  let failures = Counter(label: "stonepot_operations_failed_total")
  let overloads = Counter(label: "stonepot_operations_overloaded_total")
  let snapshots = Counter(label: "stonepot_snapshots_total")
  let deletions = Counter(label: "stonepot_rooms_deleted_total")
  let unreported = Counter(label: "stonepot_orders_unreported_total")
  private let roomRefusals = Dictionary(
    uniqueKeysWithValues: RoomLimit.allCases.map { limit in
      (limit, Counter(label: "stonepot_rooms_refused_total", dimensions: [("because", limit.rawValue)]))
    })
  let memoryBytes = Meter(label: "stonepot_rooms_memory_bytes")

  public init() {}

  func refusedRoom(because limit: RoomLimit) { roomRefusals[limit]?.increment() }
}

/// Why a room is not loaded or may not begin.
enum RoomLimit: String, CaseIterable {
  case memory
  /// Too many rooms from one address.
  case address
  case tenant
}
