import Membership
import RoomCore
import Testing

@Suite("The table of slot owners")
struct OwnershipTableTests {
  private func record(_ epoch: Int64, _ owner: String?, slot: Int = 7) -> SlotRecord {
    SlotRecord(slot: Slot(slot), epoch: Epoch(epoch), owner: owner.map { NodeID($0) })
  }

  @Test(
    "in gossip the higher epoch counts; at the same epoch a release counts more than an owner",
    arguments: [
      (1, "a", 2, "b", true), (2, "a", 1, "b", false), (2, "a", 2, "b", false), (2, "a", 2, nil, true),
      (2, nil, 2, "a", false), (2, nil, 3, "a", true), (2, "a", 2, "a", false),
    ] as [(Int64, String?, Int64, String?, Bool)])
  func gossip(epoch: Int64, owner: String?, newEpoch: Int64, newOwner: String?, isNews: Bool) {
    var table = OwnershipTable()
    _ = table.merge(record(epoch, owner), now: Scene.at(1))
    #expect(table.merge(record(newEpoch, newOwner), now: Scene.at(2)) == isNews)
    #expect(table[Slot(7)] == (isNews ? record(newEpoch, newOwner) : record(epoch, owner)))
  }

  @Test("what the store says replaces what was heard before it was read, but not what was heard later")
  func truth() {
    var table = OwnershipTable()
    _ = table.merge(record(5, "a"), now: Scene.at(100))
    // A reading that began before the claim may not have it.
    #expect(table.merge(storeRows: [record(4, "b")], startedAt: Scene.at(90)) == [])
    #expect(table.owner(of: Slot(7)) == NodeID("a"))
    // A reading that began later counts, even with a lower epoch.
    #expect(table.merge(storeRows: [record(4, "b")], startedAt: Scene.at(110)) == [Slot(7)])
    #expect(table[Slot(7)] == record(4, "b"))
    #expect(table.merge(storeRows: [record(4, "b")], startedAt: Scene.at(120)) == [])
    #expect(table.merge(storeRows: [record(6, "c")], startedAt: Scene.at(50)) == [Slot(7)])
  }

  @Test("owners and their slots can be looked up")
  func questions() {
    var table = OwnershipTable()
    for (slot, owner) in [(9, "a"), (3, "a"), (4, "b")] {
      _ = table.merge(record(1, owner, slot: slot), now: Scene.at(0))
    }
    #expect(table.slots(of: NodeID("a")) == [Slot(3), Slot(9)])
    #expect(table.slots(of: NodeID("c")) == [])
    #expect(table.records.map(\.slot) == [Slot(3), Slot(4), Slot(9)])
    #expect(table.owner(of: Slot(0)) == nil)
  }

  @Test("gossip does not bring back a claim that the store has lost, and still brings new ones")
  func lostClaim() {
    var table = OwnershipTable()
    _ = table.merge(record(5, "a"), now: Scene.at(100))
    _ = table.merge(storeRows: [record(3, "b")], startedAt: Scene.at(110))
    for heard in [record(5, "a"), record(4, "c"), record(5, "a")] { _ = table.merge(heard, now: Scene.at(120)) }
    #expect(table[Slot(7)] == record(4, "c"))
    #expect(table.merge(storeRows: [record(5, "a")], startedAt: Scene.at(130)) == [Slot(7)])
  }

  @Test("without further reads of the store, a refuted claim is believed again, because it may have been repeated")
  func refutationExpires() {
    var table = OwnershipTable()
    _ = table.merge(record(5, "a"), now: Scene.at(100))
    _ = table.merge(storeRows: [record(4, "b")], startedAt: Scene.at(110))
    #expect([10_000, 10_200].map { table.merge(record(5, "a"), now: Scene.at($0)) } == [false, true])
  }
}
