/// A self-contained HTML page: no scripts, fonts or other files.
struct HTMLPage {
  private var body: [String] = []
  private let title: String
  private static let maxNamedMarks = 4

  init(_ title: String) { self.title = title }

  mutating func heading(_ text: String) { body.append("<h2>\(text.asHTML)</h2>") }
  mutating func paragraph(_ text: String, isWarning: Bool = false) {
    body.append("<p\(isWarning ? #" class="bad""# : "")>\(text.asHTML)</p>")
  }
  mutating func verdict(_ text: String, isPassed: Bool, hasWarning: Bool = false) {
    body.append(#"<p class="verdict\#(!isPassed ? " bad" : hasWarning ? " warning" : "")">\#(text.asHTML)</p>"#)
  }

  mutating func table(_ checks: [RunCheck]) {
    table(
      ["check", "found", "result"], checks.map { [$0.label ?? $0.name, $0.value, "\($0.outcome)"] },
      bad: Set(checks.indices.filter { checks[$0].outcome == .failed }))
  }

  mutating func table(percentiles rows: [(title: String, count: UInt64?, millis: Ranked)]) {
    let cells = rows.filter { $0.millis.max > 0 }.map { title, count, millis in
      [title, count.map { "\($0)" } ?? "", "\(millis.p50)", "\(millis.p99)", "\(millis.max)"]
    }
    if !cells.isEmpty { table(["in ms", "count", "p50", "p99", "max"], cells) }
  }

  mutating func mainFigures(_ figures: [(title: String, value: String)]) {
    let items = figures.map { "<div><dt>\($0.title.asHTML)</dt><dd>\($0.value.asHTML)</dd></div>" }
    body.append("<dl>\(items.joined())</dl>")
  }

  mutating func plot(_ plot: LinePlot) {
    let marks =
      plot.marks.count > Self.maxNamedMarks
      ? [] : plot.marks.enumerated().map { " · \($0 + 1)\($1.isEnd ? " (end)" : ""): \($1.text)" }
    body.append(
      "<figure>\(plot.svg())<figcaption><b>\(plot.title.asHTML)</b>\(marks.joined().asHTML)</figcaption></figure>")
  }

  mutating func list(_ items: [String]) {
    body.append("<ol>" + items.map { "<li>\($0.asHTML)</li>" }.joined() + "</ol>")
  }

  /// A section that is folded. A link to its id opens it.
  mutating func details(_ summary: String, id: String, isOpen: Bool, content: (inout Self) -> Void) {
    body.append(#"<details\#(isOpen ? " open" : "")><summary>\#(summary.asHTML)</summary><div id="\#(id.asHTML)">"#)
    content(&self)
    body.append("</div></details>")
  }

  /// - Parameters:
  ///   - bad: the numbers of rows to highlight as errors.
  ///   - links: for each row, the id that its first cell leads to.
  mutating func table(_ head: [String] = [], _ rows: [[String]], bad: Set<Int> = [], links: [String?]? = nil) {
    var lines = ["<table>"]
    if !head.isEmpty { lines.append("<tr>" + head.map { "<th>\($0.asHTML)</th>" }.joined() + "</tr>") }
    for (number, row) in rows.enumerated() {
      var texts = row.map(\.asHTML)
      if let id = links?[number] { texts[0] = "<a href=\"#\(id.asHTML)\">\(texts[0])</a>" }
      let cells = texts.map { "<td>\($0)</td>" }.joined()
      lines.append("<tr\(bad.contains(number) ? #" class="bad""# : "")>\(cells)</tr>")
    }
    body.append(lines.joined(separator: "\n") + "\n</table>")
  }

  var text: String {
    """
    <!doctype html>
    <html lang="en">
    <head>
    <meta charset="utf-8">
    <meta name="viewport" content="width=device-width, initial-scale=1">
    <title>\(title.asHTML)</title>
    <style>\(Self.style)</style>
    </head>
    <body>
    <h1>\(title.asHTML)</h1>
    \(body.joined(separator: "\n"))
    </body>
    </html>

    """
  }

  private static let style = """
    :root { color-scheme: light dark; --ink: #1c1c1c; --faint: #8884; --paper: #fff; --bad: #b00020 }
    @media (prefers-color-scheme: dark) { :root { --ink: #e6e6e6; --paper: #161616; --bad: #ff6b81 } }
    body { font: 15px/1.5 system-ui, sans-serif; color: var(--ink); background: var(--paper); max-width: 900px;
      margin: 2rem auto; padding: 0 1rem }
    h1 { font-size: 1.5rem } h2 { font-size: 1.1rem; margin-top: 2rem }
    table { border-collapse: collapse; font-variant-numeric: tabular-nums; display: block; overflow-x: auto; margin: 1rem 0 }
    th, td { text-align: left; padding: .2rem .8rem .2rem 0; border-bottom: 1px solid var(--faint); vertical-align: top }
    .bad, .bad td { color: var(--bad); font-weight: 600 }
    .verdict { font-size: 1.15rem; font-weight: 600; padding: .5rem 1rem; border-left: 5px solid #009e73; background: #8881 }
    .verdict.bad { border-color: var(--bad) } .verdict.warning { border-color: #e69f00 }
    dl { display: flex; flex-wrap: wrap; gap: .5rem 2.5rem } dt { font-size: .85rem }
    dd { margin: 0; font-size: 1.4rem; font-weight: 600; font-variant-numeric: tabular-nums }
    a { color: inherit; text-decoration-color: var(--faint) } details > div { scroll-margin-top: 3rem }
    td:has(a) ~ td { white-space: nowrap } summary { font-weight: 600; padding: .3rem 0; cursor: pointer }
    figure { margin: 1rem 0; overflow-x: auto } figcaption { font-size: .85rem; text-align: center }
    svg { width: 100%; min-width: 40rem; height: auto }
    svg text { font: 11px system-ui, sans-serif; fill: var(--ink) }
    svg .end { text-anchor: end } svg .middle, svg .mark-number { text-anchor: middle }
    svg .grid { stroke: var(--faint) }
    svg .mark { stroke: var(--bad); stroke-dasharray: 4 3 }
    svg .end-mark { stroke: var(--ink); stroke-dasharray: 2 4 }
    """
}
