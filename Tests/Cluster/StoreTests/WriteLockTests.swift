import Foundation
import RoomCore
import StoreTesting
import Synchronization
import TestSupport
import Testing

@testable import Store

/// Writers that share an SQLite file on a slow disk.
struct WriteLockTests {
  let file: TemporaryFile

  init() throws { file = try TemporaryFile() }

  @Test func aBusyWriterDoesNotStarveAnother() async throws {
    let turns = Mutex<[(writer: Int, transactions: Int)]>([])
    let finished = Atomic(0)
    for writer in 0..<2 {
      let lock = try FileLock(path: file.path + ".lock", kind: .shared)
      Thread.detachNewThread {
        for _ in 0..<1000 where turns.withLock({ $0.count }) < 40 {
          _ = lock.withWriteAccess(timeout: .seconds(60)) {
            turns.withLock { turns in
              if turns.last?.writer != writer { turns.append((writer, 0)) }
              turns[turns.count - 1].transactions += 1
            }
            // Simulates a slow transaction.
            usleep(10_000)
          }
        }
        finished.add(1, ordering: .relaxed)
      }
    }
    await until { finished.load(ordering: .relaxed) == 2 }
    let lengths = turns.withLock { $0.map(\.transactions) }
    // Not all 40, because a waiter that gets no processor misses its turn.
    #expect(lengths.count { $0 == 1 } >= 10, "\(lengths)")
  }

  @Test func commitsThatComeDuringTheWaitForTheLockJoinTheTransaction() async throws {
    var configuration = SQLiteConfiguration(path: file.path, history: "first", mode: .shared)
    configuration.busyTimeout = .seconds(60)
    configuration.bounds.groupRows = 3
    let store = try await SQLiteStore.open(configuration)
    var writer = Writer(store)
    try await writer.claim(room("a"))
    let gate = Gate()
    configuration.commitFault = gate.hold
    let neighbour = try await SQLiteStore.open(configuration)
    gate.shut()
    async let write: Void = neighbour.checkHealth()
    await until { gate.waiting == 1 }

    let before = store.statistics.transactions
    for number in 1...6 {
      store.commit(writer.makeCommit(room("a"), Int64(number))) { _ in }
      // The thread takes the first one, and waits for the lock.
      await until { store.statistics.queueDepth == number - 1 }
    }
    // The lane releases its commits at the end of its tick.
    await writer.lane.drain()
    gate.open()
    try await write
    await store.close()
    await neighbour.close()
    let after = store.statistics
    #expect(after.committed == 6)
    #expect(after.transactions - before == 2, "3 + 3 commits, instead of 1 + 3 + 2")
    #expect(after.queueBytes == 0)
  }
}
