internal import RoomCore
internal import Store
internal import Testing

extension StoreContract {
  static let nodes = [
    Sentence("all handles see a node that sends heartbeats, with its latest data") { harness in
      let (store, other) = (try await harness.open(), try await harness.open())
      #expect(try await store.nodes() == [])
      try await store.beat(NodeID("b"), address: "127.0.0.1:7001", pid: 4711)
      try await other.beat(NodeID("a"), address: "[::1]:7002", pid: 4712)
      try await other.beat(NodeID("Z"), address: "", pid: 1)
      for handle in [store, other] {
        let nodes = try await handle.nodes()
        #expect(nodes.map(\.node) == ["Z", "a", "b"].map { NodeID($0) })
        #expect(nodes.map(\.address) == ["", "[::1]:7002", "127.0.0.1:7001"])
        #expect(nodes.map(\.pid) == [1, 4712, 4711])
      }
      try await other.beat(NodeID("b"), address: "127.0.0.1:7009", pid: 4713)
      let again = try #require(try await store.nodes().last)
      #expect(again.address == "127.0.0.1:7009" && again.pid == 4713)
      for handle in [store, other] { await handle.close() }
    },
    Sentence("a node's age grows by the store's clock, and a heartbeat resets it") { harness in
      let store = try await harness.open()
      let (old, new) = (NodeID("old"), NodeID("new"))
      func ages() async throws -> [NodeID: Duration] {
        try await store.nodes().reduce(into: [:]) { $0[$1.node] = $1.age }
      }
      try await store.beat(old, address: "a", pid: 1)
      while try await ages()[old] ?? .zero < .milliseconds(30) { await Task.yield() }
      try await store.beat(new, address: "a", pid: 1)
      var found = try await ages()
      // Both ages are read in one statement, so they are in the order of the heartbeats even on a slow machine.
      #expect(try #require(found[old]) >= #require(found[new]))
      #expect(found.values.allSatisfy { $0 >= .zero && $0 < .seconds(3600) })
      try await store.beat(old, address: "a", pid: 1)
      found = try await ages()
      #expect(try #require(found[old]) <= #require(found[new]))
      await store.close()
    },
    Sentence("a handle that has read slots and nodes sees each change of another") { harness in
      let (store, other) = (try await harness.open(), try await harness.open())
      func agrees() async throws -> Bool {
        let fresh = try await harness.open()
        let (slots, nodes) = (try await fresh.slots(), try await fresh.nodes())
        await fresh.close()
        for _ in 0..<2 {
          let read = try await store.nodes(punctualWithin: .seconds(3600))
          guard try await store.slots() == slots, read.map(\.node) == nodes.map(\.node),
            zip(read, nodes).allSatisfy({ $0.pid == $1.pid && $0.age >= $1.age && $0.age < .seconds(3600) })
          else { return false }
        }
        return true
      }
      for name in ["a", "b"] { try await other.beat(NodeID(name), address: name, pid: 1) }
      _ = try await other.claim([SlotClaim(slot: Slot(0), expected: .zero)], for: NodeID("a"))
      #expect(try await agrees())
      try await other.forget(NodeID("a"))
      try await other.beat(NodeID("c"), address: "a", pid: 1)
      try await other.release([Slot(0): Epoch(1)])
      #expect(try await agrees())
      try await other.beat(NodeID("b"), address: "b", pid: 2)
      _ = try await other.claim([SlotClaim(slot: Slot(1023), expected: .zero)], for: NodeID("b"))
      #expect(try await agrees())

      // A node that is late has its own age, until it writes again.
      let limit = Duration.milliseconds(5)
      while try await store.nodes(punctualWithin: limit).contains(where: { $0.age < limit * 4 }) { await Task.yield() }
      try await other.beat(NodeID("c"), address: "a", pid: 1)
      let ages = try await store.nodes(punctualWithin: limit).map(\.age)
      #expect(ages[0] >= ages[1] + limit)
      for handle in [store, other] { await handle.close() }
    },
    Sentence("a forgotten node is gone until its next heartbeat") { harness in
      let store = try await harness.open()
      for name in ["a", "b"] { try await store.beat(NodeID(name), address: name, pid: 1) }
      try await store.forget(NodeID("a"))
      try await store.forget(NodeID("none"))
      #expect(try await store.nodes().map(\.node) == [NodeID("b")])
      try await store.beat(NodeID("a"), address: "a", pid: 2)
      #expect(try await store.nodes().map(\.pid) == [2, 1])
      await store.close()
    },
  ]
}
