import Foundation
import Testing

@testable import Load

@Suite("A library program's commands")
struct CommandScenarioTests {
  private func scenario(_ fields: String) throws -> CommandScenario {
    let plan = try LoadPlan(json: Data(#"{"kind":"commands","name":"vote",\#(fields)}"#.utf8), roomPrefix: "r")
    return try #require(plan.workload.parameters as? CommandScenario)
  }

  @Test("setup and join come first, and data keeps its types")
  func messages() throws {
    let data = #"{"a":[true,1,0,0.1,null,9007199254740993],"b":"\"é\n$participant-$number","n":"$number"}"#
    let scenario = try scenario(
      #""setup":[{"type":"s"}],"join":[{"type":"j"}],"commands":[{"type":"a","data":\#(data)},{"type":"b"}]"#)
    let types = { client in
      (0..<5).map { scenario.fields(of: $0, client: client, participant: "p").dropFirst(8).prefix(1) }
    }
    #expect(types(0).joined() == "sjaba" && types(1).joined() == "jabab")
    #expect(
      scenario.fields(of: 3, client: 1, participant: "p")
        == #""type":"a","data":{"a":[true,1,0,0.1,null,9007199254740993],"b":"\u0022é\u000ap-3","n":3}"#)
    #expect(throws: LoadFailure.scenario("commands has an entry without type")) {
      try self.scenario(#""commands":[{}]"#)
    }
  }

  @Test("timers and a command's further events are allowed, and a second application is not")
  func severalEvents() throws {
    func findings(maxEvents: Int, _ causes: [RoomEvent.Cause]) throws -> Set<RoomAudit.Kind> {
      var scene = AuditScene()
      scene.commands = try scenario(#""commands":[{"type":"a"}],"maxEventsPerCommand":\#(maxEvents)"#)
      scene.outcome = RoomOutcome(journal: scene.outcome.journal + zip(10..., causes).map(scene.event))
      return scene.findings
    }
    let last = AuditScene().outcome.journal[8].cause
    #expect(try findings(maxEvents: 2, [last, .anonymous]) == [])
    #expect(try findings(maxEvents: 1, [last]) == [.doubled])
    #expect(try findings(maxEvents: 2, [.anonymous, last]) == [.doubled])
    #expect(try findings(maxEvents: 1, [.unknown]) == [.phantom])
  }

  @Test("rejections alone do not show that a cluster has recovered", arguments: [false, true])
  func rejections(isAfterLastAck: Bool) {
    var scene = AuditScene()
    scene.views[0] += [.due(4), .sent(4), .rejected(4)]
    var faults = FaultReport()
    for event in [FaultReport.Event.fault("x"), .proof("x")] { faults.add(event, at: isAfterLastAck ? 24_000_000 : 0) }
    let verdict = DrillVerdict(on: [scene.history], faults: faults, from: 0, to: 1_000_000_000)
    #expect(verdict.rejected == 1 && verdict.acknowledged == 8 && verdict.isPassed != isAfterLastAck)
  }

  @Test("a hidden event is known from its sender")
  func views() throws {
    var scene = AuditScene()
    scene.commands = try scenario(#""commands":[{"type":"a"}],"hasViews":true"#)
    let again = scene.event(10, scene.outcome.journal[8].cause)
    scene.outcome = RoomOutcome(journal: scene.outcome.journal + [again])
    for index in [8, 9] { scene.outcome.journal[index].cause = .anonymous }
    #expect(scene.findings == [])
    scene.views[1].append(.saw(again))
    #expect(scene.findings == [.doubled])
    scene.outcome.journal.removeLast(2)
    #expect(scene.findings == [.lost])
  }
}
