import JSONText
import Logging
import NIOCore
import Outgoing
import RoomCore
import Rooms
import Server
import ServiceLifecycle
import Store
import Synchronization

/// Sends the events in the outbox of this node's rooms. Each is removed AFTER its response, so it arrives at least once.
///
/// There are no leases, as a `DeliveryWorker` has. Two nodes that both send for a room each begin at its oldest event,
/// so they repeat events, but the first arrivals stay in order.
final class WebhookSender: Service {
  struct Endpoint {
    let url: OutgoingURL
    let secrets: [WebhookSecret]
  }

  /// An older event is given up when its next attempt fails.
  private static let retention = Duration.seconds(3 * 24 * 3600)
  /// Shorter than for orders, because the room's later events wait. The last delay is repeated.
  private static let schedule = RetrySchedule.with(delays: [1, 5, 15, 60, 300, 900].map { .seconds($0) })
  /// How often the outbox is searched for rooms that this node was not told of.
  private static let scanSeconds = 60

  private let receiver: (endpoint: Endpoint, client: OutgoingClient)?
  private let store: any RecordStore
  private let logger: Logger
  private let time = WallClock()
  private let metrics = DeliveryMetrics(of: "webhook")
  private let plan = Mutex(WebhookPlan())
  private let changes = AsyncStream<Void>.makeStream(bufferingPolicy: .bufferingNewest(1))
  /// Set before `run`. The rooms are made later, because they call `wake`.
  let node = Mutex<(rooms: any HostedRooms, slots: SlotOwnership)?>(nil)

  init(to endpoint: Endpoint?, from store: any RecordStore, group: any EventLoopGroup, logger: Logger) throws {
    var settings = OutgoingSettings()
    // The operator has chosen the URL.
    settings.allowsPrivateAddresses = true
    receiver = try endpoint.map { ($0, try OutgoingClient.make(settings, group)) }
    (self.store, self.logger) = (store, logger)
  }

  func wake(_ room: RoomID) { change { $0.add(room) } }

  private func change(_ body: (inout WebhookPlan) -> Void) {
    plan.withLock { body(&$0) }
    changes.continuation.yield()
  }

  func run() async {
    guard let (rooms, slots) = node.withLock({ $0 }) else { preconditionFailure("the node has no rooms yet") }
    await cancelWhenGracefulShutdown {
      await withDiscardingTaskGroup { group in
        group.addTask { await self.watch(slots) }
        group.addTask { await ContinuousClock().repeatEvery(.seconds(1)) { self.change { $0.passSecond() } } }
        for await _ in self.changes.stream {
          while let turn = self.plan.withLock({ $0.next() }) {
            group.addTask {
              let result = await self.take(turn, in: rooms)
              self.change { $0.finish(turn, result) }
            }
          }
          self.metrics.underWay(self.plan.withLock { $0.underWay })
        }
      }
    }
  }

  /// Scans when the node's slots have changed, and else rarely.
  private func watch(_ slots: SlotOwnership) async {
    var (scanned, seconds) = ([Slot: Epoch](), 0)
    await ContinuousClock().repeatEvery(.seconds(1)) {
      let owned = slots.owned
      seconds += 1
      guard owned != scanned || seconds >= Self.scanSeconds else { return }
      do {
        try await scan(owned)
        (scanned, seconds) = (owned, 0)
      } catch {
        if !Task.isCancelled { logger.warning("the webhook's events cannot be read", metadata: ["reason": "\(error)"]) }
      }
    }
  }

  private func scan(_ owned: [Slot: Epoch]) async throws {
    var last: RoomID?
    repeat {
      while plan.withLock({ $0.isCrowded }) { try await Task.sleep(for: .seconds(1)) }
      let rooms = try await store.readWithOneStatement { [last] in try $0.roomsWithReports(after: last, limit: 1000) }
      for room in rooms where owned[Slot(of: room)] != nil { wake(room) }
      last = rooms.last
    } while last != nil
    // One node counts for all.
    let backlog = owned[Slot(0)] == nil ? (0, nil) : try await store.readWithOneStatement { try $0.reportBacklog() }
    metrics.backlog(backlog, at: time.now())
  }

  /// Sends a room's oldest events, until one fails or others have waited for a second.
  private func take(_ turn: WebhookPlan.Turn, in rooms: any HostedRooms) async -> WebhookPlan.Result {
    let (room, history, end) = (turn.room, rooms.history, ContinuousClock.now + .seconds(1))
    do {
      guard rooms.serves(room) else { return .done }
      let reports = try await store.readWithOneStatement { try $0.oldestReports(of: room) }
      var result = reports.isEmpty ? WebhookPlan.Result.done : .hasMore
      var (count, failures) = (0, turn.failures)
      while count < reports.count, count == 0 || ContinuousClock.now < end, rooms.serves(room) {
        guard let failure = await send(reports[count], history: history) else {
          metrics.count(.delivered)
          (count, failures) = (count + 1, 0)
          continue
        }
        if Task.isCancelled { break }
        let oldest = time.now().advanced(by: .zero - Self.retention)
        // A receiver that responds may take the next one. One that does not would make each wait for its timeout.
        let expired = reports[count...].prefix(failure.outcome == .noAnswer ? .max : 1).prefix { $0.at < oldest }
        guard !expired.isEmpty else {
          metrics.count(.retry(at: time.now()))
          // Without the room, so that an outage is one line and a count.
          logger.warning("a webhook was not delivered", metadata: ["reason": "\(failure.reason)"])
          result = retry(after: failures + 1, failure.outcome)
          break
        }
        for _ in expired { metrics.count(.failed) }
        logger.error(
          "webhooks were given up",
          metadata: ["room": "\(room)", "seq": "\(expired.map(\.sequence))", "reason": "\(failure.reason)"])
        count += expired.count
      }
      // Another history may have given the rows' numbers to other events.
      if let last = reports.prefix(count).last, rooms.history == history {
        try await store.writeWithOneStatement { try $0.removeReports(through: last) }
      }
      return result
    } catch {
      if !Task.isCancelled { logger.warning("webhooks cannot be sent now", metadata: ["reason": "\(error)"]) }
      return retry(after: 1, .noAnswer)
    }
  }

  private func retry(after failures: Int, _ outcome: RetrySchedule.Outcome) -> WebhookPlan.Result {
    let number = min(failures, Self.schedule.delays.count)
    let delay = Self.schedule.delay(after: number, outcome, chance: .random(in: 0...1))
    return .failed(failures: number, retryInSeconds: Int(delay.components.seconds))
  }

  private struct Failure {
    let reason: String
    var outcome = RetrySchedule.Outcome.noAnswer
  }

  /// - Returns: nil if it was delivered.
  private func send(_ report: StoredReport, history: String) async -> Failure? {
    guard let (endpoint, client) = receiver else { return Failure(reason: "--webhook is not set") }
    let request: OutgoingRequest
    do {
      request = OutgoingRequest(
        webhook: endpoint.url, id: report.webhookID(history: history), body: try report.webhookBody(),
        secrets: endpoint.secrets, at: time.now(), keepsAlive: true)
    } catch {
      return Failure(reason: "the stored event is damaged: \(error)")
    }
    switch await client.send(request) {
    case .success(let answer):
      let delay = answer.retryAfter.flatMap { RetryAfter.read($0, at: time.now()) }
      let outcome = RetrySchedule.Outcome.answered(status: answer.status, retryAfter: delay)
      return 200..<300 ~= answer.status ? nil : Failure(reason: "status \(answer.status)", outcome: outcome)
    case .failure(let failure): return Failure(reason: failure.description)
    }
  }
}
