package import Foundation

/// Everything that is known of a run of whole orders: what guests did, what desks and the receiver got, and what the
/// records hold at the end. Times are nanoseconds of the machine's uptime.
package struct OrderHistory: Sendable {
  /// One room, as its party knows it.
  package struct Cart: Sendable {
    package var restaurant: Int
    /// Whether the restaurant takes payments.
    package var isBilled: Bool
    /// The dishes that the room has acknowledged.
    package var dishes = 0
    /// When the host first sent `finalize`.
    package var finalizedAt: UInt64?
    /// Whether the room has acknowledged that.
    package var isFinal = false
    /// Whether the server has confirmed its last status, and all payments of its bill.
    package var isServed = false
    package var isPaid = false
    /// The names under which its guests get pushes.
    package var subscribers: [String] = []

    package init(restaurant: Int, isBilled: Bool) {
      self.restaurant = restaurant
      self.isBilled = isBilled
    }
  }

  /// An event, by what it tells. Each change of a record raises its version by one and is an event, so a missing
  /// version is a missing event.
  package struct Event: Hashable, Sendable {
    package enum Kind: String, Sendable {
      case started, finalized, order, bill, sitting, invoice
    }

    package var kind: Kind
    /// The record's id; the room for `started` and `finalized`.
    package var subject: String
    package var version: Int

    package init(_ kind: Kind, _ subject: String, version: Int = 1) {
      self.kind = kind
      self.subject = subject
      self.version = version
    }

    var isPlacing: Bool { kind == .order && version == 1 }
  }

  /// When an event first came.
  package struct Arrival: Sendable {
    package var room: String
    package var time: UInt64

    package init(room: String, time: UInt64) {
      self.room = room
      self.time = time
    }
  }

  package typealias Arrivals = [Event: Arrival]

  /// A placed order, with the names of its JSON.
  package struct Order: Decodable, Sendable {
    package struct Item: Decodable, Sendable {
      package var quantity: Int
    }

    package var id: String
    package var sessionId: String?
    package var collaborativeOrderId: String?
    package var sittingId: String?
    package var status: String
    package var total: Decimal
    package var items: [Item]
    package var createdAt: Double
    package var version: Int

    var bill: String? { sittingId ?? collaborativeOrderId }
  }

  package struct Bill: Decodable, Sendable {
    package struct Share: Decodable, Sendable {
      package var share: Decimal
    }

    package struct Payment: Decodable, Sendable {
      package var amount: Decimal
      package var status: String
    }

    package struct Entry: Decodable, Sendable {
      package var amount: Decimal
    }

    package var orderId: String
    package var sessionId: String
    package var status: String
    package var total: Decimal
    package var shares: [Share]
    package var payments: [Payment]
    package var entries: [Entry]
    package var version: Int
  }

  package struct Sitting: Decodable, Sendable {
    package var status: String
    package var version: Int
  }

  package struct Invoice: Decodable, Sendable {
    package var id: String
    package var kind: String
    package var number: String
    package var total: Decimal
  }

  /// A restaurant's report of sales, for the time of the run's orders.
  package struct Sales: Decodable, Sendable, Equatable {
    package var orders: Int
    package var total: Decimal
  }

  package struct Records: Sendable {
    package var orders: [Order] = []
    package var bills: [Bill] = []
    /// By id, which is the first room.
    package var sittings: [String: Sitting] = [:]
    /// By a room of their sale. Missing if it is neither served nor paid, or if the server's release has no invoices.
    package var invoices: [String: [Invoice]] = [:]
    /// By restaurant; only of those that the run has created, where nobody else orders.
    package var sales: [Int: Sales] = [:]

    package init() {}
  }

  /// By room.
  package var carts: [String: Cart] = [:]
  /// For each restaurant, what each of its desks got.
  package var desks: [[Arrivals]]
  /// Events that some gateways do not pass on.
  package var unsent: Set<Event.Kind> = []
  /// Nil without a receiver.
  package var webhooks: Arrivals?
  /// By subscriber.
  package var pushes: [String: Int] = [:]
  package var stepDurations: [LoadStep: [UInt64]] = [:]
  /// Whether the run was interrupted, so that nobody has waited for what is missing.
  package var isPartial = false
  /// Nil if they were not read.
  package var records: Records?
  package var areRecordsUnreadable = false
  /// When parties left because an overloaded server refused their order.
  package var shedAt: [UInt64] = []
  /// Parties that did not come to their end.
  package var unfinished = LoadErrors()
  /// What else kept the run from being complete.
  package var errors = LoadErrors()
  /// Over the WebSockets of all guests.
  package var progressMessages = 0
  /// Events that a desk got again.
  package var repeatedEvents = 0
  /// How often a stream began with `hasGap`.
  package var gaps = 0
  /// How often something had to be tried again, by reason.
  package var retries: [String: Int] = [:]

  package init(restaurants: Int, desksEach: Int) {
    desks = Array(repeating: Array(repeating: [:], count: desksEach), count: restaurants)
  }
}
