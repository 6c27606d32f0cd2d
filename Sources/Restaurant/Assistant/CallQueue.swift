/// Runs the calls of one conversation one at a time, in order of arrival. So a retry waits for the first call and finds
/// its result.
///
/// This holds within one process. If two processes run the same call, the names of what it creates keep it from
/// happening twice, and the store keeps the first result.
actor CallQueue {
  /// How many calls of one conversation may wait.
  static let mostWaiting = 64

  /// For each conversation with a running call, the calls that wait.
  private var waiting: [String: [CheckedContinuation<Void, Never>]] = [:]

  /// Runs the body after the calls before it.
  ///
  /// - Returns: nil if too many are waiting.
  nonisolated func run<Value>(_ session: String, _ body: () async throws -> Value) async throws -> Value? {
    guard await enter(session) else { return nil }
    do {
      let value = try await body()
      await leave(session)
      return value
    } catch {
      await leave(session)
      throw error
    }
  }

  /// - Returns: false if too many are waiting. Otherwise the caller runs alone until it calls `leave`.
  func enter(_ session: String) async -> Bool {
    guard let queue = waiting[session] else {
      waiting[session] = []
      return true
    }
    guard queue.count < Self.mostWaiting else { return false }
    await withCheckedContinuation { waiting[session, default: []].append($0) }
    return true
  }

  func leave(_ session: String) {
    guard var queue = waiting[session], !queue.isEmpty else {
      waiting[session] = nil
      return
    }
    let next = queue.removeFirst()
    waiting[session] = queue
    next.resume()
  }
}
