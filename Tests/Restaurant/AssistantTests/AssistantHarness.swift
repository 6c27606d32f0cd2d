import BackOffice
import Billing
import Dictation
import Foundation
import JSONText
import Logging
import Ordering
import Orders
import RecordCore
import RecordTypes
import RecordsTesting
import RoomCore
import Rooms
import Store
import StoreTesting
import Synchronization
import Tenants
import TestSupport
import Testing
import Wire

@testable import Assistant

/// An assistant with its own rooms and records, and a clock that advances by a millisecond at each reading.
final class AssistantHarness: Sendable {
  static let secret = "a secret of at least 32 bytes, as it must be"
  static let tenant: TenantID = "t"

  let assistant: Assistant
  let mcp: MCPEndpoint
  var orders: CollaborativeOrders { node.orders }
  var directory: Directory { node.directory }
  var store: any RoomStore & RecordStore { node.store }
  var link: WatchedLink { node.link }
  private let node: TestNode
  private let clock: Clock
  private let place: RecordPlace
  private let context: TenantContext

  /// Time and ids. They continue when the store is opened again.
  private final class Clock: TimeSource {
    private let time = Mutex<Int64>(1_730_000_000_000)
    private let names = Mutex(0)

    /// For rooms. Does not advance the clock, because rooms may read it at any time.
    func now() -> Timestamp { Timestamp(millis: time.withLock { $0 }) }

    func next() -> Timestamp {
      pass(.milliseconds(1))
      return now()
    }

    func pass(_ duration: Duration) { time.withLock { $0 += duration.clampedMillis } }

    func makeID() -> String {
      names.withLock {
        $0 += 1
        return "id-\($0)"
      }
    }
  }

  convenience init(_ engine: Engine, context: TenantContext = TenantContext()) async throws {
    try await self.init(try await RecordPlace(engine, records: DirectorySchema.migrations), Clock(), context)
  }

  private init(_ place: RecordPlace, _ clock: Clock, _ context: TenantContext) async throws {
    self.place = place
    self.clock = clock
    self.context = context
    node = try await TestNode(
      place, tenant: context, projects: false, time: clock, now: { clock.next() }, makeID: { clock.makeID() })
    assistant = try Self.assistant(node.orders, context, clock)
    mcp = MCPEndpoint(assistant, server: MCPServerInfo(version: "1"))
  }

  private static func assistant(
    _ orders: CollaborativeOrders, _ context: TenantContext, _ clock: Clock, registry: ToolRegistry? = nil
  ) throws -> Assistant {
    var logger = Logger(label: "test")
    logger.logLevel = .critical
    return try Assistant(
      orders: orders, menuSearch: MenuSearch(orders.directory), context: context, secret: secret, registry: registry,
      now: { clock.next() },
      makeID: { clock.makeID() }, logger: logger
    ).at(pages: "http://localhost", guests: GuestAccess(orders, rule: .invited)) { order, _ in
      "ws://localhost/parties/collaborative_order/\(order.room)"
    }
  }

  /// Another process's assistant on the same store.
  ///
  /// - Parameter records: the store, if it is reached in another way.
  func another(_ registry: ToolRegistry? = nil, records: (any RecordStore)? = nil) throws -> Assistant {
    let clock = clock
    let directory = Directory(store: records ?? store, now: { clock.next() }, makeID: { clock.makeID() })
    let orders = CollaborativeOrders(
      directory: directory, link: link, projector: node.projector, makeName: { UUID().uuidString })
    return try Self.assistant(orders, context, clock, registry: registry)
  }

  /// Stops and starts again with the same data, as after a restart.
  func reopened() async throws -> AssistantHarness {
    await close()
    return try await AssistantHarness(place, clock, context)
  }

  func pass(_ duration: Duration) { clock.pass(duration) }

  func close() async { await node.stop() }

  // MARK: Calling

  /// - Returns: the tool's answer.
  @discardableResult
  func call(
    _ tool: String, _ arguments: String = "{}", id: String? = nil, in session: String?
  ) async throws -> JSONTree {
    let request = Assistant.Request(
      id: id, tool: tool, arguments: try JSONTree(parsing: Array(arguments.utf8)))
    return try JSONTree(parsing: try await assistant.run(Self.tenant, request, session: session).json)
  }

  static func phone(_ number: Int) -> PhoneNumber {
    guard let phone = try? PhoneNumber("\(9_000_000_000 + number)") else { preconditionFailure("\(number)") }
    return phone
  }

  /// Begins a conversation with Asha. She owns the circle Home, whose order has two dishes. The call ids begin with
  /// `scene`.
  ///
  /// - Parameter hasMenu: if false, the order is empty.
  func scene(hasMenu: Bool = true) async throws -> String {
    if hasMenu { try await putMenu() }
    let session = try await assistant.begin(Self.tenant).record.id
    let calls = [
      ("capture_customer_info", #"{"name":"Asha","phone":"9876543210"}"#),
      ("create_circle", #"{"name":"Home","type":"family"}"#), ("start_collaborative_order", "{}"),
      ("add_item", #"{"dishName":"Dal","quantity":2}"#), ("add_item", #"{"dishName":"naan"}"#),
    ]
    for (number, (tool, arguments)) in calls.prefix(hasMenu ? 5 : 3).enumerated() {
      let result = try await call(tool, arguments, id: "scene-\(number)", in: session)
      try #require(result.isDone, "\(tool): \(result)")
    }
    return session
  }

  /// Offers takeaway and delivery, to 560001 for 40 with a minimum of 300. The clock starts at 09:03 there.
  func offerDelivery() async throws {
    let settings = """
      {"timeZone":"Asia/Kolkata","service":{"orderTypes":["takeaway","delivery"],
      "deliveryAreas":[{"pincodes":["560001"],"fee":40,"minimum":300}]}}
      """
    _ = try await directory.tenants.changeSettings(of: Self.tenant, try SettingsRequest(Array(settings.utf8)))
  }

  /// Makes running rooms see a new menu.
  func refreshMenu() async { await node.menuCache.refresh(Self.tenant) }

  func putMenu() async throws {
    let dishes = [
      Menu.Dish(
        id: "d1", name: "Dal Makhani", type: .veg, price: Money(minorUnits: 29950),
        options: [Menu.Option(name: "Ghee", price: Money(minorUnits: 2000))]),
      Menu.Dish(id: "d2", name: "Dal", type: .veg, price: Money(minorUnits: 19900)),
      Menu.Dish(id: "d3", name: "Naan", type: .veg, price: Money(minorUnits: 4500)),
      Menu.Dish(id: "d4", name: "Chicken Biryani", type: .nonVeg, price: Money(minorUnits: 32900)),
      Menu.Dish(id: "d5", name: "Fish Curry", type: .nonVeg, price: Money(minorUnits: 40000), isAvailable: false),
    ]
    _ = try await directory.menus.put(Self.tenant, dishes, currency: .inr)
  }
}

extension JSONTree {
  var isDone: Bool { self["success"] == .bool(true) }
  var status: String { self["status"]?.text ?? "" }
  var message: String { self["message"]?.text ?? "" }

  /// The arguments that confirm this summary.
  var confirmation: String { "{\"confirmationToken\":\"\(self["confirmationToken"]?.text ?? "")\"}" }

  var number: Int64? { if case .number(let number) = self { number.integer } else { nil } }
}

/// The messages of a conversation, compared with a file in `Golden/`.
struct Transcript {
  private var text = ""

  mutating func add(_ title: String, _ lines: String...) {
    text += "# \(title)\n" + lines.joined(separator: "\n") + "\n\n"
  }

  func compare(with file: String) throws {
    try GoldenFile("Golden/\(file).txt").compare(text)
  }
}
