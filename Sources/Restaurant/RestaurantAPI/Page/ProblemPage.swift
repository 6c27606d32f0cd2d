import Crypto
import Foundation
import Gateway

/// A problem as a page for people, in their language. It needs no other file, because the server may not send one now.
struct ProblemPage {
  private let problem: Problem
  private let path: [Substring]
  private let isHindi: Bool

  /// The first segments of the API's paths. Some HTTP libraries ask for HTML by default.
  private static let interfaces: Set<Substring> = ["v1", "parties", "party", ".well-known"]

  /// - Returns: nil if the client gets JSON: from the API, and elsewhere unless it asks for HTML.
  init?(_ problem: Problem, target: String, accept: String?, languages: String?) {
    let path = target.prefix { $0 != "?" }.split(separator: "/")
    guard accept?.lowercased().contains("text/html") == true, !Self.interfaces.contains(path.first ?? "") else {
      return nil
    }
    self.problem = problem
    self.path = path
    // As on the pages: the address decides, or else the first of the browser's languages that they have.
    let asked = target.split { $0 == "?" || $0 == "&" }.filter { $0.hasPrefix("lang=") }.map { $0.dropFirst(5) }
    let tags = asked + (languages ?? "").split { $0 == "," || $0 == " " }
    isHindi = tags.lazy.map { $0.prefix { $0.isLetter }.lowercased() }.first { $0 == "en" || $0 == "hi" } == "hi"
  }

  private var passes: Bool { problem.status == 429 || problem.status >= 500 }

  private func say(_ english: String, _ hindi: String) -> String { isHindi ? hindi : english }

  private var texts: (title: String, advice: String) {
    let ask = say(
      "Scan the code on your table, or open the link that the restaurant gave you.",
      "अपनी टेबल का कोड स्कैन करें, या रेस्टोरेंट का दिया लिंक खोलें।")
    let wait = say("Please try again in a moment.", "थोड़ी देर बाद फिर कोशिश करें।")
    switch problem {
    case .severalRestaurants where path.first == "desk":
      return (
        say("Which restaurant's desk?", "किस रेस्टोरेंट का डेस्क?"),
        say(
          "There are several restaurants here. Open the link that your manager gave you. It ends with /at/…/desk.",
          "यहाँ कई रेस्टोरेंट हैं। मैनेजर का दिया लिंक खोलें। उसके आख़िर में /at/…/desk होता है।")
      )
    case .severalRestaurants: return (say("There are several restaurants here", "यहाँ कई रेस्टोरेंट हैं"), ask)
    case .noRestaurant: return (say("There is no such restaurant here", "यहाँ ऐसा कोई रेस्टोरेंट नहीं है"), ask)
    case .noMenu:
      return (
        say("This restaurant has no menu yet", "इस रेस्टोरेंट का मेन्यू अभी नहीं आया है"),
        say("Please come back later. A manager can add it at the desk.", "बाद में आएँ। मैनेजर इसे डेस्क पर जोड़ सकते हैं।")
      )
    case _ where problem.status == 429 || problem.code == "overloaded":
      return (say("It is very busy right now", "अभी बहुत भीड़ है"), wait)
    case _ where passes: return (say("This page cannot be shown right now", "यह पेज अभी नहीं खुल सकता"), wait)
    default:
      return (
        say("There is no page at this address", "इस पते पर कोई पेज नहीं है"),
        say("The link may be old or cut off. ", "लिंक पुराना या अधूरा हो सकता है। ") + ask
      )
    }
  }

  /// What to do next, as HTML. Of the request it contains only a tenant's id, which has no special characters.
  private var way: String {
    if passes { return "<button>\(say("Try again", "फिर कोशिश करें"))</button><script>\(Self.script)</script>" }
    guard problem != .severalRestaurants, problem != .noRestaurant else { return "" }
    var home = "/"
    if path.first == "at" {
      guard path.count > 1, path[1].allSatisfy({ $0.isASCII && ($0.isLetter || $0.isNumber || "_.~-".contains($0)) })
      else { return "" }
      home = "/at/\(path[1])/"
    }
    return problem == .noMenu
      ? #"<a href="\#(home)desk#menu">\#(say("To the desk", "डेस्क पर जाएँ"))</a>"#
      : #"<a href="\#(home)">\#(say("To the menu", "मेन्यू देखें"))</a>"#
  }

  var html: [UInt8] {
    let (title, advice) = texts
    let text = """
      <!doctype html>
      <html lang="\(say("en", "hi"))"><meta charset="utf-8">
      <meta name="viewport" content="width=device-width, initial-scale=1">
      <link rel="icon" href="data:,"><title>\(title)</title><style>\(Self.style)</style>
      <main><h1>\(title)</h1><p>\(advice)</p>\(way)</main></html>

      """
    return Array(text.utf8)
  }

  /// A link to the page itself would lose the invitation's code after the `#`.
  private static let script = #"document.querySelector("button").onclick = () => location.reload()"#

  private static let style = """
    :root{color-scheme:light dark;font:100%/1.45 system-ui,"Noto Sans","Noto Sans Devanagari",sans-serif;\
    background:light-dark(#faf6f1,#171412);color:light-dark(#241a14,#f4ebe3)}\
    main{max-width:28rem;margin:20vh auto 0;padding:0 1rem;text-align:center}h1{font-size:1.5rem;line-height:1.3}\
    a,button{display:inline-block;padding:.7em 1.4em;border:0;border-radius:999px;background:#b4431f;color:#fff;\
    font:inherit;font-weight:600;text-decoration:none;cursor:pointer}
    """

  static let policy = "default-src 'none'; img-src data:; script-src \(source(script)); style-src \(source(style))"

  private static func source(_ text: String) -> String {
    "'sha256-\(Data(SHA256.hash(data: Array(text.utf8))).base64EncodedString())'"
  }
}

extension Problem {
  static let severalRestaurants = Problem(
    status: 404, code: "not_found", title: "This server has several restaurants",
    detail: "each has its page at /at/{tenant}/; --restaurant sets the one for /")
  static let noRestaurant = Problem(status: 404, code: "not_found", title: "There is no such restaurant")
  static let noMenu = Problem(status: 404, code: "not_found", title: "This restaurant has no menu yet")
}
