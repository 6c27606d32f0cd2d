package import ArgumentParser

package struct GatewayCommand<Application: ServerApplication>: ServerCommand {
  package static var configuration: CommandConfiguration {
    CommandConfiguration(
      commandName: "gateway",
      abstract: "Run a gateway: serve clients, with rooms on the cluster's nodes.",
      discussion: """
        It has the options of serve; those for nodes have no effect. Give it the nodes' --store, which it \
        needs to verify them and to serve records. Clients stay connected when a node stops or fails.
        Example: \(Application.programName) gateway --listen 127.0.0.1:1999 --peer-listen 127.0.0.1:2990 --join 127.0.0.1:2991

        \(serverExitCodes)
        """)
  }

  @OptionGroup package var options: ServeOptions
  @OptionGroup package var applicationOptions: Application.Options

  package init() {}

  package func run() async throws {
    try await ServerProcess(Application(self), serviceSuffix: "-gateway").runGateway()
  }
}
