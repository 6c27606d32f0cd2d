import ArgumentParser
import Foundation
import Gateway
import JSONText
import NIOHTTP1
import RoomCore
import Server
import Tenants

/// Gets from the server the link with which the owner goes on in a browser, and prints it.
struct OwnerLinks {
  enum Kind: String, CaseIterable, ExpressibleByArgument {
    case manager, restaurant, `operator`
  }

  private let server: LocalServer
  /// How the owner runs `setup`, for hints.
  private let command: String

  /// How many restaurants are looked at.
  private static let pageSize = 20
  private static let sample = Tenant.sample.value

  init(_ server: LocalServer, command: String) {
    self.server = server
    self.command = command
  }

  /// A set-up link, unless a manager can already go on at the desk.
  func showNextStep(at url: String) async throws {
    let restaurants = try await restaurants()
    guard let first = restaurants.first else { return try await showSetupLink(for: nil) }
    if restaurants.count == 1, try await manager(of: first.id) == nil { return try await showSetupLink(for: first) }
    let desks = restaurants.map { "The desk of \($0.name): \(url)/at/\($0.id)/desk" }
    let choice = restaurants.count == 1 ? "" : " --tenant \(first.id)"
    say(
      """

      \(desks.joined(separator: "\n"))

      To sign in as a manager:  \(command) --link manager\(choice)
      To add a restaurant:      \(command) --link restaurant
      To see load and backups:  \(command) --link operator
      """)
  }

  func show(_ kind: Kind, tenant: String?) async throws {
    let process: ProcessAnswer
    do {
      process = try await server.process()
    } catch {
      throw StartFailure(message: "the server does not answer. `\(command)` starts it. (\(error))")
    }
    guard process.auth == "token", let url = process.publicUrl else {
      throw StartFailure(message: "the server is not ready for guests. Run `\(command)` first")
    }
    switch kind {
    case .restaurant: try await showSetupLink(for: nil, withdrawsEarlier: false)
    case .manager: try await showSignIn(at: try await restaurant(tenant))
    case .operator:
      let code = try AdminToken(server.adminToken).code(until: WallClock().now().advanced(by: AdminToken.codeLifetime))
      try TerminalCode.show(
        "\(url)/operator#\(code)",
        caption: "This link opens the operators' page. For 12 hours it allows everything, so keep it to yourself:")
    }
  }

  /// Lets visitors start orders, as they can in open mode, unless a restaurant has decided otherwise.
  func admitVisitors() async throws {
    struct Settings: Decodable { let guests: String? }
    let known = try await restaurants().map(\.id)
    for id in known.isEmpty ? [Self.sample] : known {
      let settings = try path(of: id) + "/settings"
      guard try await server.client.send(.GET, settings, as: Settings.self).guests == nil else { continue }
      try await server.client.send(.PATCH, settings, body: JSONWriter.object { $0.field("guests", "anybody") })
    }
  }

  // MARK: Links

  /// - Parameter withdrawsEarlier: an owner who runs `setup` twice must not leave a link behind that still works.
  private func showSetupLink(for restaurant: Restaurant?, withdrawsEarlier: Bool = true) async throws {
    try await SetupLinkRequest(tenant: restaurant?.id, withdrawsEarlier: withdrawsEarlier)
      .show(from: server.client, name: restaurant?.name)
  }

  private func showSignIn(at restaurant: Restaurant) async throws {
    struct Answer: Decodable { let url: String }
    guard let manager = try await manager(of: restaurant.id) else { return try await showSetupLink(for: restaurant) }
    let codes = "\(try path(of: restaurant.id))/staff/\(try segment(manager.id, "the member"))/codes"
    try TerminalCode.show(
      try await server.client.send(.POST, codes, as: Answer.self).url,
      caption: "This link signs in \(manager.name), manager of \(restaurant.name). It works once, within 24 hours:")
  }

  // MARK: What the server has

  private struct Restaurant: Decodable {
    let id: String
    let name: String
  }

  /// The sample restaurant counts if somebody has made it their own.
  private func restaurants() async throws -> [Restaurant] {
    struct Answer: Decodable { let restaurants: [Restaurant] }
    return Array(try await server.client.send(.GET, "/v1/setup", as: Answer.self).restaurants.prefix(Self.pageSize))
  }

  private func restaurant(_ id: String?) async throws -> Restaurant {
    if let id, let stored = try await server.client.find(try path(of: id), as: Restaurant.self) { return stored }
    let all = try await restaurants()
    // One from open mode can have a menu without a record of its own.
    if let found = all.first(where: { $0.id == id }) { return found }
    if id == nil, all.count == 1 { return all[0] }
    guard !all.isEmpty else {
      throw StartFailure(message: "there is no restaurant yet. `\(command) --link restaurant` adds one")
    }
    throw StartFailure(
      message: "name one of the restaurants with --tenant:" + all.map { "\n  \($0.id) (\($0.name))" }.joined())
  }

  private struct Member: Decodable {
    let id: String
    let name: String
    let role: String
  }

  private func manager(of id: String) async throws -> Member? {
    struct Answer: Decodable { let staff: [Member] }
    return try await server.client.find(try path(of: id) + "/staff", as: Answer.self)?.staff
      .first { $0.role == "manager" }
  }
}
