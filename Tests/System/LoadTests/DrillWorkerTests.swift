import NIOCore
import NIOPosix
import TestSupport
import Testing

@testable import Load

@Suite("The clients of a drill")
struct DrillWorkerTests {
  private final class Witness: Sendable {}

  @Test("they give up on the journals of a cluster that stays down, and are freed for the next drill")
  func clusterStaysDown() async throws {
    let server = try await LoopbackServer.start(answering: "HTTP/1.1 503 Down\r\nContent-Length: 0\r\n\r\n")
    let gateway = try await LoadDialing(LoadTarget(host: "127.0.0.1", port: server.port))
    weak var heldByWorker: Witness?
    let complaints = try await withEventLoops(1) { group in
      let (eventLoop, witness) = (group.next(), Witness())
      heldByWorker = witness
      return try await eventLoop.flatSubmit {
        let worker = DrillWorker(scenario: DrillScenario(roomPrefix: "r"), gateways: [gateway], eventLoop: eventLoop)
        worker.onEvent = { _ in withExtendedLifetime(witness) {} }
        _ = worker.setUp()
        return worker.readAll(timeout: .milliseconds(100)).assumeIsolated().flatMap {
          let complaints = worker.histories.map(\.outcome.complaint)
          return worker.closeAll().map { complaints }
        }.nonisolated()
      }.get()
    }
    await server.stop()
    #expect(!complaints.contains(nil) && complaints.last == "no other journal could be read")
    try await eventually("the worker to be freed") { heldByWorker == nil }
  }
}
