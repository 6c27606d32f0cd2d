import Load

/// Shows the progress of a run: on a terminal as one line that is updated, otherwise as a new line from time to time.
struct ProgressTeller: Sendable {
  /// The duration of the measurement.
  let seconds: Double
  private static let barWidth = 24

  func tell(_ progress: LoadProgress) {
    switch progress {
    case .settingUp(let ready, let all): if all > 0 { say("setting up: \(ready) of \(all) are ready") }
    case .warmingUp: say("warming up")
    case .measured(let second, let figures, let pendingMicros):
      if StatusLine.isTerminal || second % 5 == 0 || Double(second) >= seconds {
        say(line(second, figures, pendingMicros))
      }
    case .draining: say("waiting for outstanding responses")
    }
  }

  private func line(_ second: Int, _ figures: LoadReport.Second, _ pendingMicros: Double) -> String {
    let filled = min(Self.barWidth, Int(Double(second) / seconds * Double(Self.barWidth)))
    let bar = String(repeating: "█", count: filled) + String(repeating: "░", count: Self.barWidth - filled)
    let latency =
      pendingMicros > 1e6
      ? "waiting for \(rounded(pendingMicros / 1e6)) s  "
      : figures.maxMicros > 0 ? "p50 \(millis(figures.p50Micros)) ms  p99 \(millis(figures.p99Micros)) ms  " : ""
    return "\(bar) \(second) s  \(figures.operations)/s  \(latency)errors \(figures.errors)"
  }

  private func say(_ text: String) { StatusLine.load.show(text) }
}
