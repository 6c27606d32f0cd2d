package import ArgumentParser

package struct ServeCommand<Application: ServerApplication>: AsyncParsableCommand {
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

  @OptionGroup var options: ServeOptions
  @OptionGroup var applicationOptions: Application.Options

  package init() {}

  package func run() async throws { try await ServerProcess(Application(self)).run() }
}

/// Ends the help of `serve`, `node` and `gateway`.
let serverExitCodes = """
  Exit codes: 0 stopped by SIGTERM or SIGINT; 1 could not start or had to stop, the message says why; 3 replaced by \
  a later process of the same name; 64 wrong usage.
  """
