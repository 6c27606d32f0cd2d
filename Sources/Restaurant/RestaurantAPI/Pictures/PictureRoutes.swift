import Foundation
import Gateway
import HTTPTypes
import Hummingbird
import Images
import RecordCore
import RecordTypes
import Rooms
import Tenants

/// Dishes' pictures: managers send them, and everybody may see them.
///
/// Reading one that exists counts for no rate. A restaurant's guests have one address, and each loads a hundred pictures.
struct PictureRoutes: Sendable {
  private let directory: Directory
  private let cache: PictureCache
  private let queue = WorkQueue(WorkQueue.Limits(what: "pictures", most: 12, mostOfTenant: 6))

  static let route = "/pictures/{tenant}/{hash}"

  init(directory: Directory, time: any TimeSource) {
    self.directory = directory
    cache = PictureCache(
      now: { time.now() }, read: { try await directory.pictures.find(at: $0.address, isSmall: $0.isSmall) })
  }

  func add(to router: Router<GatewayContext>) {
    router.ofTenant.answer(.post, "pictures", staff: .manager) { try await upload($0) }
    router.get(RouterPath(Self.route)) { request, context in
      try await Problem.translating { try await picture(request, context) }
    }
  }

  private func upload(_ call: RecordCall) async throws -> Response {
    let place = try queue.place(for: call.tenant)
    defer { withExtendedLifetime(place) {} }
    let body: [UInt8]
    do {
      body = try await call.file()
    } catch let problem as Problem where problem.status == 413 {
      throw RecordRejection.oversizedPicture
    }
    let upload = try await place.run { [unknown = UnknownFields.current] in
      try UnknownFields.$current.withValue(unknown) { try PictureUpload(body) }
    }
    let address = try await directory.pictures.add(call.tenant, upload)
    return .object(status: .created) { $0.picture(upload, at: address) }
  }

  private func picture(_ request: Request, _ context: GatewayContext) async throws -> Response {
    let tenant = try RecordCall.requireTenantName(context.parameter("tenant") ?? "")
    let size = request.query("size")
    guard size == nil || size == "small" else {
      throw RecordRejection(.invalidField, "size must be small, or left out")
    }
    guard let address = PictureAddress(tenant: tenant, hash: context.parameter("hash") ?? ""),
      let file = try await cache.file(
        PictureCache.Key(address: address, isSmall: size != nil), for: context.rateLimitKey ?? "")
    else { throw Problem(status: 404, code: "not_found", title: "There is no such picture") }
    let tag = "\"\(address.hash)\(size == nil ? "" : "-small")\""
    var headers: HTTPFields = [.eTag: tag, .cacheControl: "public, max-age=31536000, immutable"]
    if let known = request.headers[.ifNoneMatch], known == "*" || known.contains(tag) {
      return Response(status: .notModified, headers: headers)
    }
    headers[.contentType] = file.format.contentType
    // Its bytes come from a tenant, and this is the origin of every tenant's desk.
    headers[.xContentTypeOptions] = "nosniff"
    headers[.contentSecurityPolicy] = "default-src 'none'; sandbox"
    return Response(status: .ok, headers: headers, body: ResponseBody(byteBuffer: file.bytes))
  }
}
