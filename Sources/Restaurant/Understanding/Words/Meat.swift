/// Words for meat, fish and egg. They never give a dish its mark: they only put a vegetarian one in doubt.
package enum Meat {
  static let words = wordSet(
    """
    chicken chiken chk chkn murg murgh murgi kozhi kodi kori mutton gosht ghosht lamb goat beef veal pork ham bacon
    sausage salami pepperoni chorizo meat meatball turkey duck quail rabbit brisket wing boti nihari paya rogan
    fish machli macchi machhi meen pomfret surmai bangda rohu basa tuna salmon cod anchovy anchovies sardine seafood
    prawn shrimp jhinga crab lobster squid calamari octopus oyster mussel clam scallop
    egg anda omelette omelet omlet omlette nonveg nv
    चिकन मुर्ग मुर्गा मटन गोश्त मांस मछली फिश झींगा अंडा अंडे एग ऑमलेट आमलेट
    """)
  /// They are also made of soya or vegetables.
  private static let cuts = wordSet("keema kheema qeema kaleji mince steak कीमा")
  private static let substitutes = wordSet("veg vegan soya soy paneer mushroom tofu cauliflower")
  private static let deniedBy = wordSet("no without mock")

  /// They are also written together with other words: `Eggroll`, `Butterchicken`.
  private static let stems = ["chicken", "mutton", "prawn", "fish", "egg"]
  private static let harmlessEndings = ["less", "free", "plant", "plants"]

  private static func isMeat(_ word: String) -> Bool {
    if words.contains(word) || word.hasSuffix("s") && words.contains(String(word.dropLast())) { return true }
    return word.utf8.count > 5 && stems.contains { word.hasPrefix($0) || word.hasSuffix($0) }
      && !harmlessEndings.contains { word.hasSuffix($0) }
  }

  /// The first such word of a text, whose words are in lower case.
  package static func named(among all: [String]) -> String? {
    let hasSubstitute = all.contains(where: substitutes.contains)
    for (place, word) in all.enumerated() {
      let (before, after) = (place > 0 ? all[place - 1] : "", all.dropFirst(place + 1).first ?? "")
      if word == "non", after.hasPrefix("ve"), after != "vegan" { return "non-veg" }
      guard !deniedBy.contains(before) else { continue }
      if cuts.contains(word), !hasSubstitute { return word }
      guard isMeat(word) else { continue }
      // `Egg-free` and `goat cheese`, but not `chicken cheese roll`.
      let isHarmless =
        switch after {
        case "cheese": word == "goat"
        case "mushroom", "mushrooms": word == "oyster"
        default: ["free", "less", "plant"].contains(after)
        }
      if !isHarmless { return word }
    }
    return nil
  }
}
