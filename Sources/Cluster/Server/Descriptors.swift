import Foundation

/// The limit of open files and sockets.
enum Descriptors {
  /// Reserved for the store, other processes, webhooks, and connections that are refused with an answer.
  private static let reserve = 256

  /// Raises the soft limit to the hard limit. The soft limit, 1024 in most containers, exists for programs that cannot
  /// handle more (https://0pointer.net/blog/file-descriptor-limits.html).
  ///
  /// - Returns: the new limit.
  static func raiseLimit() -> Int {
    var limit = rlimit()
    guard getrlimit(__rlimit_resource_t(RLIMIT_NOFILE.rawValue), &limit) == 0 else { return 1024 }
    var raised = limit
    raised.rlim_cur = raised.rlim_max
    let isRaised = setrlimit(__rlimit_resource_t(RLIMIT_NOFILE.rawValue), &raised) == 0
    return Int(clamping: isRaised ? raised.rlim_cur : limit.rlim_cur)
  }

  /// How many descriptors clients may use. Some must always be free: libdispatch aborts a process that cannot inspect
  /// its threads.
  static func connections(of limit: Int) -> Int { max(limit - reserve, limit / 2) }

  /// How many of the others refused connections may use.
  static func turnedAway(of limit: Int) -> Int { min(reserve, limit / 2) / 4 }
}
