import Foundation
import JSONText
import NIOCore
import Testing

@testable import Voice

/// A conversation as text, played against a machine that has just become ready.
///
///     > text Two naan       input
///     < {"goAway":{}}       a message of the provider
///     ! 1011 Internal       the provider closes
///     + 500                 milliseconds pass
///     ^                     the connection opens, and its setup is accepted
///     anything else         the next directive; `…` stands for any text
///
/// Each directive must be named, except for pings, logs, the setup, and `ready`.
struct Dialogue: CustomTestStringConvertible, Sendable {
  let testDescription: String
  let provider: VoiceProvider
  var isPushToTalk = false
  let script: String

  init(_ name: String, _ provider: VoiceProvider, isPushToTalk: Bool = false, _ script: String) {
    (testDescription, self.provider, self.isPushToTalk, self.script) = (name, provider, isPushToTalk, script)
  }

  static func setup(_ provider: VoiceProvider, isPushToTalk: Bool = false) -> ConversationSetup {
    let gemini = #"{"tools":[{"functionDeclarations":[{"name":"add","behavior":"BLOCKING"}]}]}"#
    let openAI = #"{"session":{"instructions":"Be brief","tools":[{"type":"function","name":"add"}]}}"#
    return ConversationSetup(
      declarations: Array((provider == .openai ? openAI : gemini).utf8), language: "hi-IN", isPushToTalk: isPushToTalk,
      keywords: ["Dal", "<b>"])
  }

  /// Base64 of so many milliseconds at 24 kHz.
  static func audio(_ millis: Int) -> String { String(repeating: "AAAA", count: millis * 16) }

  func play() throws {
    var machine = try ConversationMachine(
      endpoint: try VoiceEndpoint(provider: provider), setup: Self.setup(provider, isPushToTalk: isPushToTalk))
    var now = NIODeadline.uptimeNanoseconds(1 << 40)
    var waiting: [String] = []
    machine.tick(now: now)
    _ = machine.takeDirectives()
    let lines = script.split(separator: "\n").map(String.init)
    for line in (lines.first == "unopened" ? Array(lines.dropFirst()) : ["^"] + lines) {
      let rest = String(line.dropFirst(2))
      guard let kind = line.first, "><!+^".contains(kind) else {
        let next = waiting.isEmpty ? "nothing" : waiting.removeFirst()
        try #require(Self.matches(next, line), "expected \(line), but got \(next.prefix(600))")
        continue
      }
      try #require(waiting.isEmpty, "before \(line.prefix(200))")
      switch kind {
      case ">": machine.send(try Self.input(rest), now: now)
      case "<": machine.received(ByteBuffer(string: rest), now: now)
      case "!":
        let code = try #require(Int(rest.prefix(4)))
        machine.failed(ProviderFault(closeCode: code, reason: String(rest.dropFirst(5))), now: now)
      case "+":
        let end = now + .milliseconds(try #require(Int64(rest)))
        while let deadline = machine.deadline, deadline <= end {
          now = max(now, deadline)
          machine.tick(now: now)
        }
        now = end
      default:
        machine.opened()
        let accepted = provider == .openai ? #"{"type":"session.updated"}"# : #"{"setupComplete":{}}"#
        if rest.isEmpty { machine.received(ByteBuffer(string: accepted), now: now) }
      }
      waiting = machine.takeDirectives().compactMap(Self.text)
      if kind == "^" {
        let setup = waiting.removeFirst()
        try #require(rest.isEmpty || Self.matches(setup, rest), "the setup is \(setup)")
      }
    }
    #expect(waiting.isEmpty)
  }

  private static func matches(_ text: String, _ pattern: String) -> Bool {
    let parts = pattern.components(separatedBy: "…")
    guard parts.count > 1 else { return text == pattern }
    guard text.hasPrefix(parts[0]), text.hasSuffix(parts[parts.count - 1]) else { return false }
    var rest = text[...]
    for part in parts where !part.isEmpty {
      guard let found = rest.range(of: part) else { return false }
      rest = rest[found.upperBound...]
    }
    return true
  }

  private static func input(_ text: String) throws -> VoiceInput {
    let verb = text.prefix { $0 != " " }
    let rest = String(text.dropFirst(verb.count + 1))
    return switch verb {
    case "audio": .audio(ByteBuffer(repeating: 0, count: try #require(Int(rest))))
    case "text": .text(rest)
    case "press": .speechBegan
    case "release": .speechEnded
    case "played": .interrupt(playedMillis: try #require(Int(rest)))
    case "result": .result(callID: rest, json: Array(#"{"of":"\#(rest)"}"#.utf8))
    case "note": .note(rest)
    default: .prompt(rest)
    }
  }

  private static func text(of directive: ConversationMachine.Directive) -> String? {
    switch directive {
    case .log, .ping, .tell(.ready): nil
    case .send(let message): String(buffer: message)
    case .tell(.audio(let audio)): "audio \(audio.readableBytes)"
    case .tell(.caption(let speaker, let text, let isFinal)): "\(speaker): \(text)\(isFinal ? " (final)" : "")"
    case .tell(.call(let call)): "\(call.id) \(call.name) \(JSONWriter.text { call.arguments.write(to: &$0) })"
    case .tell(.cancelled(let ids)): "cancelled \(ids.joined(separator: " "))"
    case .tell(.ended(let failure)): "ended \(failure.kind.rawValue): \(failure.detail)"
    case .tell(let event): "\(event)"
    default: "\(directive)"
    }
  }
}
