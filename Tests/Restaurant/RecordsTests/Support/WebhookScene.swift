import BackOffice
import Foundation
import Logging
import NIOCore
import NIOPosix
import Ordering
import Outgoing
import RecordCore
import RoomCore
import Rooms
import Store
import StoreTesting
import Synchronization
import TestSupport
import Testing

/// A clock that only tests advance.
final class VirtualClock: Sendable {
  private struct Time: TimeSource {
    let clock: VirtualClock
    func now() -> Timestamp { clock.now }
  }

  private let time = Mutex(Timestamp(millis: 1_700_000_000_123))

  var now: Timestamp { time.withLock { $0 } }
  var source: any TimeSource { Time(clock: self) }

  func advance(by duration: Duration) { time.withLock { $0 = $0.advanced(by: duration) } }
}

/// A store with webhooks, a clock that the test advances, and workers.
final class WebhookScene: Sendable {
  let store: any RoomStore & RecordStore
  let clock = VirtualClock()
  let webhooks: Webhooks
  let directory: Directory
  private let place: RecordPlace
  private let numbers = Atomic<Int>(0)

  init(_ engine: Engine) async throws {
    place = try await RecordPlace(engine, records: DirectorySchema.migrations)
    store = try await place.open()
    let clock = clock
    let ids = Mutex(0)
    let secrets = Mutex<UInt8>(0)
    let makeID: @Sendable () -> String = {
      ids.withLock {
        $0 += 1
        return "id-\($0)"
      }
    }
    directory = Directory(
      store: store, now: { clock.now }, makeID: makeID,
      makeSecret: {
        secrets.withLock {
          $0 += 1
          return Array(repeating: $0, count: 32)
        }
      })
    webhooks = Webhooks(directory, allowsPrivateAddresses: true)
  }

  /// Creates an endpoint of tenant `t`.
  func endpoint(_ url: String, _ events: [RecordEventType] = []) async throws -> WebhookEndpoint {
    try await webhooks.create("t", WebhookDraft(url: try OutgoingURL(url), events: events))
  }

  /// Records events of tenant `t`, a millisecond apart and the last one now, and returns their ids.
  @discardableResult
  func happen(_ count: Int = 1, _ type: RecordEventType = .collaborativeOrderFinalized) async throws -> [String] {
    let events = (0..<count).map { index in
      let number = numbers.add(1, ordering: .relaxed).newValue
      return RecordEvent(
        type, tenant: "t", key: "room/\(number)", at: clock.now.advanced(by: .milliseconds(index + 1 - count)),
        data: Array("{\"number\":\(number),\"name\":\"दाल\"}".utf8))
    }
    try await store.writeRecords { records in for event in events { try records.publish(event) } }
    return events.map(\.id)
  }

  func delivery(_ endpoint: WebhookEndpoint, _ event: String) async throws -> WebhookDelivery {
    try await webhooks.delivery("t", endpoint.id, event)
  }

  /// Waits until a delivery has this many recorded attempts and none under way.
  @discardableResult
  func attempts(
    _ count: Int, of event: String, at endpoint: WebhookEndpoint
  ) async throws -> WebhookDelivery {
    var found: WebhookDelivery?
    try await eventually("attempt \(count) of \(event)") {
      let delivery = try await self.delivery(endpoint, event)
      found = delivery
      return delivery.attempts.count == count
        && (delivery.nextAttemptAt != nil || delivery.status != .waiting)
    }
    return try #require(found)
  }

  func count(_ status: WebhookDelivery.Status, at endpoint: WebhookEndpoint) async throws -> Int {
    try await webhooks.deliveries("t", endpoint.id, in: status, size: 200).entries.count
  }

  // MARK: Workers

  static let loops = MultiThreadedEventLoopGroup(numberOfThreads: 2)

  /// The defaults, but with frequent polling, so that tests are fast.
  static var settings: DeliverySettings {
    var settings = DeliverySettings()
    settings.requests.allowsPrivateAddresses = true
    settings.pollInterval = .milliseconds(5)
    settings.gathering = .milliseconds(2)
    return settings
  }

  func worker(_ client: OutgoingClient, _ settings: DeliverySettings) -> DeliveryWorker<Webhooks> {
    Self.worker(for: webhooks, client, settings, clock)
  }

  static func worker<Queue: DeliveryQueue>(
    for queue: Queue, _ client: OutgoingClient, _ settings: DeliverySettings, _ clock: VirtualClock
  ) -> DeliveryWorker<Queue> {
    var logger = Logger(label: "test")
    logger.logLevel = .critical
    return DeliveryWorker(
      queue, client: client, settings: settings, now: { clock.now }, chance: { 0.5 }, logger: logger)
  }

  /// Runs a worker during `body`.
  func withWorker(
    _ change: (inout DeliverySettings) -> Void = { _ in }, lookUp: OutgoingClient.LookUp? = nil,
    _ body: () async throws -> Void
  ) async throws {
    var settings = Self.settings
    change(&settings)
    let client =
      if let lookUp {
        try OutgoingClient(settings: settings.requests, group: Self.loops, lookUp: lookUp)
      } else {
        try OutgoingClient(settings: settings.requests, group: Self.loops)
      }
    try await Self.running(worker(client, settings), body)
  }

  /// Runs a worker during `body`.
  static func running(_ worker: DeliveryWorker<some DeliveryQueue>, _ body: () async throws -> Void) async throws {
    async let running: Void = worker.run(clock: ContinuousClock())
    let result: Result<Void, any Error>
    do { result = .success(try await body()) } catch { result = .failure(error) }
    worker.stop()
    await running
    try result.get()
  }
}

func withScene(_ engine: Engine, _ body: (WebhookScene) async throws -> Void) async throws {
  let scene = try await WebhookScene(engine)
  let result: Result<Void, any Error>
  do { result = .success(try await body(scene)) } catch { result = .failure(error) }
  await scene.store.close()
  try result.get()
}
