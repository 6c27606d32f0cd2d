internal import Foundation
internal import RoomCore
internal import Synchronization

/// Detects whether the database has lost commits.
///
/// A promoted standby or a restored archive begins a new timeline, and may lack commits that the old server had
/// confirmed. The same can happen with a loaded dump or another server. In these cases the process looks for its
/// witnesses: its last confirmed commit of a room, and its last `PostgresMark`. Standbys follow one sequential log, so
/// if a witness is there, so is everything that was confirmed before it was sent. The mark decides about claims and
/// records that were confirmed later. If anything is missing or in doubt, the store gets a new history and all clients
/// load the full state, which is always correct. A base backup or disk snapshot that is started unchanged cannot be
/// distinguished from the original server, so whoever restores one must run `store new-history`.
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
  }

  private struct State {
    var identity: StoreIdentity
    /// The latest timeline seen on any connection.
    var timeline: PostgresTimeline
    /// The latest timeline that was checked.
    var verified: PostgresTimeline
    var last = Confirmed()
    /// All histories so far. A new one must differ from them.
    var known: Set<String>

    init(_ identity: StoreIdentity, timeline: PostgresTimeline) {
      self.identity = identity
      self.timeline = timeline
      verified = timeline
      known = [identity.history]
    }
  }

  private let settings: PostgresConfiguration
  private let state: Mutex<State>
  /// Held while a history is adopted and reported, so that a later one cannot overtake it. Listeners may read `state`.
  private let adoption = Mutex(())

  /// Checks the database when this process opens it.
  init(
    _ settings: PostgresConfiguration, _ greeting: PostgresDatabase.Greeting, on connection: PostgresConnection
  ) throws(StoreError) {
    self.settings = settings
    var identity = greeting.identity
    if settings.migrates, !greeting.isNoted || greeting.noted.origin == nil {
      do {
        let isKept = try greeting.isNoted || Self.isCheckedByAnother(greeting, settings, on: connection)
        let history = isKept ? nil : Self.newHistory(settings, besides: [identity.history])
        identity = try PostgresDatabase.note(greeting, rewoundTo: history, on: connection)
      } catch {
        throw StoreError(postgres: error)
      }
    }
    state = Mutex(State(identity, timeline: greeting.timeline))
  }

  /// Gives the processes that ran before a failover the time to connect and look for their witnesses.
  private static func isCheckedByAnother(
    _ greeting: PostgresDatabase.Greeting, _ settings: PostgresConfiguration, on connection: PostgresConnection
  ) throws -> Bool {
    guard greeting.noted.origin == greeting.origin, try PostgresMark.isAnyRecent(on: connection) else { return false }
    // They may first have to give up a statement and a connection to the old server.
    let deadline = connection.clock.now + settings.answerTimeout + settings.connectTimeout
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
    try told(on: connection) { $0.commit = (commits[commits.startIndex + last], sentAt...connection.clock.now) }
    return outcomes
  }

  /// Takes the result of a claim or of a write of records.
  ///
  /// - Throws: as for commits.
  func written(on connection: PostgresConnection) throws(PostgresFailure) {
    let beganAt = connection.callBeganAt
    try told(on: connection) { $0.write = max(beganAt, $0.write?.lowerBound ?? beganAt)...connection.clock.now }
  }

  /// Renews this process's mark, and checks the database's present history id.
  ///
  /// - Throws: as for commits.
  func mark(on connection: PostgresConnection) throws(PostgresFailure) {
    let (mark, history) = try PostgresMark.write(of: settings.history, on: connection)
    let known = state.withLock { $0 }
    if connection.timeline == known.timeline {
      adopt(StoreIdentity(cluster: known.identity.cluster, history: history))
    }
    try told(on: connection) { $0.mark = mark }
    if known.last.mark == nil { try PostgresMark.deleteOld(on: connection) }
  }

  private func told(on connection: PostgresConnection, _ note: (inout Confirmed) -> Void) throws(PostgresFailure) {
    let isPresent = state.withLock { state in
      guard connection.timeline == state.timeline else { return false }
      note(&state.last)
      return true
    }
    guard isPresent else { throw .lost("the server was replaced by another before its answer was taken") }
  }

  // MARK: Looking

  /// Checks each new connection.
  ///
  /// - Throws: also if another connection has found a later timeline, because then this server is an old primary that
  ///   was not fenced. After an older backup was restored, processes must be restarted.
  func look(at greeting: PostgresDatabase.Greeting, on connection: PostgresConnection) throws(StoreError) {
    let known = state.withLock { state in
      // From now on answers of an older server are ignored, so nothing is confirmed while the witness is looked for.
      if greeting.timeline.mayFollow(state.timeline) { state.timeline = greeting.timeline }
      return state
    }
    guard greeting.identity.cluster == known.identity.cluster else {
      throw .unavailable("the database is not the one that was opened")
    }
    guard greeting.timeline == known.timeline else {
      throw .unavailable(
        "the server was replaced: it is on timeline \(greeting.timeline.number), another on \(known.timeline.number)")
    }
    var identity = greeting.identity
    // A server that this process has left behind: it was restored to an earlier time, or another connection has stored
    // the new timeline meanwhile.
    let isPast =
      greeting.identity.history != known.identity.history && known.known.contains(greeting.identity.history)
    let isNew = greeting.timeline != known.verified || !greeting.isNoted || isPast
    if settings.migrates, isNew {
      do {
        let isOthers = !known.known.contains(greeting.identity.history)
        let isKnown = try isOthers || (!isPast && hasAll(known.last, greeting, on: connection))
        identity = try PostgresDatabase.note(
          greeting, rewoundTo: isKnown ? nil : Self.newHistory(settings, besides: known.known), on: connection)
      } catch {
        throw StoreError(postgres: error)
      }
    }
    adopt(identity, verified: greeting.timeline)
  }

  /// Whether the server has everything that was confirmed to this process.
  private func hasAll(
    _ last: Confirmed, _ greeting: PostgresDatabase.Greeting, on connection: PostgresConnection
  ) throws -> Bool {
    if last.commit == nil, last.mark == nil, last.write == nil {
      return try greeting.isNoted || Self.isCheckedByAnother(greeting, settings, on: connection)
    }
    if let mark = last.mark, try mark.mayHaveOutrunStandby || !mark.isStored(of: settings.history, on: connection) {
      return false
    }
    var witnessesSentAt = last.mark.map { [$0.sentAt] } ?? []
    func isWitnessed(_ span: Span) -> Bool { witnessesSentAt.contains { span.upperBound <= $0 } }
    // One from before the mark may have been trimmed, or deleted with its room.
    if let (commit, span) = last.commit, !isWitnessed(span) {
      guard try PostgresCommits.has(commit, on: connection) else { return false }
      witnessesSentAt.append(span.lowerBound)
    }
    guard let write = last.write, !isWitnessed(write) else { return true }
    return try last.mark?.vouches(for: write, on: connection) ?? false
  }

  /// - Parameter verified: the timeline that was checked or has a new history; nil if none was.
  private func adopt(_ identity: StoreIdentity, verified timeline: PostgresTimeline? = nil) {
    adoption.withLock { _ in
      let isNew = state.withLock { state in
        // Another connection may have replaced this history since it was read.
        let isNew = state.known.insert(identity.history).inserted
        if isNew { (state.identity, state.last) = (identity, Confirmed()) }
        if let timeline, timeline.mayFollow(state.verified) { state.verified = timeline }
        return isNew
      }
      if isNew { settings.historyChanged?(identity) }
    }
  }
}
