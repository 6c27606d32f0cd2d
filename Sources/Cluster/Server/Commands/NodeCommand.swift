package import ArgumentParser

package struct NodeCommand<Application: ServerApplication>: ServerCommand {
  package static var configuration: CommandConfiguration {
    CommandConfiguration(
      commandName: "node",
      abstract: "Run a node: serve rooms to the cluster's gateways.",
      discussion: """
        It has the options of serve; those for clients have no effect. The port of --listen only answers /healthz, \
        /readyz, /metrics and /v1/cluster.

        Example: \(Application.programName) node --name node-1 --listen 127.0.0.1:2001 --peer-listen 127.0.0.1:2991 \
        --join 127.0.0.1:2992,127.0.0.1:2993 --store postgres://…

        \(serverExitCodes)
        """)
  }

  @OptionGroup package var options: ServeOptions
  @OptionGroup package var applicationOptions: Application.Options

  package init() {}

  package func run() async throws {
    try await ServerProcess(Application(self, takesClients: false), serviceSuffix: "-node").run()
  }
}
