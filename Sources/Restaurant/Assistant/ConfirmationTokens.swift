import Link
import Ordering
import RecordTypes
import RoomCore

/// Signs which state of an order was read to a customer, so that they confirm exactly that state.
struct ConfirmationTokens: Sendable {
  struct Subject: Sendable {
    let tenant: TenantID
    let session: String?
    let customer: String
    let order: String
  }

  enum Reading: Equatable {
    case valid(SequenceNumber)
    case expired
    /// Of another conversation, customer or order, or not signed by this server.
    case forged
  }

  /// A parsed token, whose signature is not verified yet.
  private struct Parts {
    let sequence: Int64
    let end: Int64
    let orders: KitchenOrders
    let signature: Substring

    init?(_ token: String) {
      let parts = token.split(separator: ".", omittingEmptySubsequences: false)
      guard parts.count == 3, let sequence = Int64(parts[0]), let end = Int64(parts[1]) else { return nil }
      self.sequence = sequence
      self.end = end
      orders = parts[1].hasPrefix("0") ? .individual : .group
      signature = parts[2]
    }
  }

  /// Long enough to hear a summary and decide.
  static let lifetime = Duration.seconds(5 * 60)

  private let signer: Signer

  init(secret: String) { signer = Signer(secret: secret, purpose: "confirmation") }

  /// `<position>.<end in milliseconds>.<signature>`
  ///
  /// For individual orders the end has a leading zero, which processes of 0.5.0 ignore. It needs no signature, because
  /// the caller may choose `orders` anyway.
  func make(for subject: Subject, at sequence: SequenceNumber, placing orders: KitchenOrders, now: Timestamp) -> String
  {
    let end = now.advanced(by: Self.lifetime).millis
    let signature = signer.signature(of: fields(of: subject, sequence.number, end))
    return "\(sequence.number).\(orders == .individual ? "0" : "")\(end).\(signature)"
  }

  /// Which orders the token's summary was for.
  static func orders(of token: String) -> KitchenOrders { Parts(token)?.orders ?? .group }

  func read(_ token: String, for subject: Subject, now: Timestamp) -> Reading {
    guard let parts = Parts(token),
      signer.hasSigned(fields(of: subject, parts.sequence, parts.end), as: parts.signature)
    else { return .forged }
    return now.millis < parts.end ? .valid(SequenceNumber(parts.sequence)) : .expired
  }

  private func fields(of subject: Subject, _ sequence: Int64, _ end: Int64) -> [String] {
    [subject.tenant.value, subject.session ?? "", subject.customer, subject.order, "\(sequence)", "\(end)"]
  }
}
