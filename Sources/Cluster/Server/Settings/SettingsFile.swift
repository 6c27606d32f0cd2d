import ArgumentParser
import Foundation
import JSONText
import SystemPackage

/// The JSON file of `--config`. Names are dotted: `{"token": {"secret": "…"}}` and `{"token.secret": "…"}` are the same.
struct SettingsFile {
  enum Value: Equatable {
    case null
    case text(String)
    case number(String)
    case bool(Bool)
    case texts([String])
    /// No setting takes it.
    case numbers
  }

  private struct Field {
    let path: [String]
    let value: Value
    /// An object has its name, or that of a parent, again.
    var isReplaced = false

    var name: String { path.joined(separator: ".") }
  }

  private static let maxBytes = 64 << 20

  private var fields: [Field] = []
  /// Why the file is not strict JSON. Repeated names are not found in such a file.
  private(set) var syntaxWarning: String?

  /// Without any setting.
  init() {}

  init(path: String) throws {
    do {
      let bytes = try Self.read(FilePath(path))
      do throws(JSONError) {
        fields = try JSONReader.read(bytes, Self.readFile)
      } catch {
        // Foundation also accepts trailing commas and UTF-16.
        let object = try JSONSerialization.jsonObject(with: Data(bytes))
        fields = try JSONReader.read(Array(JSONSerialization.data(withJSONObject: object)), Self.readFile)
        syntaxWarning = "the settings file is not strict JSON: \(error.reason)"
      }
    } catch {
      let reason =
        (error as? JSONError)?.reason ?? (error as? CocoaError)?.userInfo["NSDebugDescription"] as? String ?? "\(error)"
      throw ValidationError("the settings file \(path) cannot be read: \(reason)")
    }
  }

  var names: Set<String> { Set(fields.filter { !$0.isReplaced }.map(\.name)) }

  /// - Returns: the value that counts, which is the most deeply nested one, and whether the file has other values of this name.
  func lookUp(_ name: String) -> (value: Value?, hasOthers: Bool) {
    let found = fields.filter { $0.name == name && $0.value != .null }
    let value = found.filter { !$0.isReplaced }.max { $0.path.count < $1.path.count }?.value
    return (value, found.contains { $0.value != value })
  }

  /// It may be a pipe.
  private static func read(_ path: FilePath) throws -> [UInt8] {
    let file = try FileDescriptor.open(path, .readOnly)
    return try file.closeAfter {
      var (bytes, buffer) = ([UInt8](), [UInt8](repeating: 0, count: 1 << 16))
      while case let count = try buffer.withUnsafeMutableBytes({ try file.read(into: $0) }), count > 0 {
        bytes += buffer[..<count]
        guard bytes.count <= maxBytes else { throw Errno.fileTooLarge }
      }
      return bytes
    }
  }

  private static func readFile(_ reader: inout JSONReader) throws(JSONError) -> [Field] {
    guard try reader.peek() == .object else { throw reader.failure("it must be an object") }
    return try readObject(&reader, at: [])
  }

  private static func readObject(_ reader: inout JSONReader, at parent: [String]) throws(JSONError) -> [Field] {
    var fields: [Field] = []
    var ranges: [String: Range<Int>] = [:]
    try reader.beginObject()
    while let key = try reader.nextKey() {
      let name = try key.string()
      let (path, start) = (parent + [name], fields.count)
      if try reader.peek() == .object {
        fields += try readObject(&reader, at: path)
      } else {
        fields.append(Field(path: path, value: try readValue(&reader)))
      }
      for index in ranges.updateValue(start..<fields.count, forKey: name) ?? 0..<0 { fields[index].isReplaced = true }
    }
    return fields
  }

  private static func readValue(_ reader: inout JSONReader) throws(JSONError) -> Value {
    switch try reader.peek() {
    case .null:
      try reader.skip()
      return .null
    case .string: return .text(try reader.string())
    case .bool: return .bool(try reader.bool())
    case .number:
      let text = String(decoding: try reader.verbatim(), as: UTF8.self)
      guard Int(text) == nil, let number = Double(text) else { return .number(text) }
      return .number(Int(exactly: number).map { "\($0)" } ?? "\(number)")
    case .array, .object:
      let elements = try JSONTree.read(from: &reader).elements ?? []
      let texts = elements.compactMap(\.text)
      if texts.count == elements.count { return .texts(texts) }
      guard texts.isEmpty, elements.allSatisfy({ !$0.isObject && $0.elements == nil && $0 != .null }) else {
        throw reader.failure("an array must have only strings")
      }
      return .numbers
    }
  }
}
