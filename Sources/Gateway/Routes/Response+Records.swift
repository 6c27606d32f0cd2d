import HTTPTypes
import Hummingbird
import JSONText
import Records

extension Response {
  /// A JSON response without a version.
  static func document(status: HTTPResponse.Status = .ok, _ write: (inout JSONWriter) -> Void) -> Response {
    var writer = JSONWriter()
    write(&writer)
    return Response(json: writer.bytes, status: status)
  }

  /// A JSON object without a version.
  static func object(status: HTTPResponse.Status = .ok, _ fields: (inout JSONWriter) -> Void) -> Response {
    Response(json: JSONWriter.object(fields), status: status)
  }

  static func entity(
    _ version: Int64, status: HTTPResponse.Status = .ok, _ write: (inout JSONWriter) -> Void
  ) -> Response {
    var response = document(status: status, write)
    response.headers[.eTag] = EntityTag.text(of: version)
    return response
  }

  static func list<Entry>(
    _ name: StaticString, _ page: Page<Entry>, _ write: (inout JSONWriter, Entry) -> Void
  ) -> Response {
    object { writer in
      writer.array(name, page.entries, write)
      writer.field("nextPageToken", page.next?.text)
    }
  }
}
