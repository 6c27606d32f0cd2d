import Dispatch
import RoomCore
import Synchronization
import Testing

@testable import Gateway
@testable import RestaurantAPI

@Suite("The queue of costly work", .timeLimit(.minutes(10)))
struct WorkQueueTests {
  @Test("it has a bound for each tenant and for all, and a place is free again after its use")
  func bounds() throws {
    let queue = WorkQueue(.files)
    var places = try (0..<queue.limits.mostOfTenant).map { _ in try queue.place(for: "a") }
    #expect(#expect(throws: Problem.self) { try queue.place(for: "a") }?.code == "overloaded")
    places += try (places.count..<queue.limits.most).map { try queue.place(for: TenantID("t\($0)")) }
    #expect(throws: Problem.self) { try queue.place(for: "b") }
    places.removeFirst()
    places.append(try queue.place(for: "a"))
    #expect(places.count == queue.limits.most)

    places = []
    places.append(try queue.place(within: ["guests": 2, "one address": 1]))
    #expect(throws: Problem.self) { try queue.place(within: ["guests": 2, "one address": 1]) }
    places.append(try queue.place(within: ["guests": 2, "another address": 1]))
    #expect(throws: Problem.self) { try queue.place(within: ["guests": 2]) }
    #expect(places.count == 2)
  }

  @Test("one file is read at a time, and other tasks run meanwhile")
  func oneAtATime() async throws {
    final class Counts: Sendable {
      let begun = Mutex(0)
    }
    let (queue, counts, gate) = (WorkQueue(.files), Counts(), DispatchSemaphore(value: 0))
    let (begun, beginning) = AsyncStream<Void>.makeStream()
    try await withThrowingTaskGroup(of: Int.self) { group in
      for number in 0..<queue.limits.most {
        let place = try queue.place(for: TenantID("t\(number)"))
        group.addTask {
          try await place.run {
            counts.begun.withLock { $0 += 1 }
            beginning.yield()
            gate.wait()
            return number
          }
        }
      }
      var count = 0
      for await _ in begun.prefix(queue.limits.most) {
        count += 1
        #expect(counts.begun.withLock { $0 } == count)
        gate.signal()
      }
      try await group.waitForAll()
    }
  }
}
