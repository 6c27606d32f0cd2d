import ArgumentParser
import Ordering
import RestaurantAPI
import Rooms
import Server

private let api = APISettings()
private let rooms = RoomSettings()
private let tenant = TenantContext()

/// What the order server adds to the options of `ServerCommand`.
struct OrderOptions: ParsableArguments {
  @OptionGroup(title: "Restaurants") var restaurants: RestaurantOptions
  @OptionGroup(title: "Quotas of restaurants") var quotas: QuotaOptions
  @OptionGroup(title: "Payments") var payments: PaymentOptions
  @OptionGroup(title: "Transcription") var transcription: TranscriptionOptions
  @OptionGroup(title: "Voice") var voice: VoiceOptions
}

struct RestaurantOptions: ParsableArguments {
  @Option(
    .optional(
      "restaurant", valueName: "tenant",
      help: "The tenant whose order page is at / (default: the first that was set up, or the only one with a menu)"))
  var restaurant: Setting<String?>

  @Flag(help: "In a new store, give the sample restaurant tables, takeaway, delivery and paying at the till.")
  var sampleRestaurant = false

  @Option(
    .optional(
      "page", valueName: "folder", help: "A folder with files that replace those of the order page, such as brand.css"))
  var page: Setting<String?>

  @Option(
    .textOrOff(
      "backups", valueName: "folder",
      help: "For SQLite: make a checked backup in this folder each day, and prune old ones"))
  var backups: Setting<String?>

  @Option(
    .text(
      "currency", default: "\(tenant.currency.code)/\(tenant.currency.minorDigits)", valueName: "code/digits",
      help: "The currency of tenants with neither a menu nor a currency, and its number of decimals"))
  var currency: Setting<String>

  @Option(
    .choice(
      "phone", ["ten-digits": PhoneForm.tenDigits, "e164": .e164], default: "ten-digits",
      help: "How phone numbers are stored"))
  var phone: Setting<PhoneForm>

  @Option(
    .seconds(
      "idle-limit", default: tenant.idleLimit, in: 1...31_536_000,
      help: "How long an order may be unchanged before it expires"))
  var idleLimit: Setting<Duration>

  @Option(
    .limit(
      "order-deadline", default: nil, unit: "seconds", help: "How long after its start an order expires in any case"))
  var orderDeadline: Setting<Int?>

  @Option(
    .seconds(
      "host-away", default: rooms.hostAwayLimit, in: 1...31_536_000,
      help: "How long an order's host must be away before a guest can take over; set it on nodes"))
  var hostAway: Setting<Duration>

  @Flag(help: "Allow webhooks and push services on this machine and in private networks, and without TLS.")
  var webhookPrivateAddresses = false
}

struct QuotaOptions: ParsableArguments {
  @Option(.limit("table-rooms", default: api.ordersPerTable, help: "New rooms per hour and table"))
  var tableRooms: Setting<Int?>

  @Option(.limit("tenant-rooms", default: rooms.tenantRoomsPerHour, help: "New rooms per hour and tenant"))
  var tenantRooms: Setting<Int?>

  @Option(
    .limit(
      "key-rate", default: api.requestsPerSecond, max: 1_000_000,
      help: "Requests for records per second and API key or token, or else per address"))
  var keyRate: Setting<Int?>

  @Option(
    .choice(
      "guest-quotas", ["on": true as Bool?, "off": false, "auto": nil], default: "auto",
      help: "Quotas for what guests and customers create. auto: on, unless the store is from before 0.3.0"))
  var guestQuotas: Setting<Bool?>

  @Option(
    .limit(
      "shed-latency", default: nil, max: 60_000, unit: "milliseconds",
      help: "Refuse new orders while the average latency of POST /v1/guests is above this"))
  var shedLatency: Setting<Int?>
}

struct PaymentOptions: ParsableArguments {
  @Option(
    .optional(
      "payment-key-file", valueName: "path",
      help:
        "A file with secrets that encrypt tenants' keys for payment providers (default for SQLite: the store's file with .key)"
    ))
  var paymentKeyFile: Setting<String?>

  @Option(
    .secret(
      "payment-secret", valueName: "secret",
      help: "Such a secret, of at least 32 characters. It comes before those in the file"))
  var paymentSecret: Setting<String?>

  @Option(
    .list(
      "payment-servers", valueName: "name=url,…",
      help: "Other servers with a payment provider's API, for tests: stripe=http://127.0.0.1:8420"))
  var paymentServers: Setting<[String]>
}
