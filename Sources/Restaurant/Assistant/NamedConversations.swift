import JSONText
import Ordering

/// For platforms that keep no session: the tool that identifies the customer returns the conversation's id, and all
/// tools take it as an argument.
///
/// Source: modelcontextprotocol.io/specification, 2026-07-28, server/tools, "Stateful Tools".
extension ToolRegistry {
  /// The same tools, with the conversation's id as an argument.
  var namingConversations: ToolRegistry {
    ToolRegistry(
      tools: tools.map(\.takingConversation),
      instructions: """
        \(instructions)

        **The conversation:**
        - capture_customer_info returns a conversationId. Pass it in every later call, as it is: without it the customer, \
        their circle and their order are not known
        - If the customer corrects their name or number, pass it to capture_customer_info as well. For another customer \
        leave it out there
        - start_order returns a conversationId, too. Pass it in every later call, also to capture_customer_info
        """)
  }
}

extension Tool {
  private static let conversationID = Parameter(
    "conversationId", .text(),
    "The conversation's id, as capture_customer_info or start_order has returned it; pass it in every call after that one"
  )

  private static let newConversationID = Parameter(
    "conversationId", .text(),
    "The id that start_order has returned, or that of the conversation whose customer is corrected. Leave it out for a "
      + "new customer"
  )

  private static let toldConversationID = Parameter(
    "conversationId", .text(), "The conversation's id, to be passed in every later call")

  fileprivate var takingConversation: Tool {
    var copy = self
    if name == Tool.captureCustomerInfo.name {
      copy.description += " Returns a conversationId: pass it in every later call of any tool."
      copy.parameters.append(Self.newConversationID)
      copy.answers.append(Self.toldConversationID)
    } else if name == Tool.startOrder.name {
      copy.description += " Returns a conversationId: pass it in every later call of any tool."
      copy.parameters.append(Self.conversationID)
      copy.answers.append(Self.toldConversationID)
    } else {
      copy.parameters.append(Self.conversationID)
    }
    return copy
  }

  var takesConversation: Bool { parameters.contains { $0.name == Self.conversationID.name } }

  /// Whether the tool may start a conversation and so returns its id.
  var tellsConversation: Bool { answers.contains { $0.name == Self.conversationID.name } }
}

extension JSONTree {
  /// The conversation's id in a call's arguments; nil if it is missing or blank.
  var conversation: String? {
    self["conversationId"]?.text.flatMap { $0.isBlank ? nil : $0 }
  }
}
