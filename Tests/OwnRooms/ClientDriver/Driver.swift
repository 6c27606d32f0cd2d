import Foundation
import StonepotClient

/// Lets tests in other languages use the Swift client, with one JSON object per line.
///
///     client-driver [--roots PEM] [--as room|views] URL PARTICIPANT [--token]
///
/// It reads `{"id", "type", "data"}`, `{"token"}` and `{"close": true}`. It writes `{"id", "seq"}`,
/// `{"id", "code", "isOutcomeUnknown"}`, `{"state"}`, `{"statesEndedBy"}`, `{"status", "code", "reason"}` and
/// `{"needsToken": true}`.
@main
enum Driver {
  static func main() async throws {
    let arguments = CommandLine.arguments
    let last = Array(arguments.filter { $0 != "--token" }.suffix(2))
    let (url, participant) = (last[0], last[1])
    func value(of option: String) -> String? { arguments.drop { $0 != option }.dropFirst().first }
    let tokens = Tokens()
    var options = ClientOptions(trustedRoots: value(of: "--roots"))
    if arguments.contains("--token") { options.token = { try await tokens.request() } }
    switch value(of: "--as") {
    case "room": try await run(Recorder.connect(to: url, as: participant, options: options), tokens)
    case "views": try await run(Viewer.connect(to: url, as: participant, options: options), tokens)
    default: try await run(RoomClient<JSON, JSON>(url: url, participant: participant, options: options), tokens)
    }
  }

  private struct Request: Decodable {
    let id: Int?, type: String?, data: JSON?, token: String?, close: Bool?
  }

  private struct Response: Encodable {
    var id: Int?, seq: Int64?, code: String?, isOutcomeUnknown: Bool?, status: String?, reason: String?
  }

  private static func run(_ room: RoomClient<JSON, some Codable & Sendable>, _ tokens: Tokens) async throws {
    let (states, statuses) = (room.states, room.statuses)
    let (lines, reader) = AsyncStream.makeStream(of: String.self)
    Thread.detachNewThread {
      while let line = readLine() { reader.yield(line) }
      reader.finish()
    }
    try await withThrowingDiscardingTaskGroup { group in
      group.addTask { for await status in statuses { try write(response(to: status)) } }
      group.addTask {
        do {
          for try await state in states { try write(["state": state]) }
        } catch let rejection as Rejection {
          try write(["statesEndedBy": rejection.code])
        }
      }
      for await line in lines {
        let request = try JSONDecoder().decode(Request.self, from: Data(line.utf8))
        if let token = request.token { await tokens.provide(token) }
        if request.close == true { room.close() }
        guard let id = request.id, let type = request.type else { continue }
        let command = room.submit(.object([type: request.data ?? .object([:])]))
        group.addTask { try await write(response(to: command, id: id)) }
      }
      room.close()
    }
  }

  private static func response(to command: Task<Int64, any Error>, id: Int) async throws -> Response {
    do {
      return Response(id: id, seq: try await command.value)
    } catch let error as Rejection {
      return Response(id: id, code: error.code, isOutcomeUnknown: false)
    } catch let error as OutcomeUnknown {
      return Response(id: id, code: error.code, isOutcomeUnknown: true)
    }
  }

  private static func response(to status: ClientStatus) -> Response {
    switch status {
    case .connecting, .online, .closed: Response(status: "\(status)")
    case .offline(let reason): Response(status: "offline", reason: reason)
    case .refused(let rejection): Response(code: rejection.code, status: "refused")
    }
  }
}

private let output = DispatchQueue(label: "output")

private func write(_ value: some Encodable) throws {
  let line = try JSONEncoder().encode(value) + Data("\n".utf8)
  try output.sync { try FileHandle.standardOutput.write(contentsOf: line) }
}

/// A token answers the latest request.
private actor Tokens {
  private var waiting: AsyncStream<String>.Continuation?

  func request() async throws -> String {
    let (stream, continuation) = AsyncStream.makeStream(of: String.self)
    waiting = continuation
    try write(["needsToken": true])
    for await token in stream { return token }
    throw CancellationError()
  }

  func provide(_ token: String) { waiting?.yield(token) }
}
