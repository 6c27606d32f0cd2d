import ArgumentParser

struct RecordsCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "records", abstract: "Check a store's records, even while a server uses it.",
    discussion: "Example: stonepot records audit --store sqlite:data/stonepot.sqlite", subcommands: [AuditMoney.self])
}
