import Ordering
import RecordsTesting
import RoomCore
import TestSupport
import Testing

@testable import Customers
@testable import RecordTypes

@Suite("The rules of a circle")
struct CircleRuleTests {
  private let now = Timestamp(millis: 1000)
  private var circle: Circle

  /// Asha owns it. Ravi is invited by number, Nani is a guest, and Tara is a guest who was invited from an order.
  init() throws {
    let owner = Circle.Member(phone: DirectoryHarness.phone(1), name: "Asha")
    circle = try Circle.make(id: "c", tenant: "t", name: "Home", kind: .family, owner: owner, at: now)
    try circle.add(Circle.Member(phone: DirectoryHarness.phone(2), name: "Ravi", status: .invited), at: now)
    try circle.add(Circle.Member(name: "Nani"), at: now)
    try circle.add(Circle.Member(name: "Tara", status: .invited), at: now)
  }

  private func member(_ name: String) throws -> Circle.Member { try #require(circle.members.first { $0.name == name }) }

  private func refusal(_ body: (inout Circle) throws -> Void) -> RecordRejection.Code? {
    var copy = circle
    return (#expect(throws: RecordRejection.self) { try body(&copy) })?.code
  }

  @Test("only the owner removes others and hands over, and is not removed")
  mutating func rights() throws {
    let (asha, ravi, nani) = try (member("Asha"), member("Ravi"), member("Nani"))
    #expect(refusal { try $0.remove(asha, by: asha, at: now) } == .ownerStays)
    #expect(refusal { try $0.remove(nani, by: ravi, at: now) } == .notOwner)
    #expect(refusal { try $0.transfer(to: ravi, by: ravi, at: now) } == .notOwner)
    #expect(refusal { try $0.transfer(to: nil, by: asha, at: now) } == .notMember)
    try circle.remove(ravi, by: ravi, at: now)
    try circle.transfer(to: nani, by: asha, at: now)
    try circle.remove(try member("Asha"), by: try member("Nani"), at: now)
    #expect(circle.members.map(\.name) == ["Nani", "Tara"] && circle.owner?.name == "Nani")
    #expect(circle.createdBy == asha.phone.map(Person.customer))
  }

  @Test(
    "an owner who leaves is followed by who has accepted, then by an invited customer, and never by an invited guest")
  mutating func heirs() throws {
    var owners: [String] = []
    while let owner = circle.owner {
      owners.append(owner.name)
      circle.leave(owner, at: now)
    }
    #expect(owners == ["Asha", "Nani", "Ravi"] && circle.members.isEmpty && circle.status == .closed)
  }

  @Test("erasing takes the creator's number, and with the last member the name")
  mutating func erasing() throws {
    let (pseudonym, version) = (Pseudonym("x"), circle.version)
    circle.erase(try member("Asha"), as: pseudonym, at: now)
    #expect(circle.createdBy == .erased(pseudonym) && circle.name == "Home" && circle.version == version + 1)
    for name in ["Nani", "Ravi"] { circle.erase(try member(name), as: pseudonym, at: now) }
    #expect(circle.owner == nil && circle.status == .closed && circle.name == Circle.closedName)
  }

  @Test("a circle needs a name, has a limited size, and gives no id twice")
  mutating func bounds() throws {
    #expect(refusal { try $0.rename(to: " ", at: now) } == .invalidField)
    let tara = try member("Tara")
    circle.leave(tara, at: now)
    while circle.members.count < Circle.maxMembers { try circle.add(Circle.Member(name: "Guest"), at: now) }
    #expect(refusal { try $0.add(Circle.Member(name: "One more"), at: now) } == .limitExceeded)
    #expect(Set(circle.members.map(\.id) + [tara.id]).count == Circle.maxMembers + 1)
  }
}
