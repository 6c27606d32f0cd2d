import RoomCore
import Testing

@testable import Outgoing

@Suite("What a worker claims and sends")
struct DeliveryPlanTests {
  private struct Claim: DeliveryClaim {
    let lane: DeliveryLane
    let number = 1
    var receiver: String { lane.receiver }
  }

  private struct Scene {
    var plan = DeliveryPlan<Claim>(DeliverySettings())
    var now = Duration.zero
    var underWay: [Claim] = []

    /// Claims all that it may of endless lanes, and begins what it may.
    @discardableResult
    mutating func claim(_ lanes: [DeliveryLane]) -> [DeliveryLane: Int] {
      plan.stored(plan.results.count, except: [])
      let shares = plan.shares(of: lanes, at: now)
      plan.add(shares.flatMap { Array(repeating: Claim(lane: $0.key), count: $0.value) }, askedAt: now, at: now)
      underWay += plan.start(at: now)
      return shares
    }

    /// Lets 10 ms pass, in which a lane's receiver answers.
    ///
    /// - Returns: the number of answers.
    mutating func answer(_ lane: DeliveryLane) -> Int {
      now += .milliseconds(10)
      let answered = underWay.filter { $0.lane == lane }
      underWay.removeAll { $0.lane == lane }
      let attempt = DeliveryAttempt(at: Timestamp(millis: 0), durationMillis: 10, status: 200)
      for claim in answered { plan.finish(claim, .attempted(attempt, .delivered), at: now) }
      underWay += plan.start(at: now)
      return answered.count
    }

    /// - Returns: the answers in two seconds, if a visit to the store takes 130 ms.
    mutating func rush(_ lane: DeliveryLane, beside others: [DeliveryLane] = []) -> Int {
      (0..<200).reduce(0) { count, step in
        if step % 13 == 0 { claim(others + [lane]) }
        return count + answer(lane)
      }
    }
  }

  private let lane = DeliveryLane(tenant: "t", receiver: "well")

  @Test(
    "a receiver that answers gets hundreds a second from a slow store, also beside many that hang", arguments: [0, 20])
  func rate(hangingTenants: Int) {
    var scene = Scene()
    let hanging = (0..<hangingTenants * 20).map { DeliveryLane(tenant: TenantID("h\($0 / 20)"), receiver: "h\($0)") }
    for _ in 0..<3 { scene.claim(hanging) }
    #expect(scene.rush(lane, beside: hanging) > 1000)
    #expect(scene.plan.underWay <= DeliverySettings().concurrency)
  }

  @Test("when a receiver begins to hang, what was claimed ahead is given back, and no more is claimed")
  func hanging() {
    var scene = Scene()
    _ = scene.rush(lane)
    scene.claim([lane])
    #expect(scene.plan.underWay == 32)
    scene.now += DeliverySettings().holdLimit + .milliseconds(1)
    #expect(scene.plan.start(at: scene.now).isEmpty)
    #expect(!scene.plan.results.isEmpty)
    #expect(scene.plan.results.allSatisfy { if case .released = $0.outcome { true } else { false } })
    #expect(scene.claim([lane]).isEmpty)
  }

  @Test("a receiver that takes more than a second for each answer earns places, too")
  func slow() {
    var scene = Scene()
    let attempt = DeliveryAttempt(at: Timestamp(millis: 0), durationMillis: 1200, status: 200)
    for _ in 0..<3 {
      scene.claim([lane])
      scene.now += .milliseconds(1200)
      for claim in scene.underWay { scene.plan.finish(claim, .attempted(attempt, .delivered), at: scene.now) }
      scene.underWay = []
    }
    scene.claim([lane])
    #expect(scene.plan.underWay == 32)
  }

  @Test("a claim that arrives when its lease is nearly over is not sent")
  func late() {
    var scene = Scene()
    scene.plan.add([Claim(lane: lane)], askedAt: .zero, at: .seconds(40))
    #expect(scene.plan.start(at: .seconds(40)).isEmpty && scene.plan.results.count == 1)
  }

  @Test("a tenant does not wait behind another's backlog at the same receiver")
  func shared() {
    var scene = Scene()
    _ = scene.rush(lane)
    scene.claim([lane])
    _ = scene.answer(lane)
    let other = DeliveryLane(tenant: "u", receiver: lane.receiver)
    #expect(scene.claim([lane, other])[other] != nil)
    _ = scene.answer(lane)
    #expect(scene.underWay.contains { $0.lane == other })
  }
}
