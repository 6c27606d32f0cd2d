import Foundation

/// Acts on an operator's cluster with the commands of its supervisor, or with a program of the operator's.
package struct CommandAdapter: ClusterAdapter {
  private enum Supervisor: String { case systemd, compose, kubectl }

  /// Above the 90 s after which supervisors kill a process that does not stop.
  private static let timeout = Duration.seconds(120)

  private let name: String
  private let options: [String]
  /// Nil if `name` is a program.
  private var supervisor: Supervisor? { Supervisor(rawValue: name) }

  /// - Parameter text: `systemd`, `compose`, `kubectl` or a program's path, and then options for it, separated by spaces.
  package init(_ text: String) throws(DrillError) {
    let words = text.split(separator: " ").map(String.init)
    (name, options) = (words.first ?? "", Array(words.dropFirst()))
    let isProgram = name.contains("/") && FileManager.default.isExecutableFile(atPath: name)
    guard isProgram || supervisor != nil else {
      throw DrillError("it must be systemd, compose, kubectl, or the path of an executable program with a slash")
    }
  }

  /// - Throws: if a unit of systemd could be another process than the member that is meant.
  package func validate(_ members: [ClusterStatus.Member], behind gateways: [LoadTarget]) throws(DrillError) {
    guard supervisor == .systemd else { return }
    guard Set(members.map { command(.stop, $0) }).count == members.count else {
      throw DrillError("the systemd adapter needs one node and one gateway on a machine at most")
    }
    guard gateways.allSatisfy(\.host.isLoopback) || !members.contains(where: \.host.isLoopback) else {
      throw DrillError("a member has a loopback address, so run the drill on its machine, with a loopback --url")
    }
  }

  package func describe(_ action: ProcessAction, _ member: ClusterStatus.Member) -> String {
    command(action, member)?.joined(separator: " ") ?? "Kubernetes starts it again"
  }

  package func perform(_ action: ProcessAction, _ member: ClusterStatus.Member) async throws {
    guard let command = command(action, member) else { return }
    // Our own output may be gone after an interruption, and the command would fail to write there.
    let log = FileManager.default.temporaryDirectory.appending(path: "stonepot-adapter-\(UUID()).log")
    let exit = try await Subprocess(command, log: log.path).wait(killingAfter: Self.timeout)
    let output = String(decoding: try Data(contentsOf: log).suffix(500), as: UTF8.self)
    try FileManager.default.removeItem(at: log)
    guard exit == .code(0) else {
      throw DrillError("`\(describe(action, member))` \(exit): \(output.split(separator: "\n").joined(separator: " "))")
    }
  }

  private func command(_ action: ProcessAction, _ member: ClusterStatus.Member) -> [String]? {
    switch supervisor {
    case .systemd:
      let remote = member.host.isLoopback ? [] : ["--host=\(member.host)"]
      // Killing all of a unit's threads can fail. Every version of systemd accepts this prefix of `--kill-whom`.
      let verb = action == .kill ? ["kill", "--kill-who=main", "--signal=KILL"] : [action.rawValue]
      return ["systemctl"] + remote + options + verb + ["stonepot-\(member.kind)"]
    case .compose: return ["docker", "compose"] + options + [action.rawValue, member.name]
    case .kubectl where action == .start: return nil
    case .kubectl where action == .stop: return ["kubectl"] + options + ["delete", "pod", member.name]
    // Deleting a pod always sends SIGTERM first.
    case .kubectl:
      return ["kubectl"] + options + ["debug", member.name, "--image=busybox", "--profile=restricted"]
        + ["--", "killall", "-KILL", "stonepot"]
    case nil: return [name] + options + [action.rawValue, member.name]
    }
  }
}

extension String {
  fileprivate var isLoopback: Bool { contains(/^(127\.|localhost$|\[::1\])/) }
}
