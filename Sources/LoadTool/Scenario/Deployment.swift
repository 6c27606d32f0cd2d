/// What a run was aimed at.
package struct Deployment: Codable, Sendable, Equatable, CustomStringConvertible {
  static let debugWarning = "The server is a debug build, several times slower than the optimized one of `make server`."

  let urls: [String]
  /// Of its live processes; empty if no gateway tells.
  let versions: [String]
  /// Whether one of them was built without optimization. Reports of earlier releases lack it.
  let hasDebugBuild: Bool?

  package init(fetchingFrom targets: [LoadTarget]) async {
    urls = targets.map(\.url)
    // A proxy may hide the route, and other servers have none.
    let members = (try? await ClusterStatusClient(targets).fetch())?.liveMembers ?? []
    versions = Set(members.compactMap(\.figures?.version)).sorted()
    hasDebugBuild = members.contains { $0.figures?.isDebugBuild == true }
  }

  /// For the end of a run, which may have seen an upgrade. After an interruption nothing can be fetched.
  package func refreshed(from targets: [LoadTarget]) async -> Deployment {
    Task.isCancelled ? self : await Deployment(fetchingFrom: targets)
  }

  package var description: String {
    "\(urls.joined(separator: ", ")); "
      + (versions.isEmpty ? "version unknown" : "Stonepot \(versions.joined(separator: " and "))")
  }
}
