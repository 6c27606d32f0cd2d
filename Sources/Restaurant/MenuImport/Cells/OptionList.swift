import Ordering

/// A dish's options in one cell: `extra ghee 20, boondi 30 (sold out)`. Names of options have no commas.
enum OptionList {
  struct Unclear: Error {
    let option: String
  }

  private static let soldOut = "(sold out)"

  static func text(of options: [Menu.Option], in currency: Currency) -> String {
    options.map { option in
      "\(option.name) \(TypedPrice.text(of: option.price, in: currency))\(option.isAvailable ? "" : " \(soldOut)")"
    }.joined(separator: ", ")
  }

  static func read(_ text: String, in currency: Currency, country: Country?) throws(Unclear) -> [Menu.Option] {
    var options: [Menu.Option] = []
    for part in text.split(separator: ",") where !String(part).isBlank {
      var rest = String(part).trimmed[...]
      let isAvailable = !rest.hasSuffix(soldOut)
      if !isAvailable { rest = String(rest.dropLast(soldOut.count)).trimmed[...] }
      guard let blank = rest.lastIndex(where: \.isWhitespace),
        case .amount(let price) = TypedPrice(String(rest[blank...]), in: currency, country: country)
      else { throw Unclear(option: String(part).singleSpaced) }
      options.append(Menu.Option(name: String(rest[..<blank]).trimmed, price: price, isAvailable: isAvailable))
    }
    return options
  }
}
