import CoreMetrics
import Gateway
import Hummingbird
import Logging
import NIOCore
import RecordCore
import RoomCore
import Rooms
import Store
import Synchronization
import Tenants

/// Who sends a request for records.
enum Caller: Sendable, Equatable {
  /// In open mode, where nobody needs a key.
  case anybody
  /// Has the admin token.
  case `operator`
  /// Has an API key.
  case key(ApiKey)
  /// Has signed in.
  case staff(StaffSession)

  /// Whether the caller may manage tenants and keys.
  var isOperator: Bool {
    switch self {
    case .anybody, .operator: true
    case .key, .staff: false
    }
  }

  /// The member of staff who sends the request; nil for other callers.
  var member: StaffMember? { if case .staff(let session) = self { session.member } else { nil } }

  func mayAct(for tenant: TenantID) -> Bool {
    switch self {
    case .anybody, .operator: true
    case .key(let key): key.tenant == tenant
    case .staff(let session): session.member.tenant == tenant
    }
  }
}

/// Authenticates and rate-limits requests for records.
///
/// In open mode everybody is accepted. Otherwise a request needs the admin token, an API key of the tenant, or the token
/// of a member of its staff. Staff have only the rights of their role, also in open mode.
final class Authority: Sendable {
  private let directory: Directory
  private let settings: APISettings
  private let time: any TimeSource
  private let metrics: AuthorityMetrics
  private let keys = Mutex(KnownKeys())
  /// Nil: no limit.
  let rates: RequestRates?
  /// The rate that the guests of one address have together.
  private let crowdRates: RequestRates?
  private let logLimit = LogLimit()

  /// So many guests of one address can use their whole rates. Anybody can get many tokens, so there must be an end.
  static let guestsPerAddress = 10

  init(directory: Directory, settings: APISettings, time: any TimeSource, metrics: AuthorityMetrics) {
    self.directory = directory
    self.settings = settings
    self.time = time
    self.metrics = metrics
    rates = settings.requestsPerSecond.map { RequestRates(perSecond: $0) }
    crowdRates = settings.requestsPerSecond.map { RequestRates(perSecond: $0 * Self.guestsPerAddress) }
  }

  /// The outcome for a request.
  struct Admission: Sendable {
    let caller: Result<Caller, Problem>
    /// Nil if the caller is not counted.
    let reading: TokenBuckets.Reading?

    /// - Throws: why the request is refused.
    func require() throws(Problem) -> Caller { try caller.get() }
  }

  /// Authenticates a request and checks its rights for a tenant.
  ///
  /// - Parameters:
  ///   - tenant: nil for what only operators may do.
  ///   - rateLimitKey: the client address's key for limits.
  func admit(_ request: Request, to tenant: TenantID?, from rateLimitKey: String?) async -> Admission {
    var count = Count(rates: rates, metrics: metrics)
    do throws(Problem) {
      let caller = try await identify(request, rateLimitKey, &count)
      guard tenant.map({ caller.mayAct(for: $0) }) ?? caller.isOperator else { throw .forbidden }
      return Admission(caller: .success(caller), reading: count.reading)
    } catch {
      return Admission(caller: .failure(error), reading: count.reading)
    }
  }

  private func identify(
    _ request: Request, _ rateLimitKey: String?, _ count: inout Count
  ) async throws(Problem) -> Caller {
    // Only clients without a network address have no key.
    let stranger = "address \(rateLimitKey ?? "")"
    let text = request.bearer.flatMap { CredentialText($0) }
    if settings.gateway.tokens == nil, text?.kind != .session {
      try count.take(stranger)
      return .anybody
    }
    if let token = settings.gateway.adminToken, let bearer = request.bearer, token.matches(bearer, at: time.now()) {
      return .operator
    }
    guard let text else {
      try count.take(stranger)
      throw .noKey
    }
    switch keys.withLock({ $0.look(for: text, now: Self.now) }) {
    case .fresh(let holder):
      try count.take(holder.name)
      return try await accept(holder)
    case .stale(let holder):
      // Counted before the store is asked. Only who has the secret can use up the key's rate.
      try count.take(holder.name)
      return try await accept(try await ask(text))
    case .wrongSecret, .noSuchKey:
      try count.take(stranger)
      throw .noKey
    case .unseen:
      // Invented ids would reach the store each time, so the address is counted.
      try count.take(stranger)
      let holder = try await ask(text)
      try count.take(holder.name)
      return try await accept(holder)
    }
  }

  /// Handles a request that only operators may send, outside of `TenantGate`.
  func answerOperator(
    _ request: Request, _ context: GatewayContext, _ body: () async throws -> Response
  ) async throws -> Response {
    try await answer(request, to: nil, context) { _ in try await Problem.translating(body) }
  }

  /// Admits a request, handles it, and notes its caller's rate in the answer, also in a refusal.
  fileprivate func answer(
    _ request: Request, to tenant: TenantID?, _ context: GatewayContext, _ body: (Caller) async throws -> Response
  ) async throws -> Response {
    let admission = await admit(request, to: tenant, from: context.rateLimitKey)
    var response: Response
    do {
      response = try await body(try admission.require())
    } catch let problem as Problem {
      response = problem.response
    } catch let error as HTTPError {
      response = Problem(error).response
    }
    if let reading = admission.reading { rates?.note(reading, in: &response.headers) }
    return response
  }

  /// Handles a request without a key.
  ///
  /// - Parameter guest: the name of who sends it, from a token or link that has been verified. Nil: it is counted by
  ///   address.
  func answerStranger(
    _ context: GatewayContext, guest: String? = nil, _ body: () async throws -> Response
  ) async throws -> Response {
    let address = context.rateLimitKey ?? ""
    var count = Count(rates: rates, metrics: metrics)
    // The guest comes first, so that one who loops does not use up the rate of the others.
    if let guest { try count.take("guest \(guest)") }
    do throws(Problem) {
      var crowd = Count(rates: crowdRates, metrics: metrics)
      if guest == nil { try count.take("address \(address)") } else { try crowd.take(address) }
    } catch {
      if logLimit.take() {
        context.logger.warning(
          """
          a request was refused: its address sends more than --key-rate allows; if that is a proxy's address, name it \
          in --trusted-proxies
          """, metadata: ["address": "\(address)"])
      }
      throw error
    }
    var response = try await body()
    if let reading = count.reading { rates?.note(reading, in: &response.headers) }
    return response
  }

  /// Counts what reads records without being a request for them.
  func count(address: String?) throws(Problem) {
    var count = Count(rates: rates, metrics: metrics)
    try count.take("address \(address ?? "")")
  }

  private func ask(_ text: CredentialText) async throws(Problem) -> CredentialHolder {
    let now = Self.now
    let stored: StoredCredential?
    do {
      stored = try await directory.credentials.storedCredential(text)
    } catch {
      throw .keysUnavailable(detail: (error as? StoreError)?.message)
    }
    keys.withLock { $0.learn(stored, of: text.name, lookedAt: now) }
    guard let stored, stored.matches(text) else { throw .noKey }
    return stored.holder
  }

  /// The present rights of a caller who was admitted some time ago, and still reads a stream.
  ///
  /// - Throws: 401 if they have none any more, 503 if that cannot be checked.
  func renew(_ caller: Caller, of request: Request, during stream: EventStream) async throws(Problem) -> Caller {
    let bearer = request.bearer ?? ""
    switch caller {
    case .anybody: return caller
    case .operator:
      guard settings.gateway.adminToken?.matches(bearer, at: time.now()) == true else { throw .noKey }
      return caller
    case .key, .staff:
      guard let text = CredentialText(bearer) else { throw .noKey }
      let finding = keys.withLock { $0.look(for: text, now: Self.now, trust: KnownKeys.streamTrust) }
      if case .fresh(let holder) = finding { return try await accept(holder) }
      let result = await stream.unlessStoreIsUnavailable { () -> Result<CredentialHolder, Problem> in
        do throws(Problem) { return .success(try await self.ask(text)) } catch { return .failure(error) }
      }
      guard let result else { throw .keysUnavailable() }
      return try await accept(try result.get())
    }
  }

  private func accept(_ holder: CredentialHolder) async throws(Problem) -> Caller {
    guard holder.isGood(at: time.now()) else { throw .noKey }
    if keys.withLock({ $0.isNoteDue(for: holder.name, now: Self.now) }) {
      do {
        try await directory.credentials.noteUse(of: holder)
      } catch {
        // The request goes on. The next attempt to record the use is in a minute.
        metrics.failedKeyNotes.increment()
      }
    }
    switch holder {
    case .key(let key): return .key(key)
    case .staff(let session): return .staff(session)
    }
  }

  /// Forgets a key or session that has changed, so that this process reads it again at once.
  func forget(_ kind: CredentialText.Kind, _ id: String) { keys.withLock { $0.forget(kind.name(id)) } }

  private static var now: UInt64 { NIODeadline.now().uptimeNanoseconds }

  /// Counts a request for one caller or two: first the address, then the key if it is valid.
  private struct Count {
    let rates: RequestRates?
    let metrics: AuthorityMetrics
    var reading: TokenBuckets.Reading?

    mutating func take(_ caller: String) throws(Problem) {
      guard let reading = rates?.take(caller, now: Authority.now) else { return }
      self.reading = reading
      guard reading.isAdmitted else {
        metrics.limitedRequests.increment()
        throw Problem(
          status: 429, code: "rate_limited", title: "Too many requests", detail: "try again later")
      }
    }
  }
}

extension Problem {
  fileprivate static var noKey: Problem {
    Problem(
      status: 401, code: "unauthorized", title: "A valid key is required",
      detail: "an API key of the tenant or the admin token, as Authorization: Bearer …")
  }

  fileprivate static func keysUnavailable(detail: String? = nil) -> Problem {
    Problem(status: 503, code: "store_unavailable", title: "Keys cannot be checked now", detail: detail)
  }

  static var forbidden: Problem {
    Problem(status: 403, code: "forbidden", title: "This key has no right to do that")
  }
}

/// Protects all routes under `/v1/tenants`, new ones included.
///
/// It uses the matched route, because the same path can be written in several ways.
struct TenantGate: RouterMiddleware {
  let authority: Authority

  static let root = "/v1/tenants"

  func handle(
    _ request: Request, context: GatewayContext,
    next: (Request, GatewayContext) async throws -> Response
  ) async throws -> Response {
    guard let route = context.endpointPath, route == Self.root || route.hasPrefix(Self.root + "/") else {
      return try await next(request, context)
    }
    return try await authority.answer(request, to: context.parameter("tenant").map { TenantID($0) }, context) {
      caller in
      var context = context
      context.principal = caller
      return try await next(request, context)
    }
  }
}

struct AuthorityMetrics: Sendable {
  /// Requests for records over the caller's rate.
  let limitedRequests = Counter(label: "stonepot_requests_rate_limited_total")
  /// Uses of API keys that could not be recorded.
  let failedKeyNotes = Counter(label: "stonepot_key_notes_failed_total")
}
