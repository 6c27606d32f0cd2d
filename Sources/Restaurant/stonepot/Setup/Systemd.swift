import Foundation
import Server

/// Starts and reloads this machine's services.
enum Systemd {
  static var isInstalled: Bool { SystemTool("systemctl") != nil }

  /// - Returns: whether it has succeeded.
  static func attempt(_ verb: String, _ unit: String) throws -> Bool {
    try SystemTool("systemctl")?.run([verb, unit]).isSuccess == true
  }

  /// Starts a service, now and after each reboot.
  ///
  /// - Returns: false if this machine has no systemd.
  static func start(_ unit: String, by verb: String) throws -> Bool {
    guard let systemctl = SystemTool("systemctl") else { return false }
    let outcome = try systemctl.run([verb, unit])
    // In a container it may be installed and not run; in a chroot it then even succeeds.
    if outcome.output.contains(where: { $0.contains("not been booted with systemd") || $0.contains("in chroot") }) {
      return false
    }
    guard outcome.isSuccess else {
      throw StartFailure(
        message: "`systemctl \(verb) \(unit)` has failed. `sudo journalctl -u \(unit) -n 30` says why."
          + outcome.output.suffix(5).map { "\n  \($0)" }.joined())
    }
    if try !systemctl.run(["enable", unit]).isSuccess {
      say("`systemctl enable \(unit)` has failed, so it may not start after a reboot.")
    }
    return true
  }

  /// Says what the owner must start by hand.
  ///
  /// - Parameters:
  ///   - serverFolder: nil if the server needs no start.
  ///   - caddyFolder: nil if Caddy needs none.
  static func absence(serverFolder: String?, caddyFolder: String?) -> StartFailure {
    var steps: [String] = []
    if let serverFolder {
      steps.append(
        "Stop the server if it runs, and start it with its secrets:\n"
          + "    (set -a; . \(serverFolder)/secret.env; stonepot serve --config \(serverFolder)/serve.json)")
    }
    if let caddyFolder {
      steps.append(
        "\(steps.isEmpty ? "Start" : "Only then start") Caddy; if it runs, say `reload` in place of `start`:\n"
          + "    caddy start --config \(caddyFolder)/Caddyfile")
    }
    return StartFailure(
      message: (["the files are ready, but this machine has no systemd to start the services."] + steps)
        .joined(separator: "\n  ") + "\nThen run this command again")
  }
}
