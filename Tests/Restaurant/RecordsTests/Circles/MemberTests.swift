import JSONText
import Ordering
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

@Suite("A member, their note and their address", .timeLimit(.minutes(10)))
struct MemberTests {
  private let asha = NoticeScene.asha, ravi = NoticeScene.ravi
  private let ashas = Contact(
    name: "Asha", phone: NoticeScene.asha, address: Address(street: "7 Lake View"), note: "Door 4711")

  private func refusal(_ body: () async throws -> Void) async throws -> RecordRejection.Code? {
    try await DirectoryHarness.refusal(body)
  }

  @Test(
    "an invitation from a page counts for nothing, and causes one message, until it is accepted",
    arguments: Engine.allCases, [false, true])
  func pending(engine: Engine, isOfLastRelease: Bool) async throws {
    try await withNotices(engine) { scene in
      let (home, orders) = (Household(scene), scene.node.orders)
      let id = try await home.family()
      _ = try await home.link(.phone(ravi, name: "Ravi"), to: id)
      try await home.own.remove(try await home.member("Ravi", of: id).id, from: id, by: home["Asha"])
      scene.clock.advance(by: .seconds(1))
      _ = try await home.link(.phone(ravi, name: "Ravi"), to: id)
      if isOfLastRelease { try await home.storeLikeLastRelease() }
      let room = try await home.own.order(with: id, by: home["Asha"]).room
      #expect(try await home.rows("SELECT 1 FROM notices WHERE phone IS NOT NULL") == 1)
      #expect(try await home.circles.list("t", of: ravi).entries == [])
      #expect(try await refusal { _ = try await orders.start("t", circle: id, by: ravi, via: .agent) } == .notMember)
      #expect(try await refusal { _ = try await orders.join("t", room.name, by: ravi) } == .notMember)
      _ = try await orders.start("t", circle: id, by: ravi, via: .ownLink)
      #expect(try await home.circles.list("t", of: ravi).entries.map(\.id) == [id])
    }
  }

  @Test("every way into an order brings the note, until its author removes it", arguments: Engine.allCases)
  func waysIn(engine: Engine) async throws {
    try await withNotices(engine) { scene in
      let (home, orders) = (Household(scene), scene.node.orders)
      let (id, linked) = try await (home.family(), home.customer("Ravi", ravi))
      _ = try await home.own.join(by: home.link(.anybody, to: id), as: linked, called: nil)
      let ways: [(RoomID) async throws -> Void] = [
        { _ in _ = try await home.own.order(with: id, by: linked) },
        { _ in _ = try await orders.start("t", circle: id, by: ravi, via: .agent) },
        { _ in _ = try await orders.start("t", circle: id, by: ravi, via: .ownLink) },
        { _ = try await orders.join("t", $0.name, by: ravi) },
        { room in
          let code = try await scene.node.directory.invitations.invite("t", to: room).code
          _ = try await home.guests.enter(code, key: Household.key("laptop"), name: "R", customer: linked.customer)
        },
      ]
      for note in ["no peanuts", ""] {
        try await home.tell(note, to: id, by: linked)
        for (index, enter) in ways.enumerated() {
          let host = try await home.own.order(with: id, by: home["Asha"])
          try await enter(host.room)
          #expect(try await home.state(at: host).dietaryNotes.values.joined() == note, "way \(index)")
          try await home.place(host)
        }
      }
    }
  }

  @Test("the routes of a visit bring the note, and leaving by them does not end the running order")
  func savedGroup() async throws {
    try await withNotices(.sqlite) { scene in
      let dinner = try await Dinner(scene)
      try await dinner.act(.setDietaryNote("no milk"), by: dinner.entry("Ravi"))
      try await dinner.placeAndSave()
      let (host, guest) = try await (dinner.next("Asha").entry, dinner.next("Ravi").entry)
      try await dinner.visits.leaveCircle(dinner.entry("Ravi"))
      let order = try #require(try await dinner.act(.ready(true), by: host))
      #expect(order.participants.count == 2 && order.dietaryNotes == [guest.participant: "no milk"])
    }
  }

  @Test(
    "an address is offered to its audience, whoever has used it since, and goes with its author",
    arguments: Engine.allCases, [false, true])
  func audience(engine: Engine, isOfLastRelease: Bool) async throws {
    try await withNotices(engine) { scene in
      let home = Household(scene)
      let id = try await home.family("Ravi")
      try await home.tell("no milk", to: id, by: home["Asha"])
      try await home.deliver(with: id, by: home["Asha"], to: ashas)
      scene.clock.advance(by: .seconds(60))
      _ = try await home.own.join(by: home.link(.anybody, to: id), as: home["Later"], called: "Later")
      try await home.deliver(with: id, by: home["Asha"], to: ashas)
      for _ in 0..<6 {
        scene.clock.advance(by: .seconds(60))
        try await home.deliver(
          with: id, by: home["Ravi"], to: Contact(name: "R", phone: ravi, address: ashas.address, note: ashas.note))
      }
      if isOfLastRelease { try await home.storeLikeLastRelease() }
      #expect(
        try await home.remembered(in: id, for: "Asha", "Ravi", "Later") == ["no milk Door 4711", "Door 4711", ""])
      _ = try await home.own.address(in: id, of: home["Asha"], sharingWith: [home.member("Later", of: id).id])
      #expect(try await home.remembered(in: id, for: "Ravi", "Later") == ["", "Door 4711"])

      let running = try await home.own.order(with: id, by: home["Later"])
      try await home.own.forget(home["Asha"])
      #expect(try await home.contact(at: running) == Contact(name: "Later"))
      try await scene.node.orders.eraseCustomer("t", asha)
      for table in ["orders", "order_contacts"] {
        #expect(try await home.rows("SELECT 1 FROM \(table) WHERE contact LIKE '%Lake View%'") == 0, "\(table)")
      }
    }
  }

  @Test("a customer's note and address are exported, follow a change of number, and retention ends the address")
  func personalData() async throws {
    try await withNotices(.sqlite) { scene in
      let (home, directory) = (Household(scene), scene.node.directory)
      let owner = try await home.customer("Asha", asha)
      let id = try await home.create(by: owner)
      try await home.tell("no milk", to: id, by: owner)
      try await home.deliver(with: id, by: owner, to: ashas)
      _ = try await directory.personalData.changeNumber("t", from: asha, to: ravi)
      func exported() async throws -> [String?] {
        try await directory.personalData.exportCustomer("t", ravi).circles.flatMap {
          [$0.dietaryNote, $0.address?.note]
        }
      }
      #expect(try await exported() == ["no milk", "Door 4711"])
      _ = try await directory.tenants.changeSettings(
        of: "t", SettingsRequest(Array(#"{"retention":{"addressDays":30}}"#.utf8)))
      try await scene.node.store.writeRecords { _ = try $0.run("UPDATE orders SET status = 'delivered'") }
      scene.clock.advance(by: .seconds(31 * 86400))
      try await directory.maintenance.applyRetention(of: "t")
      #expect(try await exported() == ["no milk", nil])
    }
  }

  @Test(
    "a code merges an evident twin with their note and dishes, and anybody else only if they confirm it",
    arguments: Engine.allCases, [false, true])
  func twins(engine: Engine, isLink: Bool) async throws {
    try await withNotices(engine) { scene in
      let home = Household(scene)
      let id = try await home.family("Ravi", "Nani")
      _ = try await home.own.join(by: home.link(.anybody, to: id), as: home["Safari"], called: "ravi")
      try await home.tell("no milk", to: id, by: home["Ravi"])
      try await home.tell("no nuts", to: id, by: home["Safari"])
      func becomeRavi(_ name: String, from first: String = "Ravi", merge: Bool = false) async throws {
        if isLink {
          let code = try await home.link(.member(home.member("Ravi", of: id).id), to: id)
          _ = try await home.own.join(by: code, as: home[name], called: "Ravi", merge: merge)
        } else {
          _ = try await home.own.redeem(
            home.own.makeDeviceCode(for: home[first], data: "").code, by: home[name], merge: merge)
        }
      }
      try await home.own.rename(home["Asha"], to: "RAVI")
      for name in ["Asha", "Nani"] { #expect(try await refusal { try await becomeRavi(name) } == .mergeRequired) }
      let host = try await home.own.order(with: id, by: home["Asha"])
      for name in ["Ravi", "Safari"] {
        let dish = OrderCommand.NewItem(dishName: "Dal", dishType: .veg, quantity: 1, price: 120)
        try await home.act(.addItem(dish), at: home.own.order(with: id, by: home[name]))
      }
      try await becomeRavi("Safari")
      let order = try await home.state(at: host)
      #expect(order.participants.count == 2 && Array(order.dietaryNotes.values) == ["no milk\nno nuts"])
      #expect(order.items.count == 2 && Set(order.items.map(\.addedBy)) == Set(order.dietaryNotes.keys))
      #expect(try await home.circleNames(of: home["Ravi"]).isEmpty == isLink)
      try await becomeRavi("Asha", from: "Safari", merge: true)
      #expect(
        try await home.circles.get("t", id).members.map { "\($0.name) \($0.role)" } == ["Ravi owner", "Nani member"])
    }
  }

  @Test("a new phone gets the member's dishes in a locked order, which takes nobody else")
  func newPhoneWhileLocked() async throws {
    try await withNotices(.sqlite) { scene in
      let home = Household(scene)
      let id = try await home.family("Ravi", "Nani")
      let host = try await home.own.order(with: id, by: home["Asha"])
      let dish = OrderCommand.NewItem(dishName: "Dal", dishType: .veg, quantity: 1, price: 120)
      try await home.act(.addItem(dish), at: home.own.order(with: id, by: home["Ravi"]))
      try await home.act(.lock, at: host)
      for name in ["Ravi", "Nani"] {
        let code = try await home.link(.member(home.member(name, of: id).id), to: id)
        _ = try await home.own.join(by: code, as: home["New\(name)"], called: name)
      }
      #expect(try await home.state(at: host).participants.map(\.name) == ["Asha", "Ravi"])
      try await home.act(.unlock, at: host)
      let place = try await home.own.order(with: id, by: home["NewRavi"])
      #expect(try await home.state(at: host).items.map(\.addedBy) == [place.participant])
    }
  }

  @Test("the kitchen does not get an address that was withdrawn after the host chose it", arguments: [false, true])
  func withdrawnAddress(isWithdrawn: Bool) async throws {
    try await withNotices(.sqlite) { scene in
      let home = Household(scene)
      let id = try await home.family("Ravi")
      try await home.deliver(with: id, by: home["Asha"], to: ashas)
      let host = try await home.own.order(with: id, by: home["Ravi"])
      let chosen = Contact(name: "Ravi", phone: ravi, address: ashas.address, note: ashas.note)
      _ = try await scene.node.orders.setFulfilment(
        FulfilmentChange(type: .delivery, contact: .replace(chosen)), in: host.room, try await home.state(at: host),
        by: host.participant)
      if isWithdrawn { try await home.own.deleteAddress(in: id, of: home["Asha"]) }
      try await home.place(host)
      #expect(try await home.rows("SELECT 1 FROM orders") == 2)
      #expect(try await home.rows("SELECT 1 FROM orders WHERE contact LIKE '%Lake View%'") == (isWithdrawn ? 1 : 2))
      #expect(try await home.contact(at: host) == (isWithdrawn ? Contact(name: "Ravi", phone: ravi) : chosen))
    }
  }

  @Test("notes that are changed in one batch of the room are all stored")
  func notesAtOnce() async throws {
    try await withNotices(.sqlite) { scene in
      let home = Household(scene)
      let id = try await home.family("Ravi")
      try await home.tell("no milk", to: id, by: home["Asha"])
      let (host, guest) = try await (
        home.own.order(with: id, by: home["Asha"]), home.own.order(with: id, by: home["Ravi"])
      )
      try await home.act(.setDietaryNote(""), at: host)
      try await home.act(.setDietaryNote("no nuts"), at: guest)
      // A batch keeps only its last report.
      try await scene.node.store.writeRecords { _ = try $0.run("DELETE FROM outbox") }
      try await home.act(.cancel, at: host)
      #expect(try await home.remembered(in: id, for: "Asha", "Ravi") == ["", "no nuts"])
    }
  }

  @Test("what a form sends back does not hand a door code on, nor cost the host their own address or note")
  func forms() async throws {
    try await withNotices(.sqlite) { scene in
      let home = Household(scene)
      let id = try await home.family("Ravi")
      try await home.tell("no nuts", to: id, by: home["Ravi"])
      try await home.deliver(with: id, by: home["Asha"], to: ashas)
      _ = try await home.own.join(by: home.link(.anybody, to: id), as: home["Later"], called: "Later")
      let own = Address(street: "1 Hill Road")
      for (address, note) in [(own, ashas.note), (Address(street: "7 lake view, by the temple"), "Door 4711, call me")]
      {
        scene.clock.advance(by: .seconds(60))
        try await home.deliver(
          with: id, by: home["Ravi"], to: Contact(name: "R", phone: ravi, address: address, note: note))
      }
      _ = try await home.own.order(with: id, by: home["Ravi"])
      try await home.own.deleteAddress(in: id, of: home["Asha"])
      try await home.deliver(with: id, by: home["Ravi"], to: ashas)
      try await scene.node.orders.eraseCustomer("t", asha)
      #expect(try await home.remembered(in: id, for: "Ravi") == ["no nuts"])
      #expect(
        try await home.contact(at: home.own.order(with: id, by: home["Later"])) == Contact(name: "Later", address: own))
    }
  }

  @Test("a twin who hosts the running order goes on as its host, and a name alone opens none of their contacts")
  func twinAsHost() async throws {
    try await withNotices(.sqlite) { scene in
      let home = Household(scene)
      let id = try await home.family("Ravi")
      _ = try await home.own.join(by: home.link(.anybody, to: id), as: home["Safari"], called: "Ravi")
      let past = try await home.deliver(with: id, by: home["Safari"], to: ashas)
      let host = try await home.own.order(with: id, by: home["Safari"])
      _ = try await home.own.order(with: id, by: home["Ravi"])
      _ = try await home.own.redeem(home.own.makeDeviceCode(for: home["Ravi"], data: "").code, by: home["Safari"])
      #expect(try await home.own.order(with: id, by: home["Ravi"]).participant == host.participant)
      #expect(try await home.state(at: host).participants.count == 1)
      #expect(try await home.contact(at: past) == nil)
    }
  }
}

extension Household {
  /// In an order that is cancelled.
  fileprivate func tell(_ note: String, to id: String, by visitor: Visitor) async throws {
    let place = try await own.order(with: id, by: visitor)
    try await act(.setDietaryNote(note), at: place)
    try await act(.cancel, at: place)
    try await scene.node.orders.update(place.room)
  }

  /// The dietary note and the note for the rider with which each one's order begins.
  fileprivate func remembered(in id: String, for names: String...) async throws -> [String] {
    var texts: [String] = []
    for name in names {
      let place = try await own.order(with: id, by: self[name])
      let notes = try await [state(at: place).dietaryNotes[place.participant], contact(at: place)?.note]
      texts.append(notes.compactMap(\.self).joined(separator: " "))
      try await act(.cancel, at: place)
    }
    return texts
  }

  /// Clears the columns that 0.5.0 does not write.
  fileprivate func storeLikeLastRelease() async throws {
    try await scene.node.store.writeRecords { records in
      try records.run("UPDATE circles SET profiles_until = NULL")
      try records.run("UPDATE circle_guests SET profile = NULL")
      try records.run("UPDATE circle_members SET profile = NULL, needs_acceptance = NULL, invited_as = NULL")
      try records.run("UPDATE order_contacts SET audience = NULL, address_source = NULL, is_hidden = NULL")
    }
  }
}
