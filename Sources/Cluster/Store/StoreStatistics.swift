/// Counters since the store was opened, and queue lengths; for metrics.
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

  public init() {}
}

/// The calls that have got a connection from the pool, and how long they have waited for it together.
public struct ConnectionWaits: Sendable, Equatable {
  public var count = 0
  public var total = Duration.zero
}
