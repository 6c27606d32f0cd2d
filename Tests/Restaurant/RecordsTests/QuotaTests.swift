import Ordering
import RecordsTesting
import RoomCore
import Store
import StoreTesting
import TestSupport
import Testing

@testable import Billing
@testable import Customers
@testable import Orders
@testable import RecordCore
@testable import RecordTypes

@Suite("What guests and customers may create", .timeLimit(.minutes(10)))
struct QuotaTests {
  private typealias Code = RecordRejection.Code

  /// How often something works until it is refused, and why.
  private func untilRefused(_ body: (Int) async throws -> Void) async throws -> (Int, Code?) {
    for count in 0..<600 {
      if let code = try await DirectoryHarness.refusal({ try await body(count) }) { return (count, code) }
    }
    return (600, nil)
  }

  @Test("a table starts few orders per hour, and one more when staff clear it", arguments: Engine.allCases)
  func tables(engine: Engine) async throws {
    try await withNotices(engine) { scene in
      let directory = scene.node.directory
      let table = try await directory.invitations.inviteToTable("t", "12").invitation
      func next(_ table: Invitation) async throws {
        let last = try await directory.invitations.get(withCode: table.code).room
        _ = try await directory.sittings.seat(table, after: last, perHour: 3)
      }
      #expect(try await untilRefused { _ in try await next(table) } == (4, .tooManyOrders))
      try await directory.sittings.clearTable("t", "12")
      #expect(try await untilRefused { _ in try await next(table) } == (1, .tooManyOrders))
      let other = try await directory.invitations.inviteToTable("t", "13").invitation
      #expect(try await untilRefused { _ in try await next(other) } == (4, .tooManyOrders))
      scene.clock.advance(by: .seconds(3600))
      #expect(try await untilRefused { _ in try await next(table) } == (3, .tooManyOrders))
      try await directory.quotas.deleteExpired()
      #expect(try await scene.node.store.readRecords { try $0.run("SELECT id FROM allowances").count } == 1)
    }
  }

  @Test("an order has few invitations, also if they are withdrawn", arguments: Engine.allCases)
  func invitations(engine: Engine) async throws {
    try await withNotices(engine) { scene in
      let (directory, room) = (scene.node.directory, StoreTesting.room("dinner"))
      let made = try await untilRefused { _ in
        _ = try await directory.invitations.withdraw("t", try await directory.invitations.invite("t", to: room).id)
      }
      #expect(made == (Invitation.maxOfHost, .tooManyInvitations))
      _ = try await directory.invitations.invite("t", to: room, atMost: Invitation.maxOfTenant)
    }
  }

  @Test("a customer invites few numbers and creates few circles per day, and the tenant any number")
  func circles() async throws {
    try await withNotices(.sqlite) { scene in
      let (directory, circle, asha) = (scene.node.directory, try await scene.circle().id, NoticeScene.asha)
      func invite(_ number: Int, isLimited: Bool = true) async throws {
        let phone = DirectoryHarness.phone(100 + number)
        _ = try await directory.circles.invite("t", circle, phone, name: nil, by: asha, isLimited: isLimited)
        _ = try await directory.circles.removeMember("t", circle, phone, by: asha)
      }
      func create(isLimited: Bool = true) async throws {
        _ = try await directory.circles.create("t", name: "More", kind: .friends, owner: asha, isLimited: isLimited)
      }
      #expect(try await untilRefused { try await invite($0) } == (50, .tooManyInvitations))
      let unknown = try await DirectoryHarness.refusal {
        _ = try await directory.customers.get("t", DirectoryHarness.phone(150))
      }
      #expect(unknown == .customerNotFound)
      try await invite(50, isLimited: false)
      #expect(try await untilRefused { _ in try await create() } == (20, .tooManyCircles))
      for _ in 0..<70 { try await create(isLimited: false) }
      scene.clock.advance(by: .seconds(24 * 3600))
      try await invite(51)
      #expect(try await untilRefused { _ in try await create() } == (Circle.maxPerPerson - 91, .tooManyCircles))
    }
  }

  @Test("a customer starts few orders per day, and the other members are told of fewer")
  func orders() async throws {
    try await withNotices(.sqlite) { scene in
      let (node, circle, asha) = (scene.node, try await scene.circle().id, NoticeScene.asha)
      let started = try await untilRefused { _ in
        scene.clock.advance(by: .seconds(1))
        let order = try await node.orders.start("t", circle: circle, by: asha, via: .ownLink).order
        // Joining is not counted.
        _ = try await node.orders.start("t", circle: circle, by: asha, via: .ownLink)
        _ = try await node.orders.perform("t", order.id, .cancel, by: asha, operation: "cancel")
      }
      #expect(started == (50, .tooManyOrders))
      let notices = try await node.store.readRecords { try $0.notices(atMost: 500) }
      #expect(notices.count(where: { $0.phone == NoticeScene.ravi }) == 20)
    }
  }

  @Test("few browsers get an order's notices, however many guests they claim to be")
  func browsers() async throws {
    try await withNotices(.sqlite) { scene in
      let (room, request) = (StoreTesting.room("dinner"), try TestBrowser().request(at: "https://push.example/1"))
      func subscribe(_ number: Int) async throws {
        _ = try await scene.notices.subscribe(.participant(ParticipantID("g\(number)"), in: room), request, pages: "")
      }
      #expect(try await untilRefused(subscribe) == (PushSubscription.maxPerRoom, .limitExceeded))
      try await subscribe(0)
    }
  }

  @Test("a search has few characters")
  func search() async throws {
    try await withNotices(.sqlite) { scene in
      let found = try await untilRefused {
        _ = try await scene.node.directory.customers.search("t", String(repeating: "a", count: 199 + $0))
      }
      #expect(found == (2, .invalidField))
    }
  }
}
