import Ordering

/// What stands for a currency beside a price or in a heading: `₹`, `Rs.`, `$`, `EUR`.
struct CurrencySign: Hashable {
  /// Folded, without points.
  private let key: String

  /// The currencies that each sign can mean.
  private static let signs: [String: Set<String>] = {
    let table = [
      ("₹ रु रू रुपये", "inr npr"), ("rs re rupee rupees ₨", "inr pkr lkr npr mur scr"),
      ("$", "usd cad aud nzd sgd hkd twd mxn ars clp cop brl bnd fjd jmd ttd xcd"), ("us$", "usd"), ("s$", "sgd"),
      ("a$", "aud"), ("nz$", "nzd"), ("c$", "cad"), ("hk$", "hkd"), ("r$", "brl"), ("€ euro euros", "eur"),
      ("£", "gbp egp"), ("¥", "jpy cny"), ("₱", "php"), ("৳ tk", "bdt"), ("฿", "thb"), ("₩", "krw"), ("₫", "vnd"),
      ("₺ tl", "try"), ("₽ руб", "rub"), ("₴ грн", "uah"), ("₦", "ngn"), ("₪", "ils"), ("rm", "myr"), ("rp", "idr"),
      ("kr", "dkk sek nok isk"), ("zł", "pln"), ("kč", "czk"), ("dh dhs", "aed mad"), ("ksh", "kes"), ("kd دك", "kwd"),
      ("円 yen", "jpy"), ("元", "cny twd"), ("원", "krw"),
    ]
    var signs: [String: Set<String>] = [:]
    for (spellings, codes) in table {
      // `₨` is folded to `rs`.
      for sign in wordSet(spellings) { signs[sign] = wordSet(codes) }
    }
    let codes = Set(signs.values.joined()).union(wordSet("chf sar qar omr bhd jod zar huf ron"))
    // These are words, too.
    for code in codes.subtracting(["try", "mad", "cop", "rub", "ron"]) { signs[code] = [code] }
    return signs
  }()

  /// - Parameter currency: the menu's, whose code is always known.
  init?(_ text: some StringProtocol, beside currency: Currency) {
    key = String(decoding: String(text).folded.utf8.filter { $0 != 0x2E && $0 != 0x20 }, as: UTF8.self)
    let isSymbol = key.utf8.count <= 4 && key.count == 1 && key.allSatisfy(\.isCurrencySymbol)
    guard isSymbol || Self.signs[key] != nil || key == currency.code.lowercased() else { return nil }
  }

  /// The first sign in a price or a heading.
  init?(in text: String, beside currency: Currency) {
    guard text.isShort, Double(text) == nil else { return nil }
    let parts = text.split { !$0.isLetter && !$0.isCurrencySymbol }
    let symbols = text.filter(\.isCurrencySymbol).map { Substring(String($0)) }
    guard let sign = (parts + symbols).lazy.compactMap({ CurrencySign($0, beside: currency) }).first else { return nil }
    self = sign
  }

  var text: String { key.uppercased() }

  func canMean(_ currency: Currency) -> Bool {
    let code = currency.code.lowercased()
    // A symbol that is not known can be of a currency that is not known.
    return key == code || (Self.signs[key]?.contains(code) ?? (Self.signs[code] == nil))
  }
}
