package import ArgumentParser
import Foundation
package import Gateway
package import JSONText
package import Link
package import Logging
package import NIOCore
package import Rooms
package import ServiceLifecycle
package import Store

/// What one kind of room adds to a `ServerProcess`.
package protocol ServerApplication: Sendable {
  associatedtype Options: ParsableArguments
  /// What the application keeps in the store beside its rooms.
  associatedtype Records: Sendable

  /// For help, logs and traces.
  static var programName: String { get }
  /// The schema of `Records`.
  static var migrations: [RecordMigration] { get }

  var server: ServeSettings { get set }
  /// The application's limits, like `ServeSettings.limits`.
  var limits: [(name: String, value: Int?)] { get }

  /// Reads the application's settings. Whatever neither it nor the server has looked up counts as unknown.
  init(server: ServeSettings, options: Options, sources: inout SettingsSources) throws

  func openRecords(
    in store: any RoomStore & RecordStore, histories: StoreHistories, group: any EventLoopGroup, logger: Logger
  ) async throws -> Records

  func makeRooms(_ dependencies: RoomDependencies, records: Records) -> any HostedRooms

  /// - Parameter backend: nil while the process waits for its store, and in a gateway without one.
  func makeGateway(
    _ settings: GatewaySettings, backend: (records: Records, link: any RoomLink)?, logger: Logger
  ) throws -> any GatewayApplication

  /// The background work of a process with rooms.
  func makeServices(records: Records, link: any RoomLink, group: any EventLoopGroup) throws -> NodeServices

  /// What the records share with other processes.
  func clusterRecords(of records: Records) -> (any ClusterRecords)?

  /// The port accepts clients.
  func didListen(port: Int, logger: Logger)
}

extension ServerApplication {
  /// Reads all settings: from options, environment, file and defaults, in this order.
  package init(
    _ command: ServerCommand<Self, some Any>, takesClients: Bool = true,
    environment: [String: String] = ProcessInfo.processInfo.environment
  ) async throws {
    var sources = try SettingsSources(command.config, environment: environment)
    let settings = try await ServeSettings(command, takesClients: takesClients, sources: &sources)
    try self.init(server: settings, options: command.applicationOptions, sources: &sources)
    server.warnings += try sources.warnings + sources.checkNames().map { "\($0) is not a setting and has no effect" }
    server.summary = sources.summary
  }
}

/// An application's services, by when they stop.
package struct NodeServices {
  package var stoppedFirst: [any Service] = []
  package var stoppedAfterRooms: [any Service] = []
  /// After the node has left its cluster.
  package var stoppedLast: [any Service] = []
  /// Adds fields to the process's stats.
  package var writeStats: @Sendable (inout JSONWriter) -> Void = { _ in }

  package init() {}
}

/// The part of an application's records that concerns the cluster.
package protocol ClusterRecords: Sendable {
  /// Settings that must agree in all processes.
  var sharedSettings: [SharedSetting] { get }
  var news: NewsExchange { get }
  var processes: any ProcessStatsStore { get }

  /// The number of deliveries that wait in all processes.
  func webhooksWaiting() async throws -> Int
}
