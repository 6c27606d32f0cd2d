import JSONText
import RoomCore
import Testing

@testable import Ordering

@Suite("A remembered split") struct OnlookerTests {
  private let host = ParticipantID("host"), onlooker = ParticipantID("onlooker"), eater = ParticipantID("eater")

  /// Dishes for 100 and 200, and a delivery for 60.
  private func dinner(isEqual: Bool = true) throws -> Scene {
    let scene = Scene(host, onlooker, eater)
    try scene.play(.updateSplit(.remembered(isEqual: isEqual)), by: host)
    try scene.play(.addItem(.init(dishName: "Dal", dishType: .veg, quantity: 1, price: 100)), by: host)
    try scene.play(.addItem(.init(dishName: "Thali", dishType: .veg, quantity: 1, price: 200)), by: eater)
    try scene.play(.setCharges(.init(delivery: .init(amount: 60))), by: host)
    return scene
  }

  private func shares(of order: CollaborativeOrder) throws -> [Int64] {
    try OrderLogic.previewShares(of: order).map { $0.amount.minorUnits / 100 }
  }

  @Test("leaves out somebody who has only looked in, also from the fees")
  func onlookerPaysNothing() throws {
    #expect(try shares(of: dinner().order) == [180, 0, 180])
    let itemized = try dinner(isEqual: false).order
    #expect(try shares(of: itemized) == [130, 0, 230])
    #expect(OrderLogic.dividedCharges(of: itemized).map(\.delivery.amount) == [30, 0, 30].map(rupees))
  }

  @Test("counts them once they, or the others, say so")
  func takingPart() throws {
    let rows: [(OrderCommand, ParticipantID, [Int64])] = [
      (.ready(true), onlooker, [120, 120, 120]), (.updateSplit(.equal), host, [120, 120, 120]),
      (.payFor(onlooker, isPaying: true), host, [240, 0, 120]),
      (.payFor(eater, isPaying: true), onlooker, [180, 180, 0]),
    ]
    for (command, sender, expected) in rows {
      let scene = try dinner()
      try scene.play(command, by: sender)
      #expect(try shares(of: scene.order) == expected, "\(command)")
    }
  }

  @Test("keeps its payers when staff change the placed order")
  func amendments() throws {
    let scene = try dinner()
    try scene.play(.finalize(), by: host)
    var order = scene.order
    _ = order.amend(1, to: nil)
    #expect(try shares(of: order) == [80, 0, 80])
    _ = order.setStaffDiscount(rupees(20))
    #expect(try shares(of: order) == [70, 0, 70])
  }
}
