import ArgumentParser
import Foundation
import JSONText
import NIOHTTP1
import Server

struct AdminWebhooks: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "webhooks", abstract: "Manage a tenant's webhooks, and see their deliveries.",
    discussion: """
      With --auth token this needs an API key of the tenant or the admin token.

      Example: stonepot admin webhooks add --tenant spice-garden --to https://example.com/hooks --events order.created
      Example: stonepot admin webhooks deliveries --tenant spice-garden --id 0abc… --status failed
      """,
    subcommands: [
      List.self, Add.self, Remove.self, Enable.self, Disable.self, Rotate.self, Deliveries.self, Redeliver.self,
    ])

  struct Place: ParsableArguments {
    @OptionGroup var options: AdminOptions

    @Option(help: ArgumentHelp("The tenant.", valueName: "name"))
    var tenant: String

    var path: String { "/v1/tenants/\(Self.escaped(tenant))/webhooks" }

    static func escaped(_ name: String) -> String {
      let allowed = CharacterSet(charactersIn: "-._~").union(.alphanumerics)
      return name.addingPercentEncoding(withAllowedCharacters: allowed) ?? ""
    }
  }

  struct One: ParsableArguments {
    @OptionGroup var place: Place

    @Option(help: ArgumentHelp("The webhook's id, as shown by list.", valueName: "id"))
    var id: String

    var path: String { "\(place.path)/\(Place.escaped(id))" }
  }

  private struct List: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
      abstract: "List a tenant's webhooks, newest first.",
      discussion: "Example: stonepot admin webhooks list --tenant spice-garden")

    @OptionGroup var place: Place

    func run() async throws {
      let answer = try await place.options.client().send(
        .GET, "\(place.path)?page_size=200", as: WebhooksAnswer.self)
      for line in answer.lines { print(line) }
    }
  }

  private struct Add: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
      abstract: "Create a webhook and print its secret. It cannot be shown again.",
      discussion: "Example: stonepot admin webhooks add --tenant spice-garden --to https://example.com/hooks")

    @OptionGroup var place: Place

    @Option(help: ArgumentHelp("The URL that receives the events.", valueName: "url"))
    var to: String

    @Option(help: ArgumentHelp("Event types, separated by commas (default: those of orders).", valueName: "types"))
    var events: String?

    func run() async throws {
      let body = JSONWriter.object { body in
        body.field("url", to)
        if let events { body.array("events", events.split(separator: ",")) { $0.string(String($1)) } }
      }
      let made = try await place.options.client().send(.POST, place.path, body: body, as: WebhookAnswer.self)
      try writeOutput(line: "id: \(made.id)\nsecret: \(made.secret ?? "-")")
    }
  }

  private struct Remove: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
      abstract: "Delete a webhook and its deliveries.",
      discussion: "Example: stonepot admin webhooks remove --tenant spice-garden --id 0abc…")

    @OptionGroup var one: One

    func run() async throws {
      try await one.place.options.client().send(.DELETE, one.path)
      print("\(one.id) is gone")
    }
  }

  private struct Enable: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
      abstract: "Enable a webhook. It receives events from now on.",
      discussion: "Example: stonepot admin webhooks enable --tenant spice-garden --id 0abc…")

    @OptionGroup var one: One

    func run() async throws { print(try await change(one, enabled: true)) }
  }

  private struct Disable: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
      abstract: "Disable a webhook and cancel its waiting deliveries.",
      discussion: "Example: stonepot admin webhooks disable --tenant spice-garden --id 0abc…")

    @OptionGroup var one: One

    func run() async throws { print(try await change(one, enabled: false)) }
  }

  private static func change(_ one: One, enabled: Bool) async throws -> String {
    let body = JSONWriter.object { $0.field("enabled", enabled) }
    let changed = try await one.place.options.client().send(.PATCH, one.path, body: body, as: WebhookAnswer.self)
    return "\(changed.id) is \(changed.enabled ? "enabled" : "disabled")"
  }

  private struct Rotate: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
      abstract: "Create a new secret and print it. It cannot be shown again.",
      discussion: """
        For 24 hours requests are also signed with the old one.

        Example: stonepot admin webhooks rotate --tenant spice-garden --id 0abc…
        """)

    @OptionGroup var one: One

    func run() async throws {
      let rotated = try await one.place.options.client().send(.POST, "\(one.path)/rotate", as: WebhookAnswer.self)
      try writeOutput(line: "secret: \(rotated.secret ?? "-")")
    }
  }

  private struct Deliveries: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
      abstract: "List the deliveries of a webhook, newest first.",
      discussion: "Example: stonepot admin webhooks deliveries --tenant spice-garden --id 0abc… --status failed")

    @OptionGroup var one: One

    @Option(
      help: ArgumentHelp(
        "Only deliveries with this status: waiting, delivered, failed or cancelled.", valueName: "status"))
    var status: String?

    @Option(help: ArgumentHelp("How many to list, 1 to 200.", valueName: "n"))
    var count = 20

    @Option(help: ArgumentHelp("Show one delivery with its attempts and its content.", valueName: "id"))
    var delivery: String?

    func run() async throws {
      let client = try one.place.options.client()
      if let delivery {
        let text = try await client.send(.GET, "\(one.path)/deliveries/\(Place.escaped(delivery))")
        return print(String(decoding: text, as: UTF8.self))
      }
      let filter = status.map { "&status=\(Place.escaped($0))" } ?? ""
      let answer = try await client.send(
        .GET, "\(one.path)/deliveries?page_size=\(count)\(filter)", as: DeliveriesAnswer.self)
      for line in answer.lines { print(line) }
    }
  }

  private struct Redeliver: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
      abstract: "Send an event again, with the same webhook-id.",
      discussion: "Example: stonepot admin webhooks redeliver --tenant spice-garden --id 0abc… --delivery evt_…")

    @OptionGroup var one: One

    @Option(help: ArgumentHelp("The delivery's id, as shown by deliveries.", valueName: "id"))
    var delivery: String

    func run() async throws {
      try await one.place.options.client().send(
        .POST, "\(one.path)/deliveries/\(Place.escaped(delivery))/redeliver")
      print("\(delivery) is sent again")
    }
  }
}
