package import ArgumentParser

package typealias ServeCommand<Application: ServerApplication> = ServerCommand<Application, ServeRole>

/// `serve`, `node` or `gateway`.
///
/// It declares the option groups itself. In debug builds, every level of nested groups multiplies the time that
/// ArgumentParser spends on validation.
package struct ServerCommand<Application: ServerApplication, Role: ServerRole>: AsyncParsableCommand {
  package static var configuration: CommandConfiguration {
    CommandConfiguration(
      commandName: Role.name, abstract: Role.abstract, usage: "\(Application.programName) \(Role.name) [<options>]",
      discussion: """
        \(Role.discussion(program: Application.programName))

        Exit codes: 0 stopped by SIGTERM or SIGINT; 1 could not start or had to stop, the message says why; 3 replaced by \
        a later process of the same name; 64 wrong usage.
        """)
  }

  @OptionGroup(title: "Network") var network: NetworkOptions
  @OptionGroup(title: "Store") var storage: StorageOptions
  @OptionGroup(title: "Authentication") var access: AccessOptions
  @OptionGroup(title: "Cluster") var peers: PeerOptions
  @OptionGroup(title: "Limits") var limits: LimitOptions
  @OptionGroup(title: "Rooms") var rooms: RoomOptions
  @OptionGroup(title: "Logs and traces") var telemetry: TelemetryOptions
  @OptionGroup var applicationOptions: Application.Options
  @OptionGroup var config: ConfigOption

  package init() {}

  package func run() async throws { try await Role.run(self) }
}

package protocol ServerRole: SendableMetatype {
  static var name: String { get }
  static var abstract: String { get }
  static func discussion(program: String) -> String
  static func run<Application>(_ command: ServerCommand<Application, Self>) async throws
}

package enum ServeRole: ServerRole {
  package static let name = "serve"
  package static let abstract = "Run a server for rooms and clients."

  package static func discussion(program: String) -> String {
    """
    Every option may also be given in the environment (STONEPOT_LISTEN for --listen, STONEPOT_TOKEN_SECRET for \
    --token-secret) or in a JSON file ({"listen": "…", "token.secret": "…"}). Options win over the environment, \
    the environment over the file.

    Example: \(program) serve --listen 127.0.0.1:1999 --store sqlite:data/stonepot.sqlite
    Example: STONEPOT_TOKEN_SECRET=… \(program) serve --auth token --listen 0.0.0.0:1999

    With --tls-certificate and --tls-key the port only accepts TLS. Files with certificates, keys and peer secrets are \
    reloaded within 10 s after a change, or at once on SIGHUP.
    """
  }

  package static func run<Application>(_ command: ServerCommand<Application, Self>) async throws {
    try await ServerProcess(Application(command)).run()
  }
}

enum NodeRole: ServerRole {
  static let name = "node"
  static let abstract = "Run a node: serve rooms to the cluster's gateways."

  static func discussion(program: String) -> String {
    """
    It has the options of serve; those for clients have no effect. The port of --listen only answers /healthz, \
    /readyz, /metrics and /v1/cluster.

    Example: \(program) node --name node-1 --listen 127.0.0.1:2001 --peer-listen 127.0.0.1:2991 \
    --join 127.0.0.1:2992,127.0.0.1:2993 --store postgres://…
    """
  }

  static func run<Application>(_ command: ServerCommand<Application, Self>) async throws {
    try await ServerProcess(Application(command, takesClients: false), serviceSuffix: "-node").run()
  }
}

enum GatewayRole: ServerRole {
  static let name = "gateway"
  static let abstract = "Run a gateway: serve clients, with rooms on the cluster's nodes."

  static func discussion(program: String) -> String {
    """
    It has the options of serve; those for nodes have no effect. Give it the nodes' --store, which it \
    needs to verify them and to serve records. Clients stay connected when a node stops or fails.
    Example: \(program) gateway --listen 127.0.0.1:1999 --peer-listen 127.0.0.1:2990 --join 127.0.0.1:2991
    """
  }

  static func run<Application>(_ command: ServerCommand<Application, Self>) async throws {
    try await ServerProcess(Application(command), serviceSuffix: "-gateway").runGateway()
  }
}
