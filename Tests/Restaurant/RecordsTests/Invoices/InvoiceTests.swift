import JSONText
import Ordering
import Outgoing
import RecordsTesting
import RoomCore
import Rooms
import Store
import StoreTesting
import Synchronization
import TestSupport
import Testing

@testable import BackOffice
@testable import Billing
@testable import Customers
@testable import Orders
@testable import RecordCore
@testable import RecordTypes
@testable import Tenants

@Suite("Invoices in the records", .timeLimit(.minutes(10)))
struct InvoiceTests {
  /// Hill Kitchen, with dal at 100, 5 % tax and two customers. Its clock begins on 31 March 2027 at 20:00 in India.
  private struct Scene: Sendable {
    final class Clock: Sendable { let millis = Mutex(Scene.start.millis) }

    static let start = Timestamp(millis: 1_806_503_400_000)
    static let gst = ["CGST", "SGST"].map { TaxRate(name: $0, milliPercent: 2500) }
    let phones = [DirectoryHarness.phone(1), DirectoryHarness.phone(2)]
    let place: RecordPlace
    let node: TestNode
    let clock = Clock()
    var directory: Directory { node.directory }

    init(_ engine: Engine = .sqlite, takesPayments: Bool = false) async throws {
      place = try await RecordPlace(engine, records: DirectorySchema.migrations)
      node = try await TestNode(place, time: SetTime(clock: clock))
      try await set(#"{"name":"Hill Kitchen","taxNumber":"29ABCDE1234F1Z5","timeZone":"Asia/Kolkata"}"#)
      let dal = Menu.Dish(id: "dal", name: "Dal", type: .veg, price: Money(minorUnits: 10000))
      let others = [("Rice", Int64(6000)), ("Kadhi", 10000), ("Thali", 15000)].map { name, price in
        Menu.Dish(id: name, name: name, type: .veg, price: Money(minorUnits: price))
      }
      _ = try await directory.menus.put("t", [dal] + others, currency: .inr)
      try await tax(areIncluded: false)
      for (phone, name) in zip(phones, ["Asha", "Ravi"]) {
        _ = try await directory.customers.upsert("t", phone, CustomerChange(name: name))
      }
      guard takesPayments else { return }
      let payments = Payments(directory, box: { nil }, send: { _ in .failure(.cancelled) })
      _ = try await payments.change("t", try PaymentSettingsRequest(Array(#"{"ways":["till"]}"#.utf8)))
    }

    func set(_ json: String) async throws {
      _ = try await directory.tenants.changeSettings(of: "t", try SettingsRequest(Array(json.utf8)))
    }

    func tax(areIncluded: Bool) async throws {
      _ = try await directory.menus.putCharges("t", .init(), taxRates: Self.gst, areIncluded: areIncluded)
      await node.menuCache.refresh("t")
    }

    func order(_ quantity: Int = 1, of dish: String = "Dal", tenant: TenantID = "t") async throws -> String {
      let item = PlacedOrder.Item(
        dishName: dish, quantity: quantity, price: Money(minorUnits: 10000), customization: "for Asha", addedBy: "Asha")
      let draft = OrderDraft(kind: .takeaway, items: [item])
      return try await directory.orders.create(tenant, phones[0], draft, currency: .inr).id
    }

    /// Asha has one dal and Ravi three, and they split the bill equally.
    func groupOrder(_ kitchenOrders: KitchenOrders = .group) async throws -> String {
      let circle = try await directory.circles.create("t", name: "Home", kind: .family, owner: phones[0])
      _ = try await directory.circles.invite("t", circle.id, phones[1], name: nil, by: phones[0])
      var id = ""
      for phone in phones {
        id = try await node.orders.start("t", circle: circle.id, by: phone).order.id
        let dal = OrderCommand.NewItem(dishName: "Dal", dishType: nil, quantity: phone == phones[0] ? 1 : 3, price: nil)
        _ = try await node.orders.perform("t", id, .addItem(dal), by: phone, operation: "dish")
      }
      _ = try await node.orders.perform("t", id, .finalize(kitchenOrders), by: phones[0], operation: "end")
      return id
    }

    func pay(_ bill: String) async throws {
      _ = try await directory.bills.change("t", bill) { bill, now in
        for person in bill.people where bill.owed(by: person) > .zero {
          try bill.take(TillPayment(from: person, in: .card), id: "\(bill.id)/\(person)/\(bill.version)", at: now)
        }
      }
    }

    /// As from a provider's dashboard.
    func giveBack(_ units: Int64, of bill: String) async throws {
      _ = try await directory.bills.change("t", bill) { bill, now in
        guard let payment = bill.payments.first else { return }
        let refund = ProviderRefund(
          id: "\(bill.id)/\(bill.version)", payment: payment.id, request: nil, amount: Money(minorUnits: units),
          currency: .inr, state: .done)
        bill.learn(refund, of: payment, at: now)
      }
    }

    func move(_ order: String, to statuses: PlacedOrder.Status..., takesBack: Bool = false) async throws {
      for status in statuses {
        _ = try await directory.orders.updateStatus("t", order, to: status, isUndo: takesBack)
      }
    }

    func change(_ order: String, _ fields: String) async throws {
      let asked = try LineRequest(Array(#"{"reason":"sold out",\#(fields)}"#.utf8))
      _ = try await directory.orders.changeLine("t", order, 0, asked)
    }

    func serve(_ order: String) async throws { try await move(order, to: .confirmed, .preparing, .ready, .delivered) }

    /// Number, taxable value, tax and total of each.
    func papers(_ order: String) async throws -> [String] {
      try await directory.invoices.list("t", ofOrder: order).map { invoice in
        let amounts = [invoice.supply.taxableValue, invoice.supply.tax, invoice.supply.total]
        return ([invoice.number.text] + amounts.map { "\($0.minorUnits)" }).joined(separator: " ")
      }
    }

    func figures() async throws -> Sales.Step {
      let end = Self.start.advanced(by: .seconds(24 * 3600))
      return try await directory.reports.sales(of: "t", from: Self.start, to: end, stepMillis: 86_400_000, in: .inr)
        .steps[0]
    }

    func faults() async throws -> [String] { try await directory.audits.invoices(of: nil).faults }

    func end() async throws {
      #expect(try await faults() == [])
      await node.stop()
    }
  }

  private struct SetTime: TimeSource {
    let clock: Scene.Clock

    func now() -> Timestamp { Timestamp(millis: clock.millis.withLock { $0 }) }
  }

  @Test("an order gets one invoice when it is served, which later settings do not change", arguments: Engine.allCases)
  func served(engine: Engine) async throws {
    let scene = try await Scene(engine)
    try await scene.set(#"{"invoices":{"prefix":"HK","footer":"SAC 996331"}}"#)
    let order = try await scene.order(2)
    try await scene.move(order, to: .confirmed, .preparing, .ready)
    #expect(try await scene.papers(order) == [])
    try await scene.move(order, to: .delivered)
    #expect(try await scene.papers(order) == ["HK/26-27/000001 20000 1000 21000"])
    let invoice = try #require(try await scene.directory.invoices.list("t", ofOrder: order).first)
    #expect(invoice.seller.taxNumber == "29ABCDE1234F1Z5" && invoice.seller.footer == "SAC 996331")
    try await scene.set(#"{"name":"Valley Kitchen","invoices":{}}"#)
    try await scene.tax(areIncluded: true)
    try await scene.move(order, to: .ready, takesBack: true)
    try await scene.move(order, to: .delivered)
    #expect(try await scene.directory.invoices.issue("t", for: order) == [invoice])
    #expect(
      try await DirectoryHarness.refusal { _ = try await scene.directory.invoices.get("u", invoice.id) }
        == .invoiceNotFound)
    try await scene.end()
  }

  @Test("a cancellation gives a credit note, and taking it back a new invoice", arguments: Engine.allCases)
  func cancelled(engine: Engine) async throws {
    let scene = try await Scene(engine)
    let (order, refused) = (try await scene.order(), try await scene.order())
    _ = try await scene.directory.invoices.issue("t", for: order)
    for _ in 0..<2 {
      try await scene.move(order, to: .cancelled)
      try await scene.move(order, to: .pending, takesBack: true)
    }
    let all = try await scene.directory.invoices.list("t", ofOrder: order)
    #expect(all.map(\.number.text) == ["000001", "C00001", "000002", "C00002", "000003"].map { "26-27/\($0)" })
    #expect(all.map { $0.corrects.map(\.number) } == [[], ["26-27/000001"], [], ["26-27/000002"], []])
    #expect(all.allSatisfy { $0.supply == all[0].supply })
    try await scene.move(refused, to: .cancelled)
    let refusal = try await DirectoryHarness.refusal { _ = try await scene.directory.invoices.issue("t", for: refused) }
    #expect(refusal == .invalidTransition)
    try await scene.end()
  }

  @Test("a paid bill has an invoice, and money that goes back in a dashboard a credit note", arguments: Engine.allCases)
  func refunded(engine: Engine) async throws {
    let scene = try await Scene(engine, takesPayments: true)
    let bill = try await scene.groupOrder()
    #expect(try await scene.papers("\(bill)-0") == [])
    try await scene.pay(bill)
    try await scene.giveBack(10500, of: bill)
    #expect(try await scene.papers("\(bill)-0") == ["26-27/000001 40000 2000 42000", "26-27/C00001 10000 500 10500"])
    let step = try await scene.figures()
    let amounts = [step.total, step.sales, step.tax, step.refunded, step.paidBack, step.invoiced, step.credited]
    #expect(amounts.map(\.minorUnits) == [31500, 30000, 1500, 10500, 10500, 42000, 10500])
    try await scene.end()
  }

  @Test(
    "a changed line of a paid order gives one document, for the difference",
    arguments: [
      (#""quantity":0"#, ["26-27/C00001 10000 500 10500"], [1]),
      (#""dishName":"Rice""#, ["26-27/C00001 4000 200 4200"], [1, -1]),
      (#""dishName":"Thali","chargesExtra":true"#, ["26-27/000002 5000 250 5250"], [1, -1]),
      (#""dishName":"Kadhi""#, [], []),
    ] as [(String, [String], [Int])])
  func changed(fields: String, papers: [String], quantities: [Int]) async throws {
    let scene = try await Scene(takesPayments: true)
    let bill = try await scene.groupOrder()
    try await scene.pay(bill)
    try await scene.change("\(bill)-0", fields)
    #expect(try await scene.papers("\(bill)-0") == ["26-27/000001 40000 2000 42000"] + papers)
    let later = try await scene.directory.invoices.list("t", ofOrder: "\(bill)-0").dropFirst()
    #expect(later.flatMap { $0.supply.lines.map(\.quantity) }.sorted(by: >) == quantities)
    #expect(later.allSatisfy { $0.supply.adjustment == .zero && $0.corrects.count == 1 })
    try await scene.end()
  }

  @Test("the orders of one cart share an invoice, and cancelling one credits its share", arguments: [true, false])
  func individual(takesPayments: Bool) async throws {
    let scene = try await Scene(takesPayments: takesPayments)
    let cart = try await scene.groupOrder(.individual)
    try await scene.serve("\(cart)-0")
    try await scene.move("\(cart)-1", to: .cancelled)
    #expect(try await scene.papers("\(cart)-0") == ["26-27/000001 40000 2000 42000", "26-27/C00001 20000 1000 21000"])
    let note = try #require(try await scene.directory.invoices.list("t", ofOrder: "\(cart)-1").last).supply
    #expect(note.lines.map(\.quantity) == [3] && note.adjustment.minorUnits == -10000)
    try await scene.end()
  }

  @Test("prices that include tax are what guests pay, and the invoice shows the tax", arguments: Engine.allCases)
  func included(engine: Engine) async throws {
    let scene = try await Scene(engine)
    try await scene.tax(areIncluded: true)
    _ = try await scene.directory.menus.changeDish("t", "dal", try DishChange(Array(#"{"available":true}"#.utf8)))
    _ = try await scene.directory.menus.put("t", try await scene.directory.menus.get("t").dishes, currency: .inr)
    let (alone, together) = (try await scene.order(), "\(try await scene.groupOrder())-0")
    try await scene.tax(areIncluded: false)
    for id in [alone, together] {
      let order = try await scene.directory.orders.get("t", id)
      #expect(order.includedTaxes == Scene.gst && order.charges?.tax.isNone == true)
      try await scene.serve(id)
    }
    #expect(try await scene.papers(alone) == ["26-27/000001 9524 476 10000"])
    #expect(try await scene.papers(together) == ["26-27/000002 38096 1904 40000"])
    #expect(try await scene.figures().tax.minorUnits == 2380)
    try await scene.end()
  }

  @Test("numbers begin again for each tenant and financial year, and their times never go back")
  func years() async throws {
    let scene = try await Scene()
    _ = try await scene.directory.customers.upsert("u", scene.phones[0], CustomerChange(name: "Asha"))
    var issued: [Invoice] = []
    for (tenant, minutes) in [("t", 239), ("t", 238), ("u", 239), ("t", 240)] as [(TenantID, Int64)] {
      scene.clock.millis.withLock { $0 = Scene.start.millis + minutes * 60_000 }
      issued += try await scene.directory.invoices.issue(tenant, for: try await scene.order(tenant: tenant))
    }
    #expect(issued.map(\.number.text) == ["26-27/000001", "26-27/000002", "26-27/000001", "27-28/000001"])
    #expect(issued[0].issuedAt == issued[1].issuedAt)
    try await scene.end()
  }

  @Test("many at once on several nodes get each number once, without a gap", arguments: Engine.allCases)
  func atOnce(engine: Engine) async throws {
    let scene = try await Scene(engine)
    let other = engine == .sqlite ? scene.node.store : try await scene.place.open()
    let directories = [scene.directory, Directory(store: other, now: { Scene.start }, makeID: { "" })]
    var orders: [String] = []
    for _ in 0..<25 { orders.append(try await scene.order()) }
    let serials = try await withThrowingTaskGroup(of: [Invoice].self) { group in
      for order in orders {
        for directory in directories { group.addTask { try await directory.invoices.issue("t", for: order) } }
      }
      return try await group.reduce(into: [Int64]()) { $0 += $1.map(\.number.serial) }
    }
    #expect(serials.sorted() == (Int64(1)...25).flatMap { [$0, $0] })
    if engine != .sqlite { await other.close() }
    try await scene.end()
  }

  @Test(
    "whatever happens, the figures are the invoices less the credit notes once all is served",
    arguments: paired(Array(1...UInt64(4 * rounds)), Engine.allCases))
  func anything(seed: UInt64, engine: Engine) async throws {
    var random = SplitMix64(seed: seed)
    let scene = try await Scene(engine, takesPayments: true)
    var (orders, bills): ([String], [String]) = ([try await scene.order()], [])
    for _ in 0..<40 {
      let order = try await scene.directory.orders.get("t", random.pick(orders))
      switch random.below(9) {
      case 0: orders.append(try await scene.order(1 + random.below(5)))
      case 1:
        bills.append(try await scene.groupOrder(random.pick(KitchenOrders.allCases)))
        orders += try await scene.directory.carts.orders("t", placedBy: bills[bills.count - 1]).map(\.id)
      case 2: try await scene.tax(areIncluded: random.once(in: 2))
      case 3 where !bills.isEmpty: try await scene.pay(random.pick(bills))
      case 4 where !bills.isEmpty: try await scene.giveBack(Int64(1 + random.below(5000)), of: random.pick(bills))
      case 5 where order.status != .cancelled: _ = try await scene.directory.invoices.issue("t", for: order.id)
      case 6 where order.status != .cancelled && !order.items.isEmpty:
        let changes = [#""quantity":0"#, #""dishName":"Rice""#, #""dishName":"Thali","chargesExtra":true"#]
        // A line cannot become what it is.
        _ = try await DirectoryHarness.refusal { try await scene.change(order.id, random.pick(changes)) }
      case _ where order.items.isEmpty: break
      default:
        let isCancelled = order.status == .cancelled
        try await scene.move(order.id, to: isCancelled ? .pending : .cancelled, takesBack: isCancelled)
      }
      try #require(try await scene.faults() == [])
    }
    for order in try await scene.directory.orders.list("t", in: .pending, size: 200).entries {
      try await scene.serve(order.id)
    }
    let selection = InvoiceSelection(Scene.start..<Timestamp(millis: .max), by: .ordered)
    let balance = try await scene.directory.invoices.list("t", selection, size: 200).entries.balance
    let step = try await scene.figures()
    #expect([step.sales, step.tax, step.total] == [balance.taxableValue, balance.tax, balance.total])
    #expect(step.total == step.invoiced - step.credited)
    try await scene.end()
  }

  @Test("an audit of a period reads only its bills and invoices, and misses no others", arguments: Engine.allCases)
  func auditPeriod(engine: Engine) async throws {
    let scene = try await Scene(engine, takesPayments: true)
    for _ in 1...3 {
      try await scene.pay(try await scene.groupOrder())
      scene.clock.millis.withLock { $0 += 60_000 }
    }
    let period = Scene.start.advanced(by: .seconds(60))..<Scene.start.advanced(by: .seconds(120))
    let audit = try await scene.directory.audits.invoices(of: nil, in: period)
    #expect(audit.invoices == 1 && audit.faults == [])
    #expect(try await scene.directory.audits.bills(of: "t", in: period, after: "").count == 1)
    try await scene.end()
  }

  @Test("reports from rollups equal those from the records, also after old sales change", arguments: Engine.allCases)
  func rollups(engine: Engine) async throws {
    let scene = try await Scene(engine, takesPayments: true)
    let (directory, hour) = (scene.directory, Int64(3_600_000))
    var (orders, bills) = ([String](), [String]())
    for number in 1...6 {
      orders.append(try await scene.order(number, of: "Dish \(number % 3)"))
      bills.append(try await scene.groupOrder())
      scene.clock.millis.withLock { $0 += 13 * hour }
      try await scene.pay(bills[number - 1])
    }
    func reports(at level: FeatureLevel) async throws -> [String] {
      _ = try await directory.store.writeRecords {
        try $0.run("UPDATE meta SET value = $1 WHERE key = 'feature_level'", "\(level.rawValue)")
      }
      var (random, reports) = (SplitMix64(seed: 1), [String]())
      for hours in [2000, 2000, 2000, 60, 60, 30] as [Int64] {
        let from = Scene.start.millis + (reports.isEmpty ? -48 * hour : Int64(random.below(40 * Int(hour))))
        let sales = try await directory.reports.sales(
          of: "t", from: Timestamp(millis: from), to: Timestamp(millis: from + hours * hour),
          stepMillis: hours * hour / 61, in: .inr)
        reports.append(String(decoding: JSONWriter.object { $0.sales(sales) }, as: UTF8.self))
      }
      return reports
    }
    func rollupCount() async throws -> Int {
      try await DirectoryHarness.everything(in: scene.place.open(), engine).count { $0.table == "sales_rollups" }
    }
    var previous = try await reports(at: .initial)
    #expect(try await rollupCount() == 0)
    scene.clock.millis.withLock { $0 += 40 * 24 * hour }
    #expect(try await reports(at: .salesRollups) == previous)
    #expect(try await rollupCount() > 40)
    let changes: [() async throws -> Void] = [
      { try await scene.move(orders[1], to: .cancelled) }, { try await scene.giveBack(5000, of: bills[2]) },
      { _ = try await directory.invoices.issue("t", for: orders[4]) },
    ]
    for change in changes {
      try await change()
      let expected = try await reports(at: .initial)
      #expect(expected != previous)
      #expect(try await reports(at: .salesRollups) == expected)
      previous = expected
    }
    try await scene.end()
  }

  @Test(
    "the accountant's file has a column for each tax, negative credit notes, and no formula", arguments: Engine.allCases
  )
  func file(engine: Engine) async throws {
    let scene = try await Scene(engine)
    try await scene.set(#"{"taxNumber":"=1+1","invoices":{"dayEndsAt":"04:00"}}"#)
    scene.clock.millis.withLock { $0 += 270 * 60_000 }
    let order = try await scene.order()
    _ = try await scene.directory.invoices.issue("t", for: order)
    scene.clock.millis.withLock { $0 += 12 * 3_600_000 }
    try await scene.move(order, to: .cancelled)
    let day = try await scene.directory.invoices.calendar(of: "t").period(ofBusinessDay: "2027-03-31")
    func lines(by time: InvoiceSelection.Time) async throws -> [Substring] {
      var file: [UInt8] = []
      try await InvoiceTable(of: "t", InvoiceSelection(day, by: time), in: scene.directory).write { file += $0 }
      return String(decoding: file, as: UTF8.self).split(separator: "\r\n")
    }
    let all = try await lines(by: .ordered)
    #expect(all[0].hasSuffix(#""Taxable value","CGST 2.5%","SGST 2.5%",Delivery,Tip,Total"#))
    #expect(
      all.dropFirst() == [
        "Invoice,27-28/000001,2027-04-01,00:30,2027-03-31,,#1,takeaway,,'=1+1,INR,100,0,0,100,2.5,2.5,0,0,105",
        #""Credit note",27-28/C00001,2027-04-01,12:30,2027-03-31,27-28/000001,#1,takeaway,,'=1+1,INR,-100,0,0,-100,-2.5,-2.5,0,0,-105"#,
      ])
    #expect(try await lines(by: .issued) == Array(all.prefix(2)))
    try await scene.end()
  }

  @Test("an invoice has nothing of a customer after they are erased, and still adds up", arguments: Engine.allCases)
  func erased(engine: Engine) async throws {
    let scene = try await Scene(engine)
    let order = try await scene.order(of: "Cake for \(scene.phones[0].text)")
    _ = try await scene.directory.invoices.issue("t", for: order)
    try await scene.directory.personalData.eraseCustomer("t", scene.phones[0])
    try await scene.move(order, to: .cancelled)
    #expect(try await scene.papers(order) == ["26-27/000001 10000 500 10500", "26-27/C00001 10000 500 10500"])
    let rows = try await DirectoryHarness.everything(in: scene.node.store, engine)
    #expect(
      !rows.contains { $0.row.contains(scene.phones[0].text) || $0.table == "invoices" && $0.row.contains("Asha") })
    try await scene.end()
  }

  @Test("the audit finds gaps, wrong sums, and served orders without an invoice", arguments: Engine.allCases)
  func audit(engine: Engine) async throws {
    let scene = try await Scene(engine)
    var orders: [String] = []
    for index in 0..<6 {
      orders.append(try await scene.order())
      _ = try await scene.directory.invoices.issue("t", for: orders[index])
    }
    try await scene.node.store.writeRecords { [orders] records in
      try records.run("DELETE FROM invoices WHERE serial IN (2, 3, 6)")
      try records.run("UPDATE invoices SET total = 1 WHERE serial = 4")
      try records.run("UPDATE orders SET status = 'cancelled' WHERE id = $1", orders[4])
      try records.run("UPDATE orders SET status = 'delivered' WHERE id = $1", orders[5])
    }
    #expect(
      try await scene.faults() == [
        "invoices of t: 26-27/000002 to 26-27/000003 are missing",
        "invoice 26-27/000004 of t: its total is 0.01 INR, and its parts add up to 105.00 INR",
        "invoice 26-27/000005 of t: invoices less credit notes are 105.00 INR with 5.00 INR tax, "
          + "and 0.00 INR with 0.00 INR tax was sold",
        "invoices of t: 26-27/000006 is missing", "order \(orders[5]): it is served, and has no invoice",
      ])
    #expect(try await scene.directory.audits.invoices(of: "s").faults == [])
    await scene.node.stop()
  }
}
