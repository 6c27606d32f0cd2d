import Foundation
import JSONText
import Ordering
import RecordsTesting
import RoomCore
import Rooms
import Store
import StoreTesting
import Synchronization
import Testing

@testable import BackOffice
@testable import Billing
@testable import Orders
@testable import RecordCore
@testable import RecordTypes
@testable import Tenants

/// A restaurant in India that is open from 18:00 to 01:00 and sells dal for 100, with a clock that the test sets.
final class FulfilmentScene: Sendable {
  final class Clock: TimeSource {
    let time = Mutex(FulfilmentScene.time("18:10"))
    func now() -> Timestamp { time.withLock { $0 } }
  }

  static let everyEvening = """
    "timeZone":"Asia/Kolkata",
    "openingHours":[{"days":["mon","tue","wed","thu","fri","sat","sun"],"opens":"18:00","closes":"01:00"}]
    """
  static let meera = #"{"name":"Meera","phone":"98765 43210","note":"Ring twice","deliveryAddress":\#(home)}"#
  static let home = #"{"street":"12 Lake Road","pincode":"560001"}"#
  static let host = ParticipantID("host")

  let engine: Engine
  let place: RecordPlace
  let clock = Clock()
  let node: TestNode
  var directory: Directory { node.directory }

  /// - Parameter service: fields of `service` beside its types and areas.
  init(_ engine: Engine, _ service: String = "") async throws {
    self.engine = engine
    place = try await RecordPlace(engine, records: DirectorySchema.migrations)
    node = try await TestNode(place, projects: false, time: clock)
    let dal = Menu.Dish(id: "dal", name: "Dal", type: .veg, price: Money(minorUnits: 100_00))
    _ = try await directory.menus.put("t", [dal], currency: .inr)
    _ = try await directory.menus.putCharges("t", .init(delivery: .init(amount: 25)))
    try await change(
      """
      {\(Self.everyEvening),"service":{"orderTypes":["dine-in","takeaway","delivery"],\(service)\(service.isEmpty ? "" : ",")
        "deliveryAreas":[{"pincodes":["560001"],"fee":40,"minimum":400},{"pincodes":["560002"],"fee":60.5}]}}
      """)
  }

  /// A time of Saturday, 26 December 2026, in India; or a whole time with its zone.
  static func time(_ text: String) -> Timestamp {
    let whole = text.count == 5 ? "2026-12-26T\(text):00+05:30" : text
    guard let date = ISO8601DateFormatter().date(from: whole) else { preconditionFailure(text) }
    return Timestamp(millis: Int64(date.timeIntervalSince1970) * 1000)
  }

  func change(_ settings: String) async throws {
    _ = try await directory.tenants.changeSettings(of: "t", try SettingsRequest(Array(settings.utf8)))
  }

  func go(to time: String) async {
    clock.time.withLock { $0 = Self.time(time) }
    await node.menuCache.look()
  }

  /// A guest's order with a cart.
  func begin(_ name: String, dals: Int64 = 4) async throws -> RoomID {
    let room = try #require(RoomID(name))
    try await act(in: room, .join(.init(name: "Hostess", tenant: "t", circle: name)))
    try await act(
      in: room, .addItem(.init(dishName: "Dal", dishType: nil, quantity: DecimalNumber(significand: dals), price: nil)))
    return room
  }

  func act(in room: RoomID, as participant: ParticipantID = FulfilmentScene.host, _ command: OrderCommand) async throws
  {
    _ = try await node.orders.ask(node.orders.operation(command, by: participant), room)
  }

  func state(_ room: RoomID) async throws -> CollaborativeOrder {
    let found = try await node.orders.ask(nil, room).state
    return try #require(found)
  }

  func id(_ room: RoomID) async throws -> String { CollaborativeOrderRecord(room: room, try await state(room)).id }

  @discardableResult
  func choose(
    _ type: OrderType, at time: String? = nil, contact: String? = FulfilmentScene.meera, in room: RoomID
  ) async throws -> ShownFulfilment {
    let fields = [
      #""orderType":"\#(type.rawValue)""#, time.map { #""wantedAt":\#(Self.time($0).millis)"# },
      contact.map { #""contact":\#($0)"# } ?? #""keepsContact":true"#,
    ]
    let request = try FulfilmentRequest(Array("{\(fields.compactMap(\.self).joined(separator: ","))}".utf8))
    return try await node.orders.setFulfilment(
      try request.change(rule: .tenDigits), in: room, try await state(room), by: Self.host)
  }

  /// A takeaway order that is ready to be placed.
  func takeaway(_ name: String, at time: String? = nil) async throws -> RoomID {
    let room = try await begin(name)
    try await choose(.takeaway, at: time, in: room)
    return room
  }

  @discardableResult
  func hold(_ room: RoomID) async throws -> Timestamp {
    try await directory.fulfilment.holdTime(in: room, try await state(room), by: Self.host)
  }

  /// - Returns: what the kitchen has got.
  @discardableResult
  func finalize(_ room: RoomID, _ orders: KitchenOrders = .group) async throws -> [PlacedOrder] {
    try await act(in: room, .finalize(orders))
    try await node.orders.update(room)
    return try await directory.carts.orders("t", placedBy: try await id(room))
  }

  func isFull(_ time: String) async throws -> Bool? {
    try await directory.fulfilment.orderTimes(of: "t", for: .takeaway).later.first { $0.at == Self.time(time) }?.isFull
  }

  /// The tables that have a text.
  func tables(with text: String) async throws -> Set<String> {
    Set(try await DirectoryHarness.everything(in: node.store, engine).filter { $0.row.contains(text) }.map(\.table))
  }

  /// The code with which records or room refuse something; nil if they do not.
  static func refusal(_ body: () async throws -> Void) async throws -> String? {
    do {
      try await body()
      return nil
    } catch let rejection as RecordRejection {
      return rejection.code.rawValue
    } catch let rejection as OrderRejection {
      return rejection.code
    } catch let notice as RefusalNotice {
      return notice.code
    }
  }
}
