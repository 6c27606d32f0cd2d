import NIOCore
import NIOPosix

/// What a run was aimed at.
package struct Deployment: Codable, Sendable, Equatable, CustomStringConvertible {
  let urls: [String]
  /// Of its processes; empty if no gateway tells.
  private(set) var versions: [String] = []

  private struct Cluster: Decodable {
    struct Member: Decodable { let figures: Figures? }
    struct Figures: Decodable { let version: String }

    let members: [Member]
  }

  package init(fetchingFrom targets: [LoadTarget]) async {
    urls = targets.map { "\($0.isSecure ? "https" : "http")://\($0.host):\($0.port)" }
    for target in targets where versions.isEmpty {
      // A proxy may hide the route, and other servers have none.
      let response = try? await LoadDialing(target).getCluster(on: MultiThreadedEventLoopGroup.singleton.next())
      guard let cluster: Cluster = try? response?.decoded() else { continue }
      versions = Set(cluster.members.compactMap(\.figures?.version)).sorted()
    }
  }

  package var description: String {
    "\(urls.joined(separator: ", ")); "
      + (versions.isEmpty ? "version unknown" : "Stonepot \(versions.joined(separator: " and "))")
  }
}

extension LoadDialing {
  func getCluster(on eventLoop: any EventLoop) async throws -> WebResponse {
    var request = try WebRequest("GET", "/v1/cluster", bearer: target.recordsKey)
    request.headers.append(("connection", "close"))
    return try await eventLoop.flatSubmit { [request] in
      HTTP1Client(self, silence: .seconds(2), eventLoop: eventLoop).send(request)
    }.get()
  }
}
