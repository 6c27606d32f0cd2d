import Testing

@testable import Load

@Suite("Built-in drills")
struct BuiltInDrillTests {
  private let members = [
    ClusterStatus.Member(name: "a", kind: .node, address: "127.0.0.1:1", slots: 200),
    .init(name: "b", kind: .node, address: "10.0.0.2:1", slots: 824),
    .init(name: "drained", kind: .node, address: "10.0.0.3:1", weight: 0),
    .init(name: "g", kind: .gateway, address: "[fd00::1]:1"), .init(name: "-h", kind: .gateway, address: "h:1"),
  ]

  private let setup = DrillSetup(program: "stonepot")

  private static let killInPod =
    "kubectl exec a -- prlimit --pid=1 --cpu=0"

  private static let plans: [(BuiltInDrill, String, [String], [String])] = [
    (.kill, "compose -p x", [], ["docker compose -p x kill b", "docker compose -p x start b"]),
    (.kill, "kubectl", ["a"], [killInPod, "Kubernetes starts it again"]),
    (.drain, "kubectl -n x", ["a"], ["kubectl -n x delete pod a", "Kubernetes starts it again"]),
    (.drain, "systemd", ["a"], ["systemctl stop stonepot-node", "systemctl start stonepot-node"]),
    (
      .gatewayKill, "systemd", ["g"],
      ["kill --kill-who=main --signal=KILL", "start"].map { "systemctl --host=[fd00::1] \($0) stonepot-gateway" }
    ),
    (.rolling, "/bin/true", [], ["stop b", "start b", "stop a", "start a"].map { "/bin/true \($0)" }),
  ]

  @Test("adapters turn steps into commands", arguments: plans)
  func commands(drill: BuiltInDrill, adapter: String, names: [String], expected: [String]) throws {
    let adapter = try CommandAdapter(adapter)
    let commands = try drill.steps(for: members, only: names, setup: setup).compactMap { step -> String? in
      if case .run(let action, let member) = step { adapter.commandLine(action, member) } else { nil }
    }
    #expect(commands == expected)
  }

  @Test(
    "a node must get its share back",
    arguments: [([100, 100, 100], 266), ([800, 100, 100], 756), (Array(repeating: 100, count: 8), 76)])
  func shares(weights: [Int], minSlots: Int) throws {
    for slots in [minSlots - 1, minSlots] {
      let nodes = weights.enumerated().map {
        ClusterStatus.Member(name: "\($0)", kind: .node, address: "", weight: $1, slots: slots)
      }
      #expect(ClusterStatus(members: nodes, unownedSlots: 0).hasShare("0") == (slots == minSlots))
    }
    var setup = setup
    setup.adapter = try CommandAdapter("compose")
    #expect(try BuiltInDrill.kill.steps(for: members, only: [], setup: setup).contains(.awaitShare(members[1])))
  }

  @Test("a guest's request with a truncated response has failed, whatever the next gateway would say")
  func truncatedResponse() async throws {
    var (servers, gateways) = ([LoopbackServer](), [LoadDialing]())
    for length in [10, 2] {
      let server = try await LoopbackServer.start(answering: "HTTP/1.1 200 OK\r\nContent-Length: \(length)\r\n\r\n{}")
      servers.append(server)
      gateways.append(try await LoadDialing(LoadTarget(host: "127.0.0.1", port: server.port)))
    }
    let probe = GuestProbe(gateways: gateways, tenant: "t")
    let error = await #expect(throws: DrillError.self) { try await probe.measure(seconds: 0) }
    #expect(error?.description.contains("PUT /v1/tenants/t:") == true)
    for server in servers { await server.stop() }
  }

  @Test("an interruption ends a command without a timeout, and lets others finish")
  func interruption() async throws {
    let audit = Task { try await CommandResult(of: ["sleep", "100"], timeout: nil) }
    let undo = Task { try await CommandResult(of: ["sh", "-c", "sleep 0.2; echo done"]) }
    for task in [audit, undo] { task.cancel() }
    await #expect(throws: CancellationError.self) { try await audit.value }
    #expect(try await undo.value.output == "done")
  }

  @Test("systemd's units must be those of the members")
  func units() throws {
    let (adapter, local) = (try CommandAdapter("systemd"), [LoadTarget(host: "localhost", port: 1)])
    try adapter.validate(members, behind: local)
    #expect(throws: DrillError.self) { try adapter.validate(members, behind: [LoadTarget(host: "far", port: 1)]) }
    let neighbour = ClusterStatus.Member(name: "c", kind: .node, address: "10.0.0.2:2")
    #expect(throws: DrillError.self) { try adapter.validate(members + [neighbour], behind: local) }
  }

  @Test(
    "a node that leaves or gives up slots was not killed; one whose slots others claim was",
    arguments: [
      ("left", 100, 200, true), ("alive", 0, 150, true), ("dead", 0, 0, true), ("alive", 0, 200, false),
      ("suspect", 100, 0, false), ("dead", 100, 0, false),
    ])
  func leaving(status: String, weight: Int, slots: Int, isLeaving: Bool) {
    var later = members[0]
    (later.status, later.weight, later.slots) = (status, weight, slots)
    #expect(later.isLeaving(after: members[0]) == isLeaving)
    later.node = "an earlier run"
    #expect(!later.isLeaving(after: members[0]))
  }

  @Test("a new gateway replaces a gateway, but no node")
  func recovery() {
    let new = ClusterStatus.Member(name: "new", kind: .gateway, address: "")
    #expect(ClusterStatus(members: members.dropLast() + [new], unownedSlots: 0).has(members))
    #expect(!ClusterStatus(members: members.dropLast(), unownedSlots: 0).has(members))
    #expect(!ClusterStatus(members: members.dropFirst() + [new], unownedSlots: 0).has(members))
  }

  @Test(
    "a drill that would do other harm than its own is refused",
    arguments: [
      (BuiltInDrill.killTwo, [], "kill-two needs 3 serving nodes, and the cluster has 2"),
      (.kill, ["drained"], "drained is not among the serving nodes: a, b"),
      (.gatewayKill, [], "the name or address of -h would be read as an option of a command"),
    ])
  func refusals(drill: BuiltInDrill, names: [String], message: String) {
    #expect(throws: DrillError(message)) { try drill.steps(for: members, only: names, setup: setup) }
  }

  @Test("each drill ends all of its faults, and has limits", arguments: BuiltInDrill.allCases)
  func endsFaults(drill: BuiltInDrill) throws {
    func actions(_ step: DrillStep) -> [DrillStep.TimedAction] {
      switch step {
      case .run(let action, let member): [.init(action: action, member: member)]
      case .inject(let all): all
      case .watch(_, let steps): steps.flatMap(actions)
      default: []
      }
    }
    var setup = setup
    (setup.postgresURL, setup.oldProgram, setup.seeds) = ("postgres://", "old", 1...100)
    #expect(drill.skipReason(with: setup) == nil)
    let all = try drill.steps(for: LocalCluster.members, only: [], setup: setup).flatMap(actions)
    var undos: [String: ProcessAction] = [:]
    for step in all {
      if step.action.undo == nil { #expect(undos[step.member.name] == step.action) }
      undos[step.member.name] = step.action.undo
    }
    #expect(!all.isEmpty && undos.isEmpty)
    let limits = drill.limits(for: DrillScenario(roomPrefix: "r"))
    #expect(limits.maxStallSeconds != nil && limits.maxRecoverySeconds != nil)
  }

  @Test("a supervisor is never asked for more than kill, stop and start", arguments: ["systemd", "compose", "kubectl"])
  func supervisors(name: String) throws {
    var setup = setup
    (setup.adapter, setup.oldProgram) = (try CommandAdapter(name), "old")
    let possible = BuiltInDrill.allCases.filter { $0.skipReason(with: setup) == nil }
    #expect(possible == [.kill, .killTwo, .killEach, .drain, .rolling, .gatewayKill])
  }
}
