import JSONText
import Ordering
import Orders
import RoomCore

/// The page's options for the host, in conversations on that page.
///
/// What a misheard word would do for good has no tool: cancelling the order, removing somebody, handing the order over, and
/// having it placed at its deadline.
extension Tool {
  static let lockOrder = Tool(
    "lock_order", title: "Lock the cart",
    "Lock the cart, so that nobody can change it or join; only the host may. This does not finalize the order.",
    parameters: [Parameter("locked", .flag, "False to unlock it; true if left out")], answers: [orderAnswer],
    effect: .changes
  ) { call in
    let isLocked = call.arguments["locked"] != .bool(false)
    let view = try await call.perform(isLocked ? .lock : .unlock, as: try await call.diner())
    return ToolOutcome(.done("updated", "The cart is \(isLocked ? "locked" : "open again").") { $0.order(view) })
  }

  static let setDeadline = Tool(
    "set_deadline", title: "Set the deadline",
    "Set how long the others may still choose; only the host may. This is not the time at which the food is wanted.",
    parameters: [Parameter("minutes", .integer(0...1440), "From now; 0 for no deadline", isRequired: true)],
    answers: [], effect: .changes
  ) { call in
    let (minutes, now) = (call.required(call.number("minutes")?.integer, "minutes"), call.services.now())
    let wanted = minutes == 0 ? nil : now.advanced(by: .seconds(minutes * 60))
    let order = try await call.perform(.setDeadline(wanted), as: try await call.diner(), variant: "\(now.millis)").state
    guard let deadline = order.deadline else { return ToolOutcome(.done("updated", "There is no deadline.")) }
    let wait = LocalTimes(try await call.settings(), now: now).spokenWait(until: deadline)
    let end = order.limits.atDeadline == .finalize ? "is placed by itself" : "expires"
    return ToolOutcome(
      .done("updated", "The deadline is \(wait). Unless it is finalized before, the order \(end) then."))
  }

  static let setLimits = Tool(
    "set_limits", title: "Set limits", "Limit the order; only the host may. What is left out stays as it is.",
    parameters: [
      Parameter("maxPerPerson", .number, "The most that one person's dishes may cost; 0 for no limit"),
      Parameter("maxTotal", .number, "The most that the order may cost; 0 for no limit"),
      Parameter("maxParticipants", .integer(1...10_000), "The most people"),
      Parameter("maxItems", .integer(1...10_000), "The most lines in the cart"),
      Parameter("onlyOwnItems", .flag, "Whether people may change only their own dishes"),
    ], answers: [], effect: .changes
  ) { call in
    let limits = OrderCommand.LimitsRequest(
      maxItems: call.number("maxItems")?.integer.map { Int($0) },
      maxParticipants: call.number("maxParticipants")?.integer.map { Int($0) }, maxTotal: call.number("maxTotal"),
      editing: call.arguments["onlyOwnItems"].map { $0 == .bool(true) ? EditingRule.own : .everyone },
      maxPerPerson: call.number("maxPerPerson"))
    guard limits != OrderCommand.LimitsRequest() else {
      throw ToolFailure("missing_argument", "Give the limits that are to change.")
    }
    let order = try await call.perform(.setLimits(limits), as: try await call.diner()).state
    // The restaurant's own limits hold where the host has none.
    let parts: [String?] = [
      order.limits.maxPerPerson.map { "\(order.currency.text(of: $0)) per person" },
      order.limits.maxTotal.map { "\(order.currency.text(of: $0)) in all" },
      limits.maxParticipants.map { "\($0) people" }, limits.maxItems.map { "\($0) lines" },
    ]
    let most = parts.compactMap(\.self)
    let amounts = most.isEmpty ? "There is no spending limit." : "The order may have at most \(enumeration(most))."
    let editing = order.editing == .own ? "only their own dishes" : "each other's dishes"
    return ToolOutcome(.done("updated", "\(amounts) People may change \(editing)."))
  }

  static let takeOver = Tool(
    "take_over", title: "Take over as host", "Make the guest the host, if the host has been away for some minutes.",
    parameters: [], answers: [orderAnswer], effect: .changes
  ) { call in
    let view = try await call.perform(.takeOver, as: try await call.diner())
    return ToolOutcome(.done("updated", "You are the host now.") { $0.order(view) })
  }
}
