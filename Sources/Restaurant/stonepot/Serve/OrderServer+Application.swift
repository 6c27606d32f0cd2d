import BackOffice
import Gateway
import JSONText
import Link
import Logging
import NIOCore
import Orders
import RecordCore
import RestaurantAPI
import RoomCore
import Rooms
import Server
import Store
import Tenants
import Wire

extension OrderServer: ServerApplication {
  static let programName = "stonepot"
  static var migrations: [RecordMigration] { DirectorySchema.migrations }

  var limits: [(name: String, value: Int?)] {
    [("key_requests_per_second", api.requestsPerSecond), ("conversations", voice == nil ? nil : api.maxConversations)]
  }

  func openRecords(
    in store: any RoomStore & RecordStore, histories: StoreHistories, group: any EventLoopGroup, logger: Logger
  ) async throws -> ProcessRecords {
    try await ProcessRecords(in: store, histories, self, group: group, time: WallClock(), logger: logger)
  }

  func makeRooms(_ dependencies: RoomDependencies, records: ProcessRecords) -> any HostedRooms {
    let registry: OrderRegistry = dependencies.makeRegistry(
      contexts: records.menuCache.contexts,
      reported: { records.projector.reported($0, of: $1, isBeginning: $2) })
    // They end with the process.
    Task { for await tenant in records.menuCache.changes { registry.announceSettings(of: tenant) } }
    Task { await ContinuousClock().repeatEvery(.seconds(60)) { records.menuCache.keep(registry.busyTenants) } }
    return OrderRooms(registry)
  }

  func makeGateway(
    _ settings: GatewaySettings, backend: (records: ProcessRecords, link: any RoomLink)?, logger: Logger
  ) throws -> any GatewayApplication {
    var api = api
    api.gateway = settings
    if backend?.records.directory.hasGuestQuotas == false {
      api.ordersPerAddress = nil
      if !isTableQuotaGiven { api.ordersPerTable = nil }
    }
    let services = try backend.map { try $0.records.services(link: $0.link) }
    return OrderGateway(settings: api, records: services, time: WallClock(), logger: logger)
  }

  func makeServices(records: ProcessRecords, link: any RoomLink, group: any EventLoopGroup) throws -> NodeServices {
    var services = NodeServices()
    services.stoppedAfterRooms = [RecordsService(records: records, link: link)]
    services.stoppedLast = try records.senders(outgoing, group: group)
    guard case .sqlite(let path) = server.store else { return services }
    let backups = backups.map {
      Backups(of: path, cluster: server.cluster, into: $0, time: WallClock(), logger: records.logger)
    }
    if let backups { services.stoppedFirst = [BackupService(backups: backups)] }
    services.writeStats = { writer in
      guard let figures = backups == nil ? BackupFigures(isOn: false) : backups?.figures else { return }
      writer.key("backups")
      figures.write(to: &writer)
    }
    return services
  }

  func clusterRecords(of records: ProcessRecords) -> (any ClusterRecords)? { records }

  func didListen(port: Int, logger: Logger) {
    let pages = pagesURL(port: port)
    if server.peers == nil { logger.info("the order page is at \(pages), the desk at \(pages)/desk") }
  }
}
