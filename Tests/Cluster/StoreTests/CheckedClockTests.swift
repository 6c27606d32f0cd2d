import RoomCore
import Synchronization
import Testing

@testable import Store

@Suite("Which of two clocks is believed")
struct CheckedClockTests {
  private static let hour: Int64 = 3_600_000

  /// All in hours from the right time.
  struct Row: Sendable {
    var hasAgreed = false
    var othersAgreedAt: Int64?
    let system: Int64
    let store: Int64
    let used: Int64
  }

  @Test(arguments: [
    Row(hasAgreed: true, system: 48, store: 0, used: 0),
    Row(hasAgreed: true, system: -48, store: 0, used: 0),
    Row(hasAgreed: true, system: 0, store: 48, used: 0),
    Row(hasAgreed: true, system: 0, store: -48, used: 0),
    Row(hasAgreed: true, system: 48, store: 1, used: 1),
    // Both were set, or the machine was suspended.
    Row(hasAgreed: true, system: 48, store: 48, used: 48),
    Row(othersAgreedAt: 0, system: 48, store: 0, used: 0),
    Row(othersAgreedAt: -5, system: 48, store: 0, used: 0),
    Row(othersAgreedAt: 0, system: -48, store: 0, used: 0),
    Row(othersAgreedAt: 0, system: 0, store: 48, used: 0),
    Row(othersAgreedAt: 0, system: 0, store: -48, used: 0),
    // Nothing shows which is wrong.
    Row(system: 48, store: 0, used: 48),
    Row(system: 0, store: 48, used: 0),
  ])
  func timeInUse(row: Row) {
    func time(_ hours: Int64) -> Timestamp { Timestamp(millis: (500_000 + hours) * Self.hour) }
    let system = Mutex(time(0))
    let clock = CheckedClock { system.withLock { $0 } }
    if row.hasAgreed { _ = clock.compare(with: time(0), agreedAt: nil) }
    system.withLock { $0 = time(row.system) }
    if row.hasAgreed { #expect(abs(clock.now().millis - time(0).millis) < Self.hour, "before the next comparison") }
    let offset = clock.compare(with: time(row.store), agreedAt: row.othersAgreedAt.map(time)).offset
    #expect(abs(clock.now().millis - time(row.used).millis) < Self.hour)
    #expect(offset == .seconds((row.system - row.store) * 3600))
  }
}
