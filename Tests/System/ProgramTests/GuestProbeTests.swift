import TestSupport
import Testing

@testable import Load
@testable import RestaurantAPITests

@Suite("The guests of a drill's proofs")
struct GuestProbeTests {
  @Test("they order at a server, and pass over a stopped gateway unless each must take an order")
  func orders() async throws {
    try await withPrograms { directory in
      let server = try await ServingProcess.start(directory.file("rooms.sqlite"))
      let running = try await LoadDialing(LoadTarget(host: "127.0.0.1", port: server.port))
      let stopped = try await LoadDialing(LoadTarget(host: "127.0.0.1", port: FreePorts.find(1)[0]))
      try await GuestProbe(gateways: [running], tenant: "one").orderAtEachGateway()
      let probe = GuestProbe(gateways: [running, stopped], tenant: "two")
      #expect(try await probe.measure(seconds: 0).max > 0)
      await #expect(throws: DrillError.self) { try await probe.orderAtEachGateway() }
      #expect(!server.child.hasExited)
    }
  }
}
