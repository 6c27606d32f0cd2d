package import ArgumentParser

/// `serve`, `node` or `gateway`.
///
/// Each declares both option groups itself. In debug builds, every level of nested groups multiplies the time that
/// ArgumentParser spends on validation.
package protocol ServerCommand<Application>: AsyncParsableCommand {
  associatedtype Application: ServerApplication

  var options: ServeOptions { get }
  var applicationOptions: Application.Options { get }
}

/// Ends the help of `serve`, `node` and `gateway`.
let serverExitCodes = """
  Exit codes: 0 stopped by SIGTERM or SIGINT; 1 could not start or had to stop, the message says why; 3 replaced by \
  a later process of the same name; 64 wrong usage.
  """
