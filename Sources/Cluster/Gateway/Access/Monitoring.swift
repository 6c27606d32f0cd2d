import HTTPTypes
package import Hummingbird
import Link
import NIOCore
import RoomCore
import Rooms

/// Who may read `/metrics`, and the cluster's members and slots. They show how busy the server is.
package enum Monitoring: String, Sendable {
  case everybody
  /// Those with the admin token or an operator's link, and programs on this machine.
  case operators
}

extension SessionHub {
  /// - Throws: `unauthorized` if `--monitoring` does not allow the request.
  func admitMonitor(_ request: Request, _ context: GatewayContext) throws(Problem) {
    guard settings.monitoring == .operators else { return }
    // A proxy on this machine asks for somebody else, and says so.
    let isProxied = request.headers[.forwardedFor] != nil || request.headers[.forwarded] != nil
    if !isProxied, ClientAddress(of: context.channel.remoteAddress)?.isLoopback == true { return }
    try requireAdminToken(request)
  }

  func hasMetricsToken(_ request: Request) -> Bool {
    request.bearer.flatMap { settings.metricsTokenFile?.value.matches($0, at: time.now()) } ?? false
  }

  /// - Throws: unless the request has the admin token, or a code that was signed with it.
  package func authorizeOperator(_ request: Request) throws(Problem) {
    guard settings.adminToken != nil else {
      throw Problem(
        status: 403, code: "no_admin_token", title: "Operators have no access here",
        detail: "the process was started without an admin token")
    }
    try requireAdminToken(request)
  }

  private func requireAdminToken(_ request: Request) throws(Problem) {
    guard let bearer = request.bearer, settings.adminToken?.matches(bearer, at: time.now()) == true else {
      throw Problem(status: 401, code: "unauthorized", title: "The admin token is required")
    }
  }
}
