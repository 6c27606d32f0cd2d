import Foundation
import Testing

@testable import Load

@Suite("Secrets in reports")
struct SecretsTests {
  @Test(
    "credentials in URLs and arguments are redacted, and nothing else",
    arguments: [
      ("postgres://asha:p%40ss@db/orders", "postgres://[redacted]@db/orders"),
      ("GET /r?v=2&token=ey.J&since=3: 502", "GET /r?v=2&token=[redacted]&since=3: 502"),
      ("STORE=postgres://db/orders?password=a", "STORE=postgres://db/orders?password=[redacted]"),
      (#"--from-literal=apiKey="a b" KEY_RATE=off"#, "--from-literal=apiKey=[redacted] KEY_RATE=off"),
      ("Authorization: Bearer a.b", "Authorization: Bearer [redacted]"),
      ("psql password=a host=db", "psql password=[redacted] host=db"),
      (
        "--token-file=admin.token status=ready asha@example.org",
        "--token-file=admin.token status=ready asha@example.org"
      ),
    ])
  func texts(text: String, expected: String) { #expect(text.redacted == expected) }

  @Test(
    "an adapter's options are left out, also where its command prints them", arguments: ["--token=", "--token ", ""])
  func adapters(option: String) async throws {
    let secret = option.isEmpty ? UUID().uuidString : String(UUID().uuidString.prefix(8))
    // It fails, and names the files that it cannot find.
    let adapter = try CommandAdapter("/bin/cat -- \(option)\(secret)")
    let member = LocalCluster.members[0]
    #expect(adapter.describe(.kill, member) == "/bin/cat … kill node-1")
    #expect(adapter.commandLine(.kill, member).contains(secret))
    let error = try await #require(throws: DrillError.self) { try await adapter.perform(.kill, member) }
    #expect(error.description.contains("[redacted]") && !error.description.contains(secret))
  }

  @Test("a load's report has its URLs without their secrets")
  func urls() throws {
    var scenario = OrderScenario(roomPrefix: "r")
    scenario.receiverURL = "https://asha:hidden@hooks.example/hidden?x=hidden"
    let target = try #require(LoadTarget(url: "wss://a.example/rooms?x=hidden"))
    let driver = LoadReport.Driver(cpuSeconds: 0, cpuMicrosPerOperation: 0, busyFraction: 0)
    let report = LoadReport(of: LoadTally(), .orders(scenario), at: target, seconds: 1, driver: driver)
    let json = String(decoding: try JSONEncoder().encode(report), as: UTF8.self)
    #expect(json.contains("hooks.example") && !json.contains("hidden"))
  }
}
