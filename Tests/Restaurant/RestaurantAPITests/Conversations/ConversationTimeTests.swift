import NIOCore
import Testing

@testable import Gateway
@testable import RestaurantAPI

@Suite("The time of a conversation")
struct ConversationTimeTests {
  private func at(_ seconds: Int64) -> NIODeadline { .uptimeNanoseconds(0) + .seconds(1000 + seconds) }

  /// How many frames are taken at one moment.
  private func burst(_ pace: inout ConversationPace, bytes: Int, at now: NIODeadline) -> Int {
    (0..<10_000).first { _ in !pace.takeAudio(bytes: bytes, rate: 16_000, at: now) } ?? .max
  }

  @Test("audio may come in real time for ever, but a long pause earns only a short burst")
  func audio() {
    var pace = ConversationPace(now: at(0))
    let isTaken = (1...3600).allSatisfy { pace.takeAudio(bytes: 32_100, rate: 16_000, at: at($0)) }
    #expect(isTaken)
    let counts = [burst(&pace, bytes: 32_000, at: at(5000)), burst(&pace, bytes: 2, at: at(6000))]
    #expect(counts == [15, 1515])
  }

  @Test("messages, presses and texts come in small bursts, and then at a person's rate")
  func bursts() {
    var pace = ConversationPace(now: at(0))
    let counts = [at(0), at(6) + .milliseconds(250)].map { now in
      [
        (0..<1000).count { _ in pace.takeMessage(at: now) }, (0..<1000).count { _ in pace.takePress(at: now) },
        (0..<1000).count { _ in pace.takeText(at: now) },
      ]
    }
    #expect(counts == [[100, 5, 3], [62, 3, 1]])
  }

  @Test("silence begins when the agent's audio has been played, and an open microphone does not end it")
  func silence() {
    var pace = ConversationPace(now: at(0))
    pace.play(bytes: 48_000 * 30, rate: 24_000, at: at(1))
    _ = pace.takeAudio(bytes: 3200, rate: 16_000, at: at(80))
    #expect(!pace.isSilent(for: .seconds(60), at: at(90)) && pace.isSilent(for: .seconds(60), at: at(91)))
    pace.stopPlaying(at: at(2))
    #expect(pace.isSilent(for: .seconds(60), at: at(62)))
  }

  @Test(
    "more time is asked for early and again, and none is used that was not granted",
    arguments: [ConversationEnding.guestMinutes, nil])
  func paidTime(refusal: ConversationEnding?) {
    var paid = PaidTime(seconds: 30, now: at(0))
    var steps = [9, 10, 11].map { paid.step(at: at($0)) }
    paid.extended(to: 60)
    steps += [39, 40].map { paid.step(at: at($0)) }
    #expect(steps == [.wait, .extend, .wait, .wait, .extend])
    if let refusal { paid.refused(refusal, at: at(40)) }
    steps = [41, 43, 59].map { paid.step(at: at($0)) }
    #expect(steps == [.wait, refusal == nil ? .wait : .extend, .end(refusal ?? .unavailable)])
  }

  @Test("an interruption drops the audio that waits, and keeps the messages in order")
  func backlog() {
    var backlog = ConversationBacklog()
    let half = ByteBuffer(repeating: 0, count: ConversationBacklog.maxBytes / 2)
    let frames = [(ByteBuffer(string: "a"), false), (half, true), (ByteBuffer(string: "b"), false), (half, true)]
    var taken = frames.map { backlog.append($0, isAudio: $1) }
    backlog.dropAudio()
    taken.append(backlog.append(half, isAudio: true))
    let sizes = (0..<4).map { _ in backlog.popFirst()?.readableBytes }
    #expect(taken == [true, true, true, false, true] && sizes == [1, 1, half.readableBytes, nil])
  }
}
