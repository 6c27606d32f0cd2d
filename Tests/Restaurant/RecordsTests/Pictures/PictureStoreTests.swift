import Foundation
import Ordering
import RoomCore
import Store
import StoreTesting
import Synchronization
import TestSupport
import Testing

@testable import BackOffice
@testable import Images
@testable import MenuImport
@testable import RecordCore
@testable import RecordTypes
@testable import Tenants

@Suite("Pictures in the store", .timeLimit(.minutes(10)))
struct PictureStoreTests {
  private final class Scene: Sendable {
    let harness: DirectoryHarness
    private let hours = Atomic<Int64>(1)

    init(_ engine: Engine) async throws { harness = try await DirectoryHarness(engine) }

    var directory: Directory {
      Directory(
        store: WatchedPlans(harness.store), now: { Timestamp(millis: self.hours.load(ordering: .relaxed) * 3_600_000) },
        makeID: { UUID().uuidString })
    }

    func pass(hours: Int64) { self.hours.add(hours, ordering: .relaxed) }

    func add(_ number: UInt8, within quota: PictureQuota = PictureQuota()) async throws -> PictureAddress {
      try await directory.pictures.add(
        "t", try PictureUpload(SamplePictures.jpeg(adding: 9, of: number)), within: quota)
    }

    func show(_ pictures: [PictureAddress], at tenant: TenantID = "t") async throws {
      let dishes = pictures.enumerated().map { place, picture in
        Menu.Dish(id: "\(place)", name: "Dish \(place)", type: .veg, price: .zero, image: picture.path)
      }
      _ = try await directory.menus.put(tenant, dishes, currency: .inr)
    }

    /// The pictures that have a row of any kind.
    func stored() async throws -> Set<String> {
      try await harness.store.readRecords {
        Set(try $0.values(String.self, "SELECT hash FROM pictures UNION SELECT hash FROM picture_parts"))
      }
    }

    func findings() async throws -> [String] {
      let state = Mutex((audit: PictureAudit(), findings: [String]()))
      try await harness.store.readAll { _ in
      } _: { entry in
        guard case .row(let row) = entry else { return }
        state.withLock { if let finding = $0.audit.look(at: row) { $0.findings.append(finding) } }
      }
      return state.withLock { $0.findings }
    }
  }

  /// Lets something happen before one of a directory's turns, which are counted from 1.
  private final class Interrupted: RecordStore {
    private let store: any RecordStore
    private let turn: Int
    private let event: @Sendable () async throws -> Void
    private let turns = Atomic(0)

    init(_ store: any RecordStore, beforeTurn turn: Int, by event: @escaping @Sendable () async throws -> Void) {
      self.store = store
      self.turn = turn
      self.event = event
    }

    func readRecords<Value: Sendable>(
      _ body: @escaping @Sendable (any RecordTransaction) throws -> Value
    ) async throws -> Value { try await store.readRecords(body) }

    func writeRecords<Value: Sendable>(
      _ body: @escaping @Sendable (any RecordTransaction) throws -> Value
    ) async throws -> Value { try await store.writeRecords(body) }

    func writeRecords<Value: Sendable>(
      inTurnOf tenant: TenantID, _ body: @escaping @Sendable (any RecordTransaction) throws -> Value
    ) async throws -> Value {
      if turns.add(1, ordering: .relaxed).newValue == turn { try await event() }
      return try await store.writeRecords(inTurnOf: tenant, body)
    }
  }

  private static let monthLater = Timestamp(millis: 30 * 24 * 3_600_000)

  @Test("a picture is stored once and in parts, and an upload that broke off is repeated", arguments: Engine.allCases)
  func storing(engine: Engine) async throws {
    let scene = try await Scene(engine)
    let (directory, store) = (scene.directory, scene.harness.store)
    let image = Data(SamplePictures.jpeg(adding: 200_000, of: 7)).base64EncodedString()
    let upload = try PictureUpload(Array(#"{"image":"\#(image)","thumbnail":"\#(SamplePictures.png)"}"#.utf8))
    async let twin = directory.pictures.add("t", upload)
    let address = try await directory.pictures.add("t", upload)
    #expect(try await twin == address)
    #expect(try await directory.pictures.find(at: address, isSmall: true) == upload.thumbnail?.bytes)
    #expect(try await directory.pictures.find(at: PictureAddress("u", address.hash), isSmall: false) == nil)
    #expect(try await DirectoryHarness.refusal { try await scene.show([address], at: "u") } == .invalidField)
    #expect(try await scene.findings() == [])

    try await store.writeRecords { _ = try $0.run("DELETE FROM picture_parts WHERE number = 1") }
    #expect(try await scene.findings().count == 1)
    try await store.writeRecords { _ = try $0.run("UPDATE pictures SET is_whole = 0") }
    #expect(try await directory.pictures.find(at: address, isSmall: false) == nil)
    #expect(try await DirectoryHarness.refusal { try await scene.show([address]) } == .invalidField)
    #expect(try await directory.pictures.add("t", upload) == address)
    #expect(try await directory.pictures.find(at: address, isSmall: false) == upload.picture.bytes)
    try await scene.show([address])
    await store.close()
  }

  @Test(
    "a picture is deleted a week after its last use, or after an hour if room is needed", arguments: Engine.allCases)
  func deleting(engine: Engine) async throws {
    let scene = try await Scene(engine)
    let (kept, replaced, unused) = (try await scene.add(1), try await scene.add(2), try await scene.add(3))
    try await scene.show([kept, replaced])
    scene.pass(hours: 6 * 24)
    try await scene.show([kept])
    try await scene.directory.pictures.deleteUnused()
    #expect(try await scene.stored() == [kept.hash, replaced.hash, unused.hash])
    scene.pass(hours: 2 * 24)
    try await scene.directory.pictures.deleteUnused()
    #expect(try await scene.stored() == [kept.hash, replaced.hash])
    #expect(try await DirectoryHarness.refusal { try await scene.show([kept, unused]) } == .invalidField)

    var (few, small) = (PictureQuota(), PictureQuota())
    (few.mostPictures, small.mostBytes) = (2, 700)
    scene.pass(hours: 2)
    let new = try await scene.add(4, within: few)
    #expect(try await scene.stored() == [kept.hash, new.hash])
    for quota in [few, small] {
      #expect(try await DirectoryHarness.refusal { _ = try await scene.add(5, within: quota) } == .tooManyPictures)
      #expect(try await scene.add(4, within: quota) == new)
    }
    await scene.harness.store.close()
  }

  @Test("a sweep keeps a picture that a process with a slower clock puts on the menu", arguments: Engine.allCases)
  func sweepingAhead(engine: Engine) async throws {
    let scene = try await Scene(engine)
    let picture = try await scene.add(1)
    _ = try await scene.add(2)
    scene.pass(hours: 1)
    let store = Interrupted(scene.harness.store, beforeTurn: 1) { try await scene.show([picture]) }
    try await Directory(store: store, now: { Self.monthLater }, makeID: { "" }).pictures.deleteUnused()
    #expect(try await scene.stored() == [picture.hash])
    await scene.harness.store.close()
  }

  @Test("a sweep ends although the clock is set back", arguments: Engine.allCases)
  func sweepingBack(engine: Engine) async throws {
    let scene = try await Scene(engine)
    try await scene.show([try await scene.add(1)])
    let readings = Atomic(0)
    // It recovers, so that a sweep that goes in circles fails and does not hang.
    let now: @Sendable () -> Timestamp = {
      (2...9).contains(readings.add(1, ordering: .relaxed).newValue) ? Timestamp(millis: 0) : Self.monthLater
    }
    try await Directory(store: scene.harness.store, now: now, makeID: { "" }).pictures.deleteUnused()
    let count = readings.load(ordering: .relaxed)
    #expect(count < 9)
    #expect(try await scene.stored().count == 1)
    await scene.harness.store.close()
  }

  @Test("an upload that loses its row or a part fails, and can be repeated", arguments: Engine.allCases)
  func losing(engine: Engine) async throws {
    let scene = try await Scene(engine)
    let store = scene.harness.store
    let upload = try PictureUpload(SamplePictures.jpeg(adding: 100_000, of: 7))
    for (loss, rows) in [("DELETE FROM pictures", 0), ("DELETE FROM picture_parts WHERE number = 1", 1)] {
      let losing = Interrupted(store, beforeTurn: 2) { try await store.writeRecords { _ = try $0.run(loss) } }
      let directory = Directory(store: losing, now: { Self.monthLater }, makeID: { "" })
      await #expect(throws: StoreError.self) { try await directory.pictures.add("t", upload) }
      #expect(try await scene.stored().count == rows)
    }
    let address = try await scene.directory.pictures.add("t", upload)
    #expect(try await scene.directory.pictures.find(at: address, isSmall: false) == upload.picture.bytes)
    await store.close()
  }

  @Test("an export that is imported keeps its pictures, and an import warns of those that it removes")
  func files() throws {
    var dal = Menu.Dish(id: "d", name: "Dal", type: .veg, price: Money(minorUnits: 100))
    dal.image = "/pictures/t/" + String(repeating: "a", count: 32)
    let menu = Menu(tenant: "t", currency: .inr, dishes: [dal], updatedAt: Timestamp(millis: 0), version: 1)
    #expect(try MenuFile(MenuExport(menu).file(.csv), present: menu, currency: .inr).dishes == [dal])
    #expect(try MenuFile(text: "Item,Price\nDal,90", present: [dal]).warningLines == [])
    #expect(try MenuFile(text: "Item,Price\nDal Tadka,90", present: [dal]).warningLines == ["picture"])
  }
}
