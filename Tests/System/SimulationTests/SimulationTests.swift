import Foundation
import TestSupport
import Testing

/// Runs the simulation as a separate program, because it takes over the Swift runtime. Only a few seeds and planted
/// bugs are run here, because each takes some seconds. `make simulate` runs any number of seeds, and `make
/// simulate-mutants` all planted bugs.
@Suite("Clusters in virtual time", .timeLimit(.minutes(20)))
struct SimulationTests {
  @Test("no guarantee is broken, and writes of deposed owners are refused")
  func seeds() async throws {
    let (exit, output) = try await simulate(["--seeds", "12"])
    #expect(exit == .code(0), "\(output.suffix(4000))")
    print(lastLine(of: output))
  }

  @Test(
    "the cluster comes to rest beside a node that cannot dial, or a gateway that cannot be dialed",
    arguments: [17, 29, 89])
  func firewall(seed: Int) async throws {
    let output = try await simulate(["--seeds", "1", "--first", "\(seed)"]).output
    #expect(output.contains("0 break safety, 0 liveness"), "\(output.suffix(4000))")
  }

  @Test("twelve nodes that are short of processor time stay calm, and keep nothing of members that have gone")
  func membership() async throws {
    let (exit, output) = try await simulate(["--nodes", "12", "--seeds", "2"])
    #expect(exit == .code(0), "\(output.suffix(4000))")
  }

  @Test("a seed gives the same run in every process")
  func replay() async throws {
    let arguments = ["--seeds", "1", "--first", "819"]
    let first = try await simulate(arguments).output
    #expect(first.contains("0 break safety, 0 liveness"))
    #expect(try await simulate(arguments).output == first)
  }

  @Test(
    "a planted bug is found",
    arguments: Set(
      try await mutants().prefix(3) + [
        "heartbeat-without-writer", "leaked-sessions", "crashes-read-once", "gossip-only-routing", "unbounded-gossip",
      ]))
  func mutant(name: String) async throws {
    let (exit, output) = try await simulate(["--mutant", name])
    #expect(exit == .code(0), "\(output.suffix(4000))")
    print(lastLine(of: output))
  }

  @Test("invalid options are refused")
  func usage() async throws {
    for arguments in [["--sedes", "3"], ["--seeds", "0"], ["--mutant", "no such bug"]] {
      #expect(try await simulate(arguments).exit == .code(64), "\(arguments)")
    }
  }

  private static func mutants() async throws -> [String] {
    try await simulate(["--mutants"]).output.split(separator: "\n").map(String.init)
  }
}

private func lastLine(of output: String) -> String {
  let lines = output.split(separator: "\n").map(String.init)
  return lines.last ?? ""
}

private func simulate(_ arguments: [String]) async throws -> (exit: Subprocess.Exit, output: String) {
  let result = try await ChildProcess(ChildProcess.built("simulate"), arguments).result(killingAfter: nil)
  return (result.exit, result.output + result.errors)
}
