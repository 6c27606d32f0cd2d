import Gateway
import HTTPTypes
import Hummingbird
import Logging
import NIOCore
import Ordering
import RecordCore
import RecordTypes
import RoomCore
import Store
import Tenants

/// The routes below a path.
typealias RouteGroup = RouterGroup<GatewayContext>

extension Router<GatewayContext> {
  /// The routes behind `TenantGate`.
  var ofTenant: RouteGroup { group("\(TenantGate.root)/{tenant}") }
}

extension RouterMethods<GatewayContext> {
  /// Adds a route for authorized requests for records.
  ///
  /// - Parameter staff: the lowest role of staff who may use it; nil if it is not for staff.
  func answer(
    _ method: HTTPRequest.Method, _ path: RouterPath, staff: StaffRole? = nil,
    _ body: @escaping @Sendable (RecordCall) async throws -> Response
  ) {
    on(path, method: method) { request, context in
      try await Problem.translating {
        let call = try RecordCall(request, context, staff: staff)
        let response = try await StoreWorkload.$current.withValue(.requests(call.tenant)) { try await body(call) }
        // Writes have checked their conditions in the transaction.
        return [.get, .head].contains(request.method) ? try call.condition.apply(to: response) : response
      }
    }
  }
}

/// A request for records, with access to its parameters.
struct RecordCall {
  let tenant: TenantID
  /// Nil if another check has authorized the request, as for customers' links.
  let caller: Caller?
  let request: Request
  private let context: GatewayContext

  private static let maxBodyBytes = 1 << 20
  /// The desk saves a menu as a whole: 2000 dishes, each with a description, a picture and options.
  private static let maxMenuBytes = 4 << 20
  /// Workbooks may have pictures.
  private static let maxFileBytes = 8 << 20

  /// - Parameter staff: the lowest role of staff who may do this; nil for none.
  init(_ request: Request, _ context: GatewayContext, staff: StaffRole?) throws(Problem) {
    guard let caller = context.principal as? Caller else {
      assertionFailure("\(context.endpointPath ?? "") is not behind the tenants' gate")
      throw .forbidden
    }
    if let member = caller.member {
      guard let staff, member.role >= staff else { throw .forbidden }
    }
    self.caller = caller
    self.request = request
    self.context = context
    // The list of all tenants has no tenant in its path.
    let name = context.parameter("tenant") ?? ""
    tenant = context.endpointPath == TenantGate.root ? TenantID(name) : try Self.requireTenantName(name)
  }

  init(_ request: Request, _ context: GatewayContext, of tenant: TenantID) {
    caller = nil
    self.request = request
    self.context = context
    self.tenant = tenant
  }

  static func requireTenantName(_ text: String) throws(Problem) -> TenantID {
    guard isTenantName(text) else {
      throw Problem(
        status: 404, code: "not_found", title: "There is no such tenant",
        detail: "a tenant's id has 1 to 64 of the characters A-Z a-z 0-9 _ . ~ -")
    }
    return TenantID(text)
  }

  /// Not a regular expression, which takes twelve times as long.
  private static func isTenantName(_ text: String) -> Bool {
    // Clients and proxies remove `.` and `..` from paths.
    (1...64).contains(text.utf8.count) && text != "." && text != ".."
      && text.utf8.allSatisfy { byte in
        switch byte {
        case UInt8(ascii: "A")...UInt8(ascii: "Z"), UInt8(ascii: "a")...UInt8(ascii: "z"),
          UInt8(ascii: "0")...UInt8(ascii: "9"):
          true
        default: "_.~-".utf8.contains(byte)
        }
      }
  }

  /// A decoded segment of the path; empty, which matches nothing, if it is not a valid name.
  func parameter(_ name: String) -> String {
    guard let text = context.parameter(name), text.isName(maxBytes: 200) else { return "" }
    return text
  }

  /// The id of what this request creates, derived from its idempotency key; nil without a key.
  func repeatable(_ kind: String) throws(RecordRejection) -> String? {
    guard let name = request.headers[.idempotencyKey] else { return nil }
    guard name.utf8.allSatisfy({ $0 < 0x80 }), name.isName(maxBytes: 200) else {
      throw RecordRejection(
        .invalidField, "Idempotency-Key must have 1 to 200 printable ASCII characters")
    }
    return shortDigest("\(tenant)\n\(kind)\n\(name)")
  }

  /// The operation's id in a room: the same for a request's retries if it has an idempotency key.
  func operation(otherwise name: String) throws(RecordRejection) -> String { try repeatable("operation") ?? name }

  func query(_ name: Substring) -> String? { request.query(name) }

  /// Forms encode a blank as a plus sign. In a phone number a plus sign can only be the first character.
  func phoneQuery(_ name: Substring) -> String {
    let text = query(name) ?? ""
    return String(text.prefix(1)) + text.dropFirst().replacing("+", with: " ")
  }

  func pageSize() throws(RecordRejection) -> Int {
    guard let text = query("page_size") else { return 20 }
    guard let size = Int(text) else { throw RecordRejection(.invalidField, "page_size must be a number") }
    guard (1...200).contains(size) else { throw RecordRejection(.invalidField, "page_size must be from 1 to 200") }
    return size
  }

  func number(_ name: Substring) throws(RecordRejection) -> Int64 {
    guard let number = query(name).flatMap({ Int64($0) }), number >= 0 else {
      throw RecordRejection(.invalidField, "\(name) must be a number of milliseconds")
    }
    return number
  }

  func flag(_ name: Substring) throws(RecordRejection) -> Bool {
    switch query(name) {
    case nil, "false": return false
    case "true": return true
    default: throw RecordRejection(.invalidField, "\(name) must be true or false")
    }
  }

  func pageToken() throws(RecordRejection) -> PageToken? {
    guard let text = query("page_token") else { return nil }
    return try PageToken(text: text)
  }

  var condition: Precondition { Precondition(request.headers) }

  /// The member of staff who sends the request; nil for other callers.
  var member: StaffMember? { caller?.member }

  /// Whether the caller sees customers' phone numbers. Who only cooks does not need them.
  var showsCustomers: Bool { member.map { $0.role > .kitchen } ?? true }

  /// Tenants may not manage their own keys and staff: a stolen key could create others.
  func requireOperator() throws(Problem) {
    guard caller?.isOperator == true else { throw .forbidden }
  }

  var eventLoop: any EventLoop { context.channel.eventLoop }
  var logger: Logger { context.logger }

  /// Call this for a response that takes as long as the client wants.
  func allowLongResponse() { context.channel.triggerUserOutboundEvent(ResponseDeadline.Lift(), promise: nil) }

  func body() async throws -> [UInt8] { try await request.wholeBody(upTo: Self.maxBodyBytes) }

  func menuBody() async throws -> [UInt8] { try await request.wholeBody(upTo: Self.maxMenuBytes) }

  /// A body in any format.
  func file() async throws -> [UInt8] { try await request.bytes(upTo: Self.maxFileBytes) }
}

extension RawRepresentable<String> where Self: CaseIterable {
  /// Reads a word of a query.
  init(_ word: String, of field: String) throws(RecordRejection) {
    guard let value = Self(rawValue: word) else {
      let words = Self.allCases.map(\.rawValue).joined(separator: ", ")
      throw RecordRejection(.invalidField, "\(field) must be one of \(words)")
    }
    self = value
  }
}
