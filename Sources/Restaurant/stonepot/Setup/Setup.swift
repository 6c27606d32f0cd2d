import ArgumentParser
import Foundation
import Server

/// Carries out a `SetupPlan`.
///
/// Everything is validated BEFORE a file is written. The server is seen to run in token mode BEFORE Caddy lets the
/// internet in. A run that was interrupted is finished by the next one: `SetupFile.pending` is written BEFORE any
/// other file, and removed AFTER the services have taken the changes.
struct Setup {
  private let options: SetupCommand
  private let folders: SetupFolders
  private let network: MachineNetwork
  private let plan: SetupPlan
  /// Nil for the local network.
  private let site: CaddySite?

  private var patience: Duration { .seconds(options.wait) }
  /// Whether an earlier run was not finished, so that the services may not have read their files.
  private var resumes: Bool { plan.before[.pending] != nil }

  init(_ reach: Reach, in folders: SetupFolders, options: SetupCommand) throws {
    (self.options, self.folders) = (options, folders)
    network = try MachineNetwork.present()
    if case .domain(let site) = reach { self.site = site } else { site = nil }
    var machine = SetupPlan.Surroundings(network: network) { randomName() + randomName() }
    machine.phone = options.phone
    if options.runsHere {
      machine.environment = ProcessInfo.processInfo.environment
      machine.store = "sqlite:\(folders.own)/stonepot.sqlite"
    }
    let files = try folders.read([.settings, .secrets, .site, .pending] + (site == nil ? [] : [.caddyfile]))
    plan = try SetupPlan(reach, port: options.port, from: files, in: machine)
  }

  // MARK: As services

  func changeServices() async throws {
    try await validateSettings()
    if let site { try await validate(site) }
    let server = try LocalServer(plan.server)
    var hasChanged = try writeServerFiles()

    var isCurrent = false
    // Any failure means that it needs a restart.
    if plan.changed(.settings, .secrets).isEmpty { isCurrent = (try? await server.require(serving: plan.url)) != nil }
    if !isCurrent || resumes {
      if try await orUndoSettings({ try Systemd.start("stonepot", by: "restart") }) {
        say("Restarted the server.")
      } else if isCurrent {
        say("This machine has no systemd. Restart the server, unless you have done so since the last run.")
      } else {
        try write(plan.changed(.site, .caddyfile))
        throw withoutSystemd(server: true)
      }
      hasChanged = true
    }
    let check = try await orUndoSettings {
      try await self.check(of: server, log: "`sudo journalctl -u stonepot -n 30` says why")
    }
    try await leaveOpenMode(server)
    if site == nil {
      if try leaveCaddy() { try folders.write(.pending, nil) }
    } else {
      if try await changeCaddy(check) { hasChanged = true }
      try folders.write(.pending, nil)
    }
    if !hasChanged { say("Everything was set up already. Nothing was changed or restarted.") }
    try await finish(check)
    try await OwnerLinks(server, command: options.command).showNextStep(at: plan.url)
  }

  /// If `step` fails, the server gets its former settings back. Those may be of open mode, which refuses the requests
  /// of Caddy's site.
  private func orUndoSettings<Result>(_ step: () async throws -> Result) async throws -> Result {
    do {
      return try await step()
    } catch {
      guard let former = plan.before[.settings], former != plan.after[.settings] else { throw error }
      try folders.write(.settings, former)
      let isRestarted = try Systemd.attempt("restart", "stonepot")
      throw StartFailure(
        message: "\(error)\nOften another program has the port, or the port is below 1024. The former settings and "
          + "address are back, \(isRestarted ? "and the server was" : "but the server could not be") restarted with them"
      )
    }
  }

  private func leaveOpenMode(_ server: LocalServer) async throws {
    guard plan.wasOpen else { return }
    try await OpenModeRemains(server: server, secrets: "\(folders.own)/\(SetupFile.secrets.name)").review()
    try folders.write(.pending, SetupPlan.pending.change)
  }

  /// - Returns: false if the next run should try again.
  private func leaveCaddy() throws -> Bool {
    let files = plan.changed(.site)
    try write(files)
    guard !files.isEmpty || resumes && plan.after[.site] != nil else { return true }
    if try Systemd.attempt("try-reload-or-restart", "caddy") { return true }
    say("Caddy could not be reloaded. If it runs, reload it, so that it no longer serves the domain.")
    return !Systemd.isInstalled || SystemTool("caddy") == nil
  }

  /// - Returns: whether anything was changed.
  private func changeCaddy(_ check: AddressCheck) async throws -> Bool {
    let files = plan.changed(.site, .caddyfile)
    try write(files)
    if plan.after[.caddyfile]?.contains(CaddySite.tokenHeader) == false {
      say("Caddy may log guests' tokens. Add the log filter of docs/operate/install.md to your Caddyfile.")
    }
    // Without a certificate, too: after a reload Caddy asks for it at once.
    let answer = files.isEmpty ? try await check.probe(directly: true) : .closed
    guard answer != .ours || resumes else { return false }
    let isStarted: Bool
    do {
      isStarted = try Systemd.start("caddy", by: "reload-or-restart")
    } catch {
      // Otherwise Caddy would not start after the next reboot, and take the owner's other sites with it.
      for file in files.reversed() { try folders.write(file, plan.before[file]) }
      throw StartFailure(
        message: "\(error)\nOften another web server has port \(options.httpPort) or \(options.httpsPort). "
          + "Caddy's files are as they were before. The server has its new address already, so fix that, "
          + "and run this command again")
    }
    if !isStarted, answer == .closed { throw withoutSystemd(server: false) }
    if isStarted { say("Reloaded Caddy.") }
    return isStarted
  }

  private func withoutSystemd(server: Bool) -> StartFailure {
    Systemd.absence(serverFolder: server ? folders.own : nil, caddyFolder: site == nil ? nil : options.caddyFolder)
  }

  // MARK: In this process

  /// Runs the server until it is stopped.
  func serveHere() async throws {
    try await validateSettings()
    _ = try writeServerFiles()
    let arguments = ["--config", "\(folders.own)/\(SetupFile.settings.name)"]
    let environment = plan.server.environment
    try await withThrowingTaskGroup(of: Void.self) { group in
      group.addTask { try await announce() }
      defer { group.cancelAll() }
      try await ServerProcess(OrderServer(ServeCommand.parse(arguments), environment: environment)).run()
    }
  }

  /// The server goes on if this fails: its address may still work for others.
  private func announce() async throws {
    do {
      let server = try LocalServer(plan.server)
      let check = try await check(of: server, log: "its log says why")
      try await leaveOpenMode(server)
      try folders.write(.pending, nil)
      try await finish(check)
      let links = OwnerLinks(server, command: options.command)
      try await links.admitVisitors()
      try await links.showNextStep(at: plan.url)
      try TerminalCode.show(
        plan.url, caption: "Friends in this network order together here. Stop the server with Ctrl-C.")
    } catch let error where !Task.isCancelled {
      say("Error: \(error)")
    }
  }

  // MARK: Steps

  private func validateSettings() async throws {
    do {
      try await SetupFolders.withDraft(plan.after[.settings] ?? "{}", in: folders.own) { draft in
        _ = try await OrderServer(
          ServeCommand.parse(["--config", draft]),
          environment: plan.server.environment)
      }
    } catch {
      throw StartFailure(
        message: "the server would not start with the settings in \(folders.own): \(error). Nothing was changed")
    }
  }

  private func validate(_ site: CaddySite) async throws {
    let caddy = try CaddyValidation(folder: options.caddyFolder)
    if let authority = options.authority, !site.isPrivate, access(authority, R_OK) != 0 {
      throw StartFailure(message: "--authority \(authority) cannot be read. Nothing was changed")
    }
    // A server that works must not move to a name with a typing error.
    if !options.skipCheck, try await AddressCheck.resolve("\(site.name)").isEmpty {
      throw StartFailure(
        message: "nothing was changed.\n\n\(AddressFindings.unresolved(site.name, network))\n\n"
          + "Then run this command again. To go on without the name, add --skip-check.")
    }
    guard !plan.changed(.site, .caddyfile).isEmpty else { return }
    try await caddy.validate(site, text: plan.after[.site] ?? "", in: plan.after[.caddyfile] ?? "")
  }

  /// - Returns: whether anything was changed.
  private func writeServerFiles() throws -> Bool {
    let wasExposed = try folders.protectSecrets()
    if wasExposed { say("Other users of this machine could read \(folders.own)/secret.env. Now they cannot.") }
    let changes = !plan.changed(.secrets, .settings, .site, .caddyfile).isEmpty
    if changes { try folders.write(.pending, plan.wasOpen ? SetupPlan.pending.open : SetupPlan.pending.change) }
    // Secrets first: settings that need them would keep the server from starting.
    let files = plan.changed(.secrets, .settings)
    try write(files)
    for note in plan.notes { say("  \(note)") }
    if let former = plan.formerURL {
      say("The address is no longer \(former). Print the tables' codes again, and let your staff sign in again.")
    }
    return wasExposed || changes
  }

  private func write(_ files: [SetupFile]) throws {
    for file in files {
      try folders.write(file, plan.after[file])
      say("Wrote \(folders.path(of: file) ?? file.name).")
    }
  }

  /// Waits for the server.
  private func check(of server: LocalServer, log: String) async throws -> AddressCheck {
    do {
      return AddressCheck(
        url: plan.url, site: site,
        authority: options.authority ?? (site?.isPrivate == true ? CaddySite.ownAuthority : nil),
        process: try await server.wait(untilServing: plan.url, atMost: patience))
    } catch {
      throw StartFailure(message: "the server does not run with its new settings; \(log). (\(error))")
    }
  }

  private func finish(_ check: AddressCheck) async throws {
    if options.skipCheck {
      say("\(plan.url) was not checked.")
    } else {
      try await check.run(in: network, atMost: patience)
      say("\(plan.url) answers.")
    }
    if site == nil {
      say(
        """
        Phones must be in the same network. Connections are not encrypted.
        Tell your router to always give this machine the same address.
        """)
    } else if site?.isPrivate == true {
      say("Browsers will warn until they trust Caddy's authority: \(check.authority ?? "").")
    }
  }
}
