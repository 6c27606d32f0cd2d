internal import Foundation
public import RoomCore

extension PostgresStore: RecordStore {
  public func readRecords<Value: Sendable>(
    _ body: @escaping @Sendable (any RecordTransaction) throws -> Value
  ) async throws -> Value {
    try await run(body, .load, .reading)
  }

  public func readWithOneStatement<Value: Sendable>(
    _ body: @escaping @Sendable (any RecordTransaction) throws -> Value
  ) async throws -> Value {
    try await run(body, .load, nil)
  }

  public func writeRecords<Value: Sendable>(
    _ body: @escaping @Sendable (any RecordTransaction) throws -> Value
  ) async throws -> Value {
    try await run(body, .write, .serializable)
  }

  public func writeRecords<Value: Sendable>(
    inTurnOf tenant: TenantID, _ body: @escaping @Sendable (any RecordTransaction) throws -> Value
  ) async throws -> Value {
    try await run(body, .write, .turn(of: tenant))
  }

  public func writeWithOneStatement<Value: Sendable>(
    _ body: @escaping @Sendable (any RecordTransaction) throws -> Value
  ) async throws -> Value {
    try await run(body, .write, nil)
  }

  public func writeDisposable(_ body: @escaping @Sendable (any RecordTransaction) throws -> Void) async throws {
    try await run(body, .write, nil, isDisposable: true)
  }

  /// How long a transaction is repeated after conflicts.
  private static let patience = Duration.seconds(3)

  /// - Parameter begin: how the transaction begins; nil for a single statement without one.
  private func run<Value: Sendable>(
    _ body: @escaping @Sendable (any RecordTransaction) throws -> Value, _ kind: PostgresSessions.Kind,
    _ begin: PostgresBeginning?, isDisposable: Bool = false
  ) async throws -> Value {
    let (body, start) = (RecordBody(body), ContinuousClock.now)
    let workload: StoreWorkload = begin?.isTurn == true ? .shared : .current
    do {
      while true {
        let result: Value? = try await records(kind, for: workload) { connection, history in
          do {
            let value = try Self.repeating(body, kind, begin, on: connection)
            if !kind.isRead, !isDisposable {
              // Idle workers poll their queues with single statements that change nothing.
              try history.written(on: connection, preventsFailback: begin != nil || connection.hasAffectedRows)
            }
            return value
          } catch let failure as PostgresFailure where failure.isLockTimeout && begin?.isTurn == true {
            // By then the server has ended a session that hangs.
            guard ContinuousClock.now < start + connection.answerTimeout + Self.patience else { throw failure }
            if let lock = begin?.lock {
              try PostgresDeadSessions.endHolder(of: lock, idleFor: connection.answerTimeout * 0.4, on: connection)
            }
            return Value?.none
          }
        }
        if let result { return result }
        // The connection serves other tenants meanwhile. A caller that is cancelled tries again at once.
        do { try await Task.sleep(for: .milliseconds(250)) } catch { continue }
      }
    } catch {
      throw body.error(instead: error)
    }
  }

  /// Runs a transaction until it has no conflict.
  private static func repeating<Value>(
    _ body: RecordBody<Value>, _ kind: PostgresSessions.Kind, _ begin: PostgresBeginning?,
    on connection: PostgresConnection
  ) throws -> Value {
    let deadline = connection.clock.now + patience
    var pause = 0.001
    while true {
      do {
        let records = PostgresTransaction(connection, begin, isWriting: !kind.isRead)
        let run = {
          let value = try body.run(records) { $0 is PostgresFailure }
          try records.finish()
          return value
        }
        return try begin.map { try connection.pipelinedTransaction($0, run) } ?? run()
      } catch let failure as PostgresFailure {
        // Nothing was written. The other transaction may still be waiting for the disk.
        guard failure.isConflict || failure.isDuplicate, connection.clock.now < deadline else { throw failure }
        // The delay differs between connections, so that they do not collide again.
        Thread.sleep(forTimeInterval: pause * (1 + connection.share))
        pause = min(pause * 2, 0.05)
      }
    }
  }
}
