import CoreMetrics
import Testing

@testable import Gateway

@Suite("Histograms")
struct HistogramTests {
  private func counts(_ millis: [Double]) -> DurationCounts {
    let cell = HistogramCell()
    for value in millis { cell.recordNanoseconds(Int64(value * 1e6)) }
    return cell.counts
  }

  @Test(
    "a quantile lies within the bucket of its duration",
    arguments: [
      ([], 0.5, nil), ([0], 0.5, 0.5), ([1, 1, 1, 1], 0.5, 0.5), ([1, 2], 0.5, 1), ([1, 2], 1, 2),
      ([4, 4, 4, 4], 0.25, 3.5), ([1, 1, 1, 400], 0.99, 492), ([60_000], 0.5, 10_000),
    ] as [([Double], Double, Double?)])
  func quantiles(millis: [Double], part: Double, expected: Double?) {
    #expect(counts(millis).quantileMillis(part) == expected)
  }

  @Test("an earlier count is subtracted")
  func difference() {
    let recent = counts([1, 1, 400]).since(counts([1, 1]))
    #expect(recent == counts([400]))
    #expect(recent.count == 1)
  }

  @Test("Prometheus gets cumulative buckets in seconds, with the sum and the count")
  func text() {
    let registry = PrometheusRegistry()
    let timer = registry.makeTimer(label: "took_seconds", dimensions: [("kind", "a")])
    for millis in [1, 20, 30_000] { timer.recordNanoseconds(Int64(millis) * 1_000_000) }
    let lines = registry.render().split(separator: "\n")
    #expect(lines.first == "# TYPE took_seconds histogram")
    #expect(lines.contains(#"took_seconds_bucket{kind="a",le="0.001"} 1"#))
    #expect(lines.contains(#"took_seconds_bucket{kind="a",le="0.015"} 1"#))
    #expect(lines.contains(#"took_seconds_bucket{kind="a",le="0.02"} 2"#))
    #expect(lines.contains(#"took_seconds_bucket{kind="a",le="10.0"} 2"#))
    #expect(
      lines.suffix(3) == [
        #"took_seconds_bucket{kind="a",le="+Inf"} 3"#, #"took_seconds_sum{kind="a"} 30.021"#,
        #"took_seconds_count{kind="a"} 3"#,
      ])
  }
}
