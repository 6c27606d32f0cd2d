/// Finds the scripts of a `--page` folder that do not fit this release, which may have moved what they replace or import.
struct Replacements {
  let own: [String: [UInt8]]
  let builtIn: [String: [UInt8]]

  var warnings: [String] {
    // Words are loaded by their language, and tests by nobody.
    var loaded = own.keys.filter { path in
      guard path.hasSuffix(".js") else { return path.hasSuffix(".html") }
      return builtIn[path] != nil || path.contains("words/") || path.hasSuffix(".test.js")
    }
    var found: [String] = []
    var index = 0
    while index < loaded.count {
      for match in code(loaded[index]).matches(of: #/["']((?:\.\.?|/page/latest)/[^"'\n]+\.js)["']/#) {
        let path = PageDocument.path(of: match.1, in: loaded[index])
        if own[path] != nil, !loaded.contains(path) { loaded.append(path) }
        if own[path] == nil, builtIn[path] == nil {
          found.append("\(loaded[index]) loads \(path), which does not exist")
        }
      }
      index += 1
    }
    let unused = own.keys.filter { $0.hasSuffix(".js") && !loaded.contains($0) }
    found += unused.map { "\($0) seems unused: the page has no such script, and none of your files names it" }
    let scripts = loaded.isEmpty ? [] : builtIn.keys.filter { $0.hasSuffix(".js") }
    found += Set(loaded + scripts).flatMap(missingExports)
    return Set(found).sorted().map {
      "--page: \($0). Make your script anew from Sources/Page of this release, or remove it"
    }
  }

  private func missingExports(for script: String) -> [String] {
    code(script).matches(of: #/import \{([^}]*)\} from "(\.[^"]+)"/#).flatMap { match -> [String] in
      let path = PageDocument.path(of: match.2, in: script)
      guard own[script] != nil || own[path] != nil, case let text = code(path), !text.isEmpty else { return [] }
      let exports = text.matches(of: #/export ([^=(;]*)/#).flatMap { $0.1.split { " ,{}\n".contains($0) } }
      return match.1.split(separator: ",").compactMap { $0.split(whereSeparator: \.isWhitespace).first }
        .filter { !exports.contains($0) && !exports.contains("*") }
        .map { "\(script) imports \($0) from \(path), which does not export it" }
    }
  }

  /// A file without its comments, which import types.
  private func code(_ path: String) -> String {
    String(decoding: own[path] ?? builtIn[path] ?? [], as: UTF8.self).replacing(#/(?s)/\*\*.*?\*//#, with: "")
  }
}
