import Ordering
import RoomCore
import Store
import StoreTesting
import Testing

@testable import Orders
@testable import RecordCore
@testable import RecordTypes
@testable import Tenants

@Suite("Invitations, in each store", .timeLimit(.minutes(10)))
struct InvitationTests {
  private static let room = StoreTesting.room("dinner")
  private static let (asha, ravi) = ("a secret of Asha's browser", "a secret of Ravi's browser")

  private func enter(_ directory: Directory, by invitation: Invitation, key: String) async throws -> Entry {
    let entry = try await directory.sittings.entry(invitation.tenant, to: Self.room, key: key)
    try await directory.invitations.count(entry, for: invitation)
    return entry
  }

  @Test("an invitation admits as many guests as it allows, and counts each once", arguments: Engine.allCases)
  func guests(engine: Engine) async throws {
    let harness = try await DirectoryHarness(engine)
    let directory = harness.directory
    let made = try await directory.invitations.invite("t", to: Self.room, .init(mostGuests: 1))
    let (invitation, room, _) = try await directory.invitations.get(withCode: made.code)
    #expect(invitation == made && room == Self.room)
    let entry = try await enter(directory, by: invitation, key: Self.asha)
    #expect(try await enter(directory, by: invitation, key: Self.asha) == entry)
    #expect(
      try await DirectoryHarness.refusal {
        _ = try await enter(directory, by: invitation, key: Self.ravi)
      } == .limitExceeded)
    // A guest who uses a second invitation is still the same participant.
    let second = try await directory.invitations.invite("t", to: Self.room)
    #expect(try await enter(directory, by: second, key: Self.asha) == entry)
    #expect(
      try await enter(directory, by: second, key: Self.ravi).participant != entry.participant)
    #expect(try await directory.invitations.list(to: Self.room).map(\.guests) == [1, 0])
    #expect(entry.participant.value.contains(Self.asha) == false)
    await harness.store.close()
  }

  @Test("an invitation that has expired or was withdrawn admits nobody", arguments: Engine.allCases)
  func ends(engine: Engine) async throws {
    let harness = try await DirectoryHarness(engine)
    let directory = harness.directory
    #expect(
      try await DirectoryHarness.refusal { _ = try await directory.invitations.get(withCode: "none") }
        == .invitationNotFound
    )
    // The clock advances by a millisecond at each reading.
    let short = try await directory.invitations.invite(
      "t", to: Self.room, .init(expiresAt: Timestamp(millis: 1_000_003)))
    #expect(
      try await DirectoryHarness.refusal {
        while true { _ = try await directory.invitations.get(withCode: short.code) }
      } == .invitationEnded)
    let long = try await directory.invitations.invite("t", to: Self.room)
    #expect(
      try await DirectoryHarness.refusal { _ = try await directory.invitations.withdraw("u", long.id) }
        == .invitationNotFound)
    let withdrawn = try await directory.invitations.withdraw("t", long.id)
    #expect(try await directory.invitations.withdraw("t", long.id) == withdrawn)
    #expect(
      try await DirectoryHarness.refusal { _ = try await directory.invitations.get(withCode: long.code) }
        == .invitationEnded
    )
    for terms in [Invitation.Terms(expiresAt: Timestamp(millis: 1)), .init(mostGuests: 0)] {
      #expect(
        try await DirectoryHarness.refusal { _ = try await directory.invitations.invite("t", to: Self.room, terms) }
          == .invalidField)
    }
    await harness.store.close()
  }

  @Test("a table has one code, and one order at a time", arguments: Engine.allCases)
  func tables(engine: Engine) async throws {
    let harness = try await DirectoryHarness(engine)
    let directory = harness.directory
    let (table, isNew) = try await directory.invitations.inviteToTable("t", "12")
    #expect(isNew)
    #expect(try await directory.invitations.inviteToTable("t", "12") == (table, false))
    #expect(try await directory.invitations.inviteToTable("u", "12").invitation.code != table.code)
    #expect(try await directory.invitations.get(withCode: table.code).room == nil)
    let first = try await directory.sittings.seat(table, after: nil)
    // A guest who arrives at the same time gets the same order.
    #expect(try await directory.sittings.seat(table, after: nil) == first)
    let second = try await directory.sittings.seat(table, after: first)
    #expect(second != first)
    #expect(try await directory.sittings.seat(table, after: first) == second)
    #expect(try await directory.invitations.get(withCode: table.code).room == second)
    _ = try await directory.invitations.withdraw("t", table.id)
    #expect(try await directory.invitations.tableInvitations(of: "t").isEmpty)
    #expect(try await directory.invitations.inviteToTable("t", "12").invitation.code != table.code)
    await harness.store.close()
  }

  @Test("a table's replaced code admits nobody, and the new one starts a new order", arguments: Engine.allCases)
  func replacing(engine: Engine) async throws {
    let harness = try await DirectoryHarness(engine)
    let directory = harness.directory
    let old = try await directory.invitations.inviteToTable("t", "12").invitation
    let elsewhere = try await directory.invitations.inviteToTable("u", "12").invitation
    _ = try await directory.sittings.seat(old, after: nil)
    let manager = try await directory.staff.add("t", name: "Meera", role: .manager).member
    let new = try await directory.invitations.replaceCode("t", ofTable: "12", by: manager)
    #expect(
      try await DirectoryHarness.refusal { _ = try await directory.invitations.get(withCode: old.code) }
        == .invitationEnded)
    #expect(try await directory.invitations.get(withCode: new.code).room == nil)
    #expect(try await directory.invitations.tableInvitations(of: "t") == [new])
    #expect(try await directory.invitations.tableInvitations(of: "u") == [elsewhere])
    #expect(try await directory.staff.actions(of: "t").entries.map(\.action.kind) == ["table.code_replaced"])
    #expect(
      try await DirectoryHarness.refusal { _ = try await directory.invitations.replaceCode("t", ofTable: "13") }
        == .invitationNotFound)
    await harness.store.close()
  }
}
