import NIOCore
import Testing

@testable import Gateway

@Suite("Reminders of an event loop")
struct ReminderTests {
  private final class Watch: Watched {
    func look(at now: NIODeadline) -> NIODeadline? { nil }
  }

  private static func time(_ seconds: Double) -> NIODeadline { .uptimeNanoseconds(UInt64(seconds * 1_000_000_000)) }

  @Test("each is due once, never early, and at most a second late")
  func dueOnce() {
    var reminders = Reminders(now: Self.time(100))
    let watch = Watch()
    reminders.set(watch, at: Self.time(102.5))
    #expect(reminders.due(at: Self.time(102.4)).isEmpty)
    #expect(reminders.due(at: Self.time(103.5)).count == 1)
    #expect(reminders.due(at: Self.time(110)).isEmpty && reminders.contains(watch))
  }

  @Test("a later one replaces an earlier one, and an earlier one a later one")
  func replaced() {
    var reminders = Reminders(now: Self.time(100))
    let watch = Watch()
    for seconds in [105.0, 102, 107, 102] { reminders.set(watch, at: Self.time(seconds)) }
    #expect(reminders.due(at: Self.time(104)).count == 1)
    #expect(reminders.due(at: Self.time(120)).isEmpty)
  }

  @Test("what is past is due in the next second")
  func past() {
    var reminders = Reminders(now: Self.time(100))
    reminders.set(Watch(), at: Self.time(5))
    #expect(reminders.due(at: Self.time(101)).count == 1)
  }

  @Test("what is removed is not due, and kept by nobody")
  func removed() {
    var reminders = Reminders(now: Self.time(100))
    weak var gone: Watch?
    do {
      let watch = Watch()
      gone = watch
      reminders.set(watch, at: Self.time(102))
      reminders.remove(watch)
    }
    #expect(gone == nil && reminders.due(at: Self.time(110)).isEmpty)
  }
}
