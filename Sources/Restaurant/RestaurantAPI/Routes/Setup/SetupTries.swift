import Gateway
import HTTPTypes
import Hummingbird
import RecordTypes
import RoomCore
import Rooms

/// Limits how many unknown codes of set-up links an address tries on this gateway, whatever `--key-rate` says.
struct SetupTries: Sendable {
  static let burst = 20
  private static let secondsPerTry = 3

  private let time: any TimeSource
  private let buckets = TokenBuckets(burst: burst, perSecond: 1 / Double(secondsPerTry))

  init(time: any TimeSource) { self.time = time }

  /// A try is counted first, so that many at once do not pass, and given back unless its code is unknown.
  func counting(_ address: String, _ body: () async throws -> Response) async throws -> Response {
    guard buckets.admit(address, at: time.now()) else {
      var response = Problem(
        status: 429, code: "rate_limited", title: "Too many requests",
        detail: "too many unknown set-up links were tried from this network address: try again later"
      ).response
      response.headers[.retryAfter] = "\(Self.secondsPerTry)"
      return response
    }
    var isUnknown = false
    defer { if !isUnknown { buckets.giveBack(address) } }
    do {
      return try await body()
    } catch let rejection as RecordRejection {
      isUnknown = rejection.code == .wrongCode
      throw rejection
    }
  }
}
