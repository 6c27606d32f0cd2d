import Foundation

/// Tells a thread that runs or blocks from one that waits for a processor, or for memory that was swapped out.
struct ThreadActivity {
  /// Nil without /proc. Then all time counts as the thread's own.
  private let path: String?
  private var ticks = 0

  /// For the calling thread.
  init() {
    path = (try? FileManager.default.destinationOfSymbolicLink(atPath: "/proc/thread-self")).map { "/proc/\($0)/stat" }
  }

  /// For how much of the interval since the last call the thread has run. All of it counts if the thread waits for
  /// something that its code has asked for, such as a lock or a socket.
  mutating func ownTime(in interval: Duration) -> Duration {
    guard let path, let text = FileManager.default.contents(atPath: path) else { return interval }
    // See proc_pid_stat(5). The fields after the name begin with the third, and the name may contain spaces.
    let fields = String(decoding: text, as: UTF8.self).split(separator: ")").last?.split(separator: " ") ?? []
    guard fields.count > 12, let user = Int(fields[11]), let system = Int(fields[12]) else { return interval }
    defer { ticks = user + system }
    return fields[0] == "S" ? interval : min(.seconds(user + system - ticks) / sysconf(Int32(_SC_CLK_TCK)), interval)
  }
}
