import Foundation

/// Reads information about processes and the machine from `/proc`.
package enum ProcFile {
  /// Memory in kilobytes and processor time in seconds.
  package struct Usage: Sendable, Equatable {
    package var cpuSeconds: Double
    package var residentKB: Int
    /// Nil if the processes are another user's.
    package var counts: Counts?
  }

  /// Work that does not depend on the processor's speed.
  package struct Counts: Codable, Sendable, Equatable {
    /// Bytes that go to the disk, in whole pages.
    package var diskBytes = 0.0
    /// Calls of `write` and its variants. `send` is not among them.
    package var writeCalls = 0.0
    /// How often a thread has gone to sleep. Threads that have ended do not count.
    package var sleeps = 0.0

    /// What was added since `earlier`, for each of `count` operations.
    func since(_ earlier: Counts, per count: Int) -> Counts {
      func share(_ figure: KeyPath<Counts, Double>) -> Double {
        (ratio(max(0, self[keyPath: figure] - earlier[keyPath: figure]), Double(count)) * 100).rounded() / 100
      }
      return Counts(diskBytes: share(\.diskBytes), writeCalls: share(\.writeCalls), sleeps: share(\.sleeps))
    }
  }

  /// The sum over several processes; nil if one of them does not exist.
  package static func usage(of processIDs: [Int32]) -> Usage? {
    var sum = Usage(cpuSeconds: 0, residentKB: 0)
    for id in processIDs {
      guard let stat = read("/proc/\(id)/stat"), let ticks = cpuTicks(stat: stat),
        let status = read("/proc/\(id)/status"), let resident = kilobytes("VmRSS", in: status)
      else { return nil }
      sum.cpuSeconds += Double(ticks) / Double(sysconf(Int32(_SC_CLK_TCK)))
      sum.residentKB += resident
    }
    sum.counts = counts(of: processIDs)
    return sum
  }

  private static func counts(of processIDs: [Int32]) -> Counts? {
    func number(_ name: String, in text: String) -> Double { value(name, in: text).flatMap { Double($0) } ?? 0 }
    var sum = Counts()
    for id in processIDs {
      guard let io = read("/proc/\(id)/io"), !io.isEmpty else { return nil }
      let threads: [String]
      do { threads = try FileManager.default.contentsOfDirectory(atPath: "/proc/\(id)/task") } catch { return nil }
      sum.diskBytes += number("write_bytes", in: io)
      sum.writeCalls += number("syscw", in: io)
      for thread in threads {
        sum.sleeps += number("voluntary_ctxt_switches", in: read("/proc/\(id)/task/\(thread)/status") ?? "")
      }
    }
    return sum
  }

  /// utime + stime of a `stat` line: fields 14 and 15 of proc_pid_stat(5). The second field, the command's name, may
  /// contain blanks and brackets, so fields are counted from the last bracket.
  package static func cpuTicks(stat: String) -> Int? {
    guard let bracket = stat.lastIndex(of: ")") else { return nil }
    let fields = stat[stat.index(after: bracket)...].split(separator: " ")
    guard fields.count > 12, let user = Int(fields[11]), let system = Int(fields[12]) else { return nil }
    return user + system
  }

  /// The value of a line such as `VmRSS:   1234 kB`.
  package static func kilobytes(_ name: String, in text: String) -> Int? {
    value(name, in: text)?.split(separator: " ").first.flatMap { Int($0) }
  }

  /// The text after the colon in the first line with that name.
  package static func value(_ name: String, in text: String) -> String? {
    for line in text.split(separator: "\n") {
      let parts = line.split(separator: ":", maxSplits: 1)
      guard parts.count == 2, parts[0].trimmingCharacters(in: .whitespaces) == name else { continue }
      return parts[1].trimmingCharacters(in: .whitespaces)
    }
    return nil
  }

  package static func read(_ path: String) -> String? {
    // Files in /proc report no size and must be read to the end.
    guard let data = FileManager.default.contents(atPath: path) else { return nil }
    return String(decoding: data, as: UTF8.self)
  }
}

extension ProcFile.Usage {
  func counts(since earlier: ProcFile.Usage?, per count: Int) -> ProcFile.Counts? {
    earlier?.counts.flatMap { counts?.since($0, per: count) }
  }
}

/// The processor time of this process, in seconds.
func ownCPUSeconds() -> Double {
  func seconds(_ time: timeval) -> Double { Double(time.tv_sec) + Double(time.tv_usec) / 1_000_000 }
  var usage = rusage()
  guard getrusage(__rusage_who_t(RUSAGE_SELF.rawValue), &usage) == 0 else { return 0 }
  return seconds(usage.ru_utime) + seconds(usage.ru_stime)
}

/// The machine on which figures were measured. Figures of different machines cannot be compared.
package struct MachineDescription: Codable, Sendable, Equatable {
  package var cpu: String
  package var cores: Int
  package var memoryMB: Int
  package var kernel: String
  package var compiler: String
  package var isOptimized: Bool

  package static func current() -> MachineDescription {
    func trimmed(_ path: String) -> String? { ProcFile.read(path)?.trimmingCharacters(in: .whitespacesAndNewlines) }
    return MachineDescription(
      cpu: ProcFile.value("model name", in: ProcFile.read("/proc/cpuinfo") ?? "") ?? "unknown",
      cores: ProcessInfo.processInfo.activeProcessorCount,
      memoryMB: Int(ProcessInfo.processInfo.physicalMemory >> 20),
      kernel: trimmed("/proc/sys/kernel/osrelease") ?? "unknown",
      compiler: compiler,
      isOptimized: isOptimized)
  }

  private static var compiler: String {
    #if compiler(>=6.4)
      "Swift 6.4 or later"
    #elseif compiler(>=6.3)
      "Swift 6.3"
    #else
      "Swift 6.2"
    #endif
  }

  private static var isOptimized: Bool {
    #if DEBUG
      false
    #else
      true
    #endif
  }
}
