import Ordering
import RecordsTesting
import RoomCore
import Store
import StoreTesting
import Testing

@testable import Records

@Suite("Invoices of a table", .timeLimit(.minutes(10)))
struct TableInvoiceTests {
  @Test(
    "a table has one invoice when it leaves, and a second if it orders more after asking", arguments: [true, false])
  func table(asksEarly: Bool) async throws {
    try await TableScene.with { scene in
      let room = try await scene.round(("asha", 100))
      let first = try await scene.sitting(room).rounds[0].placed[0].id
      for status in [PlacedOrder.Status.confirmed, .preparing, .ready, .delivered] {
        _ = try await scene.directory.updateOrderStatus("t", first, to: status)
      }
      if asksEarly { _ = try await scene.directory.issueInvoice("t", for: first) }
      let later = try await scene.round(("asha", 250))
      #expect(try await scene.faults() == [])
      try await scene.take(from: nil, room)
      let invoices = try await scene.directory.invoices("t", in: later, nil, for: scene.id("asha", in: room))
      #expect(try await scene.directory.invoices("t", in: later, nil, for: scene.id("mina", in: room)) == [])
      #expect(invoices.map(\.supply.total.minorUnits) == (asksEarly ? [10000, 25000] : [35000]))
      #expect(invoices.last?.table == "4" && invoices.last?.orders.count == 2)
      #expect(try await scene.directory.invoices("t", in: try await scene.scan("mina"), nil, for: nil) == [])
      #expect(try await scene.faults() == [])
      guard asksEarly else { return }
      // Without the second one, a number is missing and the sums differ.
      _ = try await scene.node.store.writeRecords { try $0.run("DELETE FROM invoices WHERE serial = 2") }
      #expect(try await scene.faults().count == 2)
    }
  }
}
