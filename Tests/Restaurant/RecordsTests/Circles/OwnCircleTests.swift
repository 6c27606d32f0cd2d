import Ordering
import Outgoing
import RecordsTesting
import RoomCore
import Rooms
import Store
import StoreTesting
import TestSupport
import Testing

@testable import BackOffice
@testable import Billing
@testable import Customers
@testable import Orders
@testable import RecordCore
@testable import RecordTypes
@testable import Tenants

@Suite("A family's circle, without the staff", .timeLimit(.minutes(10)))
struct OwnCircleTests {
  private let asha = NoticeScene.asha, ravi = NoticeScene.ravi
  private let address = Address(street: "12 Hill Road", pincode: "560001")

  private func refusal(_ body: () async throws -> Void) async throws -> RecordRejection.Code? {
    try await DirectoryHarness.refusal(body)
  }

  // MARK: Orders

  @Test("members who start at once meet in one order, and the others' browsers are told", arguments: Engine.allCases)
  func starting(engine: Engine) async throws {
    try await withNotices(engine) { scene in
      let home = Household(scene)
      let id = try await home.family("Ravi", "Nani")
      let browser = try await scene.subscribe(.visitor(browser: home["Nani"].browser, of: "t"), "/nani", [.invited])
      async let (one, other) = (home.own.order(with: id, by: home["Asha"]), home.own.order(with: id, by: home["Ravi"]))
      let (first, second) = try await (one, other)
      #expect(first.room == second.room && first.isNew != second.isNew)
      let state = try await home.state(at: first)
      #expect(Set(state.participants.map(\.name)) == ["Asha", "Ravi"] && state.split == .itemized)
      try await scene.sendAll()
      #expect(try scene.messages(browser, "/nani").map { $0["path"] as? String } == ["/at/t/me?circle=\(id)"])

      // The records have not heard of this end.
      try await home.act(.cancel, at: first.isNew ? first : second)
      #expect(try await home.own.list(of: home["Nani"]).circles.map { $0.running == nil } == [true])
      #expect(try await home.own.order(with: id, by: home["Nani"]).isNew)
    }
  }

  @Test(
    "the next order has the address, the split and each one's allergies, but nobody else's number",
    arguments: Engine.allCases)
  func habits(engine: Engine) async throws {
    try await withNotices(engine) { scene in
      let home = Household(scene)
      let id = try await home.family("Ravi")
      let (host, guest) = try await (
        home.own.order(with: id, by: home["Asha"]), home.own.order(with: id, by: home["Ravi"])
      )
      try await home.offerDelivery()
      let contact = Contact(name: "Asha Rao", phone: asha, address: address, note: "Ring twice")
      _ = try await scene.node.orders.setFulfilment(
        FulfilmentChange(type: .delivery, contact: .replace(contact)), in: host.room, try await home.state(at: host),
        by: host.participant)
      try await home.act(.updateSplit(.equal), at: host)
      try await home.act(.setDietaryNote("no peanuts"), at: guest)
      try await home.place(host)

      for (name, expected) in [
        ("Ravi", Contact(name: "Ravi", address: address, note: "Ring twice")), ("Asha", contact),
      ] {
        let next = try await home.own.order(with: id, by: home[name])
        let state = try await home.state(at: next)
        #expect(state.split == .equal && state.fulfilment?.type == .delivery)
        #expect(
          try await scene.node.directory.fulfilment.contact(in: next.room, state, shownTo: next.participant) == expected
        )
        #expect(state.dietaryNotes == (name == "Ravi" ? [next.participant: "no peanuts"] : [:]))
        try await home.act(.cancel, at: next)
      }
      let past = try await home.own.pastOrders(of: id, for: home["Ravi"], size: 10, after: nil).entries
      #expect(past.map(\.guest?.id) == [guest.participant])
      #expect(try await scene.node.directory.customers.get("t", asha).addresses == [], "the number was only typed")
    }
  }

  @Test("an address reaches the record of the customer whose link the host has")
  func addressOfCustomer() async throws {
    try await withNotices(.sqlite) { scene in
      let home = Household(scene)
      let owner = try await home.customer("Asha", asha)
      _ = try await home.customer("Ravi", ravi)
      try await home.deliver(
        with: home.create(by: owner), by: owner, to: Contact(name: "Ravi", phone: ravi, address: address))
      let customers = scene.node.directory.customers
      #expect(try await [customers.get("t", asha), customers.get("t", ravi)].map(\.deliveryAddress) == [address, nil])
    }
  }

  @Test("where guests need an invitation, only a customer's circle starts orders")
  func guestRules() async throws {
    try await withNotices(.sqlite) { scene in
      let (open, home) = (Household(scene), Household(scene, rule: .invited))
      let ofGuests = try await open.family()
      #expect(try await refusal { _ = try await home.create(by: home["Ravi"]) } == .noGuests)
      #expect(try await refusal { _ = try await home.own.order(with: ofGuests, by: home["Asha"]) } == .noGuests)
      let id = try await home.create(by: try await home.customer("Mina", NoticeScene.mina))
      let code = try await home.link(.anybody, to: id, by: "Mina")
      let closed = Household(scene, rule: .nobody)
      #expect(
        try await refusal { _ = try await closed.own.join(by: code, as: home["Ravi"], called: "Ravi") } == .noGuests)
      _ = try await home.own.join(by: code, as: home["Ravi"], called: "Ravi")
      #expect(try await home.own.order(with: id, by: home["Ravi"]).isNew)
      #expect(try await refusal { _ = try await closed.own.order(with: id, by: home["Ravi"]) } == .noGuests)
    }
  }

  @Test(
    "a removed member leaves the running order, also if they came by its link, and the circle's links end",
    arguments: Engine.allCases)
  func removal(engine: Engine) async throws {
    try await withNotices(engine) { scene in
      let home = Household(scene)
      let id = try await home.family("Ravi", "Nani")
      let code = try await home.link(.anybody, to: id)
      let host = try await home.own.order(with: id, by: home["Asha"])
      _ = try await home.own.order(with: id, by: home["Ravi"])
      let invitation = try await scene.node.directory.invitations.invite("t", to: host.room)
      _ = try await home.guests.enter(invitation.code, key: Household.key("Nani"), name: "Nani")
      _ = try await home.own.redeem(home.own.makeDeviceCode(for: home["Ravi"], data: "").code, by: home["tablet"])
      _ = try await home.guests.enter(invitation.code, key: Household.key("tablet"), name: "Ravi")
      for name in ["Ravi", "Nani"] {
        try await home.own.remove(try await home.member(name, of: id).id, from: id, by: home["Asha"])
        #expect(try await refusal { _ = try await home.own.order(with: id, by: home[name]) } == .notMember)
        #expect(
          try await refusal { _ = try await home.guests.comeBack(to: host.room, key: Household.key(name)) }
            == .notJoined)
      }
      #expect(try await home.state(at: host).participants.map(\.name) == ["Asha"])
      #expect(
        try await refusal { _ = try await home.guests.enter(invitation.code, key: Household.key("x"), name: "R") }
          == .invitationEnded)
      #expect(
        try await refusal { _ = try await home.own.join(by: code, as: home["Ravi"], called: "R") }
          == .invitationNotFound)
    }
  }

  // MARK: Links

  @Test("a link for anybody is shown again, survives previews, and expires")
  func links() async throws {
    try await withNotices(.sqlite) { scene in
      let home = Household(scene)
      let id = try await home.family()
      let code = try await home.link(.anybody, to: id)
      #expect(try await home.circles.preview(code, for: home["a messenger"]).inviter.name == "Asha")
      #expect(try await home.link(.anybody, to: id) == code)
      for _ in 0..<2 { _ = try await home.own.join(by: code, as: home["Ravi"], called: "Ravi") }
      #expect(try await home.names(in: id) == ["Asha", "Ravi"])
      scene.clock.advance(by: .seconds(6 * 86400))
      #expect(try await home.link(.anybody, to: id) != code)
      scene.clock.advance(by: .seconds(86400))
      #expect(try await refusal { _ = try await home.circles.preview(code, for: home["Nani"]) } == .invitationEnded)
    }
  }

  @Test("whoever has the link for a number is a guest, and gets nothing of that customer's", arguments: Engine.allCases)
  func forwarded(engine: Engine) async throws {
    try await withNotices(engine) { scene in
      let home = Household(scene)
      let id = try await home.family()
      let before = try #require(try await home.customer("Ravi", ravi).customer)
      let link = try await home.circles.invite(.phone(ravi, name: "Another name"), to: id, by: home["Asha"])
      #expect(!link.isSent)
      _ = try await home.own.join(by: link.invitation.code, as: home["Mallory"], called: "Mallory")
      #expect(try await home.circles.get("t", id).members.map(\.phone) == [nil, nil])
      try await home.place(try await home.own.order(with: id, by: home["Mallory"]))
      let export = try await scene.node.directory.personalData.exportCustomer("t", ravi)
      #expect(export.customer == before && export.orders.isEmpty && export.circles.isEmpty)
      let again = try await refusal {
        _ = try await home.own.join(by: link.invitation.code, as: home["Tara"], called: "T")
      }
      #expect(again == .invitationNotFound)
    }
  }

  @Test("a customer's circle outlasts their link, but not its revocation; a guest who opens one keeps theirs apart")
  func customerLinks() async throws {
    try await withNotices(.sqlite) { scene in
      let home = Household(scene)
      let ofGuest = try await home.family()
      let linked = try await home.customer("Asha", asha)
      let ofCustomer = try await home.create(by: linked)
      func ids(_ visitor: Visitor) async throws -> Set<String> {
        Set(try await home.own.list(of: visitor).circles.map(\.circle.id))
      }
      #expect(try await ids(linked) == [ofGuest, ofCustomer])
      #expect(
        try await ids(Visitor(tenant: "t", key: Household.key("another"), customer: linked.customer)) == [ofCustomer])
      #expect(try await ids(home["Asha"]) == [ofGuest, ofCustomer])
      try await scene.node.directory.customers.revokeLinks("t", asha)
      #expect(try await ids(home["Asha"]) == [ofGuest])
    }
  }

  @Test("the people of an order are invited, and see no orders before they accept", arguments: Engine.allCases)
  func fromOrder(engine: Engine) async throws {
    try await withNotices(engine) { scene in
      let (home, dinner) = (Household(scene), try await Dinner(scene))
      try await dinner.act(.finalize(), by: dinner.entry("Asha"))
      let id = try await home.create(by: home["Asha"], #""sessionId":"dinner""#)
      _ = try await home.own.order(with: id, by: home["Asha"])
      #expect(try await home.circleNames(of: home["a stranger"], rooms: [dinner.room]) == [])
      let offered = try #require(try await home.own.list(of: home["Ravi"], rooms: [dinner.room]).circles.first)
      #expect(offered.member.status == .invited && offered.running == nil)
      #expect(try await refusal { _ = try await home.own.order(with: id, by: home["Ravi"]) } == .notMember)
      _ = try await home.circles.acceptInvitation(to: id, by: home["Ravi"])
      #expect(try await !home.own.order(with: id, by: home["Ravi"]).isNew)
    }
  }

  // MARK: Devices

  @Test("a code works once and for ten minutes, and gives its maker nothing", arguments: Engine.allCases)
  func secondDevice(engine: Engine) async throws {
    try await withNotices(engine) { scene in
      let home = Household(scene)
      let id = try await home.family()
      _ = try await home.create(by: home["tablet"])
      let first = try await home.own.order(with: id, by: home["Asha"])
      let code = try await home.own.makeDeviceCode(for: home["Asha"], data: "no peanuts").code
      let sealed = try await scene.node.store.readRecords {
        try $0.first(String.self, "SELECT sealed FROM device_codes")
      }
      let stored = try #require(sealed.flatMap { Base64URL.bytes(of: $0[...]) })
      #expect(!String(decoding: stored, as: UTF8.self).contains("peanuts"))
      let typed = DeviceCode(typed: " \(code.text.prefix(5))-\(code.text.dropFirst(5).lowercased())")
      #expect(try await home.own.redeem(typed, by: home["tablet"]).data == "no peanuts")
      #expect(try await refusal { _ = try await home.own.redeem(code, by: home["Mallory"]) } == .codeNotFound)
      #expect(try await home.own.order(with: id, by: home["tablet"]).participant == first.participant)
      #expect(
        try await [home.circleNames(of: home["Asha"]), home.circleNames(of: home["tablet"])].map(\.count) == [1, 2])

      let late = try await home.own.makeDeviceCode(for: home["Asha"], data: "").code
      scene.clock.advance(by: .seconds(600))
      #expect(try await refusal { _ = try await home.own.redeem(late, by: home["Mallory"]) } == .codeNotFound)

      try await home.own.forget(home["Asha"])
      #expect(try await home.circleNames(of: home["Asha"]) == [])
      #expect(try await home.names(in: id) == ["Asha"])
      try await home.own.forget(home["tablet"])
      for table in [
        "circle_guests", "circle_browsers", "circle_seats", "device_codes", "circles WHERE name = 'Family'",
      ] {
        #expect(try await home.rows("SELECT 1 FROM \(table)") == 0, "\(table)")
      }
    }
  }

  @Test(
    "a link for a new phone puts the lost one out, and gives no contact that this member has entered",
    arguments: Engine.allCases)
  func lostPhone(engine: Engine) async throws {
    try await withNotices(engine) { scene in
      let home = Household(scene)
      let id = try await home.family("Ravi", "Nani")
      let hosted = try await home.deliver(
        with: id, by: home["Ravi"], to: Contact(name: "R", phone: ravi, address: address))
      let host = try await home.own.order(with: id, by: home["Asha"])
      let joined = try await home.own.order(with: id, by: home["Ravi"])
      _ = try await scene.node.orders.setFulfilment(
        FulfilmentChange(type: .delivery, contact: .replace(Contact(name: "A", phone: asha, address: address))),
        in: host.room, try await home.state(at: host), by: host.participant)
      try await home.place(host)
      let running = try await home.own.order(with: id, by: home["Asha"])
      _ = try await home.own.order(with: id, by: home["Ravi"])

      let invitee = CircleInvitation.Invitee.member(try await home.member("Ravi", of: id).id)
      #expect(try await refusal { _ = try await home.link(invitee, to: id, by: "Nani") } == .notOwner)
      let code = try await home.link(invitee, to: id)
      scene.node.link.refuse(with: .storeUnavailable)
      await #expect(throws: RefusalNotice.self) {
        try await home.own.join(by: code, as: home["new phone"], called: "Ravi")
      }
      scene.node.link.refuse(with: nil)
      _ = try await home.own.join(by: code, as: home["new phone"], called: "Ravi")
      #expect(
        try await home.own.place(in: joined.room, of: id, for: home["new phone"]).participant == joined.participant)
      let again = try await home.own.place(in: hosted.room, of: id, for: home["new phone"])
      let outcome = try await scene.node.orders.outcome(in: again.room, home.state(at: again), for: again.participant)
      #expect(try await home.contact(at: again) == nil && outcome?.placed.map(\.contact) == [nil])
      let form = try await scene.node.directory.fulfilment.get(
        in: hosted.room, home.state(at: hosted), shownTo: hosted.participant)
      #expect(form.sharing == nil, "the lost phone has this seat, too")
      #expect(try await home.state(at: running).participants.map(\.name) == ["Asha"])
      _ = try await home.own.order(with: id, by: home["new phone"])
      #expect(
        try await refusal { _ = try await home.guests.comeBack(to: running.room, key: Household.key("Ravi")) }
          == .notJoined)
      #expect(try await home.names(in: id) == ["Asha", "Ravi", "Nani"])
      #expect(try await home.circleNames(of: home["Ravi"]) == [])
    }
  }

  @Test("a customer's new phone that has their own link puts the lost one out, too, and uses the link up")
  func lostPhoneOfCustomer() async throws {
    try await withNotices(.sqlite) { scene in
      let home = Household(scene)
      let id = try await home.family()
      let lost = try await home.customer("Ravi", ravi)
      _ = try await home.own.join(by: try await home.link(.anybody, to: id), as: lost, called: nil)
      let code = try await home.link(.member(try await home.member("Ravi", of: id).id), to: id)
      let new = Visitor(tenant: "t", key: Household.key("new phone"), customer: lost.customer)
      #expect(try await home.own.join(by: code, as: new, called: nil)[ravi]?.browsers == [new.browser])
      #expect(
        try await refusal { _ = try await home.circles.preview(code, for: home["Mallory"]) } == .invitationNotFound)
    }
  }

  // MARK: The end

  @Test(
    "a customer is erased with their browsers, and a guest who has typed their number loses the name",
    arguments: Engine.allCases)
  func erasure(engine: Engine) async throws {
    try await withNotices(engine) { scene in
      let home = Household(scene)
      let id = try await home.family()
      let linked = try await home.customer("Ravi", ravi)
      _ = try await home.own.join(by: try await home.link(.anybody, to: id), as: linked, called: nil)
      _ = try await scene.subscribe(.visitor(browser: linked.browser, of: "t"), "/ravi")
      try await home.deliver(with: id, by: home["Asha"], to: Contact(name: "Ravi", phone: ravi, address: address))
      let export = try await scene.node.directory.personalData.exportCustomer("t", ravi)
      #expect(export.circles.map(\.member.browsers.count) == [1])
      try await scene.node.orders.eraseCustomer("t", ravi)
      #expect(try await home.names(in: id) == ["Guest"])
      #expect(try await home.rows("SELECT 1 FROM circle_browsers WHERE browser = '\(linked.browser)'") == 0)
      #expect(try await home.rows("SELECT 1 FROM push_browsers") == 0)
    }
  }

  @Test(
    "a stranger's link in a guest's browser gets nothing of that guest's circle, and an address leaves with its member")
  func strangersLink() async throws {
    try await withNotices(.sqlite) { scene in
      let home = Household(scene)
      let id = try await home.family("Ravi")
      let mallory = try await home.customer("Mallory", NoticeScene.mina).customer
      let misled = Visitor(tenant: "t", key: Household.key("Ravi"), customer: mallory)
      try await home.deliver(with: id, by: misled, to: Contact(name: "Ravi", phone: ravi, address: address))
      let export = try await scene.node.directory.personalData.exportCustomer("t", NoticeScene.mina)
      #expect(export.customer == mallory && export.circles.isEmpty && export.orders.isEmpty)
      try await home.own.forget(home["Ravi"])
      let next = try await home.own.order(with: id, by: home["Asha"])
      let contact = try await scene.node.directory.fulfilment.contact(
        in: next.room, home.state(at: next), shownTo: next.participant)
      #expect(contact == Contact(name: "Asha"))
    }
  }

  @Test(
    "a circle of guests outlasts 0.4.0, which closes it when its last customer leaves; what staff close stays closed")
  func closedByOldRelease() async throws {
    try await withNotices(.sqlite) { scene in
      let home = Household(scene)
      let id = try await home.create(by: try await home.customer("Asha", asha))
      _ = try await home.own.join(by: try await home.link(.anybody, to: id), as: home["Ravi"], called: "Ravi")
      try await scene.node.store.writeRecords { records in
        try records.run("DELETE FROM circle_members")
        try records.run("UPDATE circles SET status = 'closed'")
      }
      #expect(try await home.own.change(id, name: "Ours", owner: nil, by: home["Ravi"]).name == "Ours")
      _ = try await home.circles.close("t", id)
      #expect(try await home.circleNames(of: home["Ravi"]) == [])
    }
  }

  @Test("an order whose room has not opened is opened by the next member, also if its initiator has left")
  func unopened() async throws {
    try await withNotices(.sqlite) { scene in
      let home = Household(scene)
      let id = try await home.family("Ravi")
      scene.node.link.refuse(with: .storeUnavailable)
      await #expect(throws: RefusalNotice.storeUnavailable) { _ = try await home.own.order(with: id, by: home["Ravi"]) }
      scene.node.link.refuse(with: nil)
      try await home.own.forget(home["Ravi"])
      #expect(try await home.state(at: home.own.order(with: id, by: home["Asha"])).participants.map(\.name) == ["Asha"])
    }
  }

  @Test("guests are deleted a year after their circle's last order", arguments: Engine.allCases)
  func expiry(engine: Engine) async throws {
    try await withNotices(engine) { scene in
      let home = Household(scene)
      let id = try await home.family("Ravi")
      scene.clock.advance(by: .seconds(100 * 86400))
      try await home.place(try await home.own.order(with: id, by: home["Asha"]))
      var counts: [Int] = []
      for days in [364, 2] {
        scene.clock.advance(by: .seconds(days * 86400))
        try await home.circles.deleteExpired()
        counts.append(try await home.rows("SELECT 1 FROM circle_guests UNION ALL SELECT 1 FROM circle_invitations"))
      }
      #expect(counts == [2, 0])
    }
  }

  @Test("members whom 0.4.0 has stored keep their ids when somebody before them leaves", arguments: Engine.allCases)
  func storedWithoutIDs(engine: Engine) async throws {
    try await withNotices(engine) { scene in
      let (home, circle) = (Household(scene), try await scene.circle())
      try await scene.node.store.writeRecords { _ = try $0.run("UPDATE circle_members SET id = NULL") }
      let before = try await home.circles.get("t", circle.id).members.map(\.id)
      #expect(Set(before).count == 3)
      try await scene.node.orders.leaveCircle("t", circle.id, ravi)
      #expect(try await home.circles.get("t", circle.id).members.map(\.id) == [before[0], before[2]])
    }
  }

  @Test("a browser's circles, and the messages to a number, have quotas")
  func quotas() async throws {
    try await withNotices(.sqlite) { scene in
      let (home, customers) = (Household(scene), scene.node.directory.customers)
      for _ in 0..<20 { _ = try await home.family() }
      #expect(try await refusal { _ = try await home.family() } == .tooManyCircles)

      _ = try await home.customer("Asha", asha)
      #expect(try await refusal { try await customers.sendLink(to: asha, for: home["Asha"]) } == .noMessages)
      _ = try await scene.webhooks.create(
        "t", WebhookDraft(url: try OutgoingURL(scene.service.url("/sms")), events: [.guestNotified]))
      for phone in [asha, ravi] {
        for name in ["a", "b", "c"] { try await customers.sendLink(to: phone, for: home[name]) }
        #expect(try await refusal { try await customers.sendLink(to: phone, for: home["d"]) } == .limitExceeded)
      }
      #expect(try await home.rows("SELECT DISTINCT phone FROM notices") == 1)
    }
  }
}
