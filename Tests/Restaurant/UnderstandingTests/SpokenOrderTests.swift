import Ordering
import RoomCore
import TestSupport
import Testing
import Understanding

struct SpokenOrderTests {
  private let index = Restaurant.index

  @Test func understandsOrders() {
    for (text, summary) in Cases.all { #expect(index.understand(text).summary == summary, "\(text)") }
  }

  @Test(arguments: [
    ("two full biryanis with extra raita", 330), ("a biryani with two boiled eggs", 220),
    ("a biryani, no extra raita", 180), ("a dosa with extra cheese, less ghee", 140),
    ("a dosa, ghee aur cheese mat daalna", 110),
  ])
  func pricesOnePiece(text: String, rupees: Int) {
    #expect(index.understand(text).lines.map(\.price) == [Money(minorUnits: Int64(rupees) * 100)])
  }

  @Test func readsNothingOfATextThatIsTooLong() {
    let longest = String(repeating: " ", count: SpokenOrder.maxLength - 5) + "raita"
    #expect(index.understand(longest).summary == "1 Raita")
    let order = index.understand(longest + " ")
    #expect(order.lines.isEmpty && order.unclear.map(\.reason) == [.tooLong])
  }

  @Test func showsWhatItHadNoTimeFor() {
    #expect(
      index.understand(String(repeating: "a ", count: SpokenOrder.maxWords + 1)).unclear.first?.reason == .tooLong)
    let order = index.understand(String(repeating: "paneer,", count: 70) + "raita")
    #expect(order.unclear.first?.reason == .ambiguous)
    #expect(order.unclear.last?.reason == .tooLong && order.unclear.last?.text.hasSuffix("raita") == true)
  }

  @Test(arguments: 0..<UInt64(rounds))
  func findsEachDishOfAList(seed: UInt64) {
    var random = SplitMix64(seed: seed)
    let dishes = Restaurant.dishes.filter { $0.isAvailable && $0.groups.isEmpty && !$0.name.hasPrefix("Corn or") }
    for _ in 0..<200 {
      let wanted = (0...random.below(5)).map { _ in (quantity: 1 + random.below(20), dish: random.pick(dishes)) }
      let text = wanted.map { "\($0.quantity) \($0.dish.name)" }.joined(separator: random.pick([" ", ", ", " aur "]))
      let order = index.understand(text)
      #expect(order.lines.map(\.dish) == wanted.map(\.dish), "\(text)")
      #expect(order.lines.map(\.quantity) == wanted.map(\.quantity) && order.unclear.isEmpty, "\(text)")
    }
  }

  @Test(arguments: 0..<UInt64(rounds))
  func proposesOnlyWhatARoomAccepts(seed: UInt64) throws {
    var random = SplitMix64(seed: seed)
    let words = Cases.all.flatMap { $0.text.split(separator: " ") }.map(String.init)
    for _ in 0..<1000 {
      let text = (0..<random.below(14)).map { _ in random.once(in: 20) ? random.text() : random.pick(words) }
        .joined(separator: " ")
      let order = index.understand(text)
      for line in order.lines + order.unclear.flatMap(\.choices) {
        let price = try line.dish.chosen(line.choice, with: line.customization, quantity: line.quantity).price
        #expect(price == line.price && line.dish.isAvailable && quantityRange.contains(Int64(line.quantity)), "\(text)")
      }
      #expect(order.unclear.allSatisfy { $0.choices.count <= SpokenOrder.Unclear.maxChoices }, "\(text)")
    }
  }

  @Test(arguments: 0..<UInt64(rounds))
  func asksAboutWhatFollowsAnInventedWord(seed: UInt64) {
    var random = SplitMix64(seed: seed)
    let dishes = Restaurant.dishes.filter { $0.isAvailable && $0.groups.isEmpty && !$0.name.hasPrefix("Corn or") }
    for _ in 0..<300 {
      // Each piece of the text, with the dish and the option that it names.
      var pieces: [(text: String, dish: Menu.Dish?, option: String?)] = []
      for dish in dishes.shuffled(using: &random).prefix(1 + random.below(3)) {
        if !pieces.isEmpty { pieces.append((random.pick([",", "and", "aur", "."]), nil, nil)) }
        pieces += [(random.pick(["", "a", "2", "teen"]), nil, nil), (dish.name, dish, nil)]
        for option in dish.options where option.isAvailable && random.once(in: 2) {
          pieces += [(pieces.last?.option == nil ? "with" : "and", nil, nil), (option.name, dish, option.name)]
        }
      }
      let word = String((0...random.below(7)).map { _ in random.pick(Array("abcdefghijklmnopqrstuvwxyzäñй")) })
      let place = random.pick(pieces.indices.filter { pieces[$0].dish != nil })
      let isUnderstood = index.understand(pieces.map(\.text).joined(separator: " ")).unclear.isEmpty
      // Chance also makes words such as `to`, and the `l` of a litre.
      let isUnknown = word != "l" && index.understand("2 raita, please \(word)").summary.contains("unknown “\(word)”")
      guard isUnderstood, isUnknown else { continue }
      let (_, dish, option) = pieces[place]
      pieces.insert((word, nil, nil), at: place)
      let text = pieces.map(\.text).joined(separator: " ")
      let order = index.understand(text)
      let isChosen = order.lines.contains {
        $0.dish == dish && (option == nil || $0.options.contains { $0.name == option })
      }
      #expect(!isChosen && !order.unclear.isEmpty, "\(text): \(order.summary)")
    }
  }

  @Test func namesTheWordsThatAChoiceTakesOutOfOtherNotes() {
    let order = index.understand("2 raita and drei buttermilk")
    #expect(order.unclear.map(\.note) == ["drei buttermilk"] && order.lines.map(\.customization) == ["drei buttermilk"])
  }

  /// Corrections are left out: what they take back is gone with all its words.
  @Test func showsAnUnknownWordWhereverItStands() {
    for (text, _) in Cases.withoutCorrections {
      let words = text.split(separator: " ")
      for place in 0...words.count {
        let text = (words[..<place] + ["qwzx"] + words[place...]).joined(separator: " ")
        #expect(index.understand(text).summary.contains("qwzx"), "\(text)")
      }
    }
  }
}
