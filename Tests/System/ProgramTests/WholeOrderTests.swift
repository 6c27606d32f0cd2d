import Load
import TestSupport
import Testing

@testable import RestaurantAPITests

@Suite("Load of whole orders", .timeLimit(.minutes(10)))
struct WholeOrderTests {
  @Test("in token mode, parties order and pay, and desks and the receiver hear of everything")
  func wholeOrders() async throws {
    let (secret, admin) = ("0123456789abcdef0123456789abcdef", "an-admin-token-0123456789")
    try await withPrograms { directory async throws in
      let served = try await ServingProcess.start(
        directory.file("orders.sqlite"),
        ["--auth", "token", "--token-secret", secret, "--admin-token", admin, "--webhook-private-addresses"])
      var target = LoadTarget(host: "127.0.0.1", port: served.port)
      target.recordsKey = admin
      // Four parties, of which two have two rounds at a table.
      var scenario = OrderScenario(roomPrefix: "whole")
      scenario.ordersPerSecond = 30
      scenario.measuredSeconds = 0.2
      scenario.tableShare = 0.5
      scenario.restaurants = 2
      scenario.participantsPerOrder = 2
      scenario.receiver = "127.0.0.1:0"
      scenario.patienceSeconds = 120
      let report = try await LoadRunner(.orders(scenario), target: target).run()
      let orders = try #require(report.orders)
      #expect(orders.objections == [] && report.isPassed, "\(orders.samples)")
      #expect([orders.final, orders.shown, orders.served, orders.bills, orders.webhooks] == [6, 6, 6, 4, 36])
      #expect(report[.finalToDesk].count == 6)
      #expect(orders.notTested == ["missingPush"])
      let steps = try #require(report.waits).steps
      #expect(
        steps.map(\.title) == ["table", "enter", "join", "add", "place", "final to desk", "pay", "serve", "progress"])
      #expect(steps[5].count == 6 && report.waits?.unfinished == 0 && orders.stepMillis.count == steps.count - 1)
      #expect(await Deployment(fetchingFrom: [target]).description.contains("; Stonepot "))
      #expect(report.page(title: "", about: "", date: "").contains("final to desk"))
    }
  }
}
