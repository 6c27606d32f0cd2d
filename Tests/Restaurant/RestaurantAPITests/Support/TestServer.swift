import Assistant
import BackOffice
import CoreMetrics
import Dictation
import Foundation
import Gateway
import Link
import Load
import Logging
import NIOCore
import NIOPosix
import Ordering
import Orders
import Outgoing
import RecordCore
import RestaurantAPI
import RoomCore
import Rooms
import Store
import StoreTesting
import Tenants
import TestSupport
import Testing
import Voice
import Wire

/// The settings of a server under test.
struct TestSettings {
  var api = APISettings()
  var gateway: GatewaySettings {
    get { api.gateway }
    set { api.gateway = newValue }
  }
  var rooms = RoomSettings()
  var tenant = TenantContext()
  var link = LinkSettings()
  var time: any TimeSource = TimeOfDay()
  var transcription: (server: TranscriptionServer, send: Transcriber.Send)?
  var voice: VoiceClient?
  /// Nodes that share the store and one gateway. The first owns all slots at the start.
  var nodes = 1
  /// Of all nodes but the first.
  var otherHistory = TestServer.history

  init() {
    gateway.port = 0
    // Clients open connections in advance, and are slow on a busy machine.
    gateway.firstRequestWithin = patience
    // All clients of the tests have the same address.
    gateway.connectionsPerAddress = nil
    api.requestsPerSecond = nil
    api.ordersPerAddress = nil
    api.knowsAddresses = false
    rooms.addressRoomsPerHour = nil
  }
}

/// The whole server in this process: gateway, rooms and a store on disk, at its own port.
final class TestServer: Sendable {
  static let history = "test-history"

  let port: Int
  let gateway: Gateway
  let application: OrderGateway
  let registry: OrderRegistry
  /// The rooms of each node. The first element is `registry`.
  let registries: [OrderRegistry]
  let owners: TestOwners
  let numbers = SessionNumbers()
  let store: FaultyStore
  /// The store without faults and without the check of query plans.
  let sqlite: SQLiteStore
  let directory: Directory
  let orders: CollaborativeOrders
  private let serving: Task<Void, any Error>
  private let records: Task<Void, Never>

  private static let loops = MultiThreadedEventLoopGroup(numberOfThreads: 2)
  /// The metrics system allows only one registry in a process, so all servers share it.
  static let metrics: PrometheusRegistry = {
    let registry = PrometheusRegistry()
    MetricsSystem.bootstrap(registry)
    return registry
  }()

  init(path: String, settings: TestSettings) async throws {
    let metrics = Self.metrics
    var configuration = SQLiteConfiguration(path: path, history: Self.history)
    configuration.records = DirectorySchema.migrations
    try await StoreTemplates.shared.createFile(configuration)
    let sqlite = try await SQLiteStore.open(configuration)
    self.sqlite = sqlite
    let store = FaultyStore(sqlite)
    let time = settings.time
    let directory = Directory(store: WatchedPlans(sqlite), now: { time.now() }, makeID: { UUID().uuidString })
    let webhooks = Webhooks(directory, allowsPrivateAddresses: false)
    var logger = Logger(label: "test")
    logger.logLevel = .critical
    let tenant = settings.tenant
    let projector = Projector(directory: directory, logger: logger)
    let menuCache = MenuCache(directory: directory, base: tenant, logger: logger)
    registries = (0..<settings.nodes).map { node in
      RoomRegistry(
        store: store, encoder: OrderEncoder(history: node == 0 ? Self.history : settings.otherHistory),
        settings: settings.rooms, time: settings.time,
        lanes: Self.loops.makeIterator().map { EventLoopLane($0) }, ownership: SlotOwnership(), logger: logger,
        reported: { projector.reported($0, of: $1, isBeginning: $2) }, contexts: menuCache.contexts)
    }
    registry = registries[0]
    owners = TestOwners(registries, in: store)
    try await owners.claim(for: 0)
    let moving = ClusterLink(
      routing: owners, scheduler: EventLoopLane(Self.loops.next()), settings: settings.link)
    owners.onNews { moving.ownersChanged() }
    let link: any RoomLink =
      settings.nodes == 1
      ? LocalLink(to: OrderRooms(registry))
      : moving
    let orders = CollaborativeOrders(
      directory: directory, link: link, projector: projector, makeName: { UUID().uuidString })
    let menuSearch = MenuSearch(directory)
    let assistant = try Assistant(
      orders: orders, menuSearch: menuSearch, context: tenant, secret: "a secret of at least 32 bytes, as it must be",
      now: { time.now() },
      makeID: { UUID().uuidString },
      logger: logger)
    let notices = Notices(
      directory, key: try #require(VapidKey(VapidKey.draw())), links: assistant.links, pages: "http://127.0.0.1",
      allowsPrivateAddresses: false)
    let feed = EventFeed(directory: directory, history: Self.history, logger: logger) {}
    let offer = settings.voice.map { client in
      VoiceOffer(provider: client.endpoint.provider.rawValue, host: client.endpoint.host, needsKey: true)
    }
    let services = RecordServices(
      directory: directory, feed: feed, menuCache: menuCache, menuSearch: menuSearch,
      transcriber: settings.transcription.map {
        Transcriber(menuSearch, server: $0.server, logger: logger, send: $0.send)
      }, orders: orders, webhooks: webhooks,
      // Tests with providers start the program.
      payments: Payments(directory, box: { nil }, send: { _ in .failure(.cancelled) }), notices: notices,
      assistant: assistant,
      tenant: tenant,
      voice: VoiceAccounts(directory, offer: offer) { KeyBox(secrets: [String(repeating: "s", count: 32)]) },
      voiceClient: settings.voice,
      makeName: { UUID().uuidString })
    application = OrderGateway(settings: settings.api, records: services, time: time, logger: logger)
    let gateway = try await Gateway(
      settings: settings.gateway, application: application, link: link, group: Self.loops, numbers: numbers,
      operationSeed: "\(UInt64.random(in: .min ... .max))", time: settings.time, metrics: metrics, logger: logger,
      hindrance: {
        do throws(StoreError) {
          try await store.checkHealth()
          return nil
        } catch {
          return error.message
        }
      })
    records = Task { await projector.run(clock: ContinuousClock()) }
    let listening = Promised<Int>()
    serving = Task { try await gateway.run { listening.fulfil($0) } }
    port = await listening.value
    self.gateway = gateway
    self.store = store
    self.directory = directory
    self.orders = orders
  }

  func stop() async {
    store.behaviour = .pass
    gateway.beginDraining()
    for registry in registries { await registry.stop() }
    await gateway.closeSessions(within: .milliseconds(100))
    serving.cancel()
    _ = try? await serving.value
    records.cancel()
    await records.value
    await store.close()
  }

  /// All events of a room, in order.
  func journal(of name: String) async throws -> [Recorded<OrderEvent>] {
    try await Self.journal(of: name, in: store)
  }

  static func journal(of name: String, in store: any RoomStore) async throws -> [Recorded<OrderEvent>] {
    let room = try #require(RoomID(name))
    let rows = try #require(try await store.journal(of: room, after: .zero, through: SequenceNumber(.max)))
    return try rows.flatMap { row -> [Recorded<OrderEvent>] in try JournalText.read(row.text, from: row.first) }
  }

  /// A counter or gauge from `/metrics`; 0 if it does not exist yet.
  static func metric(_ name: String) -> Double {
    for line in metrics.render().split(separator: "\n") where line.hasPrefix(name + " ") {
      return line.split(separator: " ").last.flatMap { Double($0) } ?? .nan
    }
    return 0
  }
}

struct TimeOfDay: TimeSource {
  func now() -> Timestamp { Timestamp(millis: Int64(Date().timeIntervalSince1970 * 1000)) }
}

/// Runs a test with its own server.
func withServer(
  _ configure: (inout TestSettings) -> Void = { _ in }, _ body: (TestServer) async throws -> Void
) async throws {
  var settings = TestSettings()
  configure(&settings)
  let directory = try TemporaryDirectory()
  let server = try await TestServer(path: directory.file("rooms.sqlite"), settings: settings)
  let result: Result<Void, any Error>
  do { result = .success(try await body(server)) } catch { result = .failure(error) }
  await server.stop()
  try result.get()
}
