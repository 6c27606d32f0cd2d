import JSONText
import Ordering

extension Tool {
  static let setDietaryNote = Tool(
    "set_dietary_note", title: "Note an allergy or a diet",
    "Tell the kitchen of the customer's allergies or diet. The note is put on all of their dishes.",
    parameters: [
      Parameter(
        "dietaryNote", .text(most: 500), "All that they have said about it, word for word; it replaces the last note"),
      Parameter("remove", .flag, "True if they take the note back"), ToolCall.orderID, ToolCall.customerPhone,
    ], answers: [orderAnswer], effect: .changes
  ) { call in
    guard let note = call.text("dietaryNote") ?? (call.arguments["remove"] == .bool(true) ? "" : nil) else {
      throw ToolFailure("missing_argument", "Give dietaryNote, or set remove.")
    }
    let view = try await call.perform(.setDietaryNote(note), as: try await call.diner())
    let message =
      note.isEmpty
      ? "The note is removed." : "The kitchen will read the note. Only the staff can say whether a dish is suitable."
    return ToolOutcome(.done("updated", message) { $0.order(view) })
  }
}
