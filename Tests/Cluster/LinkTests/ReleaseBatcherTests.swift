import RoomCore
import Store
import Synchronization
import Testing

@testable import Link

@Suite("Releases of slots", .timeLimit(.minutes(10)))
struct ReleaseBatcherTests {
  @Test("those that wait share the next write, and each caller gets the result of the one with its slot")
  func concurrent() async {
    let running = Atomic(0)
    let batches = Mutex<[[Slot]]>([])
    let haveAllCome = Latch<Void>()
    let batcher = ReleaseBatcher { slots throws(StoreError) in
      #expect(running.add(1, ordering: .relaxed).newValue == 1)
      defer { running.subtract(1, ordering: .relaxed) }
      batches.withLock { $0.append(slots.keys.sorted()) }
      _ = await haveAllCome.wait()
      if slots[Slot(7)] != nil { throw .closed }
    }
    let calls = Slot.all.map { slot in
      Task { try await batcher.release(SlotRecord(slot: slot, epoch: Epoch(1), owner: nil)) }
    }
    while batches.withLock({ $0.joined().count }) + batcher.waitingCount < Slot.count { await Task.yield() }
    haveAllCome.open()
    var failed: [Slot] = []
    for (slot, call) in zip(Slot.all, calls) {
      if case .failure = await call.result { failed.append(slot) }
    }
    let written = batches.withLock { $0 }
    #expect(written.count <= 2)
    #expect(written.joined().sorted() == Array(Slot.all))
    #expect(failed == written.first { $0.contains(Slot(7)) })
  }
}
