import ArgumentParser
import Foundation
import Link
import RoomCore

/// The option that names the settings file.
package struct ConfigOption: ParsableArguments {
  @Option(help: ArgumentHelp("A JSON file with the servers' settings (default: STONEPOT_CONFIG).", valueName: "file"))
  var config: String?

  package init() {}
}

/// Looks up settings: options first, then the environment, then the file. An invalid value is an error. A value of
/// the wrong JSON type, or a repeated name, gets a warning, because servers that run with such a file must still start.
package struct SettingsSources {
  /// In the order of precedence.
  enum Origin: Comparable { case option, environment, file, defaultValue }

  /// The variables with this program's prefix.
  private let environment: [String: String]
  private var file = SettingsFile()
  /// Names in the file's form: `token.secret`.
  private var known: Set<String> = ["config"]
  private(set) var summary: [(name: String, value: String, isSet: Bool)] = []
  private(set) var warnings: [String] = []

  private static let prefix = "STONEPOT_"

  /// - Parameter needsFile: if not, a file of `STONEPOT_CONFIG` that cannot be read only gets a warning.
  package init(
    _ option: ConfigOption, environment: [String: String] = ProcessInfo.processInfo.environment, needsFile: Bool = true
  ) throws {
    self.environment = environment.filter { $0.key.hasPrefix(Self.prefix) && !Self.isOfService($0.key, $0.value) }
    guard let path = option.config ?? environment[Self.variable("config")]?.bare, !path.isEmpty else { return }
    do {
      file = try SettingsFile(path: path)
      if let warning = file.syntaxWarning { warnings.append(warning) }
    } catch  where !needsFile && option.config == nil {
      warnings.append("\(error)")
    }
  }

  /// Whether Kubernetes or Docker has set the variable, for a service whose name begins with `stonepot`.
  ///
  /// Source: https://kubernetes.io/docs/concepts/services-networking/service/#environment-variables
  private static func isOfService(_ name: String, _ value: String) -> Bool {
    name.wholeMatch(of: /.+_SERVICE_(HOST|PORT(_.+)?)/) != nil
      || name.wholeMatch(of: /.+_PORT_[0-9]+_(TCP|UDP|SCTP)(_(PROTO|PORT|ADDR))?/) != nil
      || name.hasSuffix("_PORT") && value.contains("://")
  }

  // MARK: - Values

  /// - Parameter isUsed: whether an optional setting has an effect. If not, it may be empty, as `${NAME:-}` leaves it.
  package mutating func read<Value>(_ setting: Setting<Value>, isUsed: Bool = true) throws -> Value {
    let (written, origin) = lookUp(setting)
    var text = setting.kind == .exact || setting.kind == .secret ? written : written?.bare
    if setting.kind == .optional, text == "" {
      guard !isUsed, origin != .option else {
        throw ValidationError("\(setting.name) is empty: set it, or leave it out")
      }
      text = nil
    }
    known.insert(setting.key)
    summary.append((setting.name, setting.describe(text), origin != .defaultValue))
    if origin == .file || origin == .defaultValue, let mistake = mistakeInFile(setting) {
      warnings.append(
        "in the settings file, \(setting.key) \(mistake). Using \(setting.name)=\(setting.describe(text))")
    }
    return try setting.parse(text)
  }

  package func isGiven(_ setting: Setting<some Any>) -> Bool { origin(of: setting) != .defaultValue }

  func origin<Value>(of setting: Setting<Value>) -> Origin { lookUp(setting).origin }

  /// For commands other than servers, which log them.
  func printWarnings() { warnings.forEach(printWarning) }

  private func lookUp(_ setting: Setting<some Any>) -> (text: String?, origin: Origin) {
    if let text = setting.option { return (text, .option) }
    if let text = environment[Self.variable(setting.key)] { return (text, .environment) }
    let text: String? =
      switch (file.lookUp(setting.key).value, setting.kind) {
      case (.text(let text)?, _): text
      case (.texts(let texts)?, .list): texts.joined(separator: ",")
      case (_, .secret): nil
      case (.bool(false)?, .textOrOff): "off"
      case (.bool(let isOn)?, _): isOn ? "1" : "0"
      case (.number(let text)?, _): text
      default: nil
      }
    return text.map { ($0, .file) } ?? (setting.defaultText, .defaultValue)
  }

  private func mistakeInFile(_ setting: Setting<some Any>) -> String? {
    let (value, hasOthers) = file.lookUp(setting.key)
    if hasOthers {
      return
        #"is replaced by another field. Write each name once, and "a.b" for a setting whose parent "a" has a value"#
    }
    return switch (value, setting.kind) {
    case (nil, _), (.text?, _), (.texts?, .list), (.bool?, .flag), (.bool(false)?, .textOrOff): nil
    case (.number?, .secret): "is a number, and must be a string"
    case (.number?, _), (.null?, _): nil
    case (.bool?, _): "cannot be true or false"
    case (.numbers?, .list): "must have strings"
    case (.texts?, _), (.numbers?, _): "cannot be an array"
    }
  }

  // MARK: - Names

  private static func variable(_ key: String) -> String { prefix + key.uppercased().replacing(".", with: "_") }

  /// Must be called after the settings have been read.
  ///
  /// - Parameter hasReadAll: if not, only names that are close to or below those that were read count as unknown.
  /// - Returns: unknown variables with this program's prefix.
  /// - Throws: if the file contains unknown settings, or a variable is misspelt.
  func checkNames(hasReadAll: Bool = true) throws -> [String] {
    func meant(by name: String) -> String? {
      Self.closest(to: name.lowercased().replacing(/[-_]/, with: "."), among: known)
    }
    func isBelowKnown(_ name: String) -> Bool { known.contains { name.hasPrefix($0 + ".") } }
    let unknown = file.names.subtracting(known).filter { hasReadAll || meant(by: $0) != nil || isBelowKnown($0) }
      .sorted()
    guard unknown.isEmpty else {
      let names = unknown.map { name in meant(by: name).map { "\(name) (did you mean \($0)?)" } ?? name }
      throw ValidationError("the settings file has unknown settings: \(names.joined(separator: ", "))")
    }
    let settings = Set(known.map(Self.variable))
    let strangers = Set(environment.keys).subtracting(settings).sorted()
    for name in strangers {
      guard let meant = Self.closest(to: name, among: settings) else { continue }
      throw ValidationError("the environment has \(name), which is not a setting. Did you mean \(meant)?")
    }
    return strangers
  }

  /// - Returns: the name that was probably meant: at most two letters differ, and at most one in three.
  private static func closest(to name: String, among names: Set<String>) -> String? {
    let length = name.hasPrefix(prefix) ? name.count - prefix.count : name.count
    let found = names.map { (distance: editDistance(name, $0), name: $0) }.min { $0 < $1 }
    guard let found, found.distance <= min(2, (length + 1) / 3) else { return nil }
    return found.name
  }
}

extension Setting {
  /// The name in the file.
  fileprivate var key: String { name.replacing("-", with: ".") }
}
