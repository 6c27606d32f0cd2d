import ArgumentParser
import Foundation
import JSONText
import NIOHTTP1
import Server

struct AdminStaff: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "staff", abstract: "Manage the people who use a tenant's desk.",
    subcommands: [ListStaff.self, AddStaff.self, NewCode.self, RemoveStaff.self])
}

extension TenantOptions {
  fileprivate func staffPath(_ rest: String = "") throws -> String { "\(try path(of: tenant))/staff\(rest)" }
}

private struct ListStaff: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "list", abstract: "List a tenant's staff and where they are signed in.",
    discussion: "Example: stonepot admin staff list --tenant spice-garden")

  @OptionGroup var options: TenantOptions

  func run() async throws {
    let answer = try await options.admin.client().send(.GET, try options.staffPath())
    if options.json { return print(String(decoding: answer, as: UTF8.self)) }
    var table = TextTable(("ID", .left), ("NAME", .left), ("ROLE", .left), ("DEVICES", .left))
    for member in try JSONDecoder().decode(StaffAnswer.self, from: Data(answer)).staff {
      let devices = member.sessions?.map(\.device) ?? []
      table.add(member.id, member.name, member.role, devices.isEmpty ? "-" : devices.joined(separator: "; "))
    }
    for line in table.lines { print(line) }
  }
}

private struct AddStaff: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "add", abstract: "Add a member of staff, and print a link and a code for signing in.",
    discussion: """
      The link and the code work once, within 24 hours. A manager can add the others at the desk.

      Example: stonepot admin staff add Meera --role manager --tenant spice-garden
      """)

  @OptionGroup var options: TenantOptions

  @Argument(help: "The name.")
  var name: String

  @Option(help: ArgumentHelp("kitchen, till or manager.", valueName: "role"))
  var role: String

  func run() async throws {
    let body = JSONWriter.object { body in
      body.field("name", name)
      body.field("role", role)
    }
    try show(try await options.admin.client().send(.POST, try options.staffPath(), body: body), options)
  }
}

private struct NewCode: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "code", abstract: "Create a link and a code for another device.",
    discussion: "Example: stonepot admin staff code 2f6k1xq0v --tenant spice-garden")

  @OptionGroup var options: TenantOptions

  @Argument(help: ArgumentHelp("The member's id.", valueName: "member"))
  var member: String

  func run() async throws {
    let path = try options.staffPath("/\(try segment(member, "the member"))/codes")
    try show(try await options.admin.client().send(.POST, path), options)
  }
}

private struct RemoveStaff: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "remove", abstract: "Remove a member of staff and end their sessions.",
    discussion: "Example: stonepot admin staff remove 2f6k1xq0v --tenant spice-garden")

  @OptionGroup var options: TenantOptions

  @Argument(help: ArgumentHelp("The member's id.", valueName: "member"))
  var member: String

  func run() async throws {
    _ = try await options.admin.client().send(.DELETE, try options.staffPath("/\(try segment(member, "the member"))"))
    if !options.json { print("\(member) is removed") }
  }
}

private func show(_ answer: [UInt8], _ options: TenantOptions) throws {
  if options.json { return try writeOutput(line: String(decoding: answer, as: UTF8.self)) }
  let made = try JSONDecoder().decode(CodeAnswer.self, from: Data(answer))
  let title =
    "\(made.staff.name) (\(made.staff.role)) signs in with this link, or with the code at the desk, within 24 hours:"
  try writeOutput(line: [title, made.url, made.code].joined(separator: "\n"))
}

private struct StaffAnswer: Decodable {
  struct Member: Decodable {
    struct Session: Decodable {
      let device: String
    }

    let id: String
    let name: String
    let role: String
    let sessions: [Session]?
  }

  let staff: [Member]
}

private struct CodeAnswer: Decodable {
  let staff: StaffAnswer.Member
  let code: String
  let url: String
}
