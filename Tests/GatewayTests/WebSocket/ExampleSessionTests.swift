import Foundation
import StoreTesting
import TestSupport
import Testing

@Suite("The example session", .timeLimit(.minutes(10)))
struct ExampleSessionTests {
  /// A step of the page: the commands, and the expected output if the page shows it.
  private struct Step {
    let commands: String
    var answer: String?
  }

  @Test("the commands in docs/example-session.md print what the page says")
  func session() async throws {
    let page = URL(filePath: #filePath).deletingLastPathComponent().appending(path: "../../../docs/example-session.md")
    let steps = try Self.steps(of: String(contentsOf: page, encoding: .utf8))
    #expect(steps.count >= 10 && steps.count { $0.answer != nil } >= 9)
    try await withPrograms { directory async throws in
      let server = try await ServingProcess.start(directory.file("rooms.sqlite"))
      // The steps are separated by a character that no response contains.
      let script = steps.map { $0.commands + "printf '\\036\\n'\n" }.joined()
        .replacing("127.0.0.1:1999", with: "127.0.0.1:\(server.port)")
      let shell = try await ChildProcess("/bin/bash", ["-euo", "pipefail", "-c", script]).result()
      #expect(shell.exit == .code(0), "\(shell.output) \(shell.errors)")
      let outputs = shell.output.split(separator: "\u{1E}", omittingEmptySubsequences: false)
      try #require(outputs.count == steps.count + 1, "\(shell.output)")
      for (step, output) in zip(steps, outputs) {
        let output = output.trimmingCharacters(in: .whitespacesAndNewlines)
        guard let answer = step.answer else {
          #expect(output.isEmpty, "\(step.commands)")
          continue
        }
        let (told, seen) = (try JSON(parsing: answer), try JSON(parsing: output))
        #expect(told.describes(seen), "\(step.commands) was answered\n\(output), and not\n\(answer)")
      }
      server.child.kill(SIGTERM)
      #expect(await server.child.exit == .code(0))
    }
  }

  @Test("an ellipsis matches any value and omitted fields, and nothing else does")
  func ellipses() throws {
    let told = try JSON(parsing: #"{"a":"…","b":[1,{"c":2,"…":"…"}]}"#)
    for (seen, isSo) in [
      (#"{"a":7,"b":[1,{"c":2,"d":3}]}"#, true), (#"{"a":null,"b":[1,{"c":2}]}"#, true), (#"{"b":[1,{"c":2}]}"#, false),
      (#"{"a":7,"b":[1,{"d":3}]}"#, false), (#"{"a":7,"b":[1,{"c":3}]}"#, false), (#"{"a":7,"b":[1]}"#, false),
      (#"{"a":7,"b":[1,{"c":2}],"e":1}"#, false), (#"{"a":7,"b":[1,{"c":2},3]}"#, false),
    ] {
      #expect(told.describes(try JSON(parsing: seen)) == isSo, "\(seen)")
    }
  }

  /// The code blocks marked `sh`, each with the `json` block that follows it.
  private static func steps(of page: String) -> [Step] {
    var steps: [Step] = []
    var (fence, text) = ("", "")
    for line in page.split(separator: "\n", omittingEmptySubsequences: false) {
      if !line.hasPrefix("```") {
        text += line + "\n"
        continue
      }
      if fence == "```sh" { steps.append(Step(commands: text)) }
      if fence == "```json", !steps.isEmpty { steps[steps.count - 1].answer = text }
      (fence, text) = (fence.isEmpty ? String(line) : "", "")
    }
    return steps
  }
}

extension JSON {
  /// Whether another value matches this one. `…` matches everything.
  fileprivate func describes(_ other: JSON) -> Bool {
    switch (self, other) {
    case ("…", _): other != .missing
    case (.array(let told), .array(let seen)):
      told.count == seen.count && zip(told, seen).allSatisfy { $0.describes($1) }
    case (.object(let told), .object):
      told.allSatisfy { name, value in name == "…" || value.describes(other[name]) }
        && (told["…"] != nil || other.keys == Set(told.keys))
    default: self == other
    }
  }
}
