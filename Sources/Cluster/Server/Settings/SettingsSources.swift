import ArgumentParser
package import Configuration
import Foundation
import Link
import RoomCore
import SystemPackage

/// Looks up settings: options first, then the environment, then the file. An invalid value is an error and never
/// replaced by a default.
///
/// Surrounding blanks and quotes are removed: see `String.bare`.
package struct SettingsSources {
  private let reader: ConfigReader
  /// Names in the file's form: `token.secret`.
  private var known: Set<String> = ["config"]
  private let inFile: Set<String>
  /// Environment variables with this program's prefix.
  private let variables: Set<String>
  private(set) var summary: [(name: String, value: String, isSet: Bool)] = []

  private static let prefix = "STONEPOT_"

  init(file: String?, environment: [String: String]) async throws {
    let own = environment.filter { $0.key.hasPrefix(Self.prefix) && !Self.isOfService($0.key, $0.value) }
    variables = Set(own.keys)
    var providers: [any ConfigProvider] = [
      EnvironmentVariablesProvider(environmentVariables: own).prefixKeys(with: "stonepot")
    ]
    var names: Set<String> = []
    if let file = file ?? own[Self.prefix + "CONFIG"]?.bare, !file.isEmpty {
      do {
        names = Self.names(in: try JSONSerialization.jsonObject(with: Data(contentsOf: URL(fileURLWithPath: file))))
        providers.append(try await FileProvider<JSONSnapshot>(filePath: FilePath(file)))
      } catch {
        let reason: Any = (error as? CocoaError)?.userInfo["NSDebugDescription"] ?? error
        throw ValidationError("the settings file \(file) cannot be read: \(reason)")
      }
    }
    inFile = names
    reader = ConfigReader(providers: providers)
  }

  /// Whether Kubernetes or Docker has set the variable, for a service whose name begins with `stonepot`.
  ///
  /// Source: https://kubernetes.io/docs/concepts/services-networking/service/#environment-variables
  private static func isOfService(_ name: String, _ value: String) -> Bool {
    name.wholeMatch(of: /.+_SERVICE_(HOST|PORT(_.+)?)/) != nil
      || name.wholeMatch(of: /.+_PORT_[0-9]+_(TCP|UDP|SCTP)(_(PROTO|PORT|ADDR))?/) != nil
      || name.hasSuffix("_PORT") && value.contains("://")
  }

  // MARK: - Names

  /// The dotted names of the settings in a JSON value: `{"token": {"secret": "…"}}` has `token.secret`.
  private static func names(in value: Any, under path: [String] = []) -> Set<String> {
    guard let fields = value as? [String: Any] else { return [path.joined(separator: ".")] }
    return fields.reduce(into: []) { names, field in
      names.formUnion(Self.names(in: field.value, under: path + [field.key]))
    }
  }

  /// Must be called after all settings have been looked up.
  ///
  /// - Returns: unknown variables with this program's prefix.
  /// - Throws: if the file contains unknown settings, or a variable is misspelt.
  func checkNames() throws -> [String] {
    let unknown = inFile.subtracting(known).sorted()
    guard unknown.isEmpty else {
      let names = unknown.map { name in
        Self.closest(to: name.lowercased().replacing(/[-_]/, with: "."), among: known).map {
          "\(name) (did you mean \($0)?)"
        }
          ?? name
      }
      throw ValidationError("the settings file has unknown settings: \(names.joined(separator: ", "))")
    }
    let settings = Set(known.map { Self.prefix + $0.uppercased().replacing(".", with: "_") })
    let strangers = variables.subtracting(settings).sorted()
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

  // MARK: - Values

  package mutating func string(
    _ key: ConfigKey, _ option: String?, default fallback: String, shownAs shown: (String) -> String = { $0 }
  ) -> String {
    let value = option?.bare ?? text(key) ?? fallback
    note(key, shown(value), isOption: option != nil)
    return value
  }

  /// A name that is stored or compared, and so must match exactly.
  mutating func name(
    _ key: ConfigKey, _ option: String?, default fallback: String, shownAs shown: (String) -> String = { $0 }
  ) -> String {
    let value = option ?? raw(key) ?? fallback
    note(key, shown(value), isOption: option != nil)
    return value
  }

  package func isGiven(_ key: ConfigKey, _ option: String?) -> Bool { option != nil || raw(key) != nil }

  /// - Parameter isUsed: whether the setting has an effect. If not, it may be empty, as `${NAME:-}` leaves it.
  /// - Returns: nil if it is not set.
  package mutating func optionalString(_ key: ConfigKey, _ option: String?, isUsed: Bool = true) throws -> String? {
    var value = option?.bare ?? text(key)
    if value == "", option == nil, !isUsed { value = nil }
    guard value != "" else {
      throw ValidationError("\(Self.name(of: key)) is empty: set it, or leave it out")
    }
    note(key, value ?? "unset", isOption: option != nil)
    return value
  }

  package mutating func list(_ key: ConfigKey, _ option: String?) -> [String] {
    let value = option?.bare ?? reader.stringArray(forKey: key)?.joined(separator: ",").bare ?? text(key) ?? ""
    note(key, value, isOption: option != nil)
    return value.split(separator: ",").map { String($0).bare }.filter { !$0.isEmpty }
  }

  /// The text as written. Surrounding blanks are handled when it is compared.
  package mutating func secret(_ key: ConfigKey, _ option: String?) -> String? {
    let value = option ?? reader.string(forKey: key, isSecret: true)
    note(key, value == nil ? "unset" : "********", isOption: option != nil)
    return value
  }

  package mutating func flag(_ key: ConfigKey, _ option: Bool) throws -> Bool {
    var value = option
    if !option, let found = text(key) {
      switch found.lowercased() {
      case "true", "yes", "1": value = true
      case "false", "no", "0": value = false
      default: throw ValidationError("\(Self.name(of: key)) must be true or false")
      }
    }
    note(key, "\(value)", isOption: option)
    return value
  }

  package mutating func int(_ key: ConfigKey, _ option: Int?, default fallback: Int, in range: ClosedRange<Int>) throws
    -> Int
  {
    let value = try number(key, option, in: range) ?? fallback
    note(key, "\(value)", isOption: option != nil)
    return value
  }

  mutating func optionalInt(_ key: ConfigKey, _ option: Int?, in range: ClosedRange<Int>) throws -> Int? {
    let value = try number(key, option, in: range)
    note(key, value.map { "\($0)" } ?? "automatic", isOption: option != nil)
    return value
  }

  /// - Returns: nil for `off`.
  package mutating func limit(
    _ key: ConfigKey, _ option: String?, default fallback: String, atMost most: Int = 1 << 30
  ) throws -> Int? {
    let text = string(key, option, default: fallback)
    if text.lowercased() == "off" { return nil }
    guard let value = Int(text), (1...most).contains(value) else {
      throw ValidationError("--\(Self.name(of: key)) must be a number from 1 to \(most), or off")
    }
    return value
  }

  private func number(_ key: ConfigKey, _ option: Int?, in range: ClosedRange<Int>) throws -> Int? {
    guard option != nil || raw(key) != nil else { return nil }
    guard let value = option ?? text(key).flatMap({ Int($0) }) else {
      throw ValidationError("\(Self.name(of: key)) must be a whole number")
    }
    guard range.contains(value) else {
      throw ValidationError("\(Self.name(of: key)) must be from \(range.lowerBound) to \(range.upperBound)")
    }
    return value
  }

  private func text(_ key: ConfigKey) -> String? { raw(key)?.bare }

  /// The value as text, because the file may contain a number.
  private func raw(_ key: ConfigKey) -> String? {
    reader.string(forKey: key) ?? reader.int(forKey: key).map { "\($0)" }
      ?? reader.double(forKey: key).map { "\($0)" } ?? reader.bool(forKey: key).map { "\($0)" }
  }

  private mutating func note(_ key: ConfigKey, _ value: String, isOption: Bool) {
    let path = key.components.joined(separator: ".")
    known.insert(path)
    summary.append((Self.name(of: key), value, isOption || inFile.contains(path) || raw(key) != nil))
  }

  private static func name(of key: ConfigKey) -> String { key.components.joined(separator: "-") }
}
