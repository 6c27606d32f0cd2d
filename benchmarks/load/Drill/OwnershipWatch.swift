import Foundation
import NIOCore

/// How many slots each node owned at one moment of a drill, as a gateway saw it.
package struct OwnershipMoment: Codable, Sendable, Equatable {
  /// Since the start of the load.
  package var second: Double
  /// By node name. Slots without an owner have an empty name.
  package var slots: [String: Int]

  package init(second: Double, slots: [String: Int]) {
    self.second = second
    self.slots = slots
  }

  /// - Parameter json: the response to `/v1/cluster`; nil is returned if it is anything else.
  package init?(second: Double, json: [UInt8]) {
    struct Answer: Decodable {
      struct Member: Decodable {
        var name: String
        var kind: String
        var slots: Int
      }
      var members: [Member]
      var unownedSlots: Int
    }
    guard let answer = try? JSONDecoder().decode(Answer.self, from: Data(json)) else { return nil }
    // Members with the same name are runs of the same node.
    var slots = answer.members.filter { $0.kind == "node" }.reduce(into: [:]) { $0[$1.name, default: 0] += $1.slots }
    slots[""] = answer.unownedSlots
    self.init(second: second, slots: slots)
  }
}

/// Asks gateways twice a second which node owns which slots.
struct OwnershipWatch: Sendable {
  private static let interval = Duration.milliseconds(500)

  let gateways: [LoadDialing]
  let start: UInt64

  /// Runs until the task is cancelled. While no gateway answers, there are no samples.
  func run(on eventLoop: any EventLoop) async -> [OwnershipMoment] {
    var moments: [OwnershipMoment] = []
    while !Task.isCancelled {
      for gateway in gateways {
        // A gateway that is down, or not part of a cluster, does not answer. Try the next one.
        guard let body = try? await gateway.getCluster(on: eventLoop).body else { continue }
        let second = rounded(Double(DrillRunner.now - start) / 1e9)
        guard let moment = OwnershipMoment(second: second, json: body) else { continue }
        moments.append(moment)
        break
      }
      do { try await Task.sleep(for: Self.interval) } catch { break }
    }
    return moments
  }

}
