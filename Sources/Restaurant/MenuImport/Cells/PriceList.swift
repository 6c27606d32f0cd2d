import Ordering

/// A price, and the size that it is for if the file names one.
struct SizedPrice: Equatable {
  var size: String?
  var price: Money
}

/// The prices in one cell: `120`, `110/229`, `₹120 (Half) / ₹210 (Full)`, `S 90, L 150`, `500/kg`.
enum PriceList {
  private enum Piece {
    case price(Money, part: Int)
    case label(String)
  }

  /// Sizes of one dish do not differ more, but the numbers of a date do.
  private static let widestRatio: Int64 = 30

  /// - Returns: nothing if the cell has no number; nil if it is not clear.
  static func read(_ text: String, in currency: Currency, country: Country? = nil) -> [SizedPrice]? {
    guard text.hasDigit else { return [] }
    guard text.isShort else { return nil }
    if !text.contains(where: \.isNewline), let price = TypedPrice(text, in: currency, country: country).amount {
      return [SizedPrice(price: price)]
    }
    var (prices, parts, labels): ([Money], Set<Int>, [String]) = ([], [], [])
    var wasPrice: Bool?
    var takesTurns = true
    for piece in pieces(of: text, currency, country) {
      switch piece {
      case .price(let price, let part):
        prices.append(price)
        parts.insert(part)
        if wasPrice == true { takesTurns = false }
        wasPrice = true
      case .label(let word):
        if wasPrice == false { labels[labels.count - 1] += " " + word } else { labels.append(word) }
        wasPrice = false
      }
    }
    guard let least = prices.min(), let most = prices.max(), most.minorUnits / widestRatio <= least.minorUnits else {
      return nil
    }
    if labels.isEmpty {
      // `100-150` is a range, and `-50` a discount.
      let areSeparate = parts.count == prices.count && (prices.count > 1 || text.contains("/"))
      return areSeparate ? prices.map { SizedPrice(price: $0) } : nil
    }
    guard takesTurns, labels.count == prices.count else { return nil }
    // `120 onwards` is no price.
    guard prices.count > 1 || SizeName.matches(labels[0]) || isPerUnit(labels[0]) else { return nil }
    return zip(labels, prices).map { SizedPrice(size: SizeName.tidy($0), price: $1) }
  }

  private static func isPerUnit(_ label: String) -> Bool {
    label.foldedWords.allSatisfy { $0 == "per" || $0 == "each" || SizeName.isUnit($0) }
  }

  private static func pieces(of text: String, _ currency: Currency, _ country: Country?) -> [Piece] {
    let parts = text.replacing(", ", with: "/").split { $0.isNewline || "/|;\\".contains($0) }
    return parts.enumerated().flatMap { number, part in
      let words = part.split { $0.isWhitespace || "()[]:=-–@".contains($0) }.map { String($0) }
        .filter { CurrencySign($0, beside: currency) == nil && $0 != "?" && $0.folded != "or" }
      return words.indices.map { place -> Piece in
        let isQuantity = words.dropFirst(place + 1).first.map { SizeName.isUnit($0.folded) && $0.count > 1 } ?? false
        guard !isQuantity, let price = TypedPrice(words[place], in: currency, country: country).amount else {
          return .label(words[place])
        }
        return .price(price, part: number)
      }
    }
  }
}
