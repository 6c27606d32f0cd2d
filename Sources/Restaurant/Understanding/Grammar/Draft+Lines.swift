import Ordering

/// Step 7: lines that a room accepts. The room's own code checks and prices each.
extension Draft {
  /// The line, if nothing is in doubt; else why not, and lines to choose from.
  func lines(quantity: Int, atMost limit: Int) -> (lines: [SpokenOrder.Line], doubt: SpokenOrder.Reason?) {
    var doubt = doubt
    var base = self
    base.options.removeAll { dish.option($0)?.isAvailable == false }
    if base.options.count < options.count { doubt = .soldOut }
    var ways = [base]
    for alternatives in open {
      let available = alternatives.filter { dish.option($0)?.isAvailable != false }
      guard !available.isEmpty else {
        doubt = .soldOut
        continue
      }
      ways = Array(ways.lazy.flatMap { way in available.lazy.map { way.adding([$0]) } }.prefix(limit))
    }
    for group in dish.groups.indices where ways.contains(where: { !$0.obeys(group) }) {
      doubt = doubt ?? .choiceNeeded
      ways = Array(ways.lazy.flatMap { $0.ways(toObey: group, atMost: limit) }.prefix(limit))
    }
    let lines = ways.compactMap { $0.line(quantity: quantity) }
    guard lines.isEmpty, !amounts.isEmpty else { return (lines, lines.isEmpty ? doubt ?? .notOffered : doubt) }
    // The room objects to the note. For several pieces `double cheese` is not clear to it; for one it is.
    if doubt == nil, !hasHelpings, (2...Self.mostSingleLines).contains(quantity), let line = base.line(quantity: 1) {
      return (Array(repeating: line, count: quantity), nil)
    }
    let choices = ways.compactMap { way in
      var single = way
      single.amounts = []
      return way.line(quantity: quantity, statesAmounts: true) ?? single.line(quantity: quantity)
    }
    return (choices, doubt ?? .quantity)
  }

  private static let mostSingleLines = 10

  private func adding(_ details: some Sequence<Detail>) -> Draft {
    var draft = self
    for detail in details where !draft.options.contains(detail) {
      if case .size(let size) = detail { draft.size = size } else { draft.options.append(detail) }
    }
    return draft
  }

  private func chosen(in group: Int) -> [Detail] {
    options.filter { if case .option(group, _) = $0 { true } else { false } }
  }

  private func obeys(_ group: Int) -> Bool {
    let rule = dish.groups[group]
    return (rule.least...max(rule.least, rule.most)).contains(chosen(in: group).count)
  }

  /// With as few options added or left out as the group's rule allows.
  private func ways(toObey group: Int, atMost limit: Int) -> [Draft] {
    guard !obeys(group) else { return [self] }
    let (rule, chosen) = (dish.groups[group], chosen(in: group))
    var base = self
    var (pool, count) = (chosen, rule.most)
    if chosen.count < rule.least {
      pool = rule.options.indices.filter { rule.options[$0].isAvailable }.map { .option(group: group, $0) }
      pool.removeAll(where: chosen.contains)
      count = rule.least - chosen.count
    } else {
      base.options.removeAll(where: chosen.contains)
    }
    return pool.indices.dropLast(max(0, count - 1)).prefix(limit).map { base.adding(pool[$0..<$0 + count]) }
  }

  /// Nil if the room would refuse it.
  ///
  /// - Parameter statesAmounts: whether the note may begin with `amounts`. Only a guest's tap adds words to it.
  private func line(quantity: Int, statesAmounts: Bool = false) -> SpokenOrder.Line? {
    let named = options.compactMap { detail -> DishChoice.Option? in
      guard case .option(let group, _) = detail, let option = dish.option(detail) else { return nil }
      return DishChoice.Option(group: group.map { dish.groups[$0].name }, name: option.name)
    }
    var line = SpokenOrder.Line(
      dish: dish, quantity: quantity, size: dish.sizes.isEmpty ? nil : dish.sizes[size ?? 0].name, options: named,
      price: .zero)
    let amounts = amounts.filter { options.contains($0.option) }.map(\.text).joined(separator: ", ")
    guard let price = price(of: line, with: amounts) else { return nil }
    line.price = price
    // A note that would buy something else is quoted.
    let quoted = NoteMarker.quote.mark(note)
    for parts in statesAmounts ? [[amounts, quoted]] : [[note], [quoted]] {
      let text = (parts + [NoteMarker.dietary.mark(dietaryNote ?? "")]).filter { !$0.isEmpty }.joined(separator: "\n")
      line.customization = text.isEmpty ? nil : text
      if text == amounts || self.price(of: line, with: text) == price { return line }
    }
    return nil
  }

  /// Nil if the room would refuse the note, or take a further option from it.
  private func price(of line: SpokenOrder.Line, with note: String) -> Money? {
    do throws(OrderRejection) {
      try line.choice?.check()
      if !note.isEmpty { try TextRule.note.require(note, "customization", else: .invalidItem) }
      let (price, _, noted) = try dish.chosen(line.choice, with: note, quantity: line.quantity)
      return noted.isEmpty ? price : nil
    } catch {
      return nil
    }
  }
}
