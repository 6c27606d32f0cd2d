/// Decides whether a process goes back to an older timeline, because the server with the later one is gone.
///
/// That drops what was confirmed there. So the processes vote, by rows on the older server. One consents if it has just left
/// that server and has written nothing since; any other objects. They go back if all that had used the older server consent,
/// and none objects. Otherwise an operator decides, by giving that server a new history.
struct PostgresFailback: Sendable {
  private static let consentPrefix = CopiedSchema.notePrefix + "consent "
  private static let objectionKey = CopiedSchema.notePrefix + "objection"
  /// Later, processes may have come, written and gone.
  private static let maxAbsence = Duration.seconds(600)

  /// The timeline that the process has left; nil once it has written anything to the next one.
  private var previous: (timeline: PostgresTimeline, leftAt: ContinuousClock.Instant)?
  /// The older server as it was first found; nil once the present one responds.
  private(set) var refused: (timeline: PostgresTimeline, history: String, since: ContinuousClock.Instant)?

  mutating func saw(_ greeting: PostgresDatabase.Greeting, present: PostgresTimeline) {
    let found = greeting.timeline
    if found.mayFollow(present) {
      if found != present { previous = (present, .now) }
      refused = nil
    } else if refused?.timeline != found {
      refused = (found, greeting.identity.history, .now)
    }
  }

  /// The present server has confirmed a write.
  mutating func confirmed(preventingFailback: Bool) {
    refused = nil
    if preventingFailback { previous = nil }
  }

  /// - Returns: whether the process may use the older server.
  func vote(on older: PostgresDatabase.Opened, _ settings: PostgresConfiguration) throws(PostgresFailure) -> Bool {
    let (connection, greeting) = older
    guard let refused, settings.migrates else { return false }
    if refused.history != greeting.identity.history { return true }
    let consents = previous.map { $0.timeline == greeting.timeline && .now - $0.leftAt < Self.maxAbsence } ?? false
    try PostgresStandby.admitWrite(on: connection)
    let key = consents ? Self.consentPrefix + settings.markKey : Self.objectionKey
    try PostgresMark.touch(key, on: connection)
    guard consents, .now - refused.since >= settings.failoverTimeout else { return false }
    let lastUsed = "(SELECT max(value) FROM marks)::int8"
    let obstacles = """
      SELECT FROM marks WHERE value > \(PostgresMark.time(settings.answerTimeout, before: lastUsed))
        AND NOT EXISTS (SELECT FROM meta WHERE key = '\(Self.consentPrefix)' || marks.key
          AND value > \(PostgresMark.time(settings.answerTimeout * 2)))
      UNION ALL SELECT FROM meta WHERE key = '\(Self.objectionKey)' AND value > \(PostgresMark.time(Self.maxAbsence))
      """
    return try !PostgresMark.exists(obstacles, on: connection)
  }
}
