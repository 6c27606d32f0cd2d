import RoomCore
import Store
import Traces

/// The spans of a turn's traced operations. A turn without any has no `TurnTrace`.
///
/// Operations of several traces share a turn and its commit, so each gets both spans.
final class TurnTrace {
  private var turns: [TraceSpan] = []
  private var commits: [TraceSpan] = []
  /// The span of the request that is being decided; nil if that is not traced.
  private var deciding: TraceSpan?

  /// The parent for a report of the request that is being decided.
  var cause: TraceParent? { deciding?.asParent }

  func beginDeciding(_ parent: TraceParent, in slot: Slot, waitedMillis: Int64) {
    let span = TraceSpan("room turn", parent: parent)
    span.set("stonepot.slot", Int(slot.number))
    span.set("stonepot.waited_ms", Int(max(0, waitedMillis)))
    turns.append(span)
    deciding = span
  }

  func refuse(_ code: String) { deciding?.set("stonepot.refusal", code) }

  func endDeciding() { deciding = nil }

  func beginCommit(ofEvents count: Int) {
    commits = turns.compactMap(\.asParent).map { TraceSpan("store commit", parent: $0) }
    for span in commits { span.set("stonepot.events", count) }
  }

  /// If the commit has failed, the turn ends, too. Its operations are decided again in another.
  func endCommit(_ outcome: CommitOutcome) {
    let failure: String? =
      switch outcome {
      case .committed: nil
      case .stale: "stale"
      case .conflict: "conflict"
      case .failed: "failed"
      case .unknown: "unknown"
      }
    for span in commits { span.end(failing: failure) }
    if let failure { end(failure: failure) }
  }

  func end(failure: String? = nil) {
    for span in turns { span.end(failing: failure) }
  }
}
