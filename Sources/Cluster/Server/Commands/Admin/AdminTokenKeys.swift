package import ArgumentParser
import Foundation
import Gateway

/// `admin token-keys` works on a file, without a server.
package struct AdminTokenKeys<Application: CommandApplication>: ParsableCommand {
  package static var configuration: CommandConfiguration {
    CommandConfiguration(
      commandName: "token-keys",
      abstract: "Create and rotate the keys that sign room tokens, in a file for --token-keys.",
      discussion: """
        To rotate: add a new key to the files of all processes (new --file), then sign with it (use), and when the last \
        token of the old key has expired, remove that one (remove).

        Example: \(Application.programName) admin token-keys new --alg EdDSA --kid 2027-01 --file token-keys.json
        """,
      subcommands: [NewTokenKey<Application>.self, UseTokenKey<Application>.self, RemoveTokenKey<Application>.self])
  }

  package init() {}
}

extension TokenKey.Algorithm: ExpressibleByArgument {
  package init?(argument: String) { self.init(named: argument) }
}

private struct NewTokenKey<Application: CommandApplication>: ParsableCommand {
  static var configuration: CommandConfiguration {
    CommandConfiguration(
      commandName: "new", abstract: "Create a key. Print it as a new key set, or add it to a file.",
      discussion: "Example: \(Application.programName) admin token-keys new --alg EdDSA --kid 2027-01 > token-keys.json"
    )
  }

  @Option(help: "EdDSA: checked with a public key; HS256: signed and checked with one secret.")
  var alg: TokenKey.Algorithm

  @Option(help: "The key's name.")
  var kid: String

  @Option(help: ArgumentHelp("Add the key to this file, which is created if it does not exist.", valueName: "path"))
  var file: String?

  @Flag(help: "Sign new tokens with this key.")
  var first = false

  func run() throws {
    let key = try TokenKey(drawing: alg, name: kid)
    guard let file else {
      var set = TokenKeySet()
      try set.add(key)
      return try writeOutput(line: String(decoding: set.text, as: UTF8.self))
    }
    try changeKeySet(in: file, mayBeNew: true) { set in try set.add(key, isFirst: first) }
  }
}

private struct UseTokenKey<Application: CommandApplication>: ParsableCommand {
  static var configuration: CommandConfiguration {
    CommandConfiguration(
      commandName: "use", abstract: "Sign new tokens with this key.",
      discussion: "Example: \(Application.programName) admin token-keys use --kid 2027-01 --file token-keys.json")
  }

  @Option(help: "The key's name.")
  var kid: String

  @Option(help: ArgumentHelp("The file.", valueName: "path"))
  var file: String

  func run() throws {
    try changeKeySet(in: file) { set in
      guard let key = set[kid], set.remove(kid) else { throw StartFailure(message: "there is no key \(kid)") }
      guard key.canSign else { throw StartFailure(message: "the key \(kid) cannot sign") }
      try set.add(key, isFirst: true)
    }
  }
}

private struct RemoveTokenKey<Application: CommandApplication>: ParsableCommand {
  static var configuration: CommandConfiguration {
    CommandConfiguration(
      commandName: "remove", abstract: "Remove a key. Its tokens are no longer accepted.",
      discussion: "Example: \(Application.programName) admin token-keys remove --kid 2026-07 --file token-keys.json")
  }

  @Option(help: "The key's name.")
  var kid: String

  @Option(help: ArgumentHelp("The file.", valueName: "path"))
  var file: String

  func run() throws {
    try changeKeySet(in: file) { set in
      guard set.remove(kid) else { throw StartFailure(message: "there is no key \(kid)") }
      guard !set.keys.isEmpty else { throw StartFailure(message: "\(kid) is the last key: add another one first") }
    }
  }
}

/// Changes a key file, which is replaced atomically.
private func changeKeySet(in path: String, mayBeNew: Bool = false, _ body: (inout TokenKeySet) throws -> Void) throws {
  let url = URL(fileURLWithPath: path)
  var set = TokenKeySet()
  if FileManager.default.fileExists(atPath: path) {
    set = try TokenKeySet(Array(try Data(contentsOf: url)))
  } else if !mayBeNew {
    throw StartFailure(message: "there is no file \(path)")
  }
  try body(&set)
  try replaceFile(path, with: set.text + Array("\n".utf8), mode: 0o600)
}
