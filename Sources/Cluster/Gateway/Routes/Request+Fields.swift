import HTTPTypes
import Hummingbird

extension Request {
  /// A field of the query. Nil also if it is empty, as forms send it.
  package func query(_ name: Substring) -> String? {
    uri.queryParameters[values: name].first { !$0.isEmpty }.map { String($0) }
  }

  package var bearer: String? { headers[.authorization]?.bearer }
}

extension String {
  /// The token in `Authorization: Bearer …`; nil for another scheme.
  var bearer: String? {
    let prefix = "bearer "
    return lowercased().hasPrefix(prefix) ? String(dropFirst(prefix.count)) : nil
  }
}
