import JSONText
import Link
import RecordsTesting
import RoomCore
import Store
import StoreTesting
import Synchronization
import TestSupport
import Testing

@testable import Orders
@testable import RecordCore

@Suite("Followers' progress from the attachments of events", .timeLimit(.minutes(10)))
struct ProgressUpdateTests {
  /// Follows the rooms of all final orders, and compares each update with a read of the store.
  private final class Follower: Sendable {
    private let scene: TableScene
    private let news = Mutex<[TenantNews]>([])
    private let known = Mutex<[RoomID: GuestProgress]>([:])
    let applied = Mutex<Set<RecordEventType>>([])

    init(_ scene: TableScene) {
      self.scene = scene
      scene.directory.news.listen(to: .events) { [weak self] told in self?.news.withLock { $0.append(told) } }
    }

    func check() async throws {
      let events = try news.withLock { exchange(&$0, with: []) }.flatMap { try EventBatch($0.events, of: "t").events }
      let rooms = try await scene.node.store.readRecords {
        try $0.values(RoomID.self, "SELECT session_id FROM collaborative_orders WHERE status = 'finalized'")
      }
      for room in rooms {
        let own = events.filter { Audience($0) == Audience(room) }
        guard !own.isEmpty, let records = try await scene.node.orders.records(of: room) else { continue }
        let read = try await scene.node.orders.progress(in: room, records)
        guard let updated = try known.withLock({ $0.updateValue(read, forKey: room) })?.applying(own) else { continue }
        applied.withLock { $0.formUnion(own.map(\.type)) }
        // A read may have overtaken the events.
        for progress in [updated, try #require(try read.applying(own))] {
          try #require(text(progress, room) == text(read, room))
        }
      }
    }

    private func text(_ progress: GuestProgress, _ room: RoomID) -> String {
      String(
        decoding: JSONWriter.object { $0.progress(progress, for: scene.id("asha", in: room)) { $0 } }, as: UTF8.self)
    }
  }

  @Test("it is what a read returns", arguments: 0..<(4 * rounds))
  func randomDay(seed: Int) async throws {
    let payments = #"{"ways": ["till"], "kitchenBegins": "\#(seed % 4 == 1 ? "paid" : "vouched")"}"#
    try await TableScene.with(payments: seed.isMultiple(of: 2) ? #"{"ways": ["till"]}"# : payments) { scene in
      var day = try await RandomDay(scene, seed: seed)
      let follower = Follower(scene)
      for action in [.groupOrder, .payCash, .deliver] + (0..<120).map({ _ in day.nextAction() }) {
        _ = try await scene.refusal { try await day.perform(action) }
        try await follower.check()
      }
      if seed.isMultiple(of: 2) {
        #expect(follower.applied.withLock { $0 }.isSuperset(of: [.billUpdated, .orderStatusUpdated]))
      }
    }
  }

}
