import Ordering

/// What a column's heading says that it has, word by word: `ITEMS NAME`, `item_name`, `Final rate (₹)`.
struct ColumnHeading {
  enum Meaning: Equatable {
    case blank
    case unknown
    /// Something that menus do not use, such as numbers of rows or pictures.
    case other
    /// Plain if it has no other words, as `Restaurant name` has.
    case name(isPlain: Bool)
    case price(PriceKind)
    /// The prices of one size: `Half`, `Price 1 kg`.
    case priceOfSize
    case currency
    case role(ColumnRole)
  }

  /// Of several columns the highest kind has what guests pay.
  enum PriceKind: Comparable {
    /// `Purchase price`, `Old rate`, `Tax amount`.
    case notForGuests
    case cost
    case amount
    /// `Swiggy price`.
    case special
    case plain
    /// `Selling price`, `Final rate`.
    case final
  }

  let text: String
  private(set) var meaning = Meaning.unknown
  /// The heading without words for prices and currencies: `Half` of `Price (Half)`.
  private(set) var label: String?
  /// What a yes in the column says: `isVeg`, `Contains egg`.
  private(set) var markOfYes: DishMark?
  /// `price_cents`, as programs write it.
  private(set) var isInMinorUnits = false

  private static let prices = wordSet(
    "price prices pricing rate rates precio prix preis prezzo preço prijs pris cena cijena fiyat giá harga цена कीमत मूल्य दाम दर रेट"
  )
  private static let amounts = wordSet("amount amt mrp")
  /// Alone, they name what guests pay: `Cost, Sell`.
  private static let sales = wordSet("sell selling retail")
  private static let costs = wordSet("cost costs")
  private static let finals = wordSet("selling sale sell final new current revised")
  private static let internals = wordSet("purchase buying buy old previous profit margin making wholesale supplier")
  /// Before a word for prices, they name another amount; behind it, they say what it includes.
  private static let charges = wordSet("tax gst cgst sgst vat discount packing packaging parcel container")
  private static let minorUnits = wordSet("minor cents paise paisa")
  private static let aroundPrices = wordSet("in per of item dish menu unit product base plate portion size")
  private static let others = wordSet(
    """
    id ids no nr num number sno sr sl serial code sku hsn barcode slug key order sort rank position index image images
    img photo picture url link calories kcal cal protein fat carbs rating ratings reviews votes popularity time date
    year tax gst vat discount profit margin count phone spice spicy level track tracking tracked manage alert alerts
    threshold reorder
    """)
  private static let names = wordSet(
    """
    name names dish dishes item items product products particulars title नाम व्यंजन आइटम nombre nome nom naam nama producto produto
    produit prodotto produkt gericht speise gerecht plato plat piatto prato nazwa
    """)
  private static let aroundNames = wordSet("menu food of the en english list")
  /// Without blanks. The desk says `Also called`.
  private static let aliases = wordSet("alias aliases alsocalled alsoknownas othernames दूसरेनाम")
  private static let roles: [(role: ColumnRole, words: Set<String>)] = [
    (
      .description,
      wordSet("description descriptions desc details ingredients notes note about विवरण")
        .union(wordSet("descripción descrição descrizione beschreibung beschrijving omschrijving opis"))
    ),
    (
      .section,
      wordSet(
        """
        section sections category categories catagory cat subcategory sub course group heading श्रेणी categoria categoría catégorie
        kategorie kategori kategoria rubrik rubrique sección sezione seção
        """)
    ),
    (
      .soldOut,
      wordSet(
        """
        soldout unavailable oos inactive disabled hidden hide discontinued archived agotado esgotado esaurito épuisé
        indisponible ausverkauft uitverkocht
        """)
    ),
    (
      .available,
      wordSet(
        """
        available availability avail stock instock active enabled visible status उपलब्ध disponible disponibile disponível
        disponibilidad disponibilité disponibilità verfügbar verfuegbar erhältlich beschikbaar dostępne dostępny
        activo ativo attivo actif aktiv
        """)
    ),
    (.size, wordSet("size sizes portion variant variants variation")),
    (.type, wordSet("type diet dietary veg nonveg vegnonveg vegetarian egg nv प्रकार शाकाहारी")),
    (.type, DishMark.translatedVegWords.union(DishMark.veganWords)),
  ]
  private static let negations = wordSet("not no non não nicht niet nie pas")

  init(_ text: String, _ currency: Currency) {
    self.text = text.excerpt
    guard text.isShort else { return }
    let words = text.foldedWords.filter { CurrencySign($0, beside: currency) == nil }
    label = Self.label(of: text, currency)
    // The `no` of `No vegetariano` or `No egg` turns the answer round.
    let asked = words.first == "no" ? words : words.filter { $0 != "no" }
    markOfYes =
      [Self.withoutAnswers(words), asked].lazy.compactMap { words in
        DishMark(word: words.filter { !["is", "has", "y", "yes"].contains($0) }.joined(separator: " "))
      }.first
    isInMinorUnits = words.contains(where: Self.minorUnits.contains) && words.contains(where: Self.isPriceWord)
    if text.isBlank {
      meaning = .blank
    } else if words.isEmpty {
      meaning = CurrencySign(in: text, beside: currency) == nil ? .other : .price(.plain)
    } else {
      meaning = price(words) ?? (SizeName.matches(text) ? .priceOfSize : Self.meaning(of: words))
    }
  }

  /// `Sub-category`.
  var isAboutParts: Bool { meaning == .role(.section) && text.folded.hasPrefix("sub") }

  var isAboutPrices: Bool { priceKind != nil || meaning == .priceOfSize }

  var priceKind: PriceKind? { if case .price(let kind) = meaning { kind } else { nil } }

  var isAboutNames: Bool { meaning == .name(isPlain: true) || meaning == .name(isPlain: false) }

  /// Whether only the contents can tell what the column has.
  var saysNothing: Bool { meaning == .blank || meaning == .unknown }

  private static func isPriceWord(_ word: String) -> Bool {
    prices.contains(word) || amounts.contains(word) || costs.contains(word)
  }

  private static func label(of text: String, _ currency: Currency) -> String? {
    let words = text.split { $0.isWhitespace || "_:*".contains($0) }.map { String($0) }.filter { word in
      let bare = word.filter { !"()[]-".contains($0) }.folded
      return !bare.isEmpty && !isPriceWord(bare) && CurrencySign(bare, beside: currency) == nil && bare != "in"
    }
    var label = words.joined(separator: " ")
    // `HalfPrice`
    if words.count == 1, label.foldedWords.contains(where: isPriceWord) {
      label = label.foldedWords.filter { !isPriceWord($0) }.joined(separator: " ")
    }
    if label.hasPrefix("("), label.hasSuffix(")") { label = String(label.dropFirst().dropLast()) }
    return label.isBlank ? nil : SizeName.tidy(label)
  }

  private func price(_ words: [String]) -> Meaning? {
    if words.allSatisfy(Self.sales.contains) { return .price(.amount) }
    guard let first = words.firstIndex(where: Self.isPriceWord) else { return nil }
    let rest = words.filter { !Self.isPriceWord($0) && !Self.aroundPrices.contains($0) }
    let isCost = words.contains(where: Self.costs.contains)
    let isPrice = words.contains(where: Self.prices.contains)
    if isCost && isPrice || rest.contains(where: Self.internals.contains)
      || words[..<first].contains(where: Self.charges.contains)
    {
      return .price(.notForGuests)
    }
    if isCost { return .price(.cost) }
    if let label, SizeName.list(in: label).isEmpty,
      SizeName.matches(label) || DishMark(word: label) != nil || isPrice && Int(label).map({ $0 < 10 }) == true
    {
      return .priceOfSize
    }
    guard isPrice else { return .price(.amount) }
    return .price(rest.contains(where: Self.finals.contains) ? .final : rest.isEmpty ? .plain : .special)
  }

  /// Without the `yes/no` or `oui/non` at the end.
  private static func withoutAnswers(_ words: [String]) -> [String] {
    words.suffix(2).map(TypedAnswer.init) == [.flag(true), .flag(false)] ? Array(words.dropLast(2)) : words
  }

  private static func meaning(of words: [String]) -> Meaning {
    // `Available (yes/no)` is no number.
    let words = words.contains("yes") ? words.filter { $0 != "yes" && $0 != "no" } : withoutAnswers(words)
    if words.contains("currency") { return .currency }
    if words.first == "aliases" || aliases.contains(words.joined()) { return .role(.aliases) }
    if listsAllergens(words) { return .role(.allergens) }
    if words.contains("stock"), words.contains(where: ["low", "min", "minimum", "max", "optimal"].contains) {
      return .other
    }
    let role = roles.first { words.contains(where: $0.words.contains) }?.role
    // Before the others, where `no` is short for number.
    if role == .available, words.count == 2, negations.contains(words[0]) { return .role(.soldOut) }
    if words.contains(where: others.contains) { return .other }
    if ["soldout", "outofstock", "notavailable"].contains(where: { words.joined().contains($0) }) {
      return .role(.soldOut)
    }
    if let role { return .role(role) }
    if ["itemname", "dishname", "productname", "foodname", "menuitem", "food"].contains(words.joined()) {
      return .name(isPlain: true)
    }
    guard words.contains(where: names.contains) else { return .unknown }
    return .name(isPlain: words.allSatisfy { names.contains($0) || aroundNames.contains($0) })
  }
}
