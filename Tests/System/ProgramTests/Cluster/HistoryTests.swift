import Foundation
import Load
import RoomCore
import Rooms
import StoreTesting
import TestSupport
import Testing
import WebSocketTesting
import Wire

@testable import RestaurantAPITests

/// The store has lost commits that clients have already seen.
@Suite("A store with another history", .timeLimit(.minutes(10)))
struct HistoryTests {
  private static let path = RoomClient.path + "room?v=2"

  @Test("in one process, clients are closed with 1012, and positions from the old history are ignored")
  func alone() async throws {
    try await withServer { server async throws in
      let asha = try await RoomClient.joined(server.port, Self.path, as: "asha")
      server.registry.beginAnew(with: OrderEncoder(history: "another"))
      #expect(try await asha.closure()?.code == 1012)
      for (query, type) in [
        ("since=1&history=\(TestServer.history)", "sync"), ("since=1&history=another", "resumed"),
        ("since=1", "resumed"),
      ] {
        let again = try await RoomClient.open(server.port, Self.path + "&" + query)
        let message = try await again.next()
        #expect(message["type"] == .string(type), "\(query)")
        let history = type == "sync" ? message["history"] : message["data"]["history"]
        #expect(history == "another", "\(query)")
      }
    }
  }

  @Test("when a room continues under another history, clients of the old one cannot resume")
  func moved() async throws {
    try await withServer {
      $0.nodes = 2
    } _: { server async throws in
      let owners = server.owners
      let asha = try await RoomClient.joined(server.port, Self.path, as: "asha")
      let page = try await RoomClient.open(server.port)
      #expect(try await page.next()["history"] == .string(TestServer.history))
      server.registries[1].beginAnew(with: OrderEncoder(history: "another"))
      owners.tell(nil)
      try await owners.handOff(from: 0, to: 1)
      owners.tell(1)
      for client in [asha, page] { #expect(try await client.closure()?.code == 1012) }

      let again = try await RoomClient.open(server.port, Self.path + "&since=2&history=\(TestServer.history)")
      let sync = try await again.next()
      #expect(sync["type"] == "sync")
      #expect(sync["history"] == "another")
      // From now on the room moves as usual.
      server.registries[0].beginAnew(with: OrderEncoder(history: "another"))
      owners.tell(nil)
      try await owners.handOff(from: 1, to: 0)
      owners.tell(0)
      again.add("Dal", as: "asha", opId: "one")
      #expect(try await again.next("ack")["opId"] == "one")
      #expect(again.socket.closure == nil)
    }
  }

  // MARK: Processes on PostgreSQL

  /// Simulates the new timeline that a promoted standby begins, by changing the stored number of the last one.
  ///
  /// All of it is one transaction, as when a server is replaced: a new connection must not see a part of the change.
  ///
  /// The marks of all processes are lost, too. A mark implies that everything confirmed before it is there. And only the
  /// first process that connects sees this simulated timeline as new, so each must miss something.
  private func rewind(_ url: String, room: String, to last: Int) throws {
    try RawPostgres(url).query(
      """
      BEGIN;
      LOCK TABLE meta;
      DELETE FROM journal WHERE first > \(last) AND room = (SELECT id FROM rooms WHERE name = '\(room)');
      DELETE FROM meta WHERE key LIKE 'mark %' OR key LIKE 'slots %';
      DELETE FROM nodes;
      DELETE FROM heartbeats;
      -- Claims may be lost as well.
      UPDATE slots SET epoch = 0, owner = NULL;
      UPDATE meta SET value = '0' WHERE key = 'timeline';
      SELECT pg_terminate_backend(pid, 60000) FROM pg_stat_activity
      WHERE datname = current_database() AND application_name = 'stonepot';
      COMMIT
      """)
  }

  /// Refuses claims of slots until a server has checked twice whether it still owns its slots.
  private func delayClaims(_ url: String) throws {
    try RawPostgres(url).query(
      """
      CREATE SEQUENCE refusals;
      CREATE FUNCTION refuse() RETURNS trigger LANGUAGE plpgsql AS $$
      BEGIN
        -- A sequence keeps its number when the transaction is undone.
        IF nextval('refusals') <= 5 THEN RAISE EXCEPTION 'not yet'; END IF;
        RETURN NULL;
      END $$;
      CREATE TRIGGER refuse AFTER UPDATE OF owner ON slots
      FOR EACH ROW WHEN (NEW.owner IS NOT NULL) EXECUTE FUNCTION refuse()
      """)
  }

  /// A client sees three positions of a room. Then the store loses the last one.
  private func loseLast(_ url: String, _ port: Int, log child: ChildProcess) async throws {
    let asha = try await RoomClient.joined(port, Self.path, as: "asha")
    asha.add("Dal", as: "asha", opId: "one")
    let ack = try await asha.next("ack")
    let seen = try #require(ack["seq"].int)
    let first = try JSON(parsing: try await RawConnection.open(port).get(RoomClient.path + "room").body)
    #expect(first["data"]["items"].elements.count == 1)
    let history = try #require(first["history"].string)

    try rewind(url, room: "room", to: seen - 1)
    #expect(try await asha.closure()?.code == 1012)
    _ = try await child.errorLine { $0.contains("has a new history") }
    let deadline = ContinuousClock.now + patience
    /// Nodes may notice the new history one after the other, and each then closes its existing connections.
    func comeBack() async throws -> (RoomClient, JSON) {
      while true {
        let client = try await RoomClient.open(port, Self.path + "&since=\(seen)&history=\(history)")
        do {
          let sync = try await client.next()
          if sync["history"] != .string(history) || ContinuousClock.now > deadline { return (client, sync) }
          _ = try await client.closure()
        } catch is RoomClient.Closed where ContinuousClock.now < deadline {}
      }
    }
    let (returned, sync) = try await comeBack()
    var again = returned
    #expect(sync["type"] == "sync")
    #expect(sync["seq"] == .number(Double(seen - 1)))
    #expect(sync["history"] != .string(history))
    #expect(sync["data"]["items"].elements.isEmpty)
    // Claims were lost, too, so the client may have to reconnect once more.
    var answer: JSON?
    while answer == nil {
      again.add("Dal", as: "asha", opId: "one")
      do {
        answer = try await again.next("ack")
      } catch is RoomClient.Closed where ContinuousClock.now < deadline {
        again = try await RoomClient.open(port, Self.path)
      }
    }
    #expect(answer?["seq"] == .number(Double(seen)))
  }

  @Test("a server whose database was rewound loads its rooms again")
  func serve() async throws {
    try await withPrograms { _ async throws in
      let url = try await PostgresServer.shared().makeDatabase()
      let server = try await ServingProcess(
        try ChildProcess(ChildProcess.stonepot, ["serve", "--listen", "127.0.0.1:0", "--store", url]))
      try delayClaims(url)
      try await loseLast(url, server.port, log: server.child)
      server.child.kill(SIGTERM)
      #expect(await server.child.exit == .code(0))
    }
  }

  @Test("nodes whose database was rewound load their rooms again, and gateways follow")
  func cluster() async throws {
    try await withPrograms { directory async throws in
      let cluster = try await ProcessCluster(in: directory, on: .postgres, count: 2)
      try await loseLast(cluster.store, cluster.gateway.port, log: cluster.nodes[cluster.owner(of: "room")].child)
      try await cluster.stop()
    }
  }
}
