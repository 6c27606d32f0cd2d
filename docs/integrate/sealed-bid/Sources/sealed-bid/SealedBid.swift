import Foundation
import StonepotRooms

/// An auction in which nobody sees another's bid. The highest one wins, and only that one is ever shown.
@main
struct SealedBid: RoomWithViews {
  static let name = "sealed-bid"
  static let signalTypes = ["typing"]
  static let seatCount = 4

  enum Command: Decodable {
    case open(item: String, seconds: Int)
    case bid(amount: Int)
  }

  enum Event: Codable {
    case seated(names: [String])
    case opened(item: String, until: Date)
    case sealed(bid: Bid)
    case shortened(until: Date)
    case closed(item: String, winner: Bid?)
  }

  struct Bid: Codable {
    let bidder: String
    let amount: Int
  }

  struct View: Encodable {
    let seatCount: Int
    let seats: [String]
    let item: String?
    let deadline: Date?
    let bidders: [String]
    let ownBid: Int?
    let hasEnded: Bool
    let winner: Bid?
  }

  /// Who is connected.
  var seats: [String] = []
  var item: String?
  var deadline: Date?
  /// In the order of arrival. A bid stays when its bidder leaves.
  var bids: [Bid] = []
  var hasEnded = false
  var winner: Bid?

  func checkAccess(context: CommandContext) throws {
    guard !context.participant.isEmpty else { throw Rejection("no_name", "Say who you are.") }
    guard seats.contains(context.participant) || seats.count < Self.seatCount else {
      throw Rejection("no_seat", "All \(Self.seatCount) seats are taken.")
    }
  }

  func presenceChanged(online: Set<String>, now: Date) -> [Event] {
    // Of two who come at once for the last seat one gets it, and `checkAccess` removes the other.
    let next = Array((seats.filter(online.contains) + online.subtracting(seats).sorted()).prefix(Self.seatCount))
    return next == seats ? [] : [.seated(names: next)]
  }

  func decide(_ command: Command, context: CommandContext) throws -> [Event] {
    switch command {
    case .open(let name, let seconds):
      guard item == nil else { throw Rejection("already_open", "This room has its auction.") }
      guard (1...200).contains(name.utf8.count), (1...86400).contains(seconds) else {
        throw Rejection("invalid_auction", "An auction needs an item of up to 200 bytes, and 1 to 86400 seconds.")
      }
      return [.opened(item: name, until: context.now + TimeInterval(seconds))]
    case .bid(let amount):
      guard let deadline, context.now < deadline else { throw Rejection("not_open", "No auction is open.") }
      // No refusal may depend on the others' amounts: it would give them away.
      guard (1...1_000_000_000).contains(amount) else { throw Rejection("invalid_bid", "Bid 1 to 1000000000.") }
      guard !bids.contains(where: { $0.bidder == context.participant }) else {
        throw Rejection("already_bid", "Your bid is sealed.")
      }
      let sealed = Event.sealed(bid: Bid(bidder: context.participant, amount: amount))
      // When every seat has bid, nobody needs to wait.
      return bids.count + 1 == Self.seatCount ? [sealed, .shortened(until: min(deadline, context.now + 3))] : [sealed]
    }
  }

  /// In a tie, the earlier bid wins.
  func deadlinePassed() -> [Event] {
    let highest = bids.map(\.amount).max()
    return [.closed(item: item ?? "", winner: bids.first { $0.amount == highest })]
  }

  mutating func evolve(_ event: Event) {
    switch event {
    case .seated(let names): seats = names
    case .opened(let name, let until): (item, deadline) = (name, until)
    case .sealed(let bid): bids.append(bid)
    case .shortened(let until): deadline = until
    case .closed(_, let bid): (winner, deadline, hasEnded) = (bid, nil, true)
    }
  }

  func view(for participant: String) -> View {
    View(
      seatCount: Self.seatCount, seats: seats, item: item, deadline: deadline, bidders: bids.map(\.bidder),
      ownBid: bids.first { $0.bidder == participant }?.amount, hasEnded: hasEnded, winner: winner)
  }

  static func view(of event: Event, for participant: String) -> Event? {
    if case .sealed(let bid) = event, bid.bidder != participant { nil } else { event }
  }

  static func isSentToWebhook(_ event: Event) -> Bool {
    if case .closed = event { true } else { false }
  }
}
