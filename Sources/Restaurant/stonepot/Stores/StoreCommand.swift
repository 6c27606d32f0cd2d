import ArgumentParser
import Server

struct StoreCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "store",
    abstract:
      "Export, import, check, migrate, back up and restore a store, hold its feature level, or convert phone numbers.",
    discussion: "Example: stonepot store export --store sqlite:data/stonepot.sqlite > store.jsonl",
    subcommands: OrderServer.storeCommands + [RewritePhones.self])
}

typealias StoreOption = StoreOptions<OrderServer>
