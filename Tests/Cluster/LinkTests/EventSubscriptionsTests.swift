import NIOCore
import RoomCore
import Testing

@testable import Link

@Suite("Subscriptions to tenants' events")
struct EventSubscriptionsTests {
  private let subscriptions = EventSubscriptions()
  private let line = RecordingLine()
  private let news = TenantNews(tenant: "t", topics: .events)

  @Test("events without a subscriber are declined once, and the first subscriber takes that back")
  func receiving() {
    for _ in 0..<2 { subscriptions.received(news, on: line) }
    #expect(line.takeFrames() == [.subscription("t", isWanted: false)])
    for _ in 0..<2 { subscriptions.subscribe(to: "t") }
    subscriptions.unsubscribe(from: "t")
    subscriptions.received(news, on: line)
    #expect(line.takeFrames() == [.subscription("t", isWanted: true)])
    subscriptions.unsubscribe(from: "t")
    subscriptions.received(news, on: line)
    #expect(line.takeFrames() == [.subscription("t", isWanted: false)])
  }

  @Test("neither an earlier release nor news of work gets a response")
  func noResponse() {
    let old = RecordingLine(features: ["news", "events"])
    subscriptions.received(news, on: old)
    subscriptions.received(TenantNews(tenant: "t", topics: .reports), on: line)
    #expect(old.takeFrames() + line.takeFrames() == [])
  }

  @Test("a peer that subscribes again is told if events were withheld", arguments: [false, true])
  func sending(hasEvents: Bool) {
    let other = RecordingLine()
    subscriptions.set("t", isWanted: false, by: line)
    #expect(subscriptions.recipients(of: "u", among: [line, other]).count == 2)
    if hasEvents { #expect(subscriptions.recipients(of: "t", among: [line, other]).map { $0 === other } == [true]) }
    subscriptions.set("t", isWanted: true, by: line)
    #expect(line.takeFrames() == (hasEvents ? [.news(news)] : []))
    #expect(subscriptions.recipients(of: "t", among: [line, other]).count == 2)
  }

  @Test("events cause no ping, unlike news of work")
  func pings() async throws {
    let peer = TestPeer.make("a") { $0.pingInterval = .hours(1) }
    let raw = try await RawPeer.open(try await peer.listen())
    try await raw.shakeHands()
    let connection = try await peer.connection()
    for topics in [TenantNews.Topics.events, .reports] {
      connection.send(.news(TenantNews(tenant: "t", topics: topics)))
      #expect(connection.takeHasSent() == (topics == .reports))
    }
    await peer.close()
  }

  @Test("above the limit events are sent, and a closed connection is forgotten")
  func limit() {
    for number in 0..<EventSubscriptions.maxPrunedTenants {
      subscriptions.set(TenantID("\(number)"), isWanted: false, by: line)
    }
    subscriptions.set("t", isWanted: false, by: line)
    #expect(subscriptions.recipients(of: "t", among: [line]).count == 1)
    #expect(subscriptions.recipients(of: "0", among: [line]).isEmpty)
    subscriptions.disconnected(line)
    #expect(subscriptions.recipients(of: "0", among: [line]).count == 1)
  }
}
