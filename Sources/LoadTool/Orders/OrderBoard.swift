import Foundation
import NIOCore

/// An event of a stream or a webhook, as far as the driver reads it.
struct TenantEvent: Decodable, Sendable {
  struct Subject: Decodable, Sendable {
    struct Order: Decodable, Sendable {
      let id: String
    }

    let id: String?
    let orderId: String?
    let sessionId: String?
    let collaborativeOrderId: String?
    let sittingId: String?
    let isPlaced: Bool?
    let total: Double?
    let version: Int?
    /// Of an invoice.
    let orders: [Order]?
  }

  let type: String
  let data: Subject

  /// Nil for events that whole orders do not cause.
  var name: OrderHistory.Event? {
    let (kind, subject): (OrderHistory.Event.Kind, String?)
    switch type {
    case "collaborative_order.started": return data.sessionId.map { .init(.started, $0) }
    case "collaborative_order.finalized": return data.sessionId.map { .init(.finalized, $0) }
    case "invoice.issued": return data.id.map { .init(.invoice, $0) }
    case "order.created", "order.status_updated": (kind, subject) = (.order, data.id)
    case "bill.updated": (kind, subject) = (.bill, data.orderId)
    case "sitting.updated": (kind, subject) = (.sitting, data.id)
    default: return nil
    }
    return subject.map { .init(kind, $0, version: data.version ?? 1) }
  }
}

/// Notes all that happens in a run of whole orders, and tells parties what their desks have heard. All calls must be on
/// one event loop.
final class OrderBoard {
  /// What the desks have heard of a room.
  struct News: Sendable {
    var hasStarted = false
    var order: TenantEvent.Subject?
    /// A bill that must be paid before the order is placed.
    var billToPayFirst: String?
    fileprivate var desks: Set<Int> = []
  }

  private static let maxReasons = 50

  let eventLoop: any EventLoop
  var history: OrderHistory
  var tally = LoadTally()
  var window = LoadWindow(start: .max, end: .max)
  /// How many restaurants and carts are set up.
  var ready = 0
  private(set) var lastPushAt: UInt64 = 0
  private var news: [String: News] = [:]
  private var waiting: [String: (isEnough: (News) -> Bool, promise: EventLoopPromise<News>)] = [:]
  /// By room. `due` is nil while the kitchen waits for the money.
  private var deskWaits: [String: (due: UInt64?, thinkTime: UInt64)] = [:]
  private var roomsOfOrders: [String: String] = [:]
  private var isClosed = false
  private let decoder = JSONDecoder()

  init(_ scenario: OrderScenario, eventLoop: any EventLoop) {
    self.eventLoop = eventLoop
    history = OrderHistory(restaurants: scenario.tenantNames.count, desksEach: scenario.desksPerRestaurant)
    if !scenario.receiver.isEmpty { history.webhooks = [:] }
    if scenario.hasOldGateways { history.unsent = [.sitting, .invoice] }
  }

  func retried(_ reason: String) {
    let isKnown = history.retries[reason] != nil || history.retries.count < Self.maxReasons
    history.retries[isKnown ? reason : "other", default: 0] += 1
  }

  func desk(_ desk: Int, of restaurant: Int, got json: [UInt8]) {
    guard let (event, name, arrival) = read(json) else { return }
    guard history.desks[restaurant][desk][name] == nil else {
      history.repeatedEvents += 1
      return
    }
    history.desks[restaurant][desk][name] = arrival
    if window.contains(arrival.time) {
      tally.deliveries += 1
      tally.deliveredBytes += json.count
    }
    guard let cart = history.carts[arrival.room] else { return }
    var known = news[arrival.room] ?? News()
    known.hasStarted = true
    if name.kind == .bill, event.data.isPlaced == false, event.data.sittingId == nil {
      if known.billToPayFirst == nil { endDeskWait(of: arrival.room) }
      known.billToPayFirst = name.subject
    }
    if name.isPlacing {
      known.order = known.order ?? event.data
      roomsOfOrders[name.subject] = arrival.room
      let isLast = known.desks.insert(desk).inserted && known.desks.count == history.desks[restaurant].count
      if isLast, let finalizedAt = cart.finalizedAt {
        endDeskWait(of: arrival.room)
        tally.waits.achieve(thinkTime: deskWaits.removeValue(forKey: arrival.room)?.thinkTime ?? 0)
        if window.contains(arrival.time) { tally.operations += 1 }
        tally.record(.finalToDesk, nanoseconds: arrival.time - finalizedAt, isMain: true)
      }
    }
    news[arrival.room] = known
    if waiting[arrival.room]?.isEnough(known) == true {
      waiting.removeValue(forKey: arrival.room)?.promise.succeed(known)
    }
  }

  /// Begins the wait for all desks of a room's restaurant, unless they have its order.
  func beginDeskWait(of room: String, due: UInt64, thinkTime: UInt64) {
    guard news[room]?.order == nil || deskWaits[room] != nil else { return }
    endDeskWait(of: room)
    deskWaits[room] = (due, thinkTime)
    tally.waits.begin(.desk, due: due)
  }

  func endDeskWait(of room: String, isFinished: Bool = true) {
    if let due = deskWaits[room]?.due.take() { tally.waits.end(.desk, due: due, isFinished: isFinished) }
  }

  func receiverGot(webhook json: [UInt8]) {
    guard let (_, name, arrival) = read(json), history.webhooks?[name] == nil else { return }
    history.webhooks?[name] = arrival
  }

  func receiverGot(pushFor subscriber: String) {
    history.pushes[subscriber, default: 0] += 1
    lastPushAt = DrillRunner.now
  }

  private func read(_ json: [UInt8]) -> (TenantEvent, OrderHistory.Event, OrderHistory.Arrival)? {
    let now = DrillRunner.now
    do {
      let event = try decoder.decode(TenantEvent.self, from: Data(json))
      guard let name = event.name else { return nil }
      let room: String? =
        switch name.kind {
        case .sitting: name.subject
        case .invoice: event.data.orders?.first.flatMap { roomsOfOrders[$0.id] }
        default: event.data.sessionId
        }
      return (event, name, OrderHistory.Arrival(room: room ?? "", time: now))
    } catch {
      history.errors.note("an event cannot be read: \(String(decoding: json.prefix(200), as: UTF8.self))")
      return nil
    }
  }

  /// Waits until any desk has heard enough of a room. Only one party waits for a room.
  func news(of room: String, until isEnough: @escaping @Sendable (News) -> Bool) -> EventLoopFuture<News> {
    if let known = news[room], isEnough(known) { return eventLoop.makeSucceededFuture(known) }
    guard !isClosed, waiting[room] == nil else { return eventLoop.makeFailedFuture(Self.failure(room)) }
    let promise = eventLoop.makePromise(of: News.self)
    waiting[room] = (isEnough, promise)
    return promise.futureResult
  }

  func hasStarted(_ room: String) -> Bool { news[room]?.hasStarted == true }

  /// Nobody waits for the desks any more.
  func endWaiting() {
    isClosed = true
    let ended = waiting
    waiting = [:]
    for (room, waiter) in ended { waiter.promise.fail(Self.failure(room)) }
  }

  private static func failure(_ room: String) -> OrderFailure { .gaveUp("waiting for room \(room) at a desk") }
}
