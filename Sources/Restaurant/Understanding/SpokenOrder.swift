package import Ordering

/// What somebody has asked for, as a proposal. Nothing of it is ordered until they confirm.
package struct SpokenOrder: Equatable, Sendable {
  /// The longest text that is read, in Unicode scalars.
  package static let maxLength = 500
  package static let maxWords = 120

  /// In the order in which they were said.
  package var lines: [Line]
  package var unclear: [Unclear]
  /// What the guest has said about allergies and diets, word for word. Each line's customization ends with it.
  package var dietaryNote: String?

  package init(lines: [Line] = [], unclear: [Unclear] = []) {
    self.lines = lines
    self.unclear = unclear
  }

  /// An item that a room accepts with `dish.name`, `quantity`, `choice` and `customization`.
  package struct Line: Equatable, Sendable {
    package var dish: Menu.Dish
    package var quantity: Int
    /// Nil if the dish has no sizes. The first one if none was said.
    package var size: String?
    /// Those of a group name it.
    package var options: [DishChoice.Option]
    /// The guest's own words: wishes such as `no onion`, and what was not understood.
    package var customization: String?
    /// Of one piece, with size and options, as the room charges it.
    package var price: Money

    /// Nil without size and options, as when a client sends neither.
    package var choice: DishChoice? { size == nil && options.isEmpty ? nil : DishChoice(size: size, options: options) }
  }

  /// Words that gave no line, or that their line does not cover.
  package struct Unclear: Equatable, Sendable {
    package static let maxChoices = 8

    /// As it stands in the text.
    package var text: String
    package var reason: Reason
    /// What may be meant, the likeliest first. None of them is in `lines`; the guest picks at most one.
    package var choices: [Line]
    /// Its words in the notes of the dishes beside it, as they may refuse something. A client removes them when
    /// the guest picks a choice.
    package var note: String?
  }

  package enum Reason: String, CaseIterable, Sendable {
    /// The words mean nothing on this menu. Choices are dishes with a similar name.
    case unknown
    /// A word beside a dish or an option is unknown, and may be a "no" or a number.
    case uncertain
    /// Several dishes, sizes or options fit.
    case ambiguous
    /// The dish or an option is sold out. A choice is the dish without that option.
    case soldOut = "sold_out"
    /// The dish needs a choice from a group, or fewer of one.
    case choiceNeeded = "choice_needed"
    /// The dish does not come in this size, or with this option. Choices are the ways in which it comes.
    case notOffered = "not_offered"
    /// A line cannot have this quantity.
    case quantity
    /// These words were not read: the text is beyond `maxLength` or `maxWords`, or has too many ambiguous dishes.
    case tooLong = "too_long"
  }
}
