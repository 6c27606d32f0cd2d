import ArgumentParser
import Server

struct AdminCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "admin",
    abstract: "Inspect a running cluster, move its slots, and manage tenants, keys, staff and webhooks.",
    discussion: OrderServer.adminDiscussion,
    subcommands: OrderServer.adminCommands + [
      AdminView.self, AdminTenants.self, AdminSetupLink.self, AdminKeys.self, AdminMenu.self, AdminStaff.self,
      AdminWebhooks.self,
    ])
}

struct TenantOptions: ParsableArguments {
  @OptionGroup var admin: AdminOptions

  @Option(help: ArgumentHelp("The tenant's id.", valueName: "id"))
  var tenant: String

  @Flag(help: "Print the server's answer as JSON.")
  var json = false
}
