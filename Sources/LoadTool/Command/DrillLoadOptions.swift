import ArgumentParser
import Load

/// The load that runs during a drill.
struct DrillLoadOptions: ParsableArguments {
  /// Capacity is measured with large batches, and a failover needs processor time of its own.
  static let defaultShare = 10.0

  @Option(help: "The number of rooms; fewer in some built-in drills. (default: 200)")
  var rooms: Int?

  @Option(help: "Participants in each room. (default: 5)")
  var participants: Int?

  @Option(
    name: .customLong("quiet-rooms"), help: "Additional rooms with one participant each, who changes nothing.")
  var quietRooms = 0

  @Option(
    help: "Operations per second, over all rooms except quiet ones; fewer in some built-in drills. (default: 2000.0)")
  var rate: Double?

  @Option(
    help: ArgumentHelp(
      "First measure the cluster's capacity, and lower --rate and --orders each to this share of it. `all` takes \(Int(defaultShare)) unless "
        + "one of them is given.", valueName: "percent"))
  var loadShare: Double?

  @Option(
    help: ArgumentHelp(
      "Also place this many whole orders a second, and check them as `stonepot load orders` does.", valueName: "rate"))
  var orders: Double?

  @Option(
    name: .customLong("set"),
    help: ArgumentHelp("Set a parameter of the whole orders. May be repeated.", valueName: "name=value"))
  var changes: [String] = []

  @Option(
    help: ArgumentHelp("For a program on StonepotRooms: a scenario of the kind commands.", valueName: "path"),
    completion: .file(extensions: ["json"]), transform: readCommands)
  var commands: CommandScenario?

  @Option(
    help:
      "Seconds to wait for missing answers after the load, and at the start for a server to answer."
  )
  var patience = 60.0

  func scenario(for drill: BuiltInDrill?, prefix: String) throws -> DrillScenario {
    var scenario = commands.map(DrillScenario.init) ?? DrillScenario(roomPrefix: prefix)
    scenario.roomPrefix = prefix
    scenario.rooms = rooms ?? min(scenario.rooms, drill?.load?.rooms ?? .max)
    scenario.participantsPerRoom = participants ?? scenario.participantsPerRoom
    scenario.quietRooms = quietRooms
    scenario.operationsPerSecond = rate ?? min(scenario.operationsPerSecond, drill?.load?.rate ?? .infinity)
    scenario.patienceSeconds = patience
    if let complaint = scenario.complaint { throw ValidationError(complaint) }
    guard (1...100).contains(loadShare ?? 1) else { throw ValidationError("--load-share must be 1 to 100") }
    return scenario
  }

  /// - Parameter isOwnCluster: such a cluster gets whole orders and a receiver by default, and pushes if the drill is strict.
  func wholeOrders(prefix: String, isOwnCluster: Bool, isStrict: Bool) throws -> OrderScenario? {
    if commands != nil, orders != nil { throw ValidationError("a program with --commands takes no --orders") }
    guard let orders = orders ?? (isOwnCluster && commands == nil ? 3 : nil) else {
      guard changes.isEmpty else { throw ValidationError("--set needs --orders") }
      return nil
    }
    // Faults should meet parties in all their steps. The webhooks of a killed node are sent again after a minute.
    var usual = ["ordersPerSecond=\(orders)", "pauseSeconds=0.2", "patienceSeconds=\(patience + 30)"]
    if isOwnCluster { usual += ["restaurants=3", "receiver=127.0.0.1:0"] }
    if isOwnCluster, isStrict, !changes.contains("receiver=") { usual.append("pushes=true") }
    let plan = try RunLoadCommand.plan("orders", changes: usual + changes, roomPrefix: prefix)
    guard case .orders(let scenario) = plan.workload, !scenario.fillsFirst, scenario.shape == .constant else {
      throw ValidationError("a drill cannot change kind, shape or fillsFirst")
    }
    return scenario
  }

  func target(at gateway: LoadTarget) -> LoadTarget { commands?.target(at: gateway) ?? gateway }

  private static func readCommands(_ path: String) throws -> CommandScenario {
    guard case .commands(let scenario) = try RunLoadCommand.plan(path, changes: [], roomPrefix: "drill").workload else {
      throw ValidationError("its kind must be commands")
    }
    return scenario
  }
}
