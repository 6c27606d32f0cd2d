/// Words that show a clause to be about a person, and not about one dish.
///
/// A clause whose words are missing here is not lost: it stays in the note of the dish beside it.
enum DietaryWords {
  static func isAboutHealth(_ word: String) -> Bool {
    health.contains(word) || healthStems.contains { word.utf8.starts(with: $0.utf8) }
      || word.utf8.count > 9 && compoundStems.contains(where: word.contains)
  }

  /// `allergy`, which follows its food, but not `allergic` or `celiac`, which may follow an ordered dish.
  static func namesCondition(_ word: String) -> Bool {
    isAboutHealth(word) && !health.contains(word) && !word.hasSuffix("c")
  }

  private static let healthStems = wordSet(
    """
    aller, lergi, alerg, alerj, alarg, alarj, allarg, allarj, allegr, allegy, allegic, elerg, elarj, elerj, ellerg, intoler, intoller
    anaph, celia, coelia, zoliak, diabet, pregnan, sensitiv, contamina, एलर्ज, अलर्ज, ऐलर्ज, एलरज, इलर्ज, इनटॉल, इंटॉल, सीलिए, सिलिए, डायब, प्रेग्न
    """)

  /// `Erdnussallergie`
  private static let compoundStems = ["allerg", "intoleran"]

  private static let health = wordSet(
    """
    epipen, epi, reaction, reacts, react, hives, rash, rashes, swell, swells, swelling, medical, medication, ibs
    cholesterol, bp, religious, religion, fasting, parhez, vrat, upvas, upvaas, mareez
    muslim, haram, itchy, bardasht, wheeze, deficiency, disease, bimari, beemari, navratri, बीमारी, नवरात्रि, परहेज़, व्रत, उपवास, मरीज़, मधुमेह, गर्भवती, बीपी, रिएक्शन
    """)

  /// These are about health only beside a food: not in `deliver to the hospital`.
  static let circumstances = wordSet("hospital, doctor, doctor's, patient, sick, problem, dikkat, mana, मना, डॉक्टर, दिक्कत")

  static let vegetarian = wordSet(
    """
    veg, veggie, vegetarian, vegetarians, vegeterian, vegan, vegans, jain, jains, meatless, plant, shakahari, satvik, sattvic
    वेज, वेजिटेरियन, वीगन, जैन, शाकाहारी, सात्विक
    """)

  /// These describe a dish or a person. So does a food before `free`.
  static let diets = vegetarian.union(
    wordSet("halal, kosher, keto, paleo, fodmap, pescatarian, eggless, diet, glutenfree, gf, हलाल"))

  static let free = wordSet("free, फ्री")

  static let dietsAndFree = diets.union(free)

  /// Beside a diet these make it a person's.
  static let personal = wordSet(
    """
    i'm, am, is, are, we're, he's, she's, eat, eats, keep, follow, strictly, strict, everything, on, hoon, hun, hu, hum, hai
    hain, sab, हूँ, हम, है, हैं, सब
    """)

  /// Beside a negation these make it hold for all dishes.
  static let habits = wordSet(
    """
    allowed, eat, eats, eating, tolerate, digest, anywhere, khata, khati
    khate, khaata, khaati, khaate, kha, peeta, peeti, suit, pachta, hazam, kisi, खाता, खाती, खाते, खा, पीता, पीती, सूट, पचता, किसी
    """)

  static let habitPairs = entries(
    """
    can't have, cannot have, mustn't have, can't do, can't take, cannot take, can't drink, don't drink, doesn't drink, in anything
    on anything, in everything, in any
    """)

  /// Nobody declines these for their taste alone.
  static let allergens = wordSet(
    """
    nut, nuts, peanut, peanuts, groundnut, groundnuts, cashew, cashews, almond, almonds, walnut, walnuts, pecan, pecans
    hazelnut, hazelnuts, pistachio, pistachios, sesame, gluten, wheat, lactose, dairy, soy, soya, shellfish, seafood, lupin
    sulphites, kaju, badam, akhrot, pista, moongfali, mungfali, moongphali, til, gehu, gehun, काजू, बादाम, अखरोट, पिस्ता
    मूंगफली, तिल, गेहूं, ग्लूटेन, सोया, नट्स
    """)

  /// In a name that the menu lacks these ask for a dish without meat: `paneer biryani`.
  static let meatSubstitutes = wordSet("vegetable, paneer, tofu, soya, mushroom, aloo, gobi, पनीर, सोया, मशरूम, आलू, गोभी")

  /// A sentence about these is mostly about taste.
  static let seasonings = FoodWords.ingredients.subtracting(allergens).subtracting(["milk", "cheese"])

  /// What dishes are made of. Names have these words, too, but beside an allergy or a `no` they name no dish.
  static let foods = FoodWords.ingredients.union(allergens).union(Meat.words).union(meatSubstitutes).union(
    wordSet(
      """
      eggs, prawns, machhli, jhinge, ande, झींगे, mushrooms, mustard, celery, coconut, corn, potato, potatoes, peas, mango, strawberry, strawberries, banana, kiwi, pineapple
      chocolate, honey, yogurt, curd, doodh, dudh, dahi, malai, maida, besan, nariyal, sarson, दूध, दही, मलाई, मैदा, बेसन, नारियल, सरसों
      """))
}
