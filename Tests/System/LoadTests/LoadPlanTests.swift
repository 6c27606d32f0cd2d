import Foundation
import Load
import TestSupport
import Testing

@Suite("Scenario files")
struct LoadPlanTests {
  private func plan(_ text: String, _ changes: [(name: String, value: String)] = []) throws(LoadFailure) -> LoadPlan {
    try LoadPlan(json: Data(text.utf8), changes: changes, roomPrefix: "test")
  }

  @Test("missing values have defaults, and the last value given counts")
  func overlay() throws {
    let plan = try plan(
      """
      {"about": "why", "kind": "open-loop", "rooms": 7, "dialect": 2,
       "thresholds": {"latencies.ownEcho.p99Micros": {"atMost": 15000}, "operations": {"atLeast": 1, "atMost": 2}}}
      """, [("rooms", "9"), ("roomPrefix", "mine")])
    guard case .rooms(let rooms) = plan.workload else {
      Issue.record("\(plan)")
      return
    }
    #expect(plan.about == "why")
    #expect(rooms.kind == .openLoop && rooms.rooms == 9 && rooms.dialect == .deltas && rooms.roomPrefix == "mine")
    #expect(rooms.participantsPerRoom == LoadScenario(roomPrefix: "").participantsPerRoom)
    #expect(
      plan.thresholds == [
        LoadThreshold(figure: "latencies.ownEcho.p99Micros", atMost: 15000),
        LoadThreshold(figure: "operations", atLeast: 1, atMost: 2),
      ])
  }

  @Test("each kind has default parameters, and survives encoding as JSON", arguments: Workload.names)
  func kinds(kind: String) throws {
    if kind == "commands" {
      // Only the program's author knows its name and commands.
      #expect(throws: LoadFailure.self) { try self.plan(#"{"kind": "commands"}"#) }
      let own = try self.plan(#"{"kind": "commands", "name": "a", "commands": [{"type": "b", "data": [1]}]}"#).workload
      #expect(try JSONDecoder().decode(Workload.self, from: JSONEncoder().encode(own)) == own)
      return
    }
    let plan = try plan(#"{"kind": "\#(kind)"}"#)
    #expect(plan.workload == Workload(kind, roomPrefix: "test"))
    #expect(plan.workload.parameters.complaint == nil)
    let again = try JSONDecoder().decode(Workload.self, from: JSONEncoder().encode(plan.workload))
    #expect(again == plan.workload)
  }

  @Test(
    "invalid values are refused, and the error names them",
    arguments: [
      ("[]", "no JSON object"), ("{", "cannot be read"), (#"{"rooms": 3}"#, "kind must be one of"),
      (#"{"kind": "dance"}"#, "kind must be one of"), (#"{"kind": "idle", "romms": 3}"#, "no parameter romms"),
      (#"{"kind": "idle", "rooms": "many"}"#, "rooms has a value of the wrong kind"),
      (#"{"kind": "idle", "rooms": 0}"#, "rooms must be 1 to 100000"),
      (#"{"kind": "idle", "dialect": 3}"#, "dialect"),
      (#"{"kind": "directory", "tenant": "a/b"}"#, "tenant must have"),
      (#"{"kind": "directory", "customers": 4}"#, "membersPerCircle must be 1 to 3"),
      (#"{"kind": "directory", "customers": 1}"#, "customers must be 2"),
      (#"{"kind": "directory", "mix": {"dance": 1}}"#, "mix must give weights to some of getCustomer"),
      (#"{"kind": "directory", "mix": {"getCustomer": 0}}"#, "one of them above 0"),
      (#"{"kind": "directory", "mix": {"getCustomer": -1, "getCircle": 1}}"#, "0 to 1000"),
      (#"{"kind": "directory", "mix": {"getCustomer": "often"}}"#, "has a value of the wrong kind"),
      (#"{"kind": "idle", "thresholds": {"errors.count": {"below": 1}}}"#, "atLeast or atMost"),
      (#"{"kind": "idle", "thresholds": {"errors.count": 1}}"#, "thresholds must be"),
    ])
  func refusals(text: String, reason: String) {
    let error = #expect(throws: LoadFailure.self) { try plan(text) }
    #expect("\(String(describing: error))".contains(reason), "\(String(describing: error))")
  }

  @Test(
    "a threshold that no run can meet is known before the run",
    arguments: [
      ("orders", "waits.stepMillis.desk.p99", true), ("orders", "orders.finalToDeskMillis.max", true),
      ("orders", "orders.stepMillis.pay.p50", true), ("orders", "orders.finalToDeskMillis.p95", false),
      ("orders", "orders.finalToWebhookMillis.p99", false), ("rush", "orders.served", false),
      ("rush", "waits.targetPerSecond", true), ("idle", "server.bytesPerConnection", false),
    ])
  func impossibleThresholds(kind: String, figure: String, isPossible: Bool) throws {
    let plan = try plan(#"{"kind": "\#(kind)", "thresholds": {"\#(figure)": {"atMost": 1}}}"#)
    #expect(try plan.impossibleThresholds(at: LoadTarget(host: "h", port: 1)).isEmpty == isPossible)
  }

  @Test("a figure's second threshold does not replace its first")
  func duplicateThreshold() {
    #expect(throws: LoadFailure.self) {
      try plan(#"{"kind": "rush", "thresholds": {"seconds": {"atMost": 1}, "seconds" : {"atLeast": 0}}}"#)
    }
  }

  @Test("the included scenarios are valid")
  func files() throws {
    let folder = repository.appending(path: "benchmarks/scenarios")
    let files = try FileManager.default.contentsOfDirectory(at: folder, includingPropertiesForKeys: nil)
    #expect(files.count >= 10)
    for file in files {
      let plan = try LoadPlan(json: Data(contentsOf: file), roomPrefix: "test")
      #expect(!plan.about.isEmpty, "\(file.lastPathComponent)")
      var target = LoadTarget(host: "h", port: 1)
      target.processIDs = [1]
      #expect(try plan.impossibleThresholds(at: target) == [], "\(file.lastPathComponent)")
    }
  }
}
