import JSONText
import Ordering
import RoomCore
import TestSupport
import Testing
import Wire

@testable import Link

@Suite("Binary form of commands")
struct PeerCommandTests {
  private func fingerprint(_ command: OrderCommand) -> UInt64 {
    var hasher = StableHasher()
    command.fingerprint(into: &hasher)
    return hasher.finish()
  }

  @Test("every command can be encoded and decoded, including those that clients cannot send")
  func roundTrip() throws {
    let seed: UInt64 = 21
    var generator = SplitMix64(seed: seed)
    var kinds: Set<UInt8> = []
    for round in 0..<20_000 {
      let command = generator.command()
      let bytes = command.bytes
      kinds.insert(bytes[0])
      let read = try OrderCommand(bytes: bytes[...])
      guard read == command, fingerprint(read) == fingerprint(command) else {
        Issue.record("seed \(seed), round \(round): \(command) comes back as \(read)")
        return
      }
    }
    #expect(kinds == Set(1...28))
  }

  @Test("truncated commands and those with extra bytes are errors")
  func truncated() throws {
    var generator = SplitMix64(seed: 22)
    for _ in 0..<500 {
      let bytes = generator.command().bytes
      for count in 0..<bytes.count {
        #expect(throws: BinaryError.self) { try OrderCommand(bytes: bytes[..<count]) }
      }
      #expect(throws: BinaryError.self) { try OrderCommand(bytes: (bytes + [0])[...]) }
    }
  }

  @Test(
    "invalid encodings are errors",
    arguments: [
      [], [0], [19], [2, 2],
      // The same participant twice; an unknown word.
      [7, 3, 2, 1, 0x61, 2, 0, 1, 0x61, 2, 0],
      [3, 0, 1, 0x61, 1, 0x62, 2, 0, 2, 0, 0],
      // 10 × 10^0 and 0 × 10^1, which have shorter forms; 10 with the largest exponent.
      [5, 1, 0x61, 20, 0], [5, 1, 0x61, 0, 2],
      [5, 1, 0x61, 20, 0xFE, 0xFF, 0xFF, 0xFF, 0xFF, 0xFF, 0xFF, 0xFF, 0xFF, 0x01],
    ] as [[UInt8]])
  func hostile(bytes: [UInt8]) {
    #expect(throws: BinaryError.self) { try OrderCommand(bytes: bytes[...]) }
  }

  @Test("a damaged command is an error or another valid command")
  func damage() {
    var generator = SplitMix64(seed: 23)
    var read = 0
    for _ in 0..<20_000 {
      let bytes = generator.damage(generator.command().bytes, alphabet: [0, 1, 2, 0x80, 0xFF])
      guard let command = try? OrderCommand(bytes: bytes[...]) else { continue }
      // Each command has one encoding, except for the order of a split's parts.
      #expect((try? OrderCommand(bytes: command.bytes[...])) == command)
      read += 1
    }
    #expect(read > 100)
  }

  /// "A released number is never given to another command."
  @Test func bytesStand() {
    #expect(OrderCommand.undo.bytes == [18])
    #expect(OrderCommand.updateQuantity(id: "a", quantity: 2).bytes == [5, 1, 0x61, 4, 0])
    #expect(
      OrderCommand.addItem(
        .init(id: nil, dishName: "D", dishType: .veg, quantity: 1, price: DecimalNumber(significand: 45, exponent: -1))
      ).bytes == [3, 0, 1, 0x44, 1, 3, 0x76, 0x65, 0x67, 2, 0, 1, 90, 1, 0])
  }
}

extension SplitMix64 {
  /// Any value of a command, plausible or not.
  mutating func command() -> OrderCommand {
    switch below(23) {
    case 0:
      .join(
        .init(
          name: text(), tenant: optional { TenantID($0.text()) }, circle: optional { $0.text() },
          phone: optional { $0.text() },
          authority: pick([.none, .room, .membership, .initiative, .replacement])))
    case 1: .leave(removeItems: once(in: 2))
    case 2:
      .addItem(
        .init(
          id: optional { $0.text() }, dishName: text(), dishType: optional { $0.pick([.veg, .nonVeg]) },
          quantity: decimal(),
          price: optional { $0.decimal() }, customization: optional { $0.text() }, choice: optional { $0.choice() }))
    case 3: .removeItem(id: text())
    case 4: .updateQuantity(id: text(), quantity: decimal())
    case 5:
      .updateItem(
        id: text(),
        .init(
          dishName: optional { $0.text() }, dishType: optional { $0.pick([.veg, .nonVeg]) },
          quantity: optional { $0.decimal() }, price: optional { $0.decimal() },
          customization: optional { $0.text() }, choice: optional { $0.choice() }))
    case 6:
      .updateSplit(
        pick([
          .equal, .itemized, .remembered(isEqual: once(in: 2)), .custom(parts()), .percentage(parts()),
          .shares(parts()),
        ]))
    case 17: .payFor(ParticipantID(text()), isPaying: once(in: 2))
    case 7: .finalize(pick([.group, .individual]), seen: optional { SequenceNumber(Int64($0.below(100))) })
    case 8: .lock
    case 9: .unlock
    case 10: .cancel
    case 11: .ready(once(in: 2))
    case 12: .removeParticipant(ParticipantID(text()), removeItems: once(in: 2))
    case 13: .transferOwnership(to: ParticipantID(text()))
    case 14: .setDeadline(optional { Timestamp(millis: $0.pick([0, .min, .max, 1_730_000_000_000])) })
    case 15:
      .setLimits(
        .init(
          maxItems: optional { $0.pick([0, 5, .min, .max]) }, maxParticipants: optional { $0.pick([1, .min, .max]) },
          maxTotal: optional { $0.decimal() }, editing: optional { $0.pick([.everyone, .own]) },
          maxPerPerson: optional { $0.decimal() }, atDeadline: optional { $0.pick([.expire, .finalize]) }))
    case 16:
      .setCharges(
        .init(
          tax: optional { $0.chargeRequest() }, delivery: optional { $0.chargeRequest() },
          tip: optional { $0.chargeRequest() }, discount: optional { $0.chargeRequest() }, isTenants: once(in: 2)))
    case 18: pick([.dismiss, .mergeSeat(ParticipantID(text()))])
    case 19:
      .setFulfilment(
        Fulfilment(
          type: pick(OrderType.allCases), wantedAt: optional { Timestamp(millis: $0.pick([0, .min, .max])) },
          minimum: Money(minorUnits: pick([0, .min, .max])), contact: optional { $0.text() }, isComplete: once(in: 2)),
        delivery: Charge(amount: Money(minorUnits: pick([0, -1, .max])), allocation: pick([.proportional, .equal])))
    case 20: .takeOver
    case 21: .setDietaryNote(text())
    default: .undo
    }
  }

  private mutating func choice() -> DishChoice {
    DishChoice(
      size: optional { $0.text() },
      options: (0..<below(3)).map { _ in DishChoice.Option(group: optional { $0.text() }, name: text()) })
  }

  mutating func participantID() -> ParticipantID { ParticipantID("p\(below(5))" + text()) }

  private mutating func chargeRequest() -> OrderCommand.ChargesRequest.Charge {
    .init(amount: decimal(), allocation: optional { $0.pick([.proportional, .equal]) })
  }

  private mutating func parts() -> [ParticipantID: DecimalNumber] {
    Dictionary((0..<below(4)).map { _ in (participantID(), decimal()) }, uniquingKeysWith: { $1 })
  }

  private mutating func decimal() -> DecimalNumber {
    pick([
      .beyondRange, 0, -1, DecimalNumber(significand: .max), DecimalNumber(significand: .min),
      DecimalNumber(significand: 1, exponent: .max - 1), DecimalNumber(significand: 1, exponent: .min),
      DecimalNumber(significand: Int64(below(100_000)), exponent: -below(4)),
    ])
  }
}
