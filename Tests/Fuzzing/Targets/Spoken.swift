import Ordering
import Understanding

/// Any text is understood or shown as unclear, and a room accepts each proposed line at its price.
@_cdecl("LLVMFuzzerTestOneInput")
public func fuzz(_ start: UnsafePointer<UInt8>?, _ count: Int) -> CInt {
  let text = String(decoding: bytes(start, count), as: UTF8.self)
  // The first line is also an alias, so that names are fuzzed, too.
  var dishes = Array(Restaurant.dishes.suffix(2))
  dishes[0].aliases = [String(text.prefix { $0 != "\n" }.prefix(120))]
  let menu = Restaurant.menu(of: dishes)
  for index in [Restaurant.index, MenuIndex(menu)] {
    let order = index.understand(text)
    for line in order.lines + order.unclear.flatMap(\.choices) {
      let chosen = must("choosing") {
        try line.dish.chosen(line.choice, with: line.customization, quantity: line.quantity)
      }
      promise(chosen.price == line.price, "\(line.summary) has another price")
      promise(line.dish.isAvailable && quantityRange.contains(Int64(line.quantity)), "\(line.summary) is refused")
    }
    promise(index.dishes(matching: text, limit: 3).count <= 3, "a search finds too much")
    _ = index.dish(named: text)
  }
  return 0
}
