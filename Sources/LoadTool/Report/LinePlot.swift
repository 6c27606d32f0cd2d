import Foundation

/// Lines over a common x axis, drawn as self-contained SVG.
struct LinePlot {
  struct Line {
    var name: String
    /// Sorted by x. A value that is not finite makes a gap.
    var points: [(x: Double, y: Double)]
  }

  /// A labeled time on the x axis.
  struct Mark {
    var x: Double
    var text: String
    /// Whether something ended at this time; false if it began.
    var isEnd = false
  }

  enum Scale {
    case linear
    /// For values above 0. Others make a gap: a second without any response has no latency.
    case logarithmic
  }

  var title: String
  var xTitle: String
  var yTitle: String
  var xScale = Scale.linear
  var yScale = Scale.linear
  /// The labels of the x axis.
  var xLabel: (Double) -> String = LinePlot.short
  var lines: [Line]
  var marks: [Mark] = []

  private static let size = (width: 860.0, height: 300.0)
  private static let frame = (left: 64.0, right: 24.0, top: 30.0, bottom: 42.0)
  /// These colors can be told apart with color blindness, too (Okabe and Ito).
  private static let colors = ["#0072b2", "#d55e00", "#009e73", "#cc79a7", "#56b4e9", "#e69f00", "#000000"]

  /// - Returns: an element for an HTML page.
  func svg() -> String {
    let lines = lines.map { line in
      Line(name: line.name, points: line.points.map { ($0.x, yScale == .logarithmic && $0.y <= 0 ? .nan : $0.y) })
    }
    let points = lines.flatMap(\.points).filter { $0.x.isFinite && $0.y.isFinite }
    let x = Axis(points.map(\.x) + marks.map(\.x), xScale, Self.frame.left, Self.size.width - Self.frame.right)
    let y = Axis(points.map(\.y) + [0], yScale, Self.size.height - Self.frame.bottom, Self.frame.top)
    var parts = [
      #"<svg viewBox="0 0 \#(Int(Self.size.width)) \#(Int(Self.size.height))" role="img"><title>\#(title.asHTML)</title>"#
    ]
    parts += grid(x, y)
    parts += marks.enumerated().map { draw($1, number: $0, x) }
    for (number, line) in lines.enumerated() {
      let color = Self.colors[number % Self.colors.count]
      parts += Self.pieces(of: line.points).map { piece in
        if piece.count == 1 {
          return
            #"<circle cx="\#(x.place(piece[0].x).short)" cy="\#(y.place(piece[0].y).short)" r="3" fill="\#(color)"/>"#
        }
        let path = piece.map { "\(x.place($0.x).short),\(y.place($0.y).short)" }.joined(separator: " ")
        return #"<polyline points="\#(path)" fill="none" stroke="\#(color)" stroke-width="1.5"/>"#
      }
      let place = Self.frame.left + Double(number) * 150
      parts.append(
        #"<rect x="\#(place.short)" y="8" width="14" height="4" fill="\#(color)"/>"#
          + #"<text x="\#((place + 19).short)" y="14">\#(line.name.asHTML)</text>"#)
    }
    return (parts + ["</svg>"]).joined(separator: "\n")
  }

  private func grid(_ x: Axis, _ y: Axis) -> [String] {
    let (left, right) = (Self.frame.left, Self.size.width - Self.frame.right)
    let (top, bottom) = (Self.frame.top, Self.size.height - Self.frame.bottom)
    var parts = y.ticks.map { tick in
      let place = y.place(tick)
      return #"<line class="grid" x1="\#(left)" x2="\#(right)" y1="\#(place.short)" y2="\#(place.short)"/>"#
        + #"<text class="end" x="\#(left - 6)" y="\#((place + 4).short)">\#(Self.short(tick))</text>"#
    }
    parts += x.ticks.map { tick in
      let place = x.place(tick)
      return #"<line class="grid" x1="\#(place.short)" x2="\#(place.short)" y1="\#(top)" y2="\#(bottom)"/>"#
        + #"<text class="middle" x="\#(place.short)" y="\#(bottom + 16)">\#(xLabel(tick).asHTML)</text>"#
    }
    let middle = (top + bottom) / 2
    parts += [
      #"<text class="middle" x="\#((left + right) / 2)" y="\#(bottom + 34)">\#(xTitle.asHTML)</text>"#,
      #"<text class="middle" x="14" y="\#(middle)" transform="rotate(-90 14 \#(middle))">\#(yTitle.asHTML)</text>"#,
    ]
    return parts
  }

  private func draw(_ mark: Mark, number: Int, _ x: Axis) -> String {
    let place = x.place(mark.x).short
    let (top, bottom) = (Self.frame.top, Self.size.height - Self.frame.bottom)
    return
      #"<line class="\#(mark.isEnd ? "end-mark" : "mark")" x1="\#(place)" x2="\#(place)" y1="\#(top)" y2="\#(bottom)"/>"#
      + #"<text class="mark-number" x="\#(place)" y="\#(top - 3)">\#(number + 1)<title>\#(mark.text.asHTML)</title></text>"#
  }

  /// The runs of points between gaps.
  private static func pieces(of points: [(x: Double, y: Double)]) -> [[(x: Double, y: Double)]] {
    points.split { !$0.y.isFinite || !$0.x.isFinite }.map(Array.init)
  }

  /// Uses only as many digits as the ticks need.
  static func short(_ value: Double) -> String {
    for (limit, unit) in [(1e9, "G"), (1e6, "M"), (1e3, "k")] where abs(value) >= limit {
      return (value / limit).short + unit
    }
    return value.short
  }
}

/// One axis of a plot.
private struct Axis {
  let ticks: [Double]
  private let scale: LinePlot.Scale
  private let (low, high): (Double, Double)
  private let (start, end): (Double, Double)

  /// - Parameters:
  ///   - start: where the smallest value is drawn.
  ///   - end: where the largest value is drawn.
  init(_ values: [Double], _ scale: LinePlot.Scale, _ start: Double, _ end: Double) {
    self.scale = scale
    (self.start, self.end) = (start, end)
    switch scale {
    case .linear:
      let (least, most) = (values.min() ?? 0, values.max() ?? 1)
      let step = Self.step(over: max(most - least, 1e-9))
      low = (least / step).rounded(.down) * step
      high = max((most / step).rounded(.up) * step, low + step)
      ticks = Array(stride(from: low, through: high + step / 2, by: step))
    case .logarithmic:
      let positive = values.filter { $0 > 0 }
      let first = log10((positive.min() ?? 1)).rounded(.down)
      let last = max(log10((positive.max() ?? 10)).rounded(.up), first + 1)
      (low, high) = (first, last)
      ticks = stride(from: first, through: last, by: 1).map { pow(10, $0) }
    }
  }

  /// 1, 2 or 5 times a power of ten, so that there are five to ten ticks.
  private static func step(over range: Double) -> Double {
    let power = pow(10, log10(range / 5).rounded(.down))
    let times = range / 5 / power
    return power * (times >= 5 ? 5 : times >= 2 ? 2 : 1)
  }

  func place(_ value: Double) -> Double {
    let position = scale == .linear ? value : value > 0 ? log10(value) : low
    return start + (end - start) * (min(max(position, low), high) - low) / (high - low)
  }
}

extension Double {
  /// Rounded to a tenth, without a trailing `.0`.
  fileprivate var short: String {
    let tenths = (self * 10).rounded() / 10
    if tenths == tenths.rounded(), abs(tenths) < 1e15 { return "\(Int(tenths))" }
    return abs(self) >= 0.1 ? "\(tenths)" : "\(self)"
  }
}

extension String {
  /// Escaped for text and attributes of HTML and XML.
  var asHTML: String {
    var text = ""
    for character in unicodeScalars {
      switch character {
      case "&": text += "&amp;"
      case "<": text += "&lt;"
      case ">": text += "&gt;"
      case "\"": text += "&quot;"
      // XML cannot represent these.
      case ..<" " where character != "\n", "\u{FFFE}", "\u{FFFF}": text += " "
      default: text.unicodeScalars.append(character)
      }
    }
    return text
  }
}
