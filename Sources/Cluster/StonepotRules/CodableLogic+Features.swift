import Foundation
import Synchronization

extension CodableLogic {
  /// False only if the rules use the default `checkAccess`.
  package static var hasAccessCheck: Bool {
    Rules._AccessContext.self != Never.self
      || !DefaultProbe.isReached(.checkAccess, of: Rules.self) {
        // Only who answers matters, not the answer.
        try? Rules().checkAccess(context: CommandContext(participant: "", now: .distantPast))
      }
  }

  /// False only if the rules use the default `presenceChanged`.
  package static var followsPresence: Bool {
    Rules._PresenceTime.self != Never.self
      || !DefaultProbe.isReached(.presenceChanged, of: Rules.self) {
        _ = Rules().presenceChanged(online: [], now: .distantPast)
      }
  }
}

/// Confirms that a type uses a default of `Room`. Inference overlooks a member whose signature names an inferred type.
final class DefaultProbe: Sendable {
  enum Member { case checkAccess, presenceChanged }

  @TaskLocal static var current: DefaultProbe?
  private static let results = Mutex<[Member: [ObjectIdentifier: Bool]]>([:])

  /// The rules may pass the call on to another type's default.
  private let answered = Mutex<Set<ObjectIdentifier>>([])

  func answer(for type: Any.Type) { answered.withLock { _ = $0.insert(ObjectIdentifier(type)) } }

  /// The result is cached.
  static func isReached(_ member: Member, of type: Any.Type, by call: () -> Void) -> Bool {
    let type = ObjectIdentifier(type)
    if let result = results.withLock({ $0[member]?[type] }) { return result }
    let probe = DefaultProbe()
    $current.withValue(probe, operation: call)
    let result = probe.answered.withLock { $0.contains(type) }
    results.withLock { $0[member, default: [:]][type] = result }
    return result
  }
}
