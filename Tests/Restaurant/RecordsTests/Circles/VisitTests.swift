import JSONText
import Ordering
import RecordCore
import RecordsTesting
import RoomCore
import Rooms
import Store
import StoreTesting
import TestSupport
import Testing

@testable import Billing
@testable import Customers
@testable import Orders
@testable import RecordTypes
@testable import Tenants

/// A family that has ordered once, each from their own browser.
struct Dinner {
  let scene: NoticeScene
  let visits: Visits
  let room: RoomID

  init(_ scene: NoticeScene, rule: GuestRule = .anybody) async throws {
    self.scene = scene
    visits = Visits(GuestAccess(scene.node.orders, rule: rule))
    room = try #require(RoomID("dinner"))
    for name in ["Asha", "Ravi", "Nani"] {
      try await act(.join(.init(name: name, tenant: "t", circle: "dinner")), by: entry(name))
    }
    try await act(.addItem(.init(dishName: "Dal", dishType: .veg, quantity: 1, price: 120)), by: entry("Ravi"))
  }

  func entry(_ name: String) -> Entry { Entry(tenant: "t", room: room, key: Household.key(name)) }

  @discardableResult
  func act(_ command: OrderCommand, by entry: Entry) async throws -> CollaborativeOrder? {
    let orders = scene.node.orders
    return try await orders.ask(orders.operation(command, by: entry.participant), entry.room).state
  }

  func placeAndSave() async throws {
    try await act(.finalize(), by: entry("Asha"))
    _ = try await visits.saveCircle(entry("Asha"), name: "Family", by: anyVisitor)
  }

  func next(_ name: String) async throws -> (entry: Entry, invitation: Invitation, isNew: Bool) {
    try await visits.nextOrder(after: room, by: Household(scene)[name]) {}
  }

  func storedCircles() async throws -> Int {
    try await scene.node.store.readRecords { try $0.run("SELECT name FROM guest_circles").count }
  }
}

/// Only for quotas.
private let anyVisitor = Visitor(tenant: "t", key: "the secret of any browser")

@Suite("Guests who come back", .timeLimit(.minutes(10)))
struct VisitTests {
  @Test("an ended order is a visit of its participants' browsers, and of no other", arguments: Engine.allCases)
  func proof(engine: Engine) async throws {
    try await withNotices(engine) { scene in
      let family = try await Dinner(scene)
      let early = try await DirectoryHarness.refusal { _ = try await family.visits.visit(family.entry("Asha")) }
      #expect(early == .orderNotFound)
      try await family.placeAndSave()
      let elsewhere = Entry(tenant: "u", room: family.room, key: Household.key("Ravi"))
      let found = try await family.visits.visits([family.entry("Ravi"), family.entry("a stranger"), elsewhere])
      #expect(found.map(\.guest.name) == ["Ravi"])
      #expect(
        found.first?.circle?.name == "Family" && found.first?.receipt.placed.first?.items.first?.dishName == "Dal")

      let stranger = family.entry("a stranger")
      let refusals = [
        try await DirectoryHarness.refusal {
          _ = try await family.visits.saveCircle(stranger, name: "Mine", by: anyVisitor)
        },
        try await DirectoryHarness.refusal { try await family.visits.leaveCircle(stranger) },
        try await DirectoryHarness.refusal { _ = try await family.next("a stranger") },
      ]
      #expect(refusals == [.orderNotFound, .orderNotFound, .orderNotFound])
    }
  }

  @Test("members who start at once get into one order, and the next one begins after it", arguments: Engine.allCases)
  func nextOrders(engine: Engine) async throws {
    try await withNotices(engine) { scene in
      let family = try await Dinner(scene)
      try await family.placeAndSave()
      async let (one, other) = (family.next("Ravi"), family.next("Nani"))
      let (ravi, nani) = try await (one, other)
      #expect(ravi.entry.room == nani.entry.room && ravi.isNew != nani.isNew)
      #expect(try await family.visits.visit(family.entry("Asha")).running != nil)
      let order = try #require(try await scene.node.orders.ask(nil, ravi.entry.room).state)
      #expect(Set(order.participants.map(\.name)) == ["Ravi", "Nani"])

      // The records have not heard of this end.
      try await family.act(.cancel, by: order.owner == ravi.entry.participant ? ravi.entry : nani.entry)
      let second = try await family.next("Asha")
      #expect(second.isNew && second.entry.room != ravi.entry.room)
      let joined = try await family.next("Ravi")
      #expect(!joined.isNew)
      try await family.act(.removeParticipant(joined.entry.participant, removeItems: true), by: second.entry)
      await #expect(throws: RefusalNotice.removed) { _ = try await family.next("Ravi") }

      scene.clock.advance(by: .seconds(6 * 3600))
      #expect(try await family.next("Nani").isNew)
    }
  }

  @Test("the other members' browsers are told, unless they have left the circle")
  func notices() async throws {
    try await withNotices(.sqlite) { scene in
      let family = try await Dinner(scene)
      try await family.placeAndSave()
      var browsers: [String: TestBrowser] = [:]
      for name in ["Asha", "Ravi", "Nani"] {
        let reader = PushReader.participant(family.entry(name).participant, in: family.room)
        browsers[name] = try await scene.subscribe(reader, "/\(name)", [.choose])
      }
      try await family.visits.leaveCircle(family.entry("Nani"))
      scene.clock.advance(by: .seconds(7 * 24 * 3600))
      _ = try await family.next("Asha")
      try await scene.sendAll()
      var paths: [String: [String]] = [:]
      for (name, browser) in browsers {
        paths[name] = try scene.messages(browser, "/\(name)").compactMap { $0["path"] as? String }
      }
      #expect(paths == ["Asha": [], "Ravi": ["/at/t/me?circle=dinner"], "Nani": []])
      #expect(try await DirectoryHarness.refusal { _ = try await family.next("Nani") } == .notMember)
    }
  }

  @Test(
    "a group that 0.4.0 has saved becomes a circle, and the old and the new routes meet in it",
    arguments: Engine.allCases)
  func carryingOver(engine: Engine) async throws {
    try await withNotices(engine) { scene in
      let (family, home) = (try await Dinner(scene), Household(scene))
      try await family.act(.finalize(), by: family.entry("Asha"))
      var group = try await family.visits.visit(family.entry("Asha")).group
      (group.name, group.leavers) = ("Family", [family.entry("Nani").participant])
      try await scene.node.store.writeRecords { [group] in try $0.insert(group) }
      #expect(try await home.circleNames(of: home["Nani"], rooms: [family.room]) == [])
      let circle = try #require(try await home.own.list(of: home["Ravi"], rooms: [family.room]).circles.first).circle
      #expect(circle.members.map(\.name) == ["Asha", "Ravi"] && circle.owner?.name == "Asha")

      let old = try await family.next("Asha")
      let joined = try await home.own.order(with: circle.id, by: home["Ravi"])
      #expect(joined.room == old.entry.room && !joined.isNew)
      try await family.act(.cancel, by: old.entry)
      let new = try await home.own.order(with: circle.id, by: home["Ravi"])
      #expect(try await family.next("Asha").entry.room == new.room && new.isNew)

      // Who has left may come back by the old route; who was removed may not.
      _ = try await family.visits.saveCircle(family.entry("Nani"), name: "Ours", by: anyVisitor)
      try await home.own.remove(try await home.member("Ravi", of: circle.id).id, from: circle.id, by: home["Asha"])
      #expect(try await home.names(in: circle.id) == ["Asha", "Nani"])
      #expect(try await home.state(at: new).participants.map(\.name) == ["Asha"])
      let refusals = [
        try await DirectoryHarness.refusal {
          _ = try await family.visits.saveCircle(family.entry("Ravi"), name: "Mine", by: anyVisitor)
        },
        try await DirectoryHarness.refusal { _ = try await family.next("Ravi") },
      ]
      #expect(refusals == [.notMember, .notMember])
      #expect(try await home.circleNames(of: home["Ravi"], rooms: [family.room]) == [])

      // Nani leaves through 0.4.0 after a rollback.
      try await scene.node.store.writeRecords { [group] in try $0.update(group) }
      #expect(try await home.circleNames(of: home["Nani"], rooms: [family.room]) == [])
      #expect(try await home.names(in: circle.id) == ["Asha"])

      // It does not begin anew when staff remove its last member.
      try await scene.node.orders.removeMembers("t", of: circle.id) { circle, now in
        circle.leave(circle.members[0], at: now)
        return .removed
      }
      #expect(try await home.circleNames(of: home["Ravi"], rooms: [family.room]) == [])
    }
  }

  @Test("a circle starts ten orders a day, and none where guests need an invitation")
  func limits() async throws {
    try await withNotices(.sqlite) { scene in
      let family = try await Dinner(scene)
      try await family.placeAndSave()
      for _ in 0..<10 { try await family.act(.cancel, by: try await family.next("Asha").entry) }
      #expect(try await DirectoryHarness.refusal { _ = try await family.next("Ravi") } == .tooManyOrders)
    }
    try await withNotices(.sqlite) { scene in
      let family = try await Dinner(scene, rule: .invited)
      try await family.placeAndSave()
      #expect(try await DirectoryHarness.refusal { _ = try await family.next("Asha") } == .noGuests)
    }
  }

  @Test("a circle is deleted with its last member, or a year after its last order", arguments: Engine.allCases)
  func ending(engine: Engine) async throws {
    try await withNotices(engine) { scene in
      let family = try await Dinner(scene)
      try await family.placeAndSave()
      var counts: [Int] = []
      for name in ["Asha", "Asha", "Ravi", "Nani"] {
        try await family.visits.leaveCircle(family.entry(name))
        counts.append(try await family.storedCircles())
      }
      _ = try await family.visits.saveCircle(family.entry("Ravi"), name: "Again", by: anyVisitor)
      for days in [364, 2] {
        scene.clock.advance(by: .seconds(days * 24 * 3600))
        try await scene.node.directory.carts.deleteSavedGroups()
        counts.append(try await family.storedCircles())
      }
      #expect(counts == [1, 1, 1, 0, 1, 0])
    }
  }
}
