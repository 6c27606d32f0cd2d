import ArgumentParser
import Gateway
import Link
import Logging
import NIOCore
import RoomCore
import Rooms
import Server
import StonepotRules
import Store
import Synchronization

struct CodableServer<Rules: StonepotRules.Room>: ServerApplication {
  static var programName: String { Rules.name }
  static var migrations: [RecordMigration] { [] }

  var server: ServeSettings
  var limits: [(name: String, value: Int?)] { [] }
  private let webhook: WebhookSender.Endpoint?

  init(server: ServeSettings, options: WebhookOptions, sources: inout SettingsSources) throws {
    guard Rules.name.wholeMatch(of: /[a-z0-9_-]{1,64}/) != nil else {
      throw StartFailure(message: "\(Rules.self).name must have 1 to 64 of the characters a-z 0-9 _ -")
    }
    guard !(Rules.self is AnyClass) else { throw StartFailure(message: "\(Rules.self) must be a struct, not a class") }
    do { _ = try RoomJSON.roundTrip(Rules()) } catch {
      throw StartFailure(message: "\(Rules.self)() cannot be stored as JSON: \(error)")
    }
    webhook = try options.endpoint(&sources)
    self.server = server
    if let warning = Protection<Rules>.deadlineWarning { self.server.warnings.append(warning) }
    // Missed events are read at once, and each may be large.
    self.server.rooms.replayLimit = 128
    // Stores and peers refuse another cluster's name, in every release. So they refuse another kind of room, too.
    self.server.cluster += Self.clusterSuffix
  }

  func openRecords(
    in store: any RoomStore & RecordStore, histories: StoreHistories, group: any EventLoopGroup, logger: Logger
  ) throws -> WebhookSender { try WebhookSender(to: webhook, from: store, group: group, logger: logger) }

  func makeRooms(_ dependencies: RoomDependencies, records sender: WebhookSender) -> any HostedRooms {
    let rooms = CodableRooms<Rules>(
      registry: dependencies.makeRegistry(
        contexts: TenantContexts {}, reported: { [weak sender] room, _, _ in sender?.wake(room) }))
    sender.node.withLock { [slots = dependencies.ownership] in $0 = (rooms, slots) }
    return rooms
  }

  func makeServices(records sender: WebhookSender, link: any RoomLink, group: any EventLoopGroup) -> NodeServices {
    var services = NodeServices()
    services.stoppedLast = [sender]
    return services
  }

  func clusterRecords(of records: WebhookSender) -> (any ClusterRecords)? { nil }

  func didListen(port: Int, logger: Logger) {
    let protection = Protection<Rules>(needsToken: server.gateway.tokens != nil)
    logger.log(level: protection.level, "\(protection.summary)")
  }

  func makeGateway(
    _ settings: GatewaySettings, backend: (records: WebhookSender, link: any RoomLink)?, logger: Logger
  ) -> any GatewayApplication { CodableGateway(party: Rules.name, signalTypes: Rules.signalTypes) }
}

struct CodableRooms<Rules: StonepotRules.Room>: HostedRooms {
  let registry: RoomRegistry<CodableEncoder<Rules>>

  /// A `POST` only needs the position.
  static func replyState(_ state: CodableLogic<Rules>.State) -> AnyState { .encoded([]) }
}
