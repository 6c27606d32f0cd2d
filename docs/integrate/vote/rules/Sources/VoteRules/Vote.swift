import Foundation
import StonepotRules

/// A circle votes on where to eat. Everybody has three votes, and the deadline decides.
public struct Vote {
  public enum Command: Codable, Sendable {
    case open(places: [String], seconds: Int)
    case vote(place: String)
  }

  public enum Event: Codable, Equatable, Sendable {
    case opened(places: [String], until: Date)
    case voted(by: String, place: String)
    case closed(winner: String?)
  }

  public var places: [String] = []
  /// The places that each participant has voted for.
  public var votes: [String: [String]] = [:]
  public var deadline: Date?
  public var hasEnded = false
  public var winner: String?

  public init() {}
}

// In an extension, the compiler warns of a member that nearly matches one of `Room`.
extension Vote: Room {
  public static let name = "vote"

  public func decide(_ command: Command, context: CommandContext) throws -> [Event] {
    switch command {
    case .open(let choices, let seconds):
      guard places.isEmpty else { throw Rejection("already_open", "this room has its vote") }
      guard (2...20).contains(choices.count), choices.allSatisfy({ (1...200).contains($0.utf8.count) }) else {
        throw Rejection("invalid_places", "there must be 2 to 20 places, each of 1 to 200 bytes")
      }
      guard (1...86400).contains(seconds) else { throw Rejection("invalid_time", "seconds must be from 1 to 86400") }
      return [.opened(places: choices, until: context.now + TimeInterval(seconds))]
    case .vote(let place):
      guard let deadline, context.now < deadline else { throw Rejection("not_open", "no vote is open") }
      guard places.contains(place) else { throw Rejection("unknown_place", "this place is not on the list") }
      guard votes[context.participant, default: []].count < 3 else {
        throw Rejection("no_votes_left", "you have used your votes")
      }
      return [.voted(by: context.participant, place: place)]
    }
  }

  /// In a tie, the place that is first on the list wins.
  public func deadlinePassed() -> [Event] {
    let counts = Dictionary(votes.values.joined().map { ($0, 1) }, uniquingKeysWith: +)
    return [.closed(winner: places.first { counts[$0] == counts.values.max() ?? 0 })]
  }

  public mutating func evolve(_ event: Event) {
    switch event {
    case .opened(let choices, let until): (places, deadline) = (choices, until)
    case .voted(let participant, let place): votes[participant, default: []].append(place)
    case .closed(let place): (winner, deadline, hasEnded) = (place, nil, true)
    }
  }
}
