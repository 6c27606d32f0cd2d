import Foundation
import JSONText

extension RoomJSON {
  /// Reads a snapshot. A property that it lacks gets the value that a new room has at the same path.
  ///
  /// Only what the decoder asks for is added. A missing optional or dictionary entry may have been removed on purpose.
  static func decodeSnapshot<Rules: Room>(_: Rules.Type, from text: [UInt8]) throws(JSONError) -> Rules {
    var text = text
    // Each round adds a field of the new room's JSON, so there is a last one.
    while true {
      do {
        return try decoder.decode(Rules.self, from: Data(text))
      } catch {
        guard case DecodingError.keyNotFound(let key, let context) = error else {
          throw JSONError(reason: describe(error), offset: 0)
        }
        let path = (context.codingPath + [key]).map(\.stringValue)
        guard let completed = try? adding(path[...], from: encode(Rules()), to: text) else {
          let remedy = "\(Rules.self)() has no value there. Make the property optional"
          throw JSONError(reason: "\(describe(error)), and \(remedy)", offset: 0)
        }
        text = completed
        RulesLog.warnOnce(
          "stored rooms lack \(Rules.self).\(path.joined(separator: ".")) and get its default. If it was renamed, "
            + "keep the old name in CodingKeys", about: Rules.self, in: nil)
      }
    }
  }

  private static func adding(_ path: ArraySlice<String>, from defaults: [UInt8], to text: [UInt8]) throws -> [UInt8]? {
    guard let key = path.first, var value = try fields(of: defaults)[key] else { return nil }
    var stored = try fields(of: text)
    if let inner = stored[key] {
      guard let completed = try adding(path.dropFirst(), from: value, to: inner) else { return nil }
      value = completed
    }
    stored[key] = value
    return JSONWriter.object { writer in
      for (key, value) in stored {
        writer.key(dynamic: key)
        writer.verbatim(value)
      }
    }
  }
}
