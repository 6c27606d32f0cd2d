import Ordering
import RoomCore
import Store
import StoreTesting
import Synchronization
import TestSupport
import Testing

@testable import Billing
@testable import Customers
@testable import Orders
@testable import RecordCore
@testable import RecordTypes

@Suite("Concurrent changes of records", .timeLimit(.minutes(10)))
struct DirectoryModelTests {
  private static let clients = 16
  private static let operations = 125 * rounds
  private static let people = 24

  /// What the directory has acknowledged to any client.
  private final class Told: Sendable {
    private let state = Mutex(Acknowledged())
    func withLock<Value>(_ body: (inout Acknowledged) -> sending Value) -> sending Value {
      state.withLock { body(&$0) }
    }
  }

  private struct Acknowledged {
    /// The acknowledged mail addresses of each customer, without those that changed nothing.
    var emails: [PhoneNumber: Set<String>] = [:]
    var orders: [String: [PlacedOrder.Status]] = [:]
    /// Circles and their creators.
    var circles: [String: PhoneNumber] = [:]
    /// The running orders that were returned for each circle. `guests` has who was admitted to each.
    var running: [String: Set<String>] = [:]
    var guests: [String: Set<PhoneNumber>] = [:]

    mutating func letIn(_ phone: PhoneNumber, _ order: CollaborativeOrderRecord) {
      running[order.circle, default: []].insert(order.id)
      guests[order.id, default: []].insert(phone)
    }
  }

  @Test("with 16 clients at once, no change is lost and no reference is broken", arguments: Engine.allCases)
  func concurrent(engine: Engine) async throws {
    let harness = try await DirectoryHarness(engine)
    let directory = harness.directory
    let told = Told()
    try await withThrowingTaskGroup(of: Void.self) { group in
      for client in 0..<Self.clients {
        group.addTask {
          var random = SplitMix64(seed: UInt64(client))
          for number in 0..<Self.operations {
            try await Self.act(directory, &random, "\(client)-\(number)", told)
          }
        }
      }
      try await group.waitForAll()
    }
    try await check(directory, told.withLock { $0 })
    await harness.store.close()
  }

  private static func act(
    _ directory: Directory, _ random: inout SplitMix64, _ name: String, _ told: Told
  ) async throws {
    let phone = DirectoryHarness.phone(Int.random(in: 0..<people, using: &random))
    let other = DirectoryHarness.phone(Int.random(in: 0..<people, using: &random))
    let (circle, order) = told.withLock {
      ($0.circles.randomElement(using: &random), $0.orders.keys.randomElement(using: &random))
    }
    do {
      switch Int.random(in: 0..<12, using: &random) {
      case 0..<3:
        let email = "\(name)@example.com"
        let result = try await directory.customers.upsert("t", phone, CustomerChange(name: "N", email: email))
        #expect(result.customer.email == email)
        told.withLock { _ = $0.emails[phone, default: []].insert(email) }
      case 3:
        let circle = try await directory.circles.create("t", name: name, kind: .family, owner: phone)
        told.withLock { $0.circles[circle.id] = phone }
      case 4: if let circle { _ = try await directory.circles.invite("t", circle.key, other, name: nil, by: phone) }
      case 5: if let circle { _ = try await directory.circles.removeMember("t", circle.key, other, by: phone) }
      case 6: if let circle { _ = try await directory.circles.transfer("t", circle.key, to: other, by: phone) }
      case 7:
        let item = PlacedOrder.Item(dishName: "Dal", quantity: 1, price: Money(minorUnits: 100))
        let order = try await directory.orders.create(
          "t", phone, OrderDraft(kind: .delivery, items: [item]), currency: .inr)
        told.withLock { $0.orders[order.id] = [] }
      case 8:
        guard let circle else { return }
        let admission = try await directory.carts.startOrder("t", circle: circle.key, by: circle.value, kind: .delivery)
        told.withLock { $0.letIn(circle.value, admission.order) }
      case 9:
        guard let running = told.withLock({ $0.running.values.randomElement(using: &random)?.first }) else { return }
        let admission = try await directory.carts.joinOrder("t", running, other)
        told.withLock { $0.letIn(other, admission.order) }
      default:
        guard let order, let status = PlacedOrder.Status.allCases.randomElement(using: &random) else { return }
        let seen = try await directory.orders.get("t", order)
        let changed = try await directory.orders.updateStatus("t", order, to: status, if: .isAt(seen.version))
        // Only one of two changes that expect the same version succeeds.
        if changed.version > seen.version { told.withLock { $0.orders[order]?.append(status) } }
      }
    } catch is RecordRejection {
      // Another client was first, or the change is not allowed.
    } catch StoreError.unavailable {
      // There were conflicts until the store gave up. Nothing was written.
    }
  }

  private func check(_ directory: Directory, _ told: Acknowledged) async throws {
    #expect(
      told.emails.values.reduce(0) { $0 + $1.count } > 200 * rounds && told.circles.count > 40 * rounds
        && told.orders.count > 40 * rounds)
    for (phone, emails) in told.emails {
      let customer = try await directory.customers.get("t", phone)
      #expect(customer.email.map(emails.contains) == true)
      // Each change raised the version by one. A customer who was invited first has had one version more.
      #expect([Int64(emails.count), Int64(emails.count) + 1].contains(customer.version), "\(emails.count)")
    }
    for id in told.circles.keys {
      let circle = try await directory.circles.get("t", id)
      #expect(circle.members.count { $0.role == .owner } == 1)
      for member in circle.members { _ = try await directory.customers.get("t", try #require(member.phone)) }
      // Concurrent starts give one order, and it exists.
      #expect(Set(circle.activeOrders) == told.running[id] ?? [] && circle.activeOrders.count <= 1)
      for order in circle.activeOrders { #expect(try await directory.carts.get("t", order).circle == id) }
    }
    #expect(told.running.count > 10 * rounds)
    for (order, guests) in told.guests {
      for guest in guests {
        _ = try await directory.customers.get("t", guest)
        guard try await directory.circles.get("t", directory.carts.get("t", order).circle)[guest] != nil else {
          continue
        }
        #expect(try await directory.carts.admission("t", order, guest).participant.phone == guest)
      }
    }
    for (id, statuses) in told.orders {
      let order = try await directory.orders.get("t", id)
      #expect(Set(order.timeline.dropFirst().map(\.status)) == Set(statuses))
      #expect(order.timeline.count == statuses.count + 1 && order.version == Int64(statuses.count) + 1)
      for (before, after) in zip(order.timeline, order.timeline.dropFirst()) {
        #expect(before.status.next.contains(after.status))
      }
    }
  }
}
