import Foundation
import Gateway
import RestaurantAPI
import Server
import Testing

@testable import stonepot

@Suite("What setup decides")
struct SetupPlanTests {
  private typealias Files = [SetupFile: String]

  private static let package: Files = [
    .settings: #"{"listen": "127.0.0.1:1999", "store": "sqlite:/var/lib/stonepot/stonepot.sqlite", "auth": "open"}"#,
    .secrets: "STONEPOT_TOKEN_SECRET=old\nSTONEPOT_ADMIN_TOKEN=older\n",
    .caddyfile: "# A comment\n:80 {\n\troot * /usr/share/caddy\n\n\t# Another\n\tfile_server\n}\n",
  ]

  /// - Parameter addresses: each as `eth0=192.168.1.20`.
  private static func network(_ addresses: String, routed: [String] = []) -> MachineNetwork {
    let pairs = ("lo=127.0.0.1 " + addresses).split(separator: " ").map { $0.split(separator: "=").map(String.init) }
    return MachineNetwork(addresses: pairs.map { .init(interface: $0[0], text: $0[1]) }, routed: routed)
  }

  private static func site(_ name: String = "orders.example.com", http: Int = 80) throws -> CaddySite {
    try CaddySite(try HostName(name), isPrivate: false, httpsPort: 443, httpPort: http)
  }

  /// Also checks that a second run would change nothing.
  private static func plan(_ reach: Reach, _ files: Files, at addresses: String = "eth0=192.168.1.20") throws
    -> SetupPlan
  {
    let machine = SetupPlan.Surroundings(network: network(addresses)) { "new" }
    let plan = try SetupPlan(reach, port: nil, from: files, in: machine)
    let again = try SetupPlan(reach, port: nil, from: plan.after, in: machine)
    #expect(again.after == plan.after && again.notes.isEmpty && again.formerURL == nil)
    return plan
  }

  @Test("a new installation gets tokens, its address, the proxy and backups, and keeps its secrets")
  func domain() throws {
    let plan = try Self.plan(.domain(try Self.site()), Self.package)
    let wanted = """
      {
        "auth": "token",
        "backups": "/var/lib/stonepot/backups",
        "listen": "127.0.0.1:1999",
        "monitoring": "operators",
        "public": { "url": "https://orders.example.com" },
        "store": "sqlite:/var/lib/stonepot/stonepot.sqlite",
        "trusted": { "proxies": "127.0.0.1" }
      }

      """
    #expect(plan.after[.settings] == wanted)
    #expect(plan.changed(.secrets, .site, .caddyfile) == [.site, .caddyfile])
    #expect(plan.after[.caddyfile]?.contains("file_server") == false)
    #expect(plan.after[.site]?.contains("header_up Stonepot-Public 1") == true)
  }

  @Test("a public address is neither taken, kept nor offered for the local network")
  func publicAddress() throws {
    let earlier: Files = [.settings: #"{"public": {"url": "http://203.0.113.9:1999"}}"#]
    #expect(throws: StartFailure.self) {
      try Self.plan(.localNetwork(try HostName("203.0.113.9")), [:], at: "eth0=203.0.113.9")
    }
    #expect(
      try Self.plan(.localNetwork(nil), earlier, at: "eth0=203.0.113.9 eth1=10.0.0.2").url == "http://10.0.0.2:1999")
    let failure = #expect(throws: StartFailure.self) { try Self.network("eth0=203.0.113.9").localAddress(earlier: nil) }
    #expect(failure?.message.contains("203.0.113.9") == false)
  }

  @Test(
    "the owner's settings stay",
    arguments: [
      (#""trace": {"ratio": 0.25}"#, #""trace": { "ratio": 0.25 }"#), (#""backups": "off""#, #""backups": "off""#),
      (#""listen": "0.0.0.0:2000""#, #""listen": "127.0.0.1:2000""#),
      (#""trusted.proxies": ["10.0.0.7"]"#, #""trusted": { "proxies": "10.0.0.7,127.0.0.1" }"#),
      (#""public": {"url": "wss://orders.example.com"}"#, "wss://orders.example.com"),
      (
        #""dev": {"rooms": true}, "loops": 100"#,
        "{ \"rooms\": true },\n  \"listen\": \"127.0.0.1:1999\",\n  \"loops\": 100"
      ),
      (#""store": "postgres://db""#, "\"token\",\n  \"listen\""),
    ])
  func settings(given: String, kept: String) throws {
    let text = try #require(try Self.plan(.domain(try Self.site()), [.settings: "{\(given)}"]).after[.settings])
    #expect(text.contains(kept), "\(text)")
  }

  @Test(
    "only missing secrets are created",
    arguments: [
      ("{}", "", "STONEPOT_TOKEN_SECRET=new\nSTONEPOT_ADMIN_TOKEN=new\n"),
      ("{}", "STONEPOT_TOKEN_SECRET=\"a\"", "STONEPOT_TOKEN_SECRET=\"a\"\nSTONEPOT_ADMIN_TOKEN=new\n"),
      (
        #"{"token": {"keys": "k"}}"#, "#STONEPOT_ADMIN_TOKEN=a\n", "#STONEPOT_ADMIN_TOKEN=a\nSTONEPOT_ADMIN_TOKEN=new\n"
      ),
      (#"{"token": {"secret": "a"}, "admin": {"token": {"file": "t"}}}"#, "", ""),
    ])
  func secrets(settings: String, before: String, after: String) throws {
    #expect(try Self.plan(.localNetwork(nil), [.settings: settings, .secrets: before]).after[.secrets] == after)
  }

  @Test(
    "what would defeat or break the settings is refused",
    arguments: [
      ("{", ""), ("[]", ""), ("{}", "STONEPOT_AUTH=open"), (#"{"peer": {"listen": "a:1"}}"#, ""),
      (#"{"tls": {"certificate": "c"}}"#, ""),
    ])
  func refusals(settings: String, secrets: String) {
    #expect(throws: StartFailure.self) { try Self.plan(.localNetwork(nil), [.settings: settings, .secrets: secrets]) }
  }

  @Test("the form of phone numbers changes only when asked, and then stays")
  func phones() throws {
    let machine = SetupPlan.Surroundings(network: Self.network("eth0=192.168.1.20"), phone: "e164") { "new" }
    #expect(try Self.plan(.localNetwork(nil), Self.package).server["phone"] == nil)
    let chosen = try SetupPlan(.localNetwork(nil), port: nil, from: Self.package, in: machine)
    #expect(try Self.plan(.localNetwork(nil), chosen.after).server["phone"] == "e164")
  }

  @Test("a server moves to the local network, follows the machine's address, and moves back")
  func moving() throws {
    let first = try Self.plan(.domain(try Self.site()), Self.package)
    let local = try Self.plan(.localNetwork(nil), first.after)
    #expect(local.url == "http://192.168.1.20:1999" && local.formerURL == first.url)
    #expect(local.server["listen"] == "0.0.0.0:1999" && local.server["trusted.proxies"] == nil)
    #expect(local.after[.site] == CaddySite.unused)
    #expect(try Self.plan(.localNetwork(nil), local.after, at: "eth1=10.0.0.2 eth0=192.168.1.20").notes == [])
    let moved = try Self.plan(.localNetwork(nil), local.after, at: "eth0=192.168.1.21 eth1=203.0.113.9")
    #expect(moved.url == "http://192.168.1.21:1999" && moved.formerURL == local.url)
    #expect(moved.server["listen"] == "192.168.1.21:1999", "plain HTTP stays off the internet")
    #expect(try Self.plan(.domain(try Self.site()), moved.after).after == first.after)
  }

  @Test(
    "the local address is the one towards the router, and is not guessed",
    arguments: [
      ("docker0=172.17.0.1 br-1f=172.18.0.1 wlan0=192.168.1.20 wlan0=fe80::1", "", "192.168.1.20"),
      ("wg0=10.8.0.2 eth0=10.0.0.2 wlan0=192.168.1.20", "wg0 wlan0 eth0", "192.168.1.20"),
      ("eth0=10.0.0.2 wlan0=192.168.1.20", "", "refused"), ("eth0=203.0.113.9 docker0=172.17.0.1", "eth0", "refused"),
      ("eth0=169.254.3.4", "", "refused"),
    ])
  func addresses(all: String, routed: String, chosen: String) {
    let network = Self.network(all, routed: routed.split(separator: " ").map(String.init))
    #expect(((try? network.localAddress(earlier: nil))?.description ?? "refused") == chosen)
  }

  @Test("default routes are read in the order of their metrics")
  func routes() {
    let table = """
      Iface\tDestination\tGateway\tFlags\tRefCnt\tUse\tMetric\tMask\tMTU
      wlan0\t00000000\t0101A8C0\t0003\t0\t0\t600\t00000000\t0
      eth0\t00000000\t0100000A\t0003\t0\t0\t90\t00000000\t0
      docker0\t000011AC\t00000000\t0001\t0\t0\t0\t0000FFFF\t0
      """
    #expect(MachineNetwork.routed(in: table) == ["eth0", "wlan0"])
  }

  @Test("a Caddyfile with anything of the owner's only gets a line")
  func otherSites() throws {
    for own in [
      "shop.example.com {\n\tfile_server\n}", ":80 {\n\troot * /srv\n\tfile_server\n}", "{\n\temail a@b.c\n}",
    ] {
      let plan = try Self.plan(.domain(try Self.site()), [.caddyfile: own])
      #expect(plan.after[.caddyfile] == own + "\n\nimport stonepot.caddy\n")
      #expect(throws: StartFailure.self) { try Self.site(http: 8080).caddyfile(from: own) }
    }
  }

  @Test("the Caddyfile of an earlier setup gets the log filter, and stays setup's own")
  func logFilter() throws {
    let caddyfile = try Self.site().caddyfile(from: "import stonepot.caddy\n")
    #expect(caddyfile.contains("Sec-Websocket-Protocol delete"))
    #expect(try Self.site(http: 8080).caddyfile(from: caddyfile).contains("http_port 8080"))
  }

  @Test("a site of the same name is found in Caddy's configuration")
  func sameName() throws {
    let site = try Self.site()
    #expect(site.isServed(by: #"{"match":[{"host":["a.example.com","Orders.example.com"]}]}"#))
    #expect(!site.isServed(by: #"{"match":[{"host":["my-orders.example.com"]}],"body":"orders.example.com"}"#))
  }

  @Test("nothing but a name gets into the Caddyfile")
  func names() throws {
    #expect(try Self.site(" https://Orders.Example.com/").url == "https://orders.example.com")
    let wrong = [
      "", "a.com {", "a.com\nimport x", "a.com\n", "a.com,b.com", "*.a.com", "{$HOME}.com", "a.com:8443", "a.com/menu",
      "a..com", "-a.com", "a_b.com", "bücher.de", "\u{212A}.com", "import", "192.168.1.20", "1.2.3", "pi.local",
      String(repeating: "a", count: 64) + ".com",
    ]
    for name in wrong { #expect(throws: (any Error).self, "\(name)") { try Self.site(name) } }
  }

  @Test("the likely cause is named when the address does not answer")
  func causes() {
    typealias Answer = AddressFindings.Answer
    let (hosted, home, other) = ("203.0.113.9", "192.168.1.20", "198.51.100.1")
    let cases: [(own: String, resolved: [String], outside: Answer, direct: Answer, cause: AddressFindings.Cause)] = [
      (hosted, [], .closed, .untrusted, .unresolved), (hosted, [other], .untrusted, .untrusted, .elsewhere),
      (home, [other], .stranger, .untrusted, .elsewhere), (hosted, [hosted], .closed, .closed, .caddyAbsent),
      (hosted, [hosted], .stranger, .stranger, .portTaken), (hosted, [hosted], .closed, .ours, .portClosed),
      (hosted, [hosted], .untrusted, .untrusted, .noCertificate), (home, [other], .closed, .untrusted, .notForwarded),
      (home, [other], .closed, .ours, .noLoopBack), (home, [other], .untrusted, .ours, .noLoopBack),
    ]
    for (own, resolved, outside, direct, cause) in cases {
      let network = Self.network("eth0=\(own)")
      #expect(AddressFindings(resolved: resolved, outside: outside, direct: direct, network: network).cause == cause)
    }
  }

  @Test("the terminal's code has the modules and their border, in black on white")
  func code() throws {
    let link = "https://orders.example.com/setup#code"
    let rows = TerminalCode.lines(of: link, isColoured: false).flatMap { line in
      [line.map { "▀█".contains($0) }, line.map { "▄█".contains($0) }]
    }
    let modules = try #require(QRCode.modules(of: link))
    #expect(rows.dropFirst(4).dropLast(5).map { Array($0.dropFirst(4).dropLast(4)) } == modules)
    #expect(rows.joined().count { $0 } == modules.joined().count { $0 })
    #expect(TerminalCode.lines(of: link, isColoured: true).allSatisfy { $0.hasPrefix("\u{1B}[38;5;16;48;5;231m") })
  }
}
