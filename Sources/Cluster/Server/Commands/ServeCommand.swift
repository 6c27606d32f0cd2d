package import ArgumentParser

package struct ServeCommand<Application: ServerApplication>: ServerCommand {
  package static var configuration: CommandConfiguration {
    CommandConfiguration(
      commandName: "serve",
      abstract: "Run a server for rooms and clients.",
      discussion: """
        Every option may also be given in the environment (STONEPOT_LISTEN for --listen, STONEPOT_TOKEN_SECRET for \
        --token-secret) or in a JSON file ({"listen": "…", "token": {"secret": "…"}}). Options win over the environment, \
        the environment over the file.

        Example: \(Application.programName) serve --listen 127.0.0.1:1999 --store sqlite:data/stonepot.sqlite
        Example: STONEPOT_TOKEN_SECRET=… \(Application.programName) serve --auth token --listen 0.0.0.0:1999

        With --tls-certificate and --tls-key the port only accepts TLS. Files with certificates, keys and peer secrets are \
        reloaded within 10 s after a change, or at once on SIGHUP.

        \(serverExitCodes)
        """)
  }

  @OptionGroup package var options: ServeOptions
  @OptionGroup package var applicationOptions: Application.Options

  package init() {}

  package func run() async throws { try await ServerProcess(Application(self)).run() }
}
