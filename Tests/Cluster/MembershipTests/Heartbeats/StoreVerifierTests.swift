import Membership
import RoomCore
import Testing

@Suite("Which peers share the live store")
struct StoreVerifierTests {
  /// Nodes are letters, and stores have names. Directives are carried out at once.
  private struct World {
    var verifier = StoreVerifier()
    /// Nil if the process has the store `own`.
    var proxy: StoreProxy?
    var own = "live"
    /// When each node has last written.
    var stores: [String: [String: Int]] = [:]
    /// The store of each connected node; an empty name if it cannot write.
    var nodes: [String: String] = ["a": "live", "b": "live"]
    var peersRespond = true
    private(set) var restarts = 0
    private(set) var millis = 0

    var verified: String { nodes.keys.sorted().filter { verifier.isVerified(NodeID($0)) }.joined() }
    var foreign: String { verifier.foreignPeers.map(\.name).joined() }

    private func table(_ store: String) -> HeartbeatTable {
      let rows = stores[store, default: [:]].map {
        (NodeID($0), HeartbeatTable.Row(address: $0, writtenAt: Int64($1) * 1000, age: .milliseconds(millis - $1)))
      }
      return HeartbeatTable(history: "same", rows: Dictionary(uniqueKeysWithValues: rows))
    }

    mutating func run(seconds: Int) {
      let peers = Dictionary(uniqueKeysWithValues: nodes.keys.map { (NodeID($0), peersRespond) })
      verifier.setPeers(peers)
      proxy?.setPeers(peers, &verifier)
      for step in 0..<seconds * 100 {
        millis += 10
        if step % 75 == 0 { for (node, store) in nodes { stores[store, default: [:]][node] = millis } }
        carryOut(verifier.tick(now: Scene.at(millis)))
      }
    }

    private mutating func carryOut(_ directives: [StoreVerifier.Directive]) {
      for directive in directives {
        let now = Scene.at(millis)
        switch directive {
        case .forgetCluster: restarts += 1
        case .read:
          let (table, requests) = (table(own), proxy?.nodesToRead(now: now))
          carryOut(requests?.map { .request(from: $0) } ?? verifier.take(table, startedAt: now, now: now))
        case .request(let node):
          guard let store = nodes[node.name], !store.isEmpty else { continue }
          millis += 1
          stores[store, default: [:]][node.name] = millis
          let response = HeartbeatResponse(requestedAt: now, table: table(store), latency: .zero, isOnCopy: false)
          verifier.receive(response, from: node, now: Scene.at(millis))
          carryOut(proxy?.receive(response, from: node, &verifier, now: Scene.at(millis)) ?? [])
        }
      }
    }
  }

  private func runningWorld(hasStore: Bool = true) -> World {
    var world = World(proxy: hasStore ? nil : StoreProxy())
    world.run(seconds: 1)
    world.stores["copy"] = world.stores["live"]
    world.run(seconds: 2)
    #expect(world.verified == "ab")
    return world
  }

  @Test(arguments: [true, false], ["copy", "empty"])
  func newNodesOnAnotherStoreAreForeignEvenIfTheyAreMore(hasStore: Bool, store: String) {
    var world = runningWorld(hasStore: hasStore)
    world.nodes.merge(["c": "live", "x": store, "y": store, "z": store, "w": store]) { $1 }
    world.run(seconds: 30)
    #expect(world.verified == "abc" && world.foreign == "wxyz" && !world.verifier.isOnCopy)
  }

  @Test(arguments: [true, false]) func aProcessOnACopyKnowsIt(peersRespond: Bool) {
    var world = runningWorld()
    (world.verifier, world.own, world.peersRespond) = (StoreVerifier(), "copy", peersRespond)
    world.run(seconds: 6)
    #expect(world.verified == "" && world.verifier.isOnCopy && world.verifier.activeNodes.isEmpty)
  }

  @Test(arguments: [true, false]) func aNodeThatMovesToAStandbyIsForeignBeforeItClaimsSlots(hasStore: Bool) {
    var world = runningWorld(hasStore: hasStore)
    world.nodes["b"] = "copy"
    world.run(seconds: 3)
    #expect(world.verified == "a" && world.foreign == "b" && !world.verifier.isOnCopy)
    world.nodes["b"] = "live"
    world.run(seconds: 2)
    #expect(world.verified == "ab")
  }

  @Test(arguments: [true, false]) func aNodeThatCannotWriteIsNotForeign(hasStore: Bool) {
    var world = runningWorld(hasStore: hasStore)
    (world.nodes["a"], world.nodes["c"]) = ("", "live")
    world.run(seconds: 30)
    #expect(world.verified == "abc")
  }

  @Test func aGatewayWithoutAStoreBeginsWithTheLargestCluster() {
    var world = World(proxy: StoreProxy(), nodes: ["a": "other", "b": "live", "c": "live"])
    world.run(seconds: 2)
    #expect(world.verified == "bc")
  }

  @Test(arguments: [("live", "xy"), ("copy", "")])
  func itFollowsARestartAtOnceAndARestoreAfterADelay(store: String, atOnce: String) {
    var world = runningWorld(hasStore: false)
    world.nodes = ["x": store, "y": store]
    world.run(seconds: 1)
    #expect(world.verified == atOnce)
    world.run(seconds: 11)
    #expect(world.verified == "xy" && world.restarts == (store == "copy" ? 1 : 0))
  }

  @Test func itKeepsAskingOneNodeWhileTheStoreIsSlow() throws {
    let world = runningWorld(hasStore: false)
    var (proxy, verifier) = (try #require(world.proxy), world.verifier)
    let (node, table) = try (#require(proxy.node), #require(verifier.table))
    let response = HeartbeatResponse(requestedAt: Scene.at(world.millis), table: table, latency: .zero, isOnCopy: false)
    _ = proxy.receive(response, from: node, &verifier, now: Scene.at(world.millis + 2000))
    let asked = [6000, 7000].map { proxy.nodesToRead(now: Scene.at(world.millis + $0)).count }
    #expect(asked == [1, 2])
  }

  @Test func itDoesNotFollowAStrayOnARecentCopyDuringAShortPartition() {
    var world = runningWorld(hasStore: false)
    world.stores["copy"] = world.stores["live"]
    world.nodes = ["x": "copy"]
    world.run(seconds: 8)
    #expect(world.verified == "")
    world.nodes["a"] = "live"
    world.run(seconds: 20)
    #expect(world.verified == "a" && world.foreign == "x")
  }

  @Test(arguments: ["copy", "old copy"]) func itDoesNotFollowAStrayWhileItsOwnDatabaseIsAway(store: String) {
    var world = runningWorld(hasStore: false)
    world.stores["old copy"] = ["gone": -60_000]
    world.nodes = ["a": "", "b": "", "x": store]
    world.run(seconds: 60)
    #expect(world.verified == "ab")
  }
}
