package import ArgumentParser
import Link

/// The declaration of a setting: its name, type, default, range and help. `SettingsSources.read` returns its value.
///
///     @Option(.int("http-idle", default: 75, in: 1...86400, unit: "seconds", help: "How long a connection may be idle"))
///     var httpIdle: Setting<Int>
package struct Setting<Value: Sendable>: Sendable {
  enum Kind {
    /// Surrounding blanks and quotes are removed: see `String.bare`.
    case text
    /// Text that may be `off`, for which the file may have `false`.
    case textOrOff
    /// Text without a default. It may only be empty where it has no effect.
    case optional
    /// As written, because it is stored or compared.
    case exact
    /// As written, and masked in the log.
    case secret
    /// Text with commas, for which the file may have an array.
    case list
    case flag
  }

  /// As in the option: `token-secret`.
  let name: String
  let kind: Kind
  package let defaultText: String?
  let help: ArgumentHelp
  /// Gets nil if the setting is not set and has no default.
  let parse: @Sendable (String?) throws -> Value
  /// Returns the value for the log.
  var describe: @Sendable (String?) -> String = { $0 ?? "unset" }
  /// From the command line.
  var option: String?

  /// - Parameter help: a sentence without its period, to which the range and the default are added.
  init(
    _ name: String, _ kind: Kind, default defaultText: String? = nil, range: ClosedRange<Int>? = nil, valueName: String,
    help: String, parse: @escaping @Sendable (String?) throws -> Value
  ) {
    let notes = [range.map { "\($0.lowerBound) to \($0.upperBound)" }, defaultText.map { "default: \($0)" }]
    let note = notes.compactMap(\.self).joined(separator: "; ")
    self.help = ArgumentHelp(note.isEmpty ? "\(help)." : "\(help) (\(note)).", valueName: valueName)
    (self.name, self.kind, self.defaultText, self.parse) = (name, kind, defaultText, parse)
  }

  /// - Parameter choices: the words, in any case, and their values.
  package static func choice(
    _ name: String, _ choices: KeyValuePairs<String, Value>, default word: String, help: String
  ) -> Self {
    let words = choices.map(\.key)
    return Setting(name, .text, default: word, valueName: words.joined(separator: "|"), help: help) { text in
      guard let choice = choices.first(where: { $0.key == text?.lowercased() }) else {
        throw ValidationError("--\(name) must be \(words.dropLast().joined(separator: ", ")) or \(words.last ?? "")")
      }
      return choice.value
    }
  }
}

extension Setting where Value == String {
  package static func text(_ name: String, default text: String, valueName: String, help: String) -> Self {
    Setting(name, .text, default: text, valueName: valueName, help: help) { $0 ?? text }
  }
}

extension Setting where Value == String? {
  package static func optional(_ name: String, valueName: String, help: String) -> Self {
    Setting(name, .optional, valueName: valueName, help: help) { $0 }
  }

  /// Nil for `off`, which is the default.
  package static func textOrOff(_ name: String, valueName: String, help: String) -> Self {
    Setting(name, .textOrOff, default: "off", valueName: "\(valueName)|off", help: help) {
      $0?.lowercased() == "off" ? nil : $0
    }
  }

  package static func secret(_ name: String, valueName: String, help: String) -> Self {
    var setting = Setting(name, .secret, valueName: valueName, help: help) { $0 }
    setting.describe = { $0 == nil ? "unset" : "********" }
    return setting
  }
}

extension Setting where Value == [String] {
  package static func list(_ name: String, valueName: String, help: String) -> Self {
    var setting = Setting(name, .list, valueName: valueName, help: help) { text in
      (text ?? "").split(separator: ",").map { String($0).bare }.filter { !$0.isEmpty }
    }
    setting.describe = { $0 ?? "" }
    return setting
  }
}

extension Setting where Value == Int {
  package static func int(
    _ name: String, default value: Int, in range: ClosedRange<Int>, unit: String = "n", help: String
  ) -> Self {
    Setting(name, .text, default: "\(value)", range: range, valueName: unit, help: help) { text in
      try text.map { try parseInt($0, of: name, in: range) } ?? value
    }
  }
}

extension Setting where Value == Duration {
  package static func seconds(_ name: String, default value: Duration, in range: ClosedRange<Int>, help: String) -> Self
  {
    Setting(name, .text, default: "\(value.components.seconds)", range: range, valueName: "seconds", help: help) {
      try $0.map { .seconds(try parseInt($0, of: name, in: range)) } ?? value
    }
  }
}

extension Setting where Value == Int? {
  /// Nil if the program chooses.
  static func automatic(_ name: String, in range: ClosedRange<Int>, help: String) -> Self {
    var setting = Setting(name, .text, range: range, valueName: "n", help: help) { text in
      try text.map { try parseInt($0, of: name, in: range) }
    }
    setting.describe = { $0 ?? "automatic" }
    return setting
  }

  /// Nil for `off`.
  package static func limit(
    _ name: String, default value: Int?, max: Int = 1 << 30, unit: String = "n", help: String
  ) -> Self {
    Setting(name, .textOrOff, default: value.map { "\($0)" } ?? "off", valueName: "\(unit)|off", help: help) { text in
      guard let text, text.lowercased() != "off" else { return nil }
      guard let value = Int(text), (1...max).contains(value) else {
        throw ValidationError("--\(name) must be a number from 1 to \(max), or off")
      }
      return value
    }
  }
}

extension Setting where Value == Bool {
  /// ArgumentParser declares flags itself, and only takes a `Bool` for one.
  package static func flag(_ name: String, isGiven: Bool) -> Self {
    var setting = Setting(name, .flag, default: "false", valueName: "", help: "") { text in
      if isTrue(text) { return true }
      guard ["false", "no", "0"].contains(text?.lowercased()) else {
        throw ValidationError("\(name) must be true or false")
      }
      return false
    }
    setting.describe = { "\(isTrue($0))" }
    setting.option = isGiven ? "true" : nil
    return setting
  }

  private static func isTrue(_ text: String?) -> Bool { ["true", "yes", "1"].contains(text?.lowercased()) }
}

private func parseInt(_ text: String, of name: String, in range: ClosedRange<Int>) throws -> Int {
  guard let value = Int(text) else { throw ValidationError("\(name) must be a whole number") }
  guard range.contains(value) else {
    throw ValidationError("\(name) must be from \(range.lowerBound) to \(range.upperBound)")
  }
  return value
}

extension Option {
  package init<Parsed>(_ setting: Setting<Parsed>) where Value == Setting<Parsed> {
    self.init(wrappedValue: setting, name: .customLong(setting.name), help: setting.help) { text in
      var given = setting
      given.option = text
      return given
    }
  }
}
