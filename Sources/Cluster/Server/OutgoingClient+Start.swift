package import NIOCore
package import Outgoing

extension OutgoingClient {
  /// - Throws: `StartFailure`.
  package static func make(_ settings: OutgoingSettings, _ group: any EventLoopGroup) throws -> OutgoingClient {
    do {
      return try OutgoingClient(settings: settings, group: group)
    } catch {
      throw StartFailure(
        message: """
          TLS cannot be used for requests to other servers: \(error). Are the usual authorities installed, as by Debian's \
          package ca-certificates?
          """)
    }
  }
}
