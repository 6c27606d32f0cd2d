private let statusNames = ["command": "command refused", "view": "viewers refused", "room": "room set aside"]

/// `GET /v1/cluster/quarantine`
struct QuarantineList: Decodable {
  struct Room: Decodable {
    let room, status, cause: String
    let crashCount: Int
    let lastCrashAt: Int64
  }

  struct PausedStep: Decodable {
    let step, scope, build: String
    let participantId, tenantId: String?
    let roomCount: Int
    let lastCrashAt: Int64
  }

  let rooms: [Room]
  let total: Int
  /// Nil from a server without the circuit breaker.
  let pausedSteps: [PausedStep]?

  var lines: [String] { roomLines + stepLines }

  private var stepLines: [String] {
    guard let pausedSteps, !pausedSteps.isEmpty else { return [] }
    var table = TextTable(("PAUSED STEP", .left), ("FOR", .left), ("BUILD", .left), ("ROOMS", .right), ("LAST", .left))
    for one in pausedSteps {
      let scope = [one.scope, one.participantId ?? one.tenantId].compactMap(\.self).joined(separator: " ")
      table.add(one.step, scope, one.build, "\(one.roomCount)", TextTable.time(one.lastCrashAt))
    }
    return [""] + table.lines + ["", "A step is only paused on nodes of that build."]
  }

  private var roomLines: [String] {
    var table = TextTable(("ROOM", .left), ("STATUS", .left), ("CAUSE", .left), ("CRASHES", .right), ("LAST", .left))
    for one in rooms {
      table.add(
        one.room, statusNames[one.status] ?? one.status, one.cause, "\(one.crashCount)", TextTable.time(one.lastCrashAt)
      )
    }
    return table.lines + (total > rooms.count ? ["and \(total - rooms.count) more"] : [])
  }
}

/// `GET /v1/cluster/quarantine/{room}`
struct QuarantineDetails: Decodable {
  struct Crash: Decodable {
    let node, kind, cause: String
    let at: Int64
    let participantId, opId, command: String?
  }

  struct Part: Decodable {
    let kind: String
    let seq: Int64
    let json: String?
  }

  let room, status: String
  let crashes: [Crash]
  let seq: Int64
  let stored: [Part]

  var lines: [String] {
    var table = TextTable(
      ("TIME", .left), ("NODE", .left), ("KIND", .left), ("CAUSE", .left), ("PARTICIPANT", .left), ("OPID", .left),
      ("COMMAND", .left))
    for one in crashes {
      table.add(
        TextTable.time(one.at), one.node, one.kind, one.cause, one.participantId ?? "-", one.opId ?? "-",
        one.command ?? "-")
    }
    return ["\(room): \(statusNames[status] ?? status)", ""] + table.lines + ["", "stored events: \(seq)"]
      + stored.map { "\($0.kind) at \($0.seq): \($0.json ?? "left out for its size; see store export")" }
  }
}
