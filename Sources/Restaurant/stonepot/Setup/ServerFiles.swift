import Foundation
import JSONText
import Link
import Membership
import Server

/// The settings that a server gets from `serve.json` and `secret.env`. Names are dotted: `token.secret`.
struct ServerFiles {
  private(set) var values: [String: JSONTree] = [:]
  /// The variables of `secret.env`, and those that the server gets besides. They win over `serve.json`.
  private(set) var environment: [String: String]

  /// - Throws: if `serve.json` is not a JSON object.
  init(_ files: [SetupFile: String], environment outer: [String: String]) throws {
    environment = outer
    for line in (files[.secrets] ?? "").split(whereSeparator: \.isNewline) {
      guard let parts = line.wholeMatch(of: /\s*([A-Za-z0-9_]+)\s*=(.*)/)?.output else { continue }
      environment[String(parts.1)] = String(parts.2).bare
    }
    let tree: JSONTree
    do throws(JSONError) {
      tree = try JSONTree(parsing: Array((files[.settings] ?? "{}").utf8))
    } catch {
      throw StartFailure(message: "serve.json is not valid JSON: \(error.reason). Nothing was changed")
    }
    guard tree.isObject else { throw StartFailure(message: "serve.json must be a JSON object. Nothing was changed") }
    add(tree, at: [])
  }

  private mutating func add(_ tree: JSONTree, at path: [String]) {
    if case .object(let fields) = tree {
      for (name, field) in fields { add(field, at: path + [name]) }
    } else {
      values[path.joined(separator: ".")] = tree
    }
  }

  static func variable(for name: String) -> String { "STONEPOT_" + name.uppercased().replacing(".", with: "_") }

  /// The value in force, with commas if it is a list; nil if it is missing or empty.
  subscript(name: String) -> String? {
    let listed = values[name]?.elements?.compactMap(\.text).joined(separator: ",")
    let text = (environment[Self.variable(for: name)] ?? values[name]?.text ?? listed)?.bare
    return text == "" ? nil : text
  }

  var listen: PeerAddress {
    get throws { try SettingForms.listenAddress(self["listen"] ?? Setting.listen.defaultText ?? "") }
  }

  /// - Parameter value: nil removes the setting.
  /// - Throws: if a variable would win over the new value.
  mutating func set(_ name: String, to value: String?) throws {
    guard self[name] != value else { return }
    let variable = Self.variable(for: name)
    guard environment[variable] == nil else {
      throw StartFailure(
        message: "\(variable) would win over serve.json. Remove it from secret.env or the environment, "
          + "and run this command again. Nothing was changed")
    }
    values[name] = value.map { .string($0) }
  }

  /// The text of `serve.json`, with a line for each first word of a name.
  var json: String {
    let fields = Self.fields(values.map { ($0.key.split(separator: ".").map(String.init)[...], $0.value) })
    return "{\n" + fields.map { "  " + $0 }.joined(separator: ",\n") + "\n}\n"
  }

  private static func fields(_ entries: [(path: ArraySlice<String>, value: JSONTree)]) -> [String] {
    let groups = Dictionary(grouping: entries) { $0.path.first ?? "" }
    return groups.sorted { $0.key < $1.key }.flatMap { word, group -> [String] in
      // A name that is a setting cannot also be an object.
      if group.contains(where: { $0.path.count <= 1 }) {
        return group.map { "\(text(.string($0.path.joined(separator: ".")))): \(text($0.value))" }.sorted()
      }
      let inner = fields(group.map { ($0.path.dropFirst(), $0.value) })
      return ["\(text(.string(word))): { \(inner.joined(separator: ", ")) }"]
    }
  }

  private static func text(_ value: JSONTree) -> String {
    // The writer would make 25e-2 of 0.25.
    if case .number(let number) = value, number.integer == nil,
      let fraction = Double("\(number.significand)e\(number.exponent)"), fraction.isFinite
    {
      return "\(fraction)"
    }
    return JSONWriter.text { value.write(to: &$0) }
  }
}
