internal import Dispatch
internal import Foundation
internal import RoomCore
internal import Synchronization

/// The thread that writes commits.
///
/// `GroupQueue` describes how commits are grouped, and `PostgresCommits` the statement. Results are delivered after the
/// server has confirmed the commit, which is when it is on disk.
///
/// If the connection is lost before the answer, it is unknown whether the commits were written. They are sent again
/// over a new connection, while their rooms wait, until there is an answer or `patience` has passed. After a repetition
/// `.stale` is ambiguous, because the first attempt may have been in time.
///
/// If the server returns an error, nothing was written. If a single entry may be the cause, it is found by bisection,
/// so that only its room is affected.
///
/// Commits get a connection first: if the server has none left, the writer takes one from the pool. While it is idle it runs
/// an empty commit from time to time, so `failure` is also known, and ends, in a node without rooms.
final class PostgresWriter: Sendable {
  private struct Work: GroupWork {
    let commit: RoomCommit
    let completion: CommitCompletion

    var bytes: Int { commit.textBytes }
    var mayBeRefused: Bool { true }
  }

  private let settings: PostgresConfiguration
  private let queue: GroupQueue<Work>
  let counters = PostgresCounters()
  let history: PostgresHistory
  /// The store's pool.
  let sessions: PostgresSessions
  private let failing = Mutex<(error: StoreError, since: ContinuousClock.Instant)?>(nil)

  /// A connection that is replaced at once is no failure.
  private static let gracePeriod = Duration.seconds(1)
  private static let maxPause = Duration.milliseconds(500)

  private init(_ settings: PostgresConfiguration, _ history: PostgresHistory) {
    self.settings = settings
    self.history = history
    sessions = PostgresSessions(settings, history, counters)
    queue = GroupQueue(settings.bounds)
  }

  /// Why no commit can be written now.
  var failure: StoreError? {
    guard settings.commitsRooms, let (error, since) = failing.withLock({ $0 }) else { return nil }
    return .now - since > Self.gracePeriod ? error : nil
  }

  private func setFailure(_ error: StoreError?) {
    failing.withLock { failing in
      let since = failing?.since ?? .now
      failing = error.map { ($0, since) }
    }
  }

  /// Connects on a new thread, which becomes the writer.
  static func open(_ settings: PostgresConfiguration) async -> Result<PostgresWriter, StoreError> {
    await withUnsafeContinuation { continuation in
      let thread = Thread {
        let opened = Result { () throws(StoreError) in
          let (history, connection) = try PostgresHistory.open(settings)
          return Loop(PostgresWriter(settings, history), connection)
        }
        switch opened {
        case .failure(let error):
          continuation.resume(returning: .failure(error))
        case .success(let loop):
          continuation.resume(returning: .success(loop.writer))
          loop.run()
        }
      }
      thread.name = "store-writer"
      thread.start()
    }
  }

  var depth: (rows: Int, bytes: Int) { queue.depth }

  func submit(_ commit: RoomCommit, completion: @escaping CommitCompletion) {
    let lane = commit.lane
    do throws(StoreError) {
      guard commit.textBytes <= settings.maxTextBytes else {
        throw .refused("the store cannot hold this: \(commit.textBytes) bytes in one commit")
      }
      try queue.append(Work(commit: commit, completion: completion), gatheringOn: lane)
    } catch {
      counters.values.withLock { $0.failed += 1 }
      lane.post { completion(.failed(error)) }
    }
  }

  /// Finishes waiting work, then closes.
  func close() async { await queue.close() }

  /// The same without waiting for the end.
  func stop() { queue.stop() }

  /// State of the writer's thread.
  private final class Loop {
    let writer: PostgresWriter
    /// Nil after it was lost, until it is replaced.
    private var connection: PostgresConnection?
    /// Whether the server has been unreachable for so long that commits fail immediately.
    private var isDown = false
    private let clock = ContinuousClock()

    /// Larger than a jumbo frame.
    private static let largeStatement = "SELECT 1" + String(repeating: " ", count: 16 * 1024)

    init(_ writer: PostgresWriter, _ connection: PostgresConnection) {
      self.writer = writer
      self.connection = connection
    }

    func run() {
      while let work = writer.queue.next(within: idleInterval) {
        if work.isEmpty { check() } else { for group in Self.groups(of: work) { perform(group) } }
      }
      connection = nil
      writer.queue.closed()
    }

    private var idleInterval: Duration {
      writer.failing.withLock { $0 == nil } ? writer.settings.pingInterval : maxPause
    }

    private func check() {
      guard writer.settings.commitsRooms else {
        connection = nil
        return
      }
      do {
        let connection = try connect()
        try admitWrite(on: connection)
        // A path that drops only large packets must not pass for healed.
        if writer.failing.withLock({ $0 != nil }) { try connection.run(Self.largeStatement) }
        _ = try PostgresCommits.add([], on: connection)
        writer.setFailure(nil)
      } catch {
        if (error as? PostgresFailure)?.spoilsConnection == true { connection = nil }
        writer.setFailure(StoreError(postgres: error).blamingNobody)
      }
    }

    /// A statement must not contain two commits of one room, because both would see the same end. This only happens if
    /// a caller does not wait for results.
    private static func groups(of work: [Work]) -> [ArraySlice<Work>] {
      var groups: [ArraySlice<Work>] = []
      var start = 0
      var rooms: Set<RoomID> = []
      for (place, item) in work.enumerated() where !rooms.insert(item.commit.room).inserted {
        groups.append(work[start..<place])
        start = place
        rooms = [item.commit.room]
      }
      groups.append(work[start...])
      return groups
    }

    private func perform(_ work: ArraySlice<Work>) {
      let commits = work.map(\.commit)
      let outcomes = outcomes(
        of: commits[...], wereSent: false, until: clock.now + writer.settings.patience)
      var told = CommitOutcomes()
      for (item, outcome) in zip(work, outcomes) { told.add(outcome, of: item.commit, item.completion) }
      writer.counters.tell(told)
    }

    // MARK: One statement

    /// - Parameter wereSent: whether an earlier attempt has an unknown result.
    private func outcomes(
      of commits: ArraySlice<RoomCommit>, wereSent: Bool, until deadline: ContinuousClock.Instant
    ) -> [CommitOutcome] {
      var isRepetition = wereSent
      var pause = Duration.milliseconds(20)
      while true {
        var failure: StoreError
        do throws(StoreError) {
          let connection = try connect()
          try admitWrite(on: connection)
          let started = clock.now
          do throws(PostgresFailure) {
            let outcomes = try writer.history.commit(commits, on: connection) { () throws(PostgresFailure) in
              try Self.add(commits, on: connection)
            }
            writer.setFailure(nil)
            writer.counters.count(transactionOf: commits.count, took: clock.now - started)
            return isRepetition ? outcomes.map(\.afterRepetition) : outcomes
          } catch {
            writer.counters.countFailure()
            if error.spoilsConnection { self.connection = nil }
            guard error.isConnectionLost else {
              if error.concernsOneEntry, commits.count > 1 {
                let middle = commits.startIndex + commits.count / 2
                return outcomes(of: commits[..<middle], wereSent: isRepetition, until: deadline)
                  + outcomes(of: commits[middle...], wereSent: isRepetition, until: deadline)
              }
              let reason = error.concernsOneEntry ? error.storeError : error.storeError.blamingNobody
              if !error.concernsOneEntry { writer.setFailure(reason) }
              return Array(repeating: isRepetition ? .unknown(reason) : .failed(reason), count: commits.count)
            }
            isRepetition = true
            failure = error.storeError
          }
        } catch {
          failure = error.blamingNobody
        }
        writer.setFailure(failure)
        guard !isDown || isRepetition, clock.now < deadline else {
          isDown = true
          return Array(repeating: isRepetition ? .unknown(failure) : .failed(failure), count: commits.count)
        }
        Thread.sleep(forTimeInterval: Double(pause.components.attoseconds) * 1e-18)
        pause = min(pause * 2, maxPause)
      }
    }

    private static func add(
      _ commits: ArraySlice<RoomCommit>, on connection: PostgresConnection
    ) throws(PostgresFailure) -> [CommitOutcome] {
      do {
        return try PostgresCommits.add(commits, on: connection)
      } catch {
        guard error.isDuplicate, try PostgresSequences.repair(on: connection) else { throw error }
        return try PostgresCommits.add(commits, on: connection)
      }
    }

    // MARK: The connection

    private func connect() throws(StoreError) -> PostgresConnection {
      if let connection {
        if connection.isSound, connection.timeline == writer.history.timeline { return connection }
        self.connection = nil
      }
      let connection: PostgresConnection
      do throws(StoreError) {
        connection = try writer.history.connect()
      } catch {
        guard let taken = try takeFromPool() else { throw error }
        connection = taken
      }
      self.connection = connection
      writer.counters.countReconnect()
      return connection
    }

    private func takeFromPool() throws(StoreError) -> PostgresConnection? {
      guard let taken = writer.sessions.takeConnection(), taken.isSound, taken.timeline == writer.history.timeline
      else { return nil }
      do {
        try PostgresDatabase.setUp(taken, writer.settings)
      } catch {
        throw StoreError(postgres: error)
      }
      return taken
    }

    private func admitWrite(on connection: PostgresConnection) throws(StoreError) {
      do {
        try PostgresStandby.admitWrite(on: connection)
      } catch {
        if error.spoilsConnection { self.connection = nil }
        throw error.storeError
      }
      isDown = false
    }
  }
}

extension CommitOutcome {
  /// The result of a repeated commit, whose first attempt may have been written.
  fileprivate var afterRepetition: CommitOutcome {
    switch self {
    case .stale: .unknown(.unavailable("the slot has a new owner, and what became of the commit was not told"))
    case .committed, .conflict, .failed, .unknown: self
    }
  }
}

final class PostgresCounters: Sendable {
  let values = Mutex(StoreStatistics())

  func tell(_ outcomes: CommitOutcomes) { outcomes.tell(counting: values) }
  func count(transactionOf commits: Int, took elapsed: Duration) {
    values.withLock { $0.count(transactionOf: commits, took: elapsed) }
  }
  func countFailure() { values.withLock { $0.failedTransactions += 1 } }
  func countReconnect() { values.withLock { $0.reconnects += 1 } }
}
