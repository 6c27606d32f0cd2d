import Foundation
import StoreTesting
import Synchronization
import TestSupport
import Testing

@testable import Store

@Suite("Connecting to PostgreSQL", .serialized, .timeLimit(.minutes(10)))
struct PostgresConnectorTests {
  @Test func theBackoffGrowsToItsMaximum() {
    let start = ContinuousClock.now
    var backoff = LoginBackoff(now: start)
    let admitted = stride(from: 0, to: 10_000, by: 200).filter { backoff.admit(now: start + .milliseconds($0)) }
    #expect(admitted == [0, 200, 400, 600, 1000, 1600, 2400, 3600, 5400, 7400, 9400])
  }

  @Test(arguments: [
    ("user=unknown", true), ("dbname=unknown", true), ("port=1", false), ("target_session_attrs=standby", false),
  ])
  func onlyARefusedLoginGetsABackoff(parameter: String, isRefused: Bool) async throws {
    let login = try await PostgresLogin(.patient(PostgresServer.shared().url(of: "postgres") + "&" + parameter))
    let failure = try #require(throws: PostgresFailure.self) { _ = try login.run(at: login.hosts[0]) }
    #expect(failure.isRefusedLogin == isRefused && !failure.message.contains("LOCATION"), "\(failure)")
  }

  @Test func aLookupThatHangsDoesNotHideTheNextHost() async throws {
    let (server, gate) = (try await PostgresServer.shared(), Gate())
    var settings = PostgresConfiguration.patient(server.url(of: "postgres").replacing("host=", with: "host=hangs,"))
    settings.connector = PostgresConnector(
      resolver: PostgresResolver { _ in
        gate.pass()
        return .failure(.temporary)
      })
    gate.shut()
    defer { gate.open() }
    for _ in 0..<3 { try PostgresConnection(settings).run("SELECT 1") }
    await until { gate.waiting == 1 }
  }

  @Test func aStandbysNameIsLookedUpBeforeItIsNeeded() async throws {
    let server = try await PostgresServer.shared()
    let names = Mutex<[String]>([])
    var settings = PostgresConfiguration.patient(
      server.url(of: "postgres").replacing(#/host=[^&]*/#) { $0.0 + ",standby" })
    settings.connector = PostgresConnector(
      resolver: PostgresResolver { name in
        names.withLock { $0.append(name) }
        return .failure(.temporary)
      })
    try PostgresConnection(settings).run("SELECT 1")
    await until { names.withLock { $0 } == ["standby"] }
  }

  @Test func addressesOutlastTheDNSServerButNotTheirName() throws {
    let results = Mutex<[PostgresResolver.Addresses]>([
      .success(["127.0.0.1"]), .failure(.temporary), .failure(.init(code: EAI_NONAME)),
    ])
    let resolver = PostgresResolver { _ in results.withLock { $0.removeFirst() } }
    for _ in 0..<2 { #expect(try resolver.addresses(of: "name", timeout: .seconds(100)) == ["127.0.0.1"]) }
    #expect(throws: PostgresFailure.self) { try resolver.addresses(of: "name", timeout: .seconds(100)) }
  }

  @Test func thePreviousAddressesServeWhileALookupHangs() throws {
    let gate = Gate()
    let resolver = PostgresResolver { _ in
      gate.pass()
      return .success(["127.0.0.1"])
    }
    #expect(try resolver.addresses(of: "name", timeout: .seconds(100)) == ["127.0.0.1"])
    gate.shut()
    defer { gate.open() }
    #expect(try resolver.addresses(of: "name", timeout: .zero) == ["127.0.0.1"])
  }
}
