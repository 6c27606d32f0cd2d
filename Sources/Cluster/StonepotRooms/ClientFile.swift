import CClientFiles
import Gateway
import HTTPTypes
import Hummingbird
import NIOCore
import RoomCore

/// A module of the JavaScript client, served at the same path as by a restaurant's server.
struct ClientFile {
  private let bytes: ByteBuffer
  private let entityTag: String

  private init(_ content: UnsafeRawBufferPointer) {
    var hasher = StableHasher()
    hasher.combine(content)
    bytes = ByteBuffer(bytes: content)
    entityTag = "\"\(String(hasher.finish(), radix: 16))\""
  }

  static func addRoutes(to router: Router<GatewayContext>) {
    var index = 0
    while let entry = client_file_at(index)?.pointee {
      let file = ClientFile(UnsafeRawBufferPointer(start: entry.bytes, count: entry.length))
      router.get("page/latest/client/\(String(cString: entry.name))") { request, _ in file.response(to: request) }
      index += 1
    }
  }

  /// Browsers ask each time, so that a page has the new client after an upgrade.
  private func response(to request: Request) -> Response {
    var headers: HTTPFields = [.eTag: entityTag, .cacheControl: "no-cache"]
    if let known = request.headers[.ifNoneMatch], known == "*" || known.contains(entityTag) {
      return Response(status: .notModified, headers: headers)
    }
    headers[.contentType] = "text/javascript; charset=utf-8"
    headers[.xContentTypeOptions] = "nosniff"
    return Response(status: .ok, headers: headers, body: ResponseBody(byteBuffer: bytes))
  }
}
