import ArgumentParser
import Load
import UnixSignals

/// For `cluster/tenants probe`.
struct ProbeCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "probe",
    abstract: "Let guests order for some seconds or until SIGTERM, and print their p99 and max in microseconds.",
    shouldDisplay: false)

  @Argument var seconds: Double
  @Argument var urls: [String]
  @OptionGroup var key: RecordsKey

  func run() async throws {
    let probe = GuestProbe(of: try await ClusterStatusClient(key.targets(at: urls)), tenant: "probe")
    let signals = await UnixSignalsSequence(trapping: .sigterm)
    let measuring = Task { try await probe.measure(seconds: seconds) }
    Task { for await _ in signals { measuring.cancel() } }
    let millis = try await measuring.value
    StatusLine.drill.say("the guests' slowest request took \(millis.max) ms: \(await probe.slowestRequest)")
    print(Int(millis.p99 * 1000), Int(millis.max * 1000))
  }
}
