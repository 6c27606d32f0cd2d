import ArgumentParser

/// What the order server adds to `ServeOptions`.
struct OrderOptions: ParsableArguments {
  @Option(
    help: ArgumentHelp(
      "For SQLite: make a checked backup in this folder each day, and prune old ones (default: off).",
      valueName: "folder|off"))
  var backups: String?

  @Option(
    help: ArgumentHelp(
      "The tenant whose order page is at / (default: the first that was set up, or the only one with a menu).",
      valueName: "tenant"))
  var restaurant: String?

  @Flag(help: "In a new store, give the sample restaurant tables, takeaway, delivery and paying at the till.")
  var sampleRestaurant = false

  @Option(
    help: ArgumentHelp(
      "A folder with files that replace those of the order page, such as brand.css.", valueName: "folder"))
  var page: String?

  @Option(help: ArgumentHelp("New rooms per hour and table (default: 30).", valueName: "n|off"))
  var tableRooms: String?

  @Option(
    help: ArgumentHelp(
      "Refuse new orders while the average latency of POST /v1/guests is above this (default: off).",
      valueName: "milliseconds|off"))
  var shedLatency: String?

  @Option(
    help: ArgumentHelp(
      "Quotas for what guests and customers create. auto: on, unless the store is from before 0.3.0 (default: auto).",
      valueName: "on|off|auto"))
  var guestQuotas: String?

  @Option(
    help: ArgumentHelp(
      "Requests for records per second and API key or token, or else per address (default: 100).", valueName: "n|off"))
  var keyRate: String?

  @Option(help: ArgumentHelp("New rooms per hour and tenant (default: off).", valueName: "n|off"))
  var tenantRooms: String?

  @Option(
    help: ArgumentHelp(
      "The currency of tenants with neither a menu nor a currency, and its number of decimals (default: INR/2).",
      valueName: "code/digits"))
  var currency: String?

  @Option(
    help: ArgumentHelp("How long an order may be unchanged before it expires (default: 86400).", valueName: "seconds"))
  var idleLimit: Int?

  @Option(
    help: ArgumentHelp(
      "How long after its start an order expires in any case (default: never).", valueName: "seconds|off"))
  var orderDeadline: String?

  @Option(
    help: ArgumentHelp(
      "How long an order's host must be away before a guest can take over; set it on nodes (default: 120).",
      valueName: "seconds"))
  var hostAway: Int?

  @Option(help: ArgumentHelp("How phone numbers are stored (default: ten-digits).", valueName: "ten-digits|e164"))
  var phone: String?

  @Flag(help: "Allow webhooks and push services on this machine and in private networks, and without TLS.")
  var webhookPrivateAddresses = false

  @Option(
    help: ArgumentHelp(
      "A file with secrets that encrypt tenants' keys for payment providers (default for SQLite: the store's file with .key).",
      valueName: "path"))
  var paymentKeyFile: String?

  @Option(
    help: ArgumentHelp(
      "Such a secret, of at least 32 characters. It comes before those in the file.", valueName: "secret"))
  var paymentSecret: String?

  @Option(
    help: ArgumentHelp(
      "Other servers with a payment provider's API, for tests: stripe=http://127.0.0.1:8420.", valueName: "name=url,…"))
  var paymentServers: String?

  @OptionGroup var transcription: TranscriptionOptions

  @OptionGroup var voice: VoiceOptions
}
