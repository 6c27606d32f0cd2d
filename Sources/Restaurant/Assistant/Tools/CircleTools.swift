import Customers
import JSONText
import Ordering
import RecordCore

extension Tool {
  static let getMyCircles = Tool(
    "get_my_circles", title: "The customer's circles",
    "List the family and friend circles that the customer is in.",
    parameters: [ToolCall.customerPhone], answers: [Parameter("circles", .list(of: .object([])))], effect: .reads
  ) { call in
    let phone = try await call.customer()
    let circles = try await call.directory.circles.list(call.tenant, of: phone, size: 200).entries
    let names = enumeration(circles.prefix(10).map(\.name))
    let message =
      switch circles.count {
      case 0: "You are in no circle yet."
      case 1: "You are in one circle: \(names)."
      case 2...10: "You are in \(circles.count) circles: \(names)."
      default: "You are in \(circles.count) circles, \(names) among them."
      }
    return ToolOutcome(
      .done("ok", message) { writer in
        writer.objects("circles", circles) { writer, circle in writer.circle(circle, seenBy: phone) }
      })
  }

  static let createCircle = Tool(
    "create_circle", title: "Create a circle",
    "Create a circle of family or friends who order together. The customer owns it.",
    parameters: [
      Parameter("name", .text(), "What the circle is called, such as Home", isRequired: true),
      Parameter("type", .word(Circle.Kind.allCases.map(\.rawValue)), "Family or friends", isRequired: true),
      ToolCall.customerPhone,
    ],
    answers: [Parameter("circle", .object([])), Parameter("circleId", .text())], effect: .adds
  ) { call in
    let phone = try await call.customer()
    let kind = call.required(call.text("type").flatMap { Circle.Kind(typed: $0) }, "type")
    let circle = try await call.directory.circles.create(
      call.tenant, name: call.required(call.text("name"), "name"), kind: kind, owner: phone,
      id: call.id(of: "circle"), isLimited: true)
    return ToolOutcome(
      .done("created", "The circle \(circle.name) is there. Whom would you like to invite?") { writer in
        writer.object("circle") { $0.circle(circle, seenBy: phone) }
        writer.field("circleId", circle.id)
      }, .circle(OrderState.CircleNote(circle)))
  }

  static let inviteToCircle = Tool(
    "invite_to_circle", title: "Invite to a circle",
    "Invite somebody to a circle by their phone number. Read the number back first.",
    parameters: [
      Parameter(
        "phone", .phone(), "Phone number of whom to invite, as string of exactly 10 digits", isRequired: true),
      Parameter("name", .text(), "Their name (optional)"), ToolCall.circleID, ToolCall.customerPhone,
    ],
    answers: [
      Parameter("circleId", .text()), Parameter("members", .list(of: .object([]))),
      Parameter("phoneReadBack", .text(most: 400)),
      Parameter("invitationUrl", .text(most: 2000), "The link for the customer to pass on; never read it aloud"),
      Parameter("isSent", .flag, "Whether this call has had a message sent to them"),
    ], effect: .adds
  ) { call in
    let phone = try await call.customer()
    let guest = call.required(try await call.phone("phone"), "phone")
    let circle = try await call.circle(of: phone)
    let wasMember = circle[guest] != nil
    let (now, link, isSent) = try await call.directory.circles.inviteWithLink(
      call.tenant, circle.id, guest, name: call.text("name"), by: phone)
    let name = now[guest]?.name ?? "Your guest"
    let message = wasMember ? "\(name) is in \(circle.name) already." : "\(name) is invited to \(circle.name)."
    let advice = !wasMember && !isSent ? " No message was sent, so they need the link from you." : ""
    return ToolOutcome(
      .done(wasMember ? "already_member" : "invited", message + advice) { writer in
        writer.field("circleId", circle.id)
        writer.memberNames(of: now)
        writer.field("phoneReadBack", guest.readBack)
        guard let link else { return }
        writer.field("invitationUrl", link.url(on: call.services.pages, of: call.tenant))
        writer.field("isSent", isSent)
      }, .circle(OrderState.CircleNote(circle)))
  }

  static let getCircleMembers = Tool(
    "get_circle_members", title: "A circle's members", "List who is in a circle, and who owns it.",
    parameters: [ToolCall.circleID, ToolCall.customerPhone],
    answers: [Parameter("circleId", .text()), Parameter("members", .list(of: .object([])))], effect: .reads
  ) { call in
    let phone = try await call.customer()
    let circle = try await call.circle(of: phone)
    let members = circle.activeMembers.map(\.name)
    return ToolOutcome(
      .done("ok", "In \(circle.name) there \(members.count == 1 ? "is" : "are") \(enumeration(members)).") { writer in
        writer.field("circleId", circle.id)
        writer.memberNames(of: circle)
      }, .circle(OrderState.CircleNote(circle)))
  }
}

extension OrderState.CircleNote {
  init(_ circle: Circle) { self.init(id: circle.id, name: circle.name) }
}

extension JSONWriter {
  fileprivate mutating func circle(_ circle: Circle, seenBy phone: PhoneNumber) {
    field("id", circle.id)
    field("name", circle.name)
    field("type", circle.kind.rawValue)
    field("memberCount", circle.activeMembers.count)
    field("role", circle[phone]?.role.rawValue)
    field("membership", circle[phone]?.status.rawValue)
  }

  /// Of others' numbers only the last two digits are shown, as in rooms.
  fileprivate mutating func memberNames(of circle: Circle) {
    objects("members", circle.activeMembers) { writer, member in
      writer.field("name", member.name)
      writer.field("phone", member.phone.map { "********" + $0.ending })
      writer.field("role", member.role.rawValue)
      writer.field("status", member.status.rawValue)
    }
  }
}
