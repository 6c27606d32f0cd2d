import JSONText
import Ordering
import RoomCore
import Testing

@Suite struct FingerprintTests {
  private func fingerprint(_ command: OrderCommand) -> UInt64 {
    var hasher = StableHasher()
    command.fingerprint(into: &hasher)
    return hasher.finish()
  }

  @Test func neighboursDiffer() {
    var commands: [OrderCommand] = [
      .join(.init(name: "a")), .join(.init(name: "a", tenant: "")), .join(.init(name: "a", circle: "")),
      .join(.init(name: "a", phone: "")), .join(.init(name: "", tenant: "a")), .join(.init(name: "ab", tenant: "c")),
      .join(.init(name: "a", tenant: "bc")), .leave(removeItems: false), .leave(removeItems: true), .adding(nil),
      .adding(""), .adding("a"), .adding("a", 1), .adding("a", 1, quantity: 2), .adding("a", 2, quantity: 1),
      .adding("a", 10), .adding("a", .beyondRange), .removeItem(id: "a"), .removeItem(id: ""),
      .updateQuantity(id: "a", quantity: 1), .updateQuantity(id: "a", quantity: 10), .updateItem(id: "a", .init()),
      .updateItem(id: "a", .init(dishName: "x")), .updateItem(id: "a", .init(customization: "x")),
      .updateItem(id: "a", .init(choice: .init())), .updateItem(id: "a", .init(choice: .init(size: "x"))),
      .updateItem(id: "a", .init(choice: .init(options: [.init(name: "x")]))),
      .updateItem(id: "a", .init(choice: .init(options: [.init(group: "x", name: "")]))),
      .updateItem(id: "a", .init(customization: "")), .updateItem(id: "a", .init(quantity: 1)),
      .updateItem(id: "a", .init(price: 1)), .updateItem(id: "a", .init(dishType: .veg)), .updateSplit(.equal),
      .updateSplit(.itemized), .updateSplit(.custom([:])), .updateSplit(.percentage([:])), .updateSplit(.shares([:])),
      .updateSplit(.shares([ana: 1])), .updateSplit(.shares([ben: 1])), .updateSplit(.shares([ana: 1, ben: 1])),
      .updateSplit(.custom([ana: 1])), .finalize(), .lock, .unlock, .cancel, .ready(true), .ready(false),
      .payFor(ana, isPaying: true), .payFor(ana, isPaying: false), .payFor(ben, isPaying: true),
      .dismiss, .removeParticipant(ana, removeItems: true), .removeParticipant(ana, removeItems: false),
      .transferOwnership(to: ana), .setDeadline(nil), .setDeadline(Timestamp(millis: 0)),
      .setDeadline(Timestamp(millis: 1)), .setLimits(.init()), .setLimits(.init(maxItems: 1)),
      .setLimits(.init(maxParticipants: 1)), .setLimits(.init(maxTotal: 1)), .setLimits(.init(editing: .own)),
      .setLimits(.init(maxPerPerson: 1)), .setLimits(.init(atDeadline: .finalize)),
      .setCharges(.init()), .setCharges(.init(tax: .init(amount: 1))), .setCharges(.init(tip: .init(amount: 1))),
      .setCharges(.init(tip: .init(amount: 1, allocation: .equal))), .setCharges(.init(discount: .init(amount: 1))),
      .setCharges(.init(delivery: .init(amount: 1))), .undo, .takeOver, .setDietaryNote(""), .setDietaryNote("vegan"),
      .setFulfilment(Fulfilment(type: .delivery), delivery: Charge(amount: rupees(1), allocation: .equal)),
      .setFulfilment(Fulfilment(type: .delivery), delivery: Charge(amount: .zero, allocation: .proportional)),
    ]
    commands += [
      Fulfilment(type: .delivery), Fulfilment(type: .takeaway), Fulfilment(type: .delivery, minimum: rupees(1)),
      Fulfilment(type: .delivery, wantedAt: Timestamp(millis: 0)), Fulfilment(type: .delivery, contact: ""),
      Fulfilment(type: .delivery, isComplete: false),
    ].map { OrderCommand.setFulfilment($0, delivery: Charges().delivery) }
    #expect(Set(commands.map(fingerprint)).count == commands.count)
  }

  @Test func doesNotDependOnTheOrderOfADictionary() {
    let forward = (0..<50).map { (ParticipantID("p\($0)"), $0 + 1) }
    let one = Dictionary(uniqueKeysWithValues: forward.map { ($0, DecimalNumber(integerLiteral: Int64($1))) })
    var other: [ParticipantID: DecimalNumber] = .init(minimumCapacity: 1000)
    for (participant, weight) in forward.reversed() { other[participant] = DecimalNumber(significand: Int64(weight)) }
    #expect(fingerprint(.updateSplit(.shares(one))) == fingerprint(.updateSplit(.shares(other))))
  }

  /// Fingerprints are stored with every event, so they must never change after a release.
  @Test func isStableAcrossVersions() {
    #expect(fingerprint(.lock) == 15_429_085_761_335_413_525)
    #expect(fingerprint(.adding("a", decimal(2995, 1), quantity: 2)) == 11_819_117_150_993_118_456)
    #expect(fingerprint(.updateSplit(.custom([ana: 1, ben: 2]))) == 1_531_239_735_168_333_974)
  }
}
