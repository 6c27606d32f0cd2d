import Gateway
import HTTPTypes
import Hummingbird
import JSONText
import MenuImport
import NIOCore
import RecordCore

extension Response {
  /// A JSON object without a version.
  static func object(status: HTTPResponse.Status = .ok, _ fields: (inout JSONWriter) -> Void) -> Response {
    Response(json: JSONWriter.object(fields), status: status)
  }

  static func entity(
    _ version: Int64, status: HTTPResponse.Status = .ok, _ fields: (inout JSONWriter) -> Void
  ) -> Response {
    var response = object(status: status, fields)
    response.headers[.eTag] = EntityTag.text(of: version)
    return response
  }

  static func list<Entry>(
    _ name: StaticString, _ page: Page<Entry>, _ fields: (inout JSONWriter, Entry) -> Void
  ) -> Response {
    object { writer in
      writer.objects(name, page.entries, fields)
      writer.field("nextPageToken", page.next?.text)
    }
  }

  static func download(_ file: [UInt8], _ format: MenuExport.Format, name: String) -> Response {
    download(ResponseBody(byteBuffer: ByteBuffer(bytes: file)), format, name: name)
  }

  static func download(_ body: ResponseBody, _ format: MenuExport.Format, name: String) -> Response {
    Response(
      status: .ok,
      headers: [
        .contentType: format.contentType, .cacheControl: "no-store",
        .contentDisposition: "attachment; filename=\"\(name).\(format.rawValue)\"",
      ],
      body: body)
  }
}
