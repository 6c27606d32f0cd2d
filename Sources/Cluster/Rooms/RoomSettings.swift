import RoomCore

/// Settings for rooms. Each comment says what changing the value costs.
public struct RoomSettings: Sendable {
  /// How many operations and relayed messages may wait in a room's mailbox; more are refused as `overloaded`. More:
  /// tolerates longer pauses of the disk, at about 300 bytes each. Fewer: tells clients sooner.
  public var mailboxCapacity = 1024
  /// The total size of these, in bytes, by estimate. A usual one has about 300. Texts are checked when their turn
  /// comes, so until then they count with their full length.
  public var mailboxBytes = 1 << 20
  /// How many requests one turn takes and commits together. More: fewer commits. Fewer: a shorter wait for the first of
  /// them.
  public var turnLimit = 128
  /// How many bytes of output a turn may produce before it takes no further request. Dialect `full` repeats the order
  /// for each change, so a turn could otherwise produce gigabytes. More: fewer commits for large orders. Close to
  /// `outboxBytes`, every client would lag.
  public var turnBytes = 128 << 10
  /// How many events of one operation dialect `full` announces one by one, each with the whole order. If there are
  /// more, it only sends the resulting state.
  public var announcedSingly = 8
  /// How many operations a room remembers for retries.
  public var dedupCapacity = DedupWindow.defaultCapacity
  /// After how many events a room saves a snapshot. More: loading takes longer. Fewer: more writes.
  public var snapshotInterval = 1024
  /// How many events without a snapshot a room may have when it is handed off. More: faster hand-offs, and about 2
  /// microseconds of loading per event.
  public var replayedAfterMove = 128
  /// How many events a client may have missed and still get them one by one. Beyond that it gets the full state.
  public var replayLimit = 1000
  /// How long a room without sessions stays in memory. Longer: fewer loads. Shorter: less memory.
  public var idleBeforePassivation: Duration = .seconds(60)
  /// How much memory loaded rooms may take, in bytes, by estimate; nil: no limit. A room of five takes about 10 KiB,
  /// and each client's connection 6 KiB more. More: idle rooms stay longer. Less: idle rooms are unloaded early, and
  /// new rooms are refused when those with clients fill it.
  public var memoryBytes: Int? = 1 << 30
  /// How many rooms clients of one address may begin per hour without a token; nil: no limit. A restaurant whose guests
  /// share an address needs as many as it has tables. Each room is kept for `endedRetention`.
  public var addressRoomsPerHour: Int? = 200
  /// How many rooms may begin per hour for one tenant; nil: no limit.
  public var tenantRoomsPerHour: Int?
  /// How long sessions may take to return after a move before the room announces who is connected. Longer: nobody is
  /// shown as offline because a gateway is slow. Shorter: the list is correct sooner.
  public var presenceAfterMove: Duration = .seconds(2)
  /// For rules that follow presence: how long after a crash or restart they hear of clients that have not come back, if
  /// nobody opens the room. Shorter: more writes, because a room with clients renews its timer this often.
  public var presenceTimeout: Duration = .seconds(30)
  /// How long a host must be away before another participant may take over. Longer: a host can take a call or change
  /// networks. Shorter: the others wait less for one whose phone has died.
  public var hostAwayLimit: Duration = .seconds(120)
  /// How often due timers and idle rooms are looked for. This is the precision of deadlines.
  public var housekeepingInterval: Duration = .seconds(1)
  /// How many rooms one search for due timers wakes. More: catches up sooner after a long stop. Fewer: spreads the
  /// loading.
  public var timersPerLook = 256
  /// How long the journal is kept after a snapshot, for clients that resume. At least 24 h are guaranteed.
  public var journalRetention: Duration = .seconds(24 * 3600)
  /// How long an ended room is kept after its last event; nil: for ever. Longer: old orders can still be seen, and
  /// retries are answered. Shorter: a smaller store.
  public var endedRetention: Duration? = .seconds(30 * 24 * 3600)
  /// How often old journal rows and ended rooms are looked for. More often: spreads the work. Less often: fewer reads.
  public var cleaningInterval: Duration = .seconds(60)
  /// How many rooms one search for ended ones reads, in all nodes together. More: finds each sooner, at about 10
  /// microseconds each.
  public var roomsPerCleaning = 1000
  /// How many searches follow each other at once while each finds ended rooms. More: keeps up with more orders. Fewer:
  /// spreads the deletions.
  public var looksPerCleaning = 30

  /// Identifies the program's code. The circuit breaker only counts the crashes of this build.
  public var build = ""

  public init() {}
}
