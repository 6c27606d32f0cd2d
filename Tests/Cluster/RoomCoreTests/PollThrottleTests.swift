import RoomCore
import Testing

struct PollThrottleTests {
  @Test func pollsAtTheStartWhenForcedAndOtherwiseRarely() {
    let throttle = PollThrottle()
    func polls() -> [Int] { (0..<12).filter { _ in throttle.shouldPoll() } }
    #expect(polls() == [0, 5, 10])
    throttle.force(ticks: 3)
    throttle.force()
    #expect(polls() == [0, 1, 2, 7])
  }
}
