/// Limits for one transaction, and for the queue.
public struct GroupBounds: Sendable {
  /// Commits per transaction, 1024 by default. More: fewer fsyncs. Fewer: shorter transactions.
  public var groupRows = 1024
  /// Text per transaction, 4 MiB by default. A larger commit has its own transaction.
  public var groupBytes = 4 << 20
  /// Waiting writes, 65 536 by default. Further commits and writes with text fail and may be repeated. More: tolerates
  /// longer pauses. Fewer: tells clients sooner.
  public var queueRows = 65_536
  /// The size of waiting writes, 256 MiB by default, with the same effect.
  public var queueBytes = 256 << 20

  public init() {}
}
