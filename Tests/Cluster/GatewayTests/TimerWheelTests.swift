import NIOCore
import Testing

@testable import Gateway

@Suite("Timers of an event loop")
struct TimerWheelTests {
  private final class Watch: Watched {
    func look(at now: NIODeadline) -> NIODeadline? { nil }
  }

  private static func time(_ seconds: Double) -> NIODeadline { .uptimeNanoseconds(UInt64(seconds * 1_000_000_000)) }

  @Test("each is due once, never early, and at most a second late")
  func dueOnce() {
    var timers = TimerWheel(now: Self.time(100))
    let watch = Watch()
    timers.set(watch, at: Self.time(102.5))
    #expect(timers.due(at: Self.time(102.4)).isEmpty)
    #expect(timers.due(at: Self.time(103.5)).count == 1)
    #expect(timers.due(at: Self.time(110)).isEmpty && timers.contains(watch))
  }

  @Test("a later one replaces an earlier one, and an earlier one a later one")
  func replaced() {
    var timers = TimerWheel(now: Self.time(100))
    let watch = Watch()
    for seconds in [105.0, 102, 107, 102] { timers.set(watch, at: Self.time(seconds)) }
    #expect(timers.due(at: Self.time(104)).count == 1)
    #expect(timers.due(at: Self.time(120)).isEmpty)
  }

  @Test("what is past is due in the next second")
  func past() {
    var timers = TimerWheel(now: Self.time(100))
    timers.set(Watch(), at: Self.time(5))
    #expect(timers.due(at: Self.time(101)).count == 1)
  }

  @Test("what is removed is not due, and kept by nobody")
  func removed() {
    var timers = TimerWheel(now: Self.time(100))
    weak var gone: Watch?
    do {
      let watch = Watch()
      gone = watch
      timers.set(watch, at: Self.time(102))
      timers.remove(watch)
    }
    #expect(gone == nil && timers.due(at: Self.time(110)).isEmpty)
  }
}
