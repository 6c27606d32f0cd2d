import ArgumentParser
import BackOffice
import Dictation
import Foundation
import Gateway
import Logging
import Ordering
import Outgoing
import RoomCore
import StoreTesting
import TestSupport
import Testing

@testable import RestaurantAPITests
@testable import Server
@testable import stonepot

/// Values that people write into settings.
@Suite("Settings")
struct SettingsTests {
  private static let secret = "0123456789abcdef0123456789abcdef"

  private static func settings(_ arguments: [String] = [], _ environment: [String: String] = [:]) async throws
    -> OrderServer
  {
    try await OrderServer(ServeCommand.parse(arguments), environment: environment)
  }

  /// - Returns: the reason why the settings are refused.
  private static func refusal(_ arguments: [String] = [], _ environment: [String: String] = [:]) async -> String {
    do {
      _ = try await settings(arguments, environment)
      return "they are taken"
    } catch {
      return "\(error)"
    }
  }

  @Test("the summary knows which settings are set, also to their default")
  func summary() async throws {
    let settings = try await Self.settings(["--host-away", "120"], ["STONEPOT_ORIGINS": "https://a.example"])
    #expect(settings.server.summary.filter(\.isSet).map(\.name).sorted() == ["host-away", "origins"])
  }

  @Test("backups are off unless a folder is given, and need SQLite")
  func backups() async throws {
    #expect(try await Self.settings().backups == nil)
    #expect(try await Self.settings(["--backups", "off"], ["STONEPOT_BACKUPS": "/b"]).backups == nil)
    #expect(try await Self.settings([], ["STONEPOT_BACKUPS": "/b"]).backups == "/b")
    #expect(await Self.refusal(["--backups", "true"]).contains("must be a folder"))
    #expect(await Self.refusal(["--backups", "/b", "--store", "postgres://127.0.0.1/s"]).contains("pg_dump"))
  }

  @Test(
    "origins are compared in the form that browsers send",
    arguments: [
      ("https://order.example.com/", ["https://order.example.com"]),
      ("https://Order.Example.com", ["https://order.example.com"]),
      ("https://order.example.com:443", ["https://order.example.com"]),
      ("http://localhost:80,http://localhost:5173", ["http://localhost", "http://localhost:5173"]),
      (" https://a.example , https://b.example, ", ["https://a.example", "https://b.example"]),
      ("wss://order.example.com", ["https://order.example.com"]),
      ("https://order.example.com:8443/", ["https://order.example.com:8443"]),
      ("https://[::1]:443", ["https://[::1]"]), ("capacitor://localhost", ["capacitor://localhost"]),
      ("null", ["null"]), ("*", []), ("https://a.example,*", []), ("", []),
    ])
  func origins(text: String, origins: [String]) async throws {
    let origins = Set(origins)
    #expect(try await Self.settings(["--origins", text]).server.gateway.allowedOrigins == origins)
    #expect(try await Self.settings([], ["STONEPOT_ORIGINS": text + "\n"]).server.gateway.allowedOrigins == origins)
  }

  @Test(
    "an origin that no browser sends is refused",
    arguments: ["order.example.com", "https://*.example.com", "https://order.example.com/app", "https://a b", "**"])
  func unusableOrigins(text: String) async {
    let refusal = await Self.refusal(["--origins", text])
    #expect(refusal.contains("--origins") && refusal.contains(text), "\(refusal)")
  }

  @Test("traces are off without a collector, whose URL and headers stay out of the log and of messages")
  func traces() async throws {
    #expect(try await Self.settings([], ["STONEPOT_TRACE_ENDPOINT": ""]).server.traces == nil)
    let settings = try await Self.settings(["--trace-endpoint", "https://a.example/key", "--trace-headers", "A=key"])
    #expect(settings.server.traces?.endpoint.text == "https://a.example/key")
    #expect(!settings.server.summary.contains { $0.name.hasPrefix("trace") && $0.value.contains("key") })
    for (name, value) in [
      ("endpoint", "hidden:4318"), ("headers", "hidden"), ("headers", "A=hidden%0D%0A"), ("ratio", "nan"),
      ("ratio", "2"), ("rate", "0"),
    ] {
      let refusal = await Self.refusal(["--trace-\(name)", value])
      #expect(refusal.contains("trace-\(name)") && !refusal.contains("hidden"), "\(refusal)")
    }
  }

  @Test(
    "a public URL becomes the start of WebSocket URLs",
    arguments: [
      ("wss://orders.example.com", "wss://orders.example.com"),
      ("wss://orders.example.com/", "wss://orders.example.com"),
      ("https://Orders.example.com", "wss://orders.example.com"), ("http://localhost:1999/", "ws://localhost:1999"),
      ("https://orders.example.com:443", "wss://orders.example.com"),
      ("ws://orders.example.com:80/", "ws://orders.example.com"),
      ("https://orders.example.com:80", "wss://orders.example.com:80"),
    ])
  func publicURL(text: String, url: String) async throws {
    #expect(try await Self.settings(["--public-url", text]).server.gateway.publicURL == url)
  }

  @Test(
    "a listen address is a host and a port",
    arguments: [
      ("localhost:1999", "localhost"), ("LocalHost:1999", "localhost"), ("[::1]:1999", "::1"),
      (" 127.0.0.1:1999\n", "127.0.0.1"),
    ])
  func listen(text: String, host: String) async throws {
    let settings = try await Self.settings(["--listen", text])
    #expect(settings.server.gateway.host == host)
    #expect(settings.server.gateway.port == 1999)
  }

  @Test(
    "an invalid value is refused with the name of the setting",
    arguments: [
      (["--listen", "http://127.0.0.1:1999"], "--listen"), (["--listen", "*:1999"], "--listen"),
      (["--listen", ":1999"], "--listen"), (["--public-url", "https://orders.example.com/parties"], "--public-url"),
      (["--public-url", ""], "public-url"), (["--tls-certificate", " ", "--tls-key", "k"], "tls-certificate"),
      (["--store", "sqlite:~/rooms.sqlite"], "~"), (["--trusted-proxies", "::1,proxy.example"], "--trusted-proxies"),
    ])
  func refusals(arguments: [String], name: String) async {
    let refusal = await Self.refusal(arguments)
    #expect(refusal.contains(name), "\(refusal)")
  }

  @Test("spaces, line breaks or quotes around a value are removed, because env files have them")
  func blanks() async throws {
    let settings = try await Self.settings(
      [],
      [
        "STONEPOT_MAX_CONNECTIONS": "100\n", "STONEPOT_ADDRESS_LIMITS": " off\r\n", "STONEPOT_DEV_ROOMS": "\"true\"",
        "STONEPOT_STORE": "'sqlite:rooms.sqlite'", "STONEPOT_LOG_LEVEL": "Debug ",
      ])
    #expect(settings.server.gateway.maxConnections == 100)
    #expect(settings.server.gateway.connectionsPerAddress == nil)
    #expect(settings.server.gateway.servesEcho)
    #expect("\(settings.server.store)" == "rooms.sqlite")
    #expect(settings.server.logLevel == .debug)
  }

  // MARK: Names

  @Test(
    "a misspelled variable is refused, and the right name is suggested",
    arguments: [
      ("STONEPOT_ADRESS_LIMITS", "STONEPOT_ADDRESS_LIMITS"), ("STONEPOT_ORIGIN", "STONEPOT_ORIGINS"),
      ("STONEPOT_TOKENSECRET", "STONEPOT_TOKEN_SECRET"), ("STONEPOT_IDEL_LIMIT", "STONEPOT_IDLE_LIMIT"),
    ])
  func misspelt(name: String, meant: String) async {
    let refusal = await Self.refusal([], [name: "off"])
    #expect(refusal.contains("\(name),") && refusal.contains("\(meant)?"), "\(refusal)")
  }

  @Test("an unknown STONEPOT_ variable causes a warning and no error")
  func strangers() async throws {
    let settings = try await Self.settings([], ["STONEPOT_VERSION": "7", "STONEPOT_PORT": "8080", "HOME": "/"])
    #expect(settings.server.warnings.count == 2)
    #expect(settings.server.warnings.contains { $0.contains("STONEPOT_PORT ") }, "\(settings.server.warnings)")
  }

  /// Source: https://kubernetes.io/docs/concepts/services-networking/service/#environment-variables
  @Test("variables that Kubernetes sets for a Service named stonepot are ignored")
  func services() async throws {
    var environment: [String: String] = [:]
    for service in ["STONEPOT", "STONEPOT_NODES", "STONEPOT_STORE"] {
      environment[service + "_SERVICE_HOST"] = "10.0.0.11"
      environment[service + "_SERVICE_PORT"] = "80"
      environment[service + "_SERVICE_PORT_HTTP"] = "80"
      environment[service + "_PORT"] = "tcp://10.0.0.11:80"
      environment[service + "_PORT_80_TCP"] = "tcp://10.0.0.11:80"
      environment[service + "_PORT_80_TCP_PROTO"] = "tcp"
      environment[service + "_PORT_80_TCP_PORT"] = "80"
      environment[service + "_PORT_80_TCP_ADDR"] = "10.0.0.11"
    }
    #expect(try await Self.settings([], environment).server.warnings.isEmpty)
  }

  @Test(
    "the address of a transcription server is completed, and neither it nor the key is logged",
    arguments: [
      ("https://a.example/", "https://a.example/v1/audio/transcriptions"),
      ("https://a.example/openai/v1", "https://a.example/openai/v1/audio/transcriptions"),
      ("http://a.example:8080/inference", "http://a.example:8080/inference"),
    ])
  func transcription(given: String, whole: String) async throws {
    let settings = try await Self.settings(["--transcription-url", given], ["STONEPOT_TRANSCRIPTION_KEY": "sk-1\n"])
    #expect(settings.transcription?.url.text == whole)
    #expect(!settings.server.summary.contains { $0.value.contains("a.example") || $0.value.contains("sk-1") })
    let both = ["--transcription-url", given, "--transcription-key", "a", "--transcription-key-file", "b"]
    #expect(await Self.refusal(both).contains("either"))
  }

  @Test("a transcription may take 15 s, or as long as the operator says")
  func transcriptionTimeout() async throws {
    let named = ["--transcription-url", "http://a.example"]
    #expect(try await Self.settings(named).transcription?.timeout == .seconds(15))
    #expect(
      try await Self.settings(named, ["STONEPOT_TRANSCRIPTION_TIMEOUT": "45"]).transcription?.timeout == .seconds(45))
    #expect(await Self.refusal(named + ["--transcription-timeout", "0"]).contains("transcription-timeout"))
  }

  @Test("a voice provider is named, and only its own server needs tenants' keys")
  func voice() async throws {
    #expect(try await Self.settings([], ["STONEPOT_VOICE_PROVIDER": "", "STONEPOT_VOICE_URL": ""]).voice == nil)
    let usual = try await Self.settings(["--voice-provider", "openai"])
    #expect(usual.voice?.offer.host == "api.openai.com" && usual.voice?.offer.needsKey == true)
    let own = try await Self.settings(["--voice-provider", "openai", "--voice-url", "ws://a.example/v1?key=sk-1"])
    #expect(own.voice?.offer.host == "a.example" && own.voice?.offer.needsKey == false)
    #expect(!own.server.summary.contains { $0.value.contains("sk-1") })
    #expect(await Self.refusal(["--voice-provider", "other"]).contains("gemini, vertex or openai"))
    #expect(await Self.refusal(["--voice-model", "m"]).contains("need --voice-provider"))
  }

  // MARK: Files

  @Test("a settings file may begin with a byte order mark, and its path may come from the environment")
  func markedFile() async throws {
    let directory = try TemporaryDirectory()
    let file = directory.file("serve.json")
    try "\u{FEFF}{\r\n\"idle\": {\"limit\": 7},\r\n\"origins\": [\"https://A.example/\"]}".write(
      toFile: file, atomically: true, encoding: .utf8)
    for settings in [
      try await Self.settings(["--config", file]), try await Self.settings([], ["STONEPOT_CONFIG": file]),
    ] {
      #expect(settings.tenant.idleLimit == .seconds(7))
      #expect(settings.server.gateway.allowedOrigins == ["https://a.example"])
    }
  }

  @Test("a name in a settings file that is written like the option is refused, and the right one is suggested")
  func namesInFiles() async throws {
    let directory = try TemporaryDirectory()
    let file = directory.file("serve.json")
    try #"{"log-level": "warning"}"#.write(toFile: file, atomically: true, encoding: .utf8)
    let refusal = await Self.refusal(["--config", file])
    #expect(refusal.contains("log-level (did you mean log.level?)"), "\(refusal)")
  }

  // MARK: Secrets

  @Test("an old store whose file name ends with a line break is found")
  func storeOfOld() async throws {
    let directory = try TemporaryDirectory()
    for name in ["old.sqlite\n", "both.sqlite", "both.sqlite\n"] {
      #expect(FileManager.default.createFile(atPath: directory.file(name), contents: nil))
    }
    for (name, found) in [("old.sqlite\n", "old.sqlite\n"), ("both.sqlite\n", "both.sqlite"), ("new\n", "new")] {
      let settings = try await Self.settings([], ["STONEPOT_STORE": "sqlite:" + directory.file(name)])
      #expect(settings.server.store.description == directory.file(found))
    }
  }

  @Test("an unused setting may be empty, like an unset variable")
  func empty() async throws {
    let unused = [
      "CONFIG", "TOKEN_KEYS", "NAME", "PEER_ADDRESS", "PEER_SECRET_FILE", "PEER_CERTIFICATE", "PEER_KEY",
      "PEER_AUTHORITY",
    ]
    let settings = try await Self.settings([], Dictionary(uniqueKeysWithValues: unused.map { ("STONEPOT_" + $0, "") }))
    #expect(settings.server.peers == nil && settings.server.tls == nil)
    for name in ["PEER_CERTIFICATE", "TLS_CERTIFICATE"] {
      await #expect(throws: ValidationError.self, "\(name)") {
        try await Self.settings(["--peer-listen", "127.0.0.1:0"], ["STONEPOT_" + name: ""])
      }
    }
  }

  @Test(
    "a secret's trailing white space is ignored, but tokens signed with it are accepted",
    arguments: ["\n", "\r\n", " ", ""])
  func secrets(end: String) async throws {
    let settings = try await Self.settings(["--auth", "token"], ["STONEPOT_TOKEN_SECRET": Self.secret + end])
    let tokens = try #require(settings.server.gateway.tokens)
    let room = try #require(RoomID("room"))
    for secret in [Self.secret, Self.secret + end] {
      let token = try await RoomTokens(secret: secret).sign(
        participant: ParticipantID("asha"), room: room, tenant: nil, expiresAt: Timestamp(millis: 4_102_444_800_000))
      #expect(try await tokens.verify(token, for: room).participant == ParticipantID("asha"))
    }
  }
}
