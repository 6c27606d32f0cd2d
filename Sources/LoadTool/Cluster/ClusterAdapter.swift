/// A process's connections to its peers, or to the store. The raw values are the words of adapters and plans.
package enum NetworkLink: String, Sendable {
  case peers = "talk"
  case store
}

package enum ProcessAction: Sendable, Equatable {
  /// Ends a process at once, as a crash does.
  case kill
  /// Lets it hand its rooms over, and waits for its end.
  case stop
  case start
  case freeze, thaw
  /// Nothing passes, and neither end gets an error.
  case cut(NetworkLink)
  /// Ends all of its cuts.
  case mend
  /// Delays the store's responses; 0 ends that.
  case delay(seconds: Double)

  /// What ends this fault; nil if it is none.
  var undo: ProcessAction? {
    switch self {
    case .kill, .stop: .start
    case .freeze: .thaw
    case .cut: .mend
    case .delay(let seconds) where seconds > 0: .delay(seconds: 0)
    case .start, .thaw, .mend, .delay: nil
    }
  }

  /// As an adapter's arguments.
  func words(for name: String) -> [String] {
    switch self {
    case .cut(let link): ["cut", name, link.rawValue]
    case .delay(let seconds): ["delay", name, "\(seconds)"]
    default: ["\(self)", name]
    }
  }
}

/// What a drill asks about a process to prove a fault.
package enum ProcessQuery: String, Sendable {
  case pid
  /// Where it takes requests.
  case url
  /// Its responses to `GET /metrics` and `GET /v1/cluster`, also while it is cut off.
  case metrics, view
  case log
  /// How many packets have not passed since its last cut began.
  case dropped
}

/// Controls the processes of a cluster. A supervisor only kills, stops and starts them.
package protocol ClusterAdapter: Sendable {
  /// What `perform` would do.
  func describe(_ action: ProcessAction, _ member: ClusterStatus.Member) -> String

  /// Runs to its end also in a cancelled task, so that it can be undone.
  func perform(_ action: ProcessAction, _ member: ClusterStatus.Member) async throws

  func query(_ query: ProcessQuery, _ member: ClusterStatus.Member) async throws -> String

  /// Processes start with this program from now on.
  func use(program: String) async throws

  /// Runs a command with `--store` and the cluster's store after its arguments.
  func runOnStore(_ command: [String]) async throws -> CommandResult
}
