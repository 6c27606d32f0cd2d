import ArgumentParser
import Foundation
import Server

struct SetupCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "setup",
    abstract: "Make this machine's server ready for guests, and print a link that sets up the restaurant.",
    discussion: """
      It creates missing secrets, switches to token mode, sets the public address and daily backups, restarts the \
      server, and checks that the address answers. For a domain it configures Caddy, which provides HTTPS. Running it \
      again changes only what is not right. Without options it asks.

      Example: sudo stonepot setup --domain orders.example.com
      Example: sudo stonepot setup --local-network
      Example: sudo stonepot setup --link manager

      Exit codes: 0 done; 1 not done, the message says what to do; 64 wrong usage.
      """)

  @Option(help: ArgumentHelp("Serve the internet at this name, with HTTPS. Needs Caddy.", valueName: "name"))
  var domain: String?

  @Flag(help: "Serve only phones in this machine's network, without HTTPS.")
  var localNetwork = false

  @Option(
    help: ArgumentHelp(
      "Change nothing, and print a link: for a manager to sign in, to add a restaurant, or to the operators' page."))
  var link: OwnerLinks.Kind?

  @Option(help: ArgumentHelp("For --link manager: the restaurant, if there are several.", valueName: "id"))
  var tenant: String?

  @Option(
    help: ArgumentHelp(
      "For --local-network: this machine's IPv4 address or name there (default: its address towards the router).",
      valueName: "address"))
  var address: String?

  @Option(
    help: ArgumentHelp(
      "How phone numbers are stored (default: the present one).",
      valueName: "ten-digits|e164"))
  var phone: String?

  @Flag(name: .customLong("run"), help: "For --local-network: run the server in this terminal, not as a service.")
  var runsHere = false

  @Flag(help: "For --domain: use Caddy's own authority, which browsers must be told to trust.")
  var privateCertificate = false

  @Option(
    help: ArgumentHelp(
      "For --domain: a PEM file with an authority that the check trusts (default: the system's, or Caddy's own).",
      valueName: "path"))
  var authority: String?

  @Flag(help: "Go on without checking that the address answers.")
  var skipCheck = false

  @Option(help: ArgumentHelp("How long to wait for the server, and for the certificate.", valueName: "seconds"))
  var wait = 90

  @Option(help: ArgumentHelp("The server's own port (default: the present one, or 1999).", valueName: "n"))
  var port: Int?

  @Option(help: ArgumentHelp("Caddy's port for HTTPS.", valueName: "n"))
  var httpsPort = CaddySite.usualPorts.https

  @Option(help: ArgumentHelp("Caddy's port for HTTP.", valueName: "n"))
  var httpPort = CaddySite.usualPorts.http

  @Option(
    help: ArgumentHelp(
      "The folder of serve.json and secret.env (default: /etc/stonepot; with --run, data).", valueName: "path"))
  var folder: String?

  @Option(help: ArgumentHelp("The folder of the Caddyfile.", valueName: "path"))
  var caddyFolder = "/etc/caddy"

  func validate() throws {
    guard [domain != nil, localNetwork, link != nil].count(where: \.self) <= 1 else {
      throw ValidationError("give only one of --domain, --local-network and --link")
    }
    guard localNetwork || address == nil && !runsHere else {
      throw ValidationError("--address and --run need --local-network")
    }
    guard domain != nil || !privateCertificate && authority == nil else {
      throw ValidationError("--private-certificate and --authority need --domain")
    }
    guard link == .manager || tenant == nil else { throw ValidationError("--tenant needs --link manager") }
    let ports = [httpsPort, httpPort] + (port.map { [$0] } ?? [])
    guard ports.allSatisfy({ (1...65535).contains($0) }), localNetwork || Set(ports).count == ports.count else {
      throw ValidationError("ports must be from 1 to 65535, and differ from each other")
    }
    guard link == nil || phone == nil else { throw ValidationError("--link changes nothing, so it takes no --phone") }
    guard (1...3600).contains(wait) else { throw ValidationError("--wait must be from 1 to 3600") }
    if let domain { _ = try site(domain) }
    if let address { _ = try HostName(address) }
  }

  func run() async throws {
    let folders = SetupFolders(own: otherFolder ?? "/etc/stonepot", caddy: runsHere ? nil : caddyFolder)
    if let link {
      let settings = try ServerFiles(try folders.read([.settings, .secrets]), environment: [:])
      return try await OwnerLinks(LocalServer(settings), command: command).show(link, tenant: tenant)
    }
    // Before any question, so that nobody answers in vain.
    try folders.prepare()
    let reach: Reach
    if let domain {
      reach = .domain(try site(domain))
    } else if localNetwork {
      reach = .localNetwork(try address.map(HostName.init))
    } else {
      reach = try ask()
    }
    let setup = try Setup(reach, in: folders, options: self)
    if runsHere { try await setup.serveHere() } else { try await setup.changeServices() }
  }

  /// How to run `setup` for the same server, for hints.
  var command: String {
    guard let otherFolder else { return "sudo stonepot setup" }
    return "\(CommandLine.arguments[0]) setup --folder \(otherFolder)"
  }

  /// The server's folder, unless it is the package's.
  private var otherFolder: String? { folder ?? (runsHere ? "data" : nil) }

  private func site(_ name: String) throws -> CaddySite {
    try CaddySite(try HostName(name), isPrivate: privateCertificate, httpsPort: httpsPort, httpPort: httpPort)
  }

  private func ask() throws -> Reach {
    guard isatty(STDIN_FILENO) == 1 else { throw ValidationError("give --domain NAME or --local-network") }
    say(
      """
      Where will guests order from?
        1  From anywhere. You need a domain name that leads to this machine.
        2  Only from this machine's network, such as the restaurant's Wi-Fi.
      """)
    while true {
      switch try answer("Type 1 or 2: ") {
      case "1": return .domain(try askForSite())
      case "2": return .localNetwork(nil)
      default: continue
      }
    }
  }

  private func askForSite() throws -> CaddySite {
    while true {
      do {
        return try site(try answer("The domain name, like orders.example.com: "))
      } catch let error as ValidationError {
        say(error.message)
      }
    }
  }

  private func answer(_ question: String) throws -> String {
    say(question, terminator: "")
    guard let line = readLine() else { throw StartFailure(message: "there was no answer. Nothing was changed") }
    return line.trimmingCharacters(in: .whitespaces)
  }
}
