import Gateway
import Link
import Load
import Ordering
import RoomCore
import Rooms
import Store
import StoreTesting
import Synchronization
import TestSupport
import Testing

/// Clients stay connected when their room changes its owner, again and again: no change is lost or applied twice, and
/// all clients see one order. The store, the rooms and the sockets are real. The test decides when a node loses its
/// rooms, and who learns of it when.
@Suite("Rooms that move while clients use them", .timeLimit(.minutes(10)))
struct MovingTests {
  /// How a room changes its owner.
  enum Move: String, CaseIterable, CustomTestStringConvertible {
    case handOff = "the owner hands it off"
    case usurped = "another node takes it, and the owner finds out when it writes"
    case usurpedUnheard = "another node takes it, and the gateway hears of it late"
    case nobody = "for a while nobody has it"
    case back = "its owner takes it anew"

    var testDescription: String { rawValue }
  }

  /// Runs a test with two nodes, of which the first owns all rooms, and a participant in one room.
  private static func withTwoNodes(
    dialect: Int = 1, _ body: (TestServer, RoomClient) async throws -> Void
  ) async throws {
    try await withServer {
      $0.nodes = 2
    } _: { server async throws in
      let path = RoomClient.path + "room?v=\(dialect)"
      try await body(server, try await RoomClient.joined(server.port, path, as: "asha"))
    }
  }

  private static func move(_ move: Move, from old: Int, to new: Int, in owners: TestOwners) async throws {
    switch move {
    case .handOff:
      owners.tell(new)
      try await owners.handOff(from: old, to: new)
    case .usurped:
      try await owners.claim(for: new)
      owners.tell(new)
    case .usurpedUnheard:
      try await owners.claim(for: new)
      try await Task.sleep(for: .milliseconds(30))
      owners.tell(new)
    case .nobody:
      owners.tell(nil)
      try await owners.handOff(from: old, to: new)
      try await Task.sleep(for: .milliseconds(30))
      owners.tell(new)
    case .back:
      try await owners.handOff(from: old, to: old)
      owners.tell(old)
    }
  }

  /// Waits until the rooms have made some commits since the move, or until the clients have finished.
  private static func used(_ store: FaultyStore, by commits: Int, orElse isOver: () -> Bool) async throws {
    let before = store.submittedCommits
    try await eventually("commits") { store.submittedCommits >= before + commits || isOver() }
  }

  @Test("an operation over HTTP is applied once, whichever node owns the room", arguments: Move.allCases)
  func asked(_ kind: Move) async throws {
    try await withServer {
      $0.nodes = 2
    } _: { server async throws in
      let base = "/v1/tenants/t"
      let setting = try await RawConnection.open(server.port)
      _ = try await setting.call("POST \(base)/customers", #"{"phone":"9876543210","name":"Asha"}"#)
      let circle = try JSON(
        parsing: try await setting.call(
          "POST \(base)/circles", #"{"name":"Home","type":"family","owner":"9876543210"}"#
        ).body)
      let started = try await setting.call(
        "POST \(base)/circles/\(try #require(circle["id"].string))/collaborative-orders", #"{"phone":"9876543210"}"#)
      let order = try #require(try JSON(parsing: started.body)["id"].string)
      let isDone = Tally()
      let (port, owners, store) = (server.port, server.owners, server.store)
      try await withThrowingTaskGroup(of: Void.self) { group in
        for client in 0..<4 {
          group.addTask {
            let connection = try await RawConnection.open(port)
            for number in 0..<10 {
              let body = #"{"phone":"9876543210","dishName":"Dal","dishType":"veg","price":1}"#
              // Sends it twice, as if the first response had been lost.
              for _ in 0..<2 {
                var response: UpgradeResponse
                repeat {
                  response = try await connection.call(
                    "POST \(base)/collaborative-orders/\(order)/items", body,
                    headers: ["Idempotency-Key: \(client)-\(number)"])
                  // The room can be unavailable if it moves faster than the gateway can follow.
                } while response.status == 503
                #expect(response.status == 200, "\(response.body)")
              }
            }
            isDone.add()
          }
        }
        group.addTask {
          var owner = 0
          while isDone.count < 4 {
            let next = kind == .back ? owner : 1 - owner
            try await Self.move(kind, from: owner, to: next, in: owners)
            owner = next
            try await Self.used(store, by: 10) { isDone.count == 4 }
          }
        }
        try await group.waitForAll()
      }
      let view = try JSON(parsing: try await setting.call("GET \(base)/collaborative-orders/\(order)").body)
      #expect(view["items"].elements.count == 40)
    }
  }

  @Test("under load, clients stay connected and each operation is applied exactly once", arguments: Move.allCases)
  func underLoad(_ kind: Move) async throws {
    let (seed, each) = (Seed.next(), 120 * rounds)
    try await withServer {
      $0.nodes = 2
      $0.gateway.messagesPerSecond = 0
    } _: { server async throws in
      var participants = (0..<4).map { LoadedParticipant($0, seed: seed) }
      let (isDone, moves) = (Tally(), Tally())
      let (port, owners, store) = (server.port, server.owners, server.store)
      try await withThrowingTaskGroup(of: (Int, LoadedParticipant)?.self) { group in
        for (index, participant) in participants.enumerated() {
          group.addTask {
            var participant = participant
            // One connection for all operations. If it were closed, there would be fewer answers.
            try await participant.live(port, room: "room", answered: each)
            return (index, participant)
          }
        }
        group.addTask {
          var owner = 0
          while isDone.count == 0 {
            try await Self.used(store, by: 50) { isDone.count > 0 }
            let next = kind == .back ? owner : 1 - owner
            try await Self.move(kind, from: owner, to: next, in: owners)
            owner = next
            moves.add()
          }
          return nil
        }
        var left = participants.count
        for try await result in group {
          guard let (index, participant) = result else { continue }
          participants[index] = participant
          left -= 1
          if left == 0 { isDone.add() }
        }
      }
      #expect(moves.count > 0)
      let journal = try await server.journal(of: "room")
      for participant in participants {
        #expect(participant.acknowledged.count == each)
        #expect(participant.view.resumes == 0, "a client was told that it had moved")
        participant.check(against: journal, participant.id)
      }
    }
  }

  private final class Tally: Sendable {
    private let value = Atomic<Int>(0)

    var count: Int { value.load(ordering: .relaxed) }
    func add() { value.add(1, ordering: .relaxed) }
  }

  @Test("a client of dialect 1 gets the state after a move only if it missed a change")
  func fullState() async throws {
    try await Self.withTwoNodes { server, asha async throws in
      asha.add("Dal", as: "asha")
      _ = try await asha.next("item_added")
      try await server.owners.claim(for: 1)
      // The old owner notices that it was deposed, and the gateway sends the operation to the new one.
      asha.add("Naan", as: "asha")
      try await eventually("the old owner to find out") { server.owners.wrongOwnerCount > 0 }
      server.owners.tell(1)
      #expect(try await asha.next()["data"]["item"]["dishName"] == "Naan")
      #expect(try await server.journal(of: "room").count == 4)
    }
  }

  @Test("an operation that waits at an owner without a store is sent to the next owner as soon as that is known")
  func stuckOwner() async throws {
    try await Self.withTwoNodes { server, asha async throws in
      server.store.behaviour = .hold
      asha.add("Dal", as: "asha")
      try await eventually("the commit to be held") { !server.store.heldCommits.isEmpty }
      try await server.owners.claim(for: 1)
      server.owners.tell(1)
      // The old owner waits for its commit and does not answer. The next owner's commit is held behind it.
      try await eventually("the next owner to have it") { server.store.heldCommits.count == 2 }
      server.store.releaseOne(as: .answer(.stale))
      server.store.releaseOne()
      server.store.behaviour = .pass
      while try await asha.next()["data"]["orderState"]["items"].elements.count != 1 {}
      #expect(try await server.journal(of: "room").count == 3)
    }
  }

  @Test("an operation without a name is applied once, even if its owner and its answer are lost")
  func unnamed() async throws {
    try await Self.withTwoNodes { server, asha async throws in
      // The commit is written, but the owner ends without an answer.
      server.store.behaviour = .writeAndAnswer(.stale)
      asha.add("Dal", as: "asha")
      try await eventually("the commit") { server.owners.wrongOwnerCount > 0 }
      server.store.behaviour = .pass
      try await server.owners.claim(for: 1)
      server.owners.tell(1)
      while try await asha.next("sync")["data"]["items"].elements.count != 1 {}
      asha.add("Naan", as: "asha")
      #expect(try await asha.next("item_added")["data"]["orderState"]["items"].elements.count == 2)
      #expect(try await server.journal(of: "room").count == 4)
    }
  }

  @Test("an answer comes after its change, even if the room moves while the sender still catches up")
  func answersBehind() async throws {
    try await Self.withTwoNodes(dialect: 2) { server, asha async throws in
      server.store.close(.journal)
      defer { server.store.open(.journal) }
      // The commit is written, but the owner ends without an answer.
      server.store.behaviour = .writeAndAnswer(.stale)
      asha.add("Dal", as: "asha", opId: "one")
      try await eventually("the commit") { server.owners.wrongOwnerCount > 0 }
      server.store.behaviour = .pass
      try await server.owners.claim(for: 1)
      let before = server.store.submittedCommits
      server.owners.tell(1)
      // The next owner has an answer, but the change must wait until the journal is read.
      asha.add("Naan", as: "asha", opId: "two")
      try await eventually("the next commit") { server.store.submittedCommits > before }
      try await server.owners.handOff(from: 1, to: 0)
      server.owners.tell(0)
      server.store.open(.journal)
      var told: [String] = []
      while told.count < 4 {
        let message = try await asha.next()
        if let name = message["opId"].string { told.append("\(message["type"].string ?? "") \(name)") }
      }
      #expect(told.firstIndex(of: "item_added one") ?? 9 < told.firstIndex(of: "ack one") ?? 0)
      #expect(told.firstIndex(of: "item_added two") ?? 9 < told.firstIndex(of: "ack two") ?? 0)
    }
  }

  @Test("the number of unanswered operations is limited, and so is what is sent again to the next owner")
  func credit() async throws {
    try await withServer {
      $0.nodes = 2
      $0.gateway.unsettledOperations = 4
    } _: { server async throws in
      let asha = try await RoomClient.joined(server.port, RoomClient.path + "room?v=2", as: "asha")
      server.store.behaviour = .hold
      for number in 1...5 { asha.add("Dal", as: "asha", opId: "\(number)") }
      let refusal = try await asha.next("error")["data"]
      #expect(refusal["code"] == "overloaded" && refusal["opId"] == "5" && refusal["retryable"] == true)
      server.store.behaviour = .pass
      server.store.releaseOne()
      for number in 1...4 { #expect(try await asha.next("ack")["opId"] == .string("\(number)")) }
      asha.add("Dal", as: "asha", opId: "5")
      #expect(try await asha.next("ack")["opId"] == "5")
    }
  }

  @Test("an owner with another history only closes the clients of rooms that the last one has served")
  func otherHistory() async throws {
    try await withServer {
      ($0.nodes, $0.otherHistory) = (2, "promoted")
    } _: { server async throws in
      let asha = try await RoomClient.joined(server.port, as: "asha")
      let other = try #require(RoomID("other"))
      _ = await server.registry.handOff([Slot(of: other)])
      let ravi = try await RoomClient.open(server.port, RoomClient.path + "other?v=2")
      try await eventually("the first owner's refusal") { server.owners.wrongOwnerCount > 0 }
      try await Self.move(.usurped, from: 0, to: 1, in: server.owners)
      #expect(try await asha.closure()?.code == 1012)
      ravi.join(as: "ravi", opId: "one")
      #expect(try await ravi.next("ack")["opId"] == "one")
    }
  }

  @Test("if a room has no owner for too long, its clients are closed and told to retry later")
  func givenUp() async throws {
    try await withServer {
      $0.nodes = 2
      ($0.link.maxAttempts, $0.link.readAttempts) = (10, 5)
    } _: { server async throws in
      let asha = try await RoomClient.joined(server.port, as: "asha")
      server.owners.tell(nil)
      _ = await server.registry.handOff(Set(Slot.all))
      #expect(try await RawConnection.open(server.port).get("/party/room").status == 503)
      #expect(try await asha.closure()?.code == 1013)
    }
  }
}
