import Foundation
import Processes

/// Acts on an operator's cluster with the commands of its supervisor, or with a program of the operator's.
package struct CommandAdapter: ClusterAdapter {
  private enum Supervisor: String { case systemd, compose, kubectl }

  private let name: String
  private let options: [String]
  /// Nil if `name` is a program.
  private var supervisor: Supervisor? { Supervisor(rawValue: name) }

  /// The pods whose server is not process 1, or that the options of `kubectl debug` are for.
  private var debuggedPods: Set<String> = []

  var isProgram: Bool { supervisor == nil }

  /// - Parameter text: `systemd`, `compose`, `kubectl` or a program's path, and then options for it, separated by spaces.
  package init(_ text: String) throws(DrillError) {
    let words = text.split(separator: " ").map(String.init)
    (name, options) = (words.first ?? "", Array(words.dropFirst()))
    let isProgram = name.contains("/") && FileManager.default.isExecutableFile(atPath: name)
    guard isProgram || supervisor != nil else {
      throw DrillError("it must be systemd, compose, kubectl, or the path of an executable program with a slash")
    }
    for (previous, option) in zip([""] + options, options) where !option.hasPrefix("-") || option.contains("=") {
      let parts = option.split(separator: "=", maxSplits: 1).map(String.init)
      if Secrets.isName(parts.count == 2 ? parts[0] : previous) { Secrets.add(parts.last ?? "") }
    }
  }

  /// The supervisor's program, if it is not in `PATH`.
  package var missingProgram: String? {
    guard let supervisor else { return nil }
    let program = [.systemd: "systemctl", .compose: "docker"][supervisor] ?? name
    let folders = (ProcessInfo.processInfo.environment["PATH"] ?? "/bin:/usr/bin").components(separatedBy: ":")
    return folders.contains { FileManager.default.isExecutableFile(atPath: "\($0.isEmpty ? "." : $0)/\(program)") }
      ? nil : program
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

  /// Finds out how each pod that the steps kill can be killed.
  ///
  /// - Throws: what a pod lacks for that.
  package func prepared(for steps: [DrillStep]) async throws -> CommandAdapter {
    guard supervisor == .kubectl else { return self }
    var adapter = self
    let (kubectl, fields) = (["kubectl"] + options, "{.spec.shareProcessNamespace}{.spec.hostPID}")
    for case .run(.kill, let pod) in steps {
      let query = kubectl + ["get", "pod", pod.name, "--output=jsonpath=shared=(\(fields))"]
      let result = try await CommandResult(of: query)
      if !result.output.contains("unknown flag") { try check(result, of: query) }
      guard result.output.contains(/shared=\((false)*\)/) else {
        adapter.debuggedPods.insert(pod.name)
        continue
      }
      do {
        try await output(of: kubectl + ["exec", pod.name, "--", "prlimit", "--pid=1", "--cpu"])
      } catch let error as DrillError {
        throw DrillError(
          "to kill \(pod.name), the drill needs kubectl exec and prlimit in its image, which Stonepot's has from 0.6.0 on; "
            + "or else shareProcessNamespace: true and the image busybox. \(error)")
      }
    }
    return adapter
  }

  package func describe(_ action: ProcessAction, _ member: ClusterStatus.Member) -> String {
    withoutOptions(commandLine(action, member))
  }

  package func commandLine(_ action: ProcessAction, _ member: ClusterStatus.Member) -> String {
    command(action, member)?.joined(separator: " ") ?? "Kubernetes starts it again"
  }

  /// For reports: any option may be a secret.
  private func withoutOptions(_ line: String) -> String {
    options.isEmpty ? line : line.replacing(" \(options.joined(separator: " ")) ", with: " … ", maxReplacements: 1)
  }

  package func perform(_ action: ProcessAction, _ member: ClusterStatus.Member) async throws {
    guard let command = command(action, member) else { return }
    let result = try await CommandResult(of: command)
    // What `kubectl exec` has started may be killed with its container.
    if supervisor == .kubectl, action == .kill, result.exit == .code(128 + SIGKILL) { return }
    try check(result, of: command)
  }

  package func query(_ query: ProcessQuery, _ member: ClusterStatus.Member) async throws -> String {
    try await output(of: [name] + options + [query.rawValue, member.name])
  }

  package func use(program: String) async throws { try await output(of: [name] + options + ["use", program]) }

  package func runOnStore(_ command: [String]) async throws -> CommandResult {
    try await CommandResult(of: [name] + options + ["run"] + command)
  }

  @discardableResult
  private func output(of command: [String]) async throws -> String {
    let result = try await CommandResult(of: command)
    try check(result, of: command)
    return result.output
  }

  private func check(_ result: CommandResult, of command: [String]) throws(DrillError) {
    if result.exit == .code(0) { return }
    // It may print its arguments.
    let values = options.compactMap { $0.split(separator: "=", maxSplits: 1).last }.filter { $0.count >= 12 }
    let summary = values.reduce(result.summary) { $0.replacing($1, with: "[redacted]") }
    throw DrillError("`\(withoutOptions(command.joined(separator: " ")))` \(summary)")
  }

  private func command(_ action: ProcessAction, _ member: ClusterStatus.Member) -> [String]? {
    switch supervisor {
    case .systemd:
      let remote = member.host.isLoopback ? [] : ["--host=\(member.host)"]
      // Killing all of a unit's threads can fail. Every version of systemd accepts this prefix of `--kill-whom`.
      let verb = action == .kill ? ["kill", "--kill-who=main", "--signal=KILL"] : ["\(action)"]
      return ["systemctl"] + remote + options + verb + ["stonepot-\(member.kind)"]
    case .compose: return ["docker", "compose"] + options + action.words(for: member.name)
    case .kubectl where action == .start: return nil
    case .kubectl where action == .stop: return ["kubectl"] + options + ["delete", "pod", member.name]
    // Deleting a pod always sends SIGTERM first, and nothing in a container can send SIGKILL to its process 1. But the
    // kernel does, when the process exceeds its limit of processor time.
    case .kubectl where !debuggedPods.contains(member.name):
      return ["kubectl"] + options + ["exec", member.name, "--", "prlimit", "--pid=1", "--cpu=0"]
    case .kubectl:
      return ["kubectl"] + options + ["debug", member.name, "--image=busybox", "--profile=restricted"]
        + ["--", "killall", "-KILL", "stonepot"]
    case nil: return [name] + options + action.words(for: member.name)
    }
  }
}

extension String {
  fileprivate var isLoopback: Bool { contains(/^(127\.|localhost$|\[::1\])/) }
}
