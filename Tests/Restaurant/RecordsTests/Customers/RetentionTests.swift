import Ordering
import RecordsTesting
import RoomCore
import StoreTesting
import Testing

@testable import BackOffice
@testable import Billing
@testable import Customers
@testable import Orders
@testable import RecordTypes

@Suite("Deleting old carts and addresses", .timeLimit(.minutes(10)))
struct RetentionTests {
  @Test("nothing goes until the owner asks for it, and then only what is older", arguments: Engine.allCases)
  func optIn(engine: Engine) async throws {
    let scene = try await FulfilmentScene(engine)
    let (delivered, abandoned) = (try await scene.begin("delivered"), try await scene.begin("abandoned"))
    let contact = try await scene.choose(.delivery, in: delivered).contact
    let order = try #require(try await scene.finalize(delivered).first)
    _ = try await scene.directory.orders.updateStatus("t", order.id, to: .cancelled)
    let open = try await scene.begin("open")
    try await scene.choose(.delivery, contact: FulfilmentScene.meera.replacing("Lake", with: "Hill"), in: open)
    try await scene.finalize(open)
    var change = CustomerChange(name: "Meera")
    change.deliveryAddress = contact?.address
    _ = try await scene.directory.customers.upsert("t", try #require(contact?.phone), change)
    try await scene.act(in: abandoned, .cancel)
    try await scene.node.orders.update(abandoned)
    await scene.go(to: "2027-01-26T12:00:00Z")
    func holders(after retention: String) async throws -> Set<String> {
      try await scene.change(#"{"retention":{\#(retention)}}"#)
      try await scene.directory.maintenance.applyRetention(of: "t")
      return try await scene.tables(with: "Lake Road").union(scene.tables(with: "abandoned~")).subtracting(["events"])
    }
    let addresses: Set = ["customers", "orders", "order_contacts"]
    for retention in ["", #""abandonedCartDays":31,"addressDays":31"#] {
      #expect(try await holders(after: retention) == addresses.union(["collaborative_orders"]))
    }
    #expect(try await holders(after: #""abandonedCartDays":30"#) == addresses)
    #expect(try await holders(after: #""addressDays":30"#) == [])
    #expect(try await scene.directory.carts.orders("t", placedBy: scene.id(delivered)).map(\.items) == [order.items])
    #expect(try await scene.tables(with: "Hill Road").contains("orders"))
    await #expect(throws: RecordRejection.self) { try await holders(after: #""addressDays":0"#) }
    await scene.node.stop()
  }
}
