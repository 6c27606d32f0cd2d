/// Random faults, each with its end. A seed has the same plan in every release, so no draw may be added, moved or left out.
package struct FaultPlan {
  package struct Entry: CustomStringConvertible {
    /// Since the start of its round.
    let millis: Int
    let word: String
    /// A process, or `store`.
    let name: String

    fileprivate init(_ millis: Int, _ word: String, _ name: String) {
      (self.millis, self.word, self.name) = (millis, word, name)
    }

    package var description: String { "\(millis) \(word) \(name)" }

    /// Nil for the faults of disks, clocks and PostgreSQL itself, which only a checkout's scripts cause.
    var action: ProcessAction? {
      [
        "kill": .kill, "stop": .stop, "start": .start, "freeze": .freeze, "thaw": .thaw, "cut-talk": .cut(.peers),
        "cut-store": .cut(.store), "mend": .mend,
      ][word]
    }
  }

  static let longMillis = 15_000

  private let seed: Int
  private let hasPostgres: Bool
  private let names: [String]

  /// - Parameter names: the processes that may have faults.
  package init(seed: Int, hasPostgres: Bool, names: [String]) {
    (self.seed, self.hasPostgres, self.names) = (seed, hasPostgres, names)
  }

  /// Faults at the same time, and in about every second plan one more fault, up to three times in a row.
  package var rounds: [[Entry]] { ([overlappingFaults] + repeatedFault).map(Self.sorted) }

  /// Two or three rounds in which nobody can use PostgreSQL.
  package var outages: [[Entry]] {
    var random = MersenneTwister(seed: seed)
    let millis = Self.longMillis
    let outage = seed.isMultiple(of: 2) ? Self.crowd(millis) : Self.cut(.store, of: names, millis: millis)
    return Array(repeating: outage, count: random.pick(2...3))
  }

  private func processes(_ kind: ClusterStatus.Member.Kind) -> [String] {
    LocalCluster.members.filter { $0.kind == kind }.map(\.name).filter(names.contains)
  }

  private var overlappingFaults: [Entry] {
    var random = MersenneTwister(seed: seed)
    var (entries, at) = ([Entry](), 0)
    // At least one of three nodes has no fault.
    for name in random.sample(processes(.node), maxCount: random.pick([1, 1, 2])) {
      entries += Self.fault(of: name, at: at, &random)
      // Some faults are close together, and some begin while the cluster recovers from others.
      at += random.pick([random.pick(0..<800), random.pick(800..<4000)])
    }
    if !processes(.gateway).isEmpty, random.fraction() < 0.2 {
      let (name, at) = (random.pick(processes(.gateway)), random.pick(0..<3000))
      entries += [Entry(at, "kill", name), Entry(at + random.pick(500..<2000), "start", name)]
    }
    if random.fraction() < 0.3 {
      let (at, word) = (random.pick(0..<3000), random.pick(["full", "slow"] + (hasPostgres ? ["restart"] : [])))
      entries.append(Entry(at, word, "store"))
      if word != "restart" { entries.append(Entry(at + random.pick(500..<3000), "well", "store")) }
    }
    return entries
  }

  private var repeatedFault: [[Entry]] {
    var random = MersenneTwister(seed: "rounds \(seed)")
    let nodes = processes(.node)
    if nodes.isEmpty || random.fraction() < 0.5 { return [] }
    // The others take over from one process, so its fault may be long. Nobody takes over from the store.
    let brief = random.pick(1000..<4000)
    let millis = random.pick([brief, Self.longMillis])
    var faults = [Self.fault(of: random.pick(nodes), at: 0, &random)]
    faults.append(Self.cut(.peers, of: [random.pick(nodes)], millis: millis))
    if hasPostgres {
      faults.append(Self.cut(.store, of: [random.pick(names)], millis: millis))
      faults += [Self.cut(.store, of: names, millis: brief), Self.crowd(brief)]
    }
    return Array(repeating: random.pick(faults), count: random.pick(1...3))
  }

  private static func fault(of name: String, at: Int, _ random: inout MersenneTwister) -> [Entry] {
    let (begin, end, millis): (String, String, Range<Int>) =
      switch random.pick(["kill", "kill", "freeze", "freeze", "stop", "clock"]) {
      case "freeze": ("freeze", "thaw", 200..<6000)
      case "clock": (random.fraction() < 0.5 ? "clock-ahead" : "clock-back", "clock-right", 500..<4000)
      case let word: (word, "start", 300..<5000)
      }
    return [Entry(at, begin, name), Entry(at + random.pick(millis), end, name)]
  }

  static func cut(_ link: NetworkLink, of names: [String], millis: Int) -> [Entry] {
    sorted(names.flatMap { [Entry(0, "cut-\(link.rawValue)", $0), Entry(millis, "mend", $0)] })
  }

  /// Other clients take all of PostgreSQL's connections.
  private static func crowd(_ millis: Int) -> [Entry] { [Entry(0, "crowd", "store"), Entry(millis, "leave", "store")] }

  private static func sorted(_ entries: [Entry]) -> [Entry] {
    entries.sorted { ($0.millis, $0.word, $0.name) < ($1.millis, $1.word, $1.name) }
  }
}
