package import Ordering

/// A tool that voice agents can call.
package struct Tool: Sendable {
  /// What a call changes, so that a client knows whether to ask its user first.
  enum Effect: Sendable {
    case reads
    case adds
    case changes
  }

  package let name: String
  let title: String
  var description: String
  var parameters: [Parameter]
  /// Fields of the result beyond the common ones.
  var answers: [Parameter]
  let effect: Effect
  let run: @Sendable (ToolCall) async throws -> ToolOutcome

  init(
    _ name: String, title: String, _ description: String, parameters: [Parameter], answers: [Parameter],
    effect: Effect, run: @escaping @Sendable (ToolCall) async throws -> ToolOutcome
  ) {
    self.name = name
    self.title = title
    self.description = description
    self.parameters = parameters
    self.answers = answers
    self.effect = effect
    self.run = run
  }

  /// The same tool, for another form of phone numbers.
  func following(_ rule: PhoneRule) -> Tool {
    var copy = self
    copy.parameters = parameters.map { $0.following(rule) }
    return copy
  }

  func without(_ names: Set<String>) -> Tool {
    var copy = self
    copy.parameters.removeAll { names.contains($0.name) }
    return copy
  }

  static let commonAnswers = [
    Parameter("success", .flag, isRequired: true),
    Parameter(
      "message", .text(most: 10_000), "A sentence to say aloud, or what to do about a failure", isRequired: true),
    Parameter("status", .text(), "A stable code", isRequired: true),
    Parameter("retryable", .flag, "Whether the same call may succeed later", isRequired: true),
  ]
}

/// A tool's result, and the changes to the conversation's state.
struct ToolOutcome: Sendable {
  let result: ToolResult
  var changes: [OrderState.Change]

  init(_ result: ToolResult, _ changes: OrderState.Change...) {
    self.result = result
    self.changes = changes
  }

  /// Whether the conversation has changed to another customer.
  func isWithAnother(than customer: OrderState.Customer?) -> Bool {
    guard let customer else { return false }
    return changes.contains { change in
      if case .customer(let new) = change { new.phone != customer.phone } else { false }
    }
  }
}

/// All tools in the order in which agents see them, and the instructions.
package struct ToolRegistry: Sendable {
  package let tools: [Tool]
  package let instructions: String

  package static func standard(_ rule: PhoneRule = .tenDigits) -> ToolRegistry {
    ToolRegistry(tools: all.map { $0.following(rule) }, instructions: Instructions.text(for: rule))
  }

  /// New ones come last, because released nodes return positions in this list as cursors.
  private static let all: [Tool] = [
    .captureCustomerInfo, .getMyCircles, .createCircle, .inviteToCircle, .getCircleMembers, .startCollaborativeOrder,
    .joinCollaborativeOrder, .addItem, .removeItem, .updateQuantity, .updateSplit, .getOrder, .previewSplit,
    .finalizeCollaborativeOrder, .getOrderHistory, .reorder, .getMenu, .getCustomerLink, .showDish, .startOrder,
    .updateItem, .setDietaryNote, .setReady, .setTip, .setFulfilment, .getOrderTimes, .getTableBill, .requestBill,
  ]

  init(tools: [Tool], instructions: String) {
    precondition(Set(tools.map(\.name)).count == tools.count, "tools are told apart by their names")
    self.tools = tools
    self.instructions = instructions
  }

  package subscript(name: String) -> Tool? { tools.first { $0.name == name } }
}
