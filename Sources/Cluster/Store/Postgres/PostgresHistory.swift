internal import Foundation
internal import Logging
internal import RoomCore
internal import Synchronization

/// Detects whether the database has lost commits.
///
/// A promoted standby or a restored archive begins a new timeline, and may lack commits that the old server had
/// confirmed. The same can happen with a loaded dump or another server. In these cases the process looks for its
/// witnesses: its last confirmed commit of a room, and its last `PostgresMark`. Standbys follow one sequential log, so
/// if a witness is there, so is everything that was confirmed before it was sent. The mark decides about claims and
/// records that were confirmed later. If anything is missing or in doubt, the store gets a new history and all clients
/// load the full state, which is always correct. A base backup or disk snapshot that is started unchanged differs
/// from the original server only by its older marks. If no process runs meanwhile, it needs `store new-history`.
///
/// An old primary that was not fenced may still answer on existing connections. Its answers are ignored as soon as
/// another connection has found the new timeline.
///
/// Each process checks its own writes. The first one that misses something starts the new history, and the others learn
/// of it when they reconnect or with their next mark. One that has just started leaves the check to those that ran.
final class PostgresHistory: Sendable {
  private typealias Span = ClosedRange<ContinuousClock.Instant>

  /// What the server has confirmed in the present history.
  private struct Confirmed {
    var commit: (commit: RoomCommit, span: Span)?
    var mark: PostgresMark?
    /// The latest beginning and the latest confirmation of all claims and writes of records.
    var write: Span?

    /// One from before the mark may have been trimmed, or deleted with its room.
    var commitAfterMark: (commit: RoomCommit, span: Span)? {
      if let commit, let mark, commit.span.upperBound <= mark.sentAt { nil } else { commit }
    }
  }

  private struct State {
    var identity: StoreIdentity
    /// The latest timeline seen on any connection.
    var timeline: PostgresTimeline
    /// The latest server that was checked; nil after a failback.
    var verified: PostgresDatabase.Greeting?
    var last = Confirmed()
    /// All so far. A new one must differ from them.
    var histories: Set<String>
    var failback = PostgresFailback()
    var twoPrimariesSeenAt: ContinuousClock.Instant?
    var historyChanges = 0

    init(_ identity: StoreIdentity, _ greeting: PostgresDatabase.Greeting) {
      self.identity = identity
      timeline = greeting.timeline
      verified = greeting
      histories = [identity.history]
    }
  }

  private let settings: PostgresConfiguration
  private let state: Mutex<State>
  /// Held while a history is adopted and reported, so that a later one cannot overtake it. Listeners may read `state`.
  private let adoption = Mutex(())

  private init(_ settings: PostgresConfiguration, _ initial: State) {
    self.settings = settings
    state = Mutex(initial)
  }

  /// Opens a process's first connection, and checks the database.
  static func open(_ settings: PostgresConfiguration) throws(StoreError) -> (PostgresHistory, PostgresConnection) {
    do {
      let found = try PostgresDatabase.connect(settings, isFirst: true)
      let other = try PostgresPrimaries.preferred(to: found, present: nil, settings)
      let (connection, greeting) = other ?? found
      var initial = State(greeting.identity, greeting)
      if settings.migrates { try PostgresSequences.repair(on: connection) }
      if settings.migrates, !greeting.isNoted || greeting.noted.origin == nil {
        let isKept = try isChecked((connection, greeting), settings)
        let history = isKept ? nil : newHistory(settings, besides: initial.histories)
        initial = State(try PostgresDatabase.note(greeting, rewoundTo: history, on: connection), greeting)
        if !isKept, greeting.noted.origin == greeting.origin {
          initial.historyChanges = 1
          settings.logger?.warning("the database has failed over or was restored, and may have lost commits")
        }
      }
      if other != nil { initial.twoPrimariesSeenAt = .now }
      return (PostgresHistory(settings, initial), connection)
    } catch {
      throw StoreError(postgres: error)
    }
  }

  /// For a process without witnesses. Gives those that ran before a failover the time to connect and look for theirs.
  private static func isChecked(_ opened: PostgresDatabase.Opened, _ settings: PostgresConfiguration) throws -> Bool {
    let (connection, greeting) = opened
    if try greeting.isNoted || PostgresDatabase.isUpgraded(opened, from: greeting.noted.origin) { return true }
    guard greeting.noted.origin == greeting.origin, try PostgresMark.isAny(within: .seconds(600), on: connection) else {
      return false
    }
    let deadline = connection.clock.now + settings.failoverTimeout
    while try !PostgresDatabase.greeting(connection, settings).isNoted {
      guard connection.clock.now < deadline else { return false }
      Thread.sleep(forTimeInterval: 0.1)
    }
    return true
  }

  /// The configured id. If that is taken, for example by the process that created the store, a number is appended.
  private static func newHistory(_ settings: PostgresConfiguration, besides known: Set<String>) -> String {
    var history = settings.history
    var number = 0
    while known.contains(history) {
      number += 1
      history = "\(settings.history).\(number)"
    }
    return history
  }

  var identity: StoreIdentity { state.withLock { $0.identity } }

  /// The present server's timeline.
  var timeline: PostgresTimeline { state.withLock { $0.timeline } }

  func report(to statistics: inout StoreStatistics) {
    state.withLock { state in
      statistics.historyChanges = state.historyChanges
      statistics.isOnOldPrimary = state.failback.refused != nil
      statistics.hasTwoPrimaries = state.twoPrimariesSeenAt.map { .now - $0 < .seconds(600) } ?? false
    }
  }

  // MARK: What was told

  /// Takes the results of commits, and remembers the last one as a witness.
  ///
  /// - Throws: if the server was replaced meanwhile. Then the results must not be reported.
  func commit(
    _ commits: ArraySlice<RoomCommit>, on connection: PostgresConnection,
    _ write: () throws(PostgresFailure) -> [CommitOutcome]
  ) throws(PostgresFailure) -> [CommitOutcome] {
    let sentAt = connection.clock.now
    let outcomes = try write()
    guard let last = outcomes.lastIndex(of: .committed) else { return outcomes }
    try told(on: connection, preventsFailback: true) {
      $0.commit = (commits[commits.startIndex + last], sentAt...connection.clock.now)
    }
    return outcomes
  }

  /// Takes the result of a claim or of a write of records.
  ///
  /// - Parameter preventsFailback: whether anybody would miss it after a failback.
  /// - Throws: as for commits.
  func written(on connection: PostgresConnection, preventsFailback: Bool) throws(PostgresFailure) {
    let beganAt = connection.callBeganAt
    try told(on: connection, preventsFailback: preventsFailback) {
      $0.write = max(beganAt, $0.write?.lowerBound ?? beganAt)...connection.clock.now
    }
  }

  /// Renews this process's mark, and checks the database's present history id.
  ///
  /// - Throws: as for commits.
  func mark(on connection: PostgresConnection) throws(PostgresFailure) {
    let (mark, history) = try PostgresMark.write(key: settings.markKey, on: connection)
    let known = state.withLock { $0 }
    if connection.timeline == known.timeline {
      adopt(StoreIdentity(cluster: known.identity.cluster, history: history))
    }
    try told(on: connection, preventsFailback: false) { $0.mark = mark }
  }

  private func told(
    on connection: PostgresConnection, preventsFailback: Bool, _ note: (inout Confirmed) -> Void
  ) throws(PostgresFailure) {
    let isPresent = state.withLock { state in
      guard connection.timeline == state.timeline else { return false }
      note(&state.last)
      state.failback.confirmed(preventingFailback: preventsFailback)
      return true
    }
    guard isPresent else { throw .lost("the server was replaced by another before its answer was taken") }
  }

  // MARK: Looking

  /// Opens a connection to the server that this process uses or should follow, and checks its history.
  ///
  /// - Throws: also if it only finds an old primary.
  func connect() throws(StoreError) -> PostgresConnection {
    do {
      let found = try PostgresDatabase.connect(settings)
      let other = try PostgresPrimaries.preferred(to: found, present: timeline, settings)
      if other != nil { state.withLock { $0.twoPrimariesSeenAt = .now } }
      try look(at: other ?? found)
      return (other ?? found).connection
    } catch {
      throw StoreError(postgres: error)
    }
  }

  private func look(at opened: PostgresDatabase.Opened) throws {
    let (connection, greeting) = opened
    var identity = greeting.identity
    guard identity.cluster == self.identity.cluster else {
      throw StoreError.unavailable("the database is not the one that was opened")
    }
    let known = try follow(opened)
    if settings.migrates, case let finding = try check(opened, known), finding != .unchanged {
      try PostgresSequences.repair(on: connection)
      let history = finding == .lost ? Self.newHistory(settings, besides: known.histories) : nil
      identity = try PostgresDatabase.note(greeting, rewoundTo: history, on: connection)
    }
    adopt(identity, verified: greeting)
  }

  /// Makes this server the present one. From now on responses of another are ignored, so nothing is confirmed while the
  /// witnesses are looked for.
  private func follow(_ opened: PostgresDatabase.Opened) throws -> State {
    let found = opened.greeting.timeline
    let known = state.withLock { state in
      state.failback.saw(opened.greeting, present: state.timeline)
      if found.mayFollow(state.timeline) { state.timeline = found }
      return state
    }
    if found == known.timeline { return known }
    let isAllowed = try known.failback.vote(on: opened, settings)
    let followed = state.withLock { state -> State? in
      // The later server may have responded meanwhile.
      if isAllowed, state.failback.refused?.since == known.failback.refused?.since {
        (state.timeline, state.verified, state.failback) = (found, nil, PostgresFailback())
      }
      return state.timeline == found ? state : nil
    }
    guard let followed else {
      throw StoreError.unavailable(
        """
        the server is an old primary on timeline \(found.number), and lacks what was written on timeline \
        \(known.timeline.number). Bring that server back, or give its writes up: \
        \(StoreIdentity.newHistoryCommand(for: settings.cluster)) --store THIS_SERVER
        """)
    }
    return followed
  }

  private enum Finding {
    case unchanged
    /// Another server, which has everything.
    case complete
    case lost
  }

  private func check(_ opened: PostgresDatabase.Opened, _ known: State) throws -> Finding {
    let history = opened.greeting.identity.history
    let isOtherServer = opened.greeting.timeline != known.verified?.timeline || !opened.greeting.isNoted
    // Another process has already started a new history.
    guard known.histories.contains(history) else { return isOtherServer ? .complete : .unchanged }
    // One that this process has left behind: the server was restored to an earlier time, or another connection has replaced
    // the history meanwhile.
    guard history == known.identity.history else { return .lost }
    if isOtherServer { return try hasAll(opened, known) ? .complete : .lost }
    // A disk snapshot differs only by its witnesses.
    return try known.last.mark == nil || hasWitnesses(known.last, on: opened.connection) ? .unchanged : .lost
  }

  /// Whether the server has this process's last mark, and its last commit if that is later.
  private func hasWitnesses(_ last: Confirmed, on connection: PostgresConnection) throws -> Bool {
    if let mark = last.mark, try !mark.isStored(key: settings.markKey, on: connection) { return false }
    return try last.commitAfterMark.map { try PostgresCommits.has($0.commit, on: connection) } ?? true
  }

  /// Whether another server has everything that was confirmed to this process.
  private func hasAll(_ opened: PostgresDatabase.Opened, _ known: State) throws -> Bool {
    let last = known.last
    if last.commit == nil, last.mark == nil, last.write == nil { return try Self.isChecked(opened, settings) }
    guard try hasWitnesses(last, on: opened.connection) else { return false }
    if try PostgresDatabase.isUpgraded(opened, from: known.verified?.origin) { return true }
    if last.mark?.mayHaveOutrunStandby == true { return false }
    let witnessesSentAt = [last.mark?.sentAt, last.commitAfterMark?.span.lowerBound].compactMap(\.self)
    guard let write = last.write, !witnessesSentAt.contains(where: { write.upperBound <= $0 }) else { return true }
    return try last.mark?.vouches(for: write, on: opened.connection) ?? false
  }

  /// - Parameter verified: the server that was checked or has a new history; nil if none was.
  private func adopt(_ identity: StoreIdentity, verified: PostgresDatabase.Greeting? = nil) {
    adoption.withLock { _ in
      let isNew = state.withLock { state in
        // Another connection may have replaced this history or this server since they were read.
        let isNew = state.histories.insert(identity.history).inserted
        if isNew {
          (state.identity, state.last) = (identity, Confirmed())
          state.historyChanges += 1
        }
        if verified?.timeline == state.timeline { state.verified = verified }
        return isNew
      }
      if isNew { settings.historyChanged?(identity) }
    }
  }
}
