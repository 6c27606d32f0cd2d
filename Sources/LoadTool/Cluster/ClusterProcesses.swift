package import Foundation
import Processes
import Synchronization

/// Starts and ends the nodes and gateways of a cluster on this machine. Each appends to a log of its name.
package final class ClusterProcesses: Sendable {
  /// Above the 55 s that a process takes to stop.
  private static let stopTimeout = Duration.seconds(90)

  package let members: [ClusterStatus.Member]
  private let folder: URL
  /// That of all processes.
  let environment: [String: String]
  private let running = Mutex<[String: Subprocess]>([:])

  /// The processes get `variables`, and `inherited` without its settings: those may belong to a real cluster.
  package init(
    _ members: [ClusterStatus.Member], folder: URL, variables: [String: String] = [:],
    inherited: [String: String] = ProcessInfo.processInfo.environment
  ) {
    (self.members, self.folder) = (members, folder)
    environment = inherited.filter { !$0.key.hasPrefix("STONEPOT_") }.merging(variables) { $1 }
  }

  /// - Parameters:
  ///   - settings: by their variables' names without `STONEPOT_`.
  ///   - output: a descriptor that takes the place of the log.
  package func launch(
    _ member: ClusterStatus.Member, command: [String], settings: [String: String], output: Int32? = nil
  ) throws {
    let join = members.filter { $0.kind == .node }.map(\.address).joined(separator: ",")
    let all = ["NAME": member.name, "PEER_LISTEN": member.address, "JOIN": join].merging(settings) { $1 }
    let variables = environment.merging(all.map { ("STONEPOT_\($0)", $1) }) { $1 }
    let process =
      try output.map { try Subprocess(command, environment: variables, output: $0, errors: $0, isDetached: true) }
      ?? Subprocess(command, environment: variables, log: logPath(of: member))
    running.withLock { $0[member.name] = process }
  }

  func process(of member: ClusterStatus.Member) throws -> Subprocess {
    guard let process = running.withLock({ $0[member.name] }) else { throw DrillError("\(member.name) is not running") }
    return process
  }

  /// Sends the signal, and waits for the end.
  package func end(_ member: ClusterStatus.Member, by signal: Int32) async throws {
    let process = running.withLock { $0.removeValue(forKey: member.name) }
    process?.send(signal)
    try await process?.wait(killingAfter: Self.stopTimeout)
  }

  package func log(of member: ClusterStatus.Member) throws -> String {
    String(decoding: try Data(contentsOf: URL(filePath: logPath(of: member))), as: UTF8.self)
  }

  /// - Throws: if a process has ended by itself.
  package func checkRunning() throws {
    for member in members {
      guard let exit = running.withLock({ $0[member.name]?.exit }) else { continue }
      throw DrillError("\(member.name) \(exit): \(try log(of: member).split(separator: "\n").last ?? "")")
    }
  }

  private func logPath(of member: ClusterStatus.Member) -> String { "\(folder.path)/\(member.name).log" }
}
