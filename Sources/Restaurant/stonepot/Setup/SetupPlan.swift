import Foundation
import Link
import Membership
import Server

/// The files that `setup` may change.
enum SetupFile {
  case settings, secrets, site, caddyfile
  /// Exists from before the first change until the services run with all changes.
  case pending

  var name: String {
    switch self {
    case .settings: "serve.json"
    case .secrets: "secret.env"
    case .site: CaddySite.fileName
    case .caddyfile: "Caddyfile"
    case .pending: "setup.pending"
    }
  }
}

/// What must change in the present files so that guests reach the server. A plan over its own result changes nothing.
struct SetupPlan {
  /// What the plan takes from the machine.
  struct Surroundings {
    var network: MachineNetwork
    /// Variables that the server gets besides those of `secret.env`.
    var environment: [String: String] = [:]
    /// The store, if there is no `serve.json` yet.
    var store = "sqlite:/var/lib/stonepot/stonepot.sqlite"
    /// The form of phone numbers where the machine stands; nil keeps the present one.
    var phone: String?
    var drawSecret: () -> String
  }

  let before: [SetupFile: String]
  private(set) var after: [SetupFile: String]
  /// The settings afterwards.
  private(set) var server: ServerFiles
  /// Where guests reach the server: `https://orders.example.com`.
  let url: String
  /// Where they did, if that is another address.
  let formerURL: String?
  /// Whether the server leaves open mode, in this run or in one that was not finished.
  let wasOpen: Bool
  /// The changes to the server's files, for people.
  private(set) var notes: [String] = []

  /// The texts of `SetupFile.pending`.
  static let pending = (
    change: "`stonepot setup` has not finished.\n", open: "`stonepot setup` is leaving open mode.\n"
  )

  private static let proxy = "127.0.0.1"

  /// - Parameters:
  ///   - port: the server's own; nil keeps it.
  ///   - present: the files that exist.
  /// - Throws: `StartFailure` if the owner must decide something first.
  init(_ reach: Reach, port: Int?, from present: [SetupFile: String], in machine: Surroundings)
    throws
  {
    let old = try ServerFiles(present, environment: machine.environment)
    try Self.requirePlainServer(old)
    (before, after, server) = (present, present, old)
    wasOpen = old["auth"]?.lowercased() != "token" || present[.pending] == Self.pending.open
    let port = try port ?? old.listen.port
    // As pages' addresses are written; the setting may also begin with ws.
    let oldURL = try old["public.url"].map {
      "http" + (try SettingForms.publicURL($0)).dropFirst("ws".count)
    }
    var proxies = (old["trusted.proxies"] ?? "").split(separator: ",").map { String($0).bare }
    let oldProxies = proxies
    let host: String
    switch reach {
    case .domain(let site):
      (url, host) = (site.url, Self.proxy)
      if !proxies.contains(Self.proxy) { proxies.append(Self.proxy) }
      after[.site] = site.text(serverPort: port)
      after[.caddyfile] = try site.caddyfile(from: present[.caddyfile])
    case .localNetwork(let given):
      let earlier = try oldURL?.wholeMatch(of: /http:\/\/([a-z0-9.-]+)(?::[0-9]+)?/).map { try HostName(String($0.1)) }
      let isOnlyHere = earlier?.ip?.isLoopback == true || earlier?.description == "localhost"
      let address = try given ?? machine.network.localAddress(earlier: isOnlyHere ? nil : earlier)
      url = "http://\(address)" + (port == 80 ? "" : ":\(port)")
      host = try Self.listeningHost(for: address, in: machine.network)
      if let site = present[.site], site != CaddySite.unused {
        after[.site] = CaddySite.unused
        proxies.removeAll { $0 == Self.proxy }
      }
    }
    formerURL = oldURL == url ? nil : oldURL

    if present[.settings] == nil, old["store"] == nil { try set("store", to: machine.store) }
    try set("auth", to: "token")
    try set("listen", to: "\(host):\(port)")
    if oldURL != url { try set("public.url", to: url) }
    if proxies != oldProxies { try set("trusted.proxies", to: proxies.isEmpty ? nil : proxies.joined(separator: ",")) }
    try set("monitoring", to: "operators")
    if let phone = machine.phone { try set("phone", to: phone) }
    try planBackups()
    if server.values != old.values { after[.settings] = server.json }

    if old["token.secret"] == nil, old["token.keys"] == nil { addSecret("token.secret", machine.drawSecret()) }
    if old["admin.token"] == nil, old["admin.token.file"] == nil { addSecret("admin.token", machine.drawSecret()) }
    server = try ServerFiles(after, environment: machine.environment)
  }

  /// Those of `files` that change.
  func changed(_ files: SetupFile...) -> [SetupFile] { files.filter { before[$0] != after[$0] } }

  private static func requirePlainServer(_ server: ServerFiles) throws {
    for (name, what) in [("peer.listen", "is part of a cluster"), ("tls.certificate", "has its own certificate")]
    where server[name] != nil {
      throw StartFailure(
        message: "this server \(what) (\(name) is set), which `setup` does not handle. Nothing was changed")
    }
  }

  /// All addresses, so that the server still starts when the router gives it another one. But plain HTTP must not reach
  /// the internet, so only the guests' address if the machine has a public one.
  private static func listeningHost(for address: HostName, in network: MachineNetwork) throws -> String {
    if address.ip?.isLoopback == true { return "\(address)" }
    guard address.ip?.isPublic != true else {
      throw StartFailure(
        message: "\(address) is an address on the internet, where the server must not listen without HTTPS. "
          + "Use --domain. Nothing was changed")
    }
    guard let exposed = network.publicAddresses.first else { return "0.0.0.0" }
    guard network.has("\(address)") else {
      throw StartFailure(
        message: "this machine also has the public address \(exposed), where the server must not listen without HTTPS. "
          + "Give --address one of its private IPv4 addresses")
    }
    return "\(address)"
  }

  /// Beside the store, where the server may write. An owner's `off` stays.
  private mutating func planBackups() throws {
    let store = server["store"] ?? "sqlite:\(StoreAddress.defaultPath)"
    guard server["backups"] == nil, store.hasPrefix("sqlite:") else { return }
    let path = store.dropFirst("sqlite:".count)
    try set("backups", to: (path.lastIndex(of: "/").map { String(path[...$0]) } ?? "") + "backups")
  }

  private mutating func set(_ name: String, to value: String?) throws {
    guard server[name] != value else { return }
    try server.set(name, to: value)
    notes.append("\(name): \(value ?? "removed")")
  }

  private mutating func addSecret(_ name: String, _ secret: String) {
    let text = after[.secrets] ?? ""
    let gap = text.isEmpty || text.hasSuffix("\n") ? "" : "\n"
    after[.secrets] = "\(text)\(gap)\(ServerFiles.variable(for: name))=\(secret)\n"
    notes.append("\(name): created")
  }
}
