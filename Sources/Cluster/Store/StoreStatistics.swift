/// Counters since the store was opened, queue lengths and faults; for metrics and probes.
public struct StoreStatistics: Sendable, Equatable {
  /// Committed transactions. Each needed one fsync, besides checkpoints.
  public var transactions = 0
  public var failedTransactions = 0
  /// Commits by result. A repeated commit that was already there counts as committed.
  public var committed = 0
  public var stale = 0
  public var conflicts = 0
  public var failed = 0
  public var unknown = 0
  /// The size of committed events.
  public var committedBytes = 0
  /// Commits and other writes that wait for the writer, and their size.
  public var queueDepth = 0
  public var queueBytes = 0
  /// Reads that run or wait for a connection.
  public var readDepth = 0
  public var connectionWaits = ConnectionWaits()
  /// The largest number of commits in one transaction.
  public var largestGroup = 0
  /// From requesting the write lock to the end of the transaction, fsync included.
  public var lastTransactionNanoseconds: Int64 = 0
  public var totalTransactionNanoseconds: Int64 = 0
  /// How often the connection was replaced after an error that left its state unknown.
  public var reconnects = 0
  /// How often the history has changed because commits were lost, or may have been.
  public var historyChanges = 0
  /// Why no commit can be written now, whatever other calls can do.
  public var commitFailure: StoreError?
  /// Whether the only server that responds has an older timeline than the one in use.
  public var isOnOldPrimary = false
  /// Whether a new connection has found a second primary within the last ten minutes.
  public var hasTwoPrimaries = false
  /// How far the system's clock is ahead of the store's; nil if that is the same clock.
  public var clockOffset: Duration?
  /// The store's `FeatureLevel` as of the latest `slots()`.
  public var featureLevel: Int = 0

  public init() {}
}

/// The calls that have got a connection from the pool, and how long they have waited for it together.
public struct ConnectionWaits: Sendable, Equatable {
  public var count = 0
  public var total = Duration.zero
}
