public import RoomCore

/// Stores rooms: their journals, snapshots and timers, and the owners of slots.
///
/// Each engine must pass the same contract tests. Calls do not block the caller's thread.
///
/// Fencing: each write names a slot and the epoch at which it was decided, and the store checks both in the same
/// transaction. A write with an old epoch changes nothing.
///
/// If a write other than `commit` throws `.unavailable`, it may have been done. Cancelling the calling task has no
/// effect.
public protocol RoomStore: Sendable {
  /// The deployment's settings, stored when the store was created.
  var identity: StoreIdentity { get }

  var statistics: StoreStatistics { get }

  // MARK: Ownership

  /// Claims slots for a node: raises each slot's epoch by one and sets the owner, if the epoch is the expected one.
  ///
  /// - Returns: the claimed slots with their new epochs. Others have claimed the rest.
  func claim(_ claims: [SlotClaim], for node: NodeID) async throws(StoreError) -> [Slot: Epoch]

  /// Releases slots: removes the owner, if the epoch is the given one. The epoch stays.
  func release(_ slots: [Slot: Epoch]) async throws(StoreError)

  /// All slots, in order, as they are after the call began. It is cheap while nothing changes.
  func slots() async throws(StoreError) -> [SlotRecord]

  // MARK: Nodes

  /// Writes a node's heartbeat, with the time of the store's own clock.
  ///
  /// At least daily, it also deletes heartbeats that are older than seven days. Like `claim`, it fails during a
  /// `StoreStatistics.commitFailure`, so that nodes that can commit take this one's slots.
  ///
  /// - Parameters:
  ///   - address: where peers reach the node.
  ///   - pid: its process id.
  func beat(_ node: NodeID, address: String, pid: Int32) async throws(StoreError)

  /// All nodes with a heartbeat, sorted by name. The age shows whether a node lives.
  ///
  /// - Parameter limit: nodes that have written within this time may all get the age of the oldest among them. Then
  ///   the store need not send a row for each.
  func nodes(punctualWithin limit: Duration) async throws(StoreError) -> [NodeRecord]

  /// Deletes a node's heartbeat.
  func forget(_ node: NodeID) async throws(StoreError)

  // MARK: Rooms

  /// Appends a commit to the journal, in one transaction with other waiting commits.
  ///
  /// The result is delivered through the commit's lane. A room must wait for it before the next commit. If an identical
  /// commit is sent again, the result is `.committed` if the journal contains it.
  func commit(_ commit: RoomCommit, completion: @escaping @Sendable (CommitOutcome) -> Void)

  /// A room's latest snapshot and the journal after it; nil if the room does not exist. Contains everything that was
  /// committed before the call.
  ///
  /// - Throws: `.corrupt` if there is a gap between snapshot and journal.
  func load(_ room: RoomID) async throws(StoreError) -> StoredRoom?

  /// A room's journal rows with events above `after`, up to `through`, in order. The first row may begin at or below
  /// `after`, because a row holds a whole commit.
  ///
  /// - Returns: nil if the journal was trimmed beyond `after`; an empty array if the room ends there or does not exist.
  func journal(
    of room: RoomID, after: SequenceNumber, through: SequenceNumber
  ) async throws(StoreError) -> [JournalRow]?

  /// Saves a snapshot, unless there is a newer one. A crash of the database may lose it, but not the journal that it covers.
  ///
  /// - Returns: false if another epoch is present.
  /// - Throws: `.refused` if the room does not exist, is in another slot, or ends before the snapshot.
  func saveSnapshot(_ snapshot: RoomSnapshot, slot: Slot, epoch: Epoch) async throws(StoreError) -> Bool

  /// Deletes journal rows that the room's snapshot covers and that were written before `time`, in slots with the given
  /// epochs. Oldest rows are deleted first, so there is never a gap.
  ///
  /// - Returns: the number of deleted rows, at most `limit`.
  func trimJournal(
    before time: Timestamp, in slots: [Slot: Epoch], limit: Int
  ) async throws(StoreError) -> Int

  /// Deletes a room with all its data. Its name may then be used for a new room, which begins at the first position.
  ///
  /// - Parameter head: the room's position when it was found to be obsolete.
  /// - Returns: false if another epoch is present.
  /// - Throws: `.refused` if the room does not exist, is in another slot, or does not end at `head`.
  func deleteRoom(
    _ room: RoomID, endingAt head: SequenceNumber, slot: Slot, epoch: Epoch
  ) async throws(StoreError) -> Bool

  // MARK: Timers

  /// Timers that are due at `now`, in slots with the given epochs, longest due first, in a stable order.
  ///
  /// - Parameter after: a timer from an earlier call, to continue after it.
  func dueTimers(
    at now: Timestamp, in slots: [Slot: Epoch], after: DueTimer?, limit: Int
  ) async throws(StoreError) -> [DueTimer]

  /// Sets or clears a room's timer without an event.
  ///
  /// - Returns: false if another epoch is present.
  /// - Throws: `.refused` if the room does not exist or is in another slot.
  func setTimer(
    _ due: Timestamp?, of room: RoomID, slot: Slot, epoch: Epoch
  ) async throws(StoreError) -> Bool

  // MARK: Looking in

  /// The rooms of these slots, sorted by name, starting after `after`.
  func rooms(in slots: Set<Slot>, after: RoomID?, limit: Int) async throws(StoreError) -> [RoomSummary]

  /// Creates a room from a journal, or from a snapshot with the journal after it. `timer` replaces the content's own
  /// timer. Rows with a higher epoch than the slot's present one get that epoch.
  ///
  /// - Throws: `.refused` if the room exists or its content has a gap.
  func importRoom(_ room: RoomID, _ content: StoredRoom, timer: Timestamp?) async throws(StoreError)

  /// Checks whether the store accepts writes, for the readiness probe.
  func checkHealth() async throws(StoreError)

  /// Checks whether the store answers, without a write, and without waiting behind clients' requests.
  func checkConnection() async throws(StoreError)

  /// Finishes submitted work and closes. Later calls throw `.closed`.
  func close() async
}

extension RoomStore {
  /// All nodes with a heartbeat, each with its own age.
  public func nodes() async throws(StoreError) -> [NodeRecord] { try await nodes(punctualWithin: .zero) }

  /// The rooms of all slots.
  public func rooms(after: RoomID?, limit: Int) async throws(StoreError) -> [RoomSummary] {
    try await rooms(in: Set(Slot.all), after: after, limit: limit)
  }
}

/// Identifies a store.
public struct StoreIdentity: Sendable, Equatable {
  public let cluster: String
  /// Changes when the store is created or restored from a backup. A client's `since` is valid within one history only.
  public let history: String

  public init(cluster: String, history: String) {
    self.cluster = cluster
    self.history = history
  }
}

/// A node's last heartbeat.
public struct NodeRecord: Sendable, Equatable {
  public let node: NodeID
  public let address: String
  public let pid: Int32
  /// Since the last heartbeat, measured by the store's clock. Never negative.
  public let age: Duration
  /// In microseconds since 1970, by the store's clock. For a punctual heartbeat it may be that of an earlier one.
  public let writtenAt: Int64

  public init(node: NodeID, address: String, pid: Int32, age: Duration, writtenAt: Int64) {
    self.node = node
    self.address = address
    self.pid = pid
    self.age = age
    self.writtenAt = writtenAt
  }
}

/// The events that one turn adds to a room.
public struct RoomCommit: Sendable {
  public let room: RoomID
  public let slot: Slot
  public let epoch: Epoch
  /// The position of the first event. The journal must end right before it.
  public let first: SequenceNumber
  public let count: Int
  /// JSON text, which the store does not interpret.
  public let text: [UInt8]
  public let at: Timestamp
  public let timer: TimerChange
  /// Written in the same transaction, for the records; see `RecordTransaction.reports`.
  public let reports: [RoomReport]
  public let lane: any CompletionLane

  public init(
    room: RoomID, slot: Slot, epoch: Epoch, first: SequenceNumber, count: Int, text: [UInt8], at: Timestamp,
    timer: TimerChange, reports: [RoomReport] = [], lane: any CompletionLane
  ) {
    precondition(count > 0, "a commit of room \(room) has no events")
    self.room = room
    self.slot = slot
    self.epoch = epoch
    self.first = first
    self.count = count
    self.text = text
    self.at = at
    self.timer = timer
    self.reports = reports
    self.lane = lane
  }

  public var last: SequenceNumber { first.advanced(by: count - 1) }

  /// The size of all texts.
  var textBytes: Int { reports.reduce(text.count) { $0 + $1.text.count } }
}

public enum TimerChange: Sendable, Equatable {
  case keep
  case set(Timestamp)
  case clear
}

public struct DueTimer: Sendable, Equatable {
  public let room: RoomID
  public let due: Timestamp

  public init(room: RoomID, due: Timestamp) {
    self.room = room
    self.due = due
  }
}

/// The executor on which results of commits are delivered, such as an event loop.
///
/// The store makes one call per transaction and lane.
public protocol CompletionLane: AnyObject, Sendable {
  func post(_ work: @escaping @Sendable () -> Void)
}

public enum CommitOutcome: Sendable, Equatable {
  /// Written to disk.
  case committed
  /// Another node has claimed the slot. Nothing was written.
  case stale
  /// The journal does not end right before `first`, or the room is in another slot, so somebody else has written.
  /// Nothing was written, and the room must be loaded again.
  case conflict
  /// Nothing was written. The commit may be repeated, unless the error is about its content.
  case failed(StoreError)
  /// It is unknown whether it was written. The room must be loaded again before it answers anything.
  case unknown(StoreError)
}

public struct JournalRow: Sendable, Equatable {
  public let first: SequenceNumber
  public let count: Int
  public let epoch: Epoch
  public let at: Timestamp
  public let text: [UInt8]

  public init(first: SequenceNumber, count: Int, epoch: Epoch, at: Timestamp, text: [UInt8]) {
    self.first = first
    self.count = count
    self.epoch = epoch
    self.at = at
    self.text = text
  }

  public var last: SequenceNumber { first.advanced(by: count).advanced(by: -1) }
}

public struct RoomSnapshot: Sendable, Equatable {
  public let room: RoomID
  /// The position of the snapshot's last event.
  public let sequence: SequenceNumber
  public let text: [UInt8]

  public init(room: RoomID, sequence: SequenceNumber, text: [UInt8]) {
    self.room = room
    self.sequence = sequence
    self.text = text
  }
}

public struct StoredRoom: Sendable, Equatable {
  public let snapshot: RoomSnapshot?
  /// In order. The first row may begin at or below the snapshot's position.
  public let journal: [JournalRow]
  public let timer: Timestamp?

  public init(snapshot: RoomSnapshot?, journal: [JournalRow], timer: Timestamp?) {
    self.snapshot = snapshot
    self.journal = journal
    self.timer = timer
  }
}

public struct RoomSummary: Sendable, Equatable {
  public let room: RoomID
  public let slot: Slot
  public let head: SequenceNumber
  public let snapshot: SequenceNumber?
  public let updatedAt: Timestamp

  public init(
    room: RoomID, slot: Slot, head: SequenceNumber, snapshot: SequenceNumber?, updatedAt: Timestamp
  ) {
    self.room = room
    self.slot = slot
    self.head = head
    self.snapshot = snapshot
    self.updatedAt = updatedAt
  }
}

public enum StoreError: Error, Sendable, Equatable, CustomStringConvertible {
  /// The store cannot work now: disk full, read-only, locked, connection refused. A retry may succeed.
  case unavailable(String)
  /// Stored data is damaged.
  case corrupt(String)
  /// The store is not the expected one, or another process uses it. The message says what to do.
  case refused(String)
  case closed

  public var message: String {
    switch self {
    case .unavailable(let reason): "the store is unavailable: \(reason)"
    case .corrupt(let reason): "the store is damaged: \(reason)"
    case .refused(let reason): reason
    case .closed: "the store is closed"
    }
  }

  public var description: String { message }

  /// Whether the error is about the data to be stored, and not about the store.
  public var concernsContent: Bool {
    switch self {
    case .refused, .corrupt: true
    case .unavailable, .closed: false
    }
  }
}

extension RoomStore {
  public func checkConnection() async throws(StoreError) { _ = try await nodes() }
}
