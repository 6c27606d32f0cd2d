package import Billing
package import JSONText
package import Ordering
import RecordTypes
package import RoomCore
package import Wire

/// The data of `update_split`, and in open mode `participantId`.
package struct SittingSplitRequest: RecordRequest, Equatable {
  package let split: OrderCommand.SplitRequest
  package let participant: ParticipantID?

  package init(from body: inout InputObject) throws(WireError) {
    split = try OrderCommand.SplitRequest(from: &body)
    participant = try body.optional("participantId", emptyIsAbsent: true)
  }
}

/// `{guestId, isPaying?, participantId?}`. Staff, and guests in open mode, name who pays in `participantId`.
package struct PayForRequest: RecordRequest, Equatable {
  package let guest: ParticipantID
  package let isPaying: Bool
  package let participant: ParticipantID?

  package init(from body: inout InputObject) throws(WireError) {
    guest = try body.required("guestId")
    isPaying = try body.optional("isPaying") ?? true
    participant = try body.optional("participantId", emptyIsAbsent: true)
  }
}

/// `{table, merge?}`
package struct MoveRequest: RecordRequest, Equatable {
  package static let isStrict = true

  package let table: String
  package let merges: Bool

  package init(from body: inout InputObject) throws(WireError) {
    table = try body.required("table")
    merges = try body.optional("merge") ?? false
  }
}

/// `{participantId?}`, which says in open mode who asks.
package struct SittingRequest: RecordRequest, Equatable {
  package let participant: ParticipantID?

  package init(from body: inout InputObject) throws(WireError) {
    participant = try body.optional("participantId", emptyIsAbsent: true)
  }
}

extension JSONWriter {
  package mutating func sitting(_ found: GuestSitting) {
    sitting(found.shown)
    guard let (room, order) = found.next else { return }
    object("nextRound") { writer in
      writer.field("round", found.shown.sitting.roundNumber(of: room))
      writer.field("sessionId", room.name)
      writer.field("hostName", order.participant(order.owner)?.name)
      writer.field("dishes", order.items.reduce(0) { $0 + $1.quantity })
    }
  }

  package mutating func sitting(_ shown: SittingView) {
    let (sitting, rounds, currency) = (shown.sitting, shown.rounds, shown.rounds.currency)
    field("id", sitting.id.name)
    field("tenantId", sitting.tenant)
    field("table", sitting.table)
    field("status", word: !sitting.isOpen ? "ended" : sitting.billRequestedAt == nil ? "open" : "bill_requested")
    field("openedAt", sitting.createdAt)
    field("billRequestedAt", sitting.billRequestedAt)
    field("endedAt", sitting.endedAt)
    field("ending", sitting.ending?.rawValue)
    field("mergedInto", sitting.mergedInto?.name)
    if !rounds.isEmpty { field("currency", currency.code) }
    money("total", rounds.total, currency)
    charges(rounds.charges, currency, withZeros: false)
    if let bill = shown.bill {
      field("billId", bill.id)
      money("owed", bill.owed, currency)
      if bill.tips > .zero { money("tips", bill.tips, currency) }
    }
    objects("rounds", rounds) { $0.round($1) }
    people(of: shown)
    if let split = sitting.division.split { self.split(split, currency) }
    field("canChangeSplit", !rounds.isEmpty && !shown.isSplitFixed)
    field("updatedAt", sitting.updatedAt)
    field("version", sitting.version)
  }

  private mutating func round(_ round: PlacedRound) {
    let currency = round.state.currency
    field("round", round.number)
    field("sessionId", round.order.room.name)
    field("placedAt", round.placed.first?.createdAt)
    if round.isTakenByStaff { field("isTakenByStaff", true) }
    if !round.sharedBy.isEmpty { field("sharedBy", round.sharedBy) }
    objects("orders", round.placed) { writer, order in
      writer.field("id", order.id)
      writer.field("number", order.number)
      writer.field("status", order.status.rawValue)
      writer.field("expectedAt", order.expectedAt)
      writer.field("reason", order.reason)
      writer.field("discountReason", order.discountReason)
      writer.changes(of: order)
    }
    array("items", round.isCancelled ? round.state.items : round.items) { $0.item($1, currency) }
    money("total", round.total, currency)
  }

  private mutating func people(of shown: SittingView) {
    let (division, bill, currency) = (shown.sitting.division, shown.bill, shown.rounds.currency)
    let (shares, names, coverers) = (shown.shares, shown.rounds.names, bill?.coverers)
    objects("people", shown.people) { writer, person in
      writer.field("participantId", person.value)
      writer.field("participantName", names[person] ?? (person == .table ? ParticipantID.tableName : Redaction.guest))
      writer.money("share", bill?.share(of: person) ?? shares[person] ?? .zero, currency)
      writer.field("paidBy", division.payers[person] ?? coverers?[person])
      guard let bill else { return }
      writer.money("paid", bill.paid(by: person), currency)
      writer.debt(of: person, in: bill)
    }
  }
}
