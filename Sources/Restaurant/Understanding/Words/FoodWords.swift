/// What the parser knows about food without a menu.
enum FoodWords {
  /// These become a wish wherever they stand.
  static let tastes = wordSet(
    """
    spicy, spice, mild, hot, cold, chilled, warm, sweet, salty, salted, crispy, crisp, soft, dry, plain, black, strong
    toasted, well done, rare, jain, sugarless, sugarfree, eggless, free, teekha, tikha, teekhi, tikhi, meetha, mitha, meethi
    mithi, garam, thanda, thandi, kadak, karara, feeki, pheeki, sada, तीखा, तीखी, मीठा, मीठी, गरम, गर्म, ठंडा, ठंडी, कड़क
    करारा, फीकी, सादा, जैन, स्पाइसी, parcel, pack, packed, takeaway, asap, quickly, jaldi, जल्दी, पार्सल, पैक
    """)

  /// These become a wish after `with`, although they are parts of dishes' names.
  static let ingredients = wordSet(
    """
    onion, onions, garlic, ginger, tomato, tomatoes, chilli, chillies, chili, chilly, pepper, coriander, mint, lemon
    lime, salt, sugar, oil, butter, ghee, cream, cheese, milk, ice, nut, nuts, sauce, gravy, chutney, mayo, ketchup, masala
    pyaaz, pyaz, pyaj, lehsun, lahsun, adrak, tamatar, mirch, mirchi, dhaniya, nimbu, namak, cheeni, chini, tel, makhan
    makkhan, baraf, प्याज़, लहसुन, अदरक, टमाटर, मिर्च, मिर्ची, धनिया, नींबू, नमक, चीनी, तेल, मक्खन, बटर, घी, बर्फ, चटनी
    मसाला
    """)

  /// Before another word these describe it, and are not short for an option: `grilled chicken` has no grilled onions.
  static let adjectives = wordSet(
    "fresh, grilled, fried, roasted, baked, smoked, cooked, sliced, chopped, crushed, white, red, green, yellow, brown")

  /// After an option these only say what kind of thing it is: `mint sauce`.
  static let kinds = wordSet("sauce, dressing, syrup, chutney, dip")

  static let sizes = wordSet(
    """
    half, full, quarter, small, medium, large, big, regular, normal, standard, jumbo, mini, xl, aadha, adha, aadhi
    poora, pura, chhota, chota, chhoti, choti, bada, badi, bade, हाफ, फुल, आधा, आधी, पूरा, छोटा, छोटी, बड़ा, बड़ी, बड़े
    स्मॉल, मीडियम, लार्ज, रेगुलर
    """)

  /// Hindi's `two`, which is also its `give`.
  static let twoOrGive = wordSet("do, दो")

  /// Hindi's `make`, which changes what was ordered.
  static let make = wordSet("kar, karo, kardo, karna, kijiye, कर, करो, करना, कीजिए")

  /// A size, but before a word for heat a degree of it.
  static let medium = wordSet("medium, मीडियम")
  static let heat = wordSet("spicy, spice, hot, rare, well, teekha, tikha, teekhi, tikhi, तीखा, तीखी, स्पाइसी")

  /// The size that a dish has anyway.
  static let usualSizes = wordSet("regular, normal, standard, रेगुलर")

  /// A number before these is no quantity.
  static let measures = wordSet(
    """
    ml, l, ltr, litre, litres, liter, liters, g, gm, gms, gram, grams, kg, kilo, oz, ounce, ounces, inch, inches, cm
    topping, toppings, people, persons, log, logon, minutes, minute, mins, min, hour, hours, year, years, months
    saal, am, pm, o'clock, baje, rupees, rs, साल, लीटर, किलो, ग्राम, इंच, लोग, लोगों, मिनट, बजे
    """)

  /// A name is whole without these.
  static let joiners = wordSet("and, n, with, of, the, in, on, a, ka, ki, ke, size, sized, का, की, के")

  /// A part of a name that leaves out one of these means the opposite: `onion` is not `No Onion`.
  static let opposites = wordSet("no, non, not, without, less, free, 0, bina, बिना")

  /// Each entry has words that stand for each other.
  static let synonyms: [String: [String]] = {
    let groups = entries(
      """
      half aadha adha aadhi हाफ आधा आधी, full poora pura फुल पूरा, small chhota chota chhoti choti छोटा छोटी स्मॉल
      large big bada badi bade बड़ा बड़ी बड़े लार्ज, medium med मीडियम, regular reg normal रेगुलर, plate plates प्लेट
      piece pieces pc pcs पीस, l ltr litre litres liter liters लीटर, g gm gms gram grams ग्राम, kg kilo किलो
      oz ounce ounces, no without bina बिना नो, non नॉन, extra एक्स्ट्रा, double डबल, less kam कम, and n aur और एंड, do दो
      veg vegetable vegetables vegetarian वेज, special spl sp, dr doctor, shake shakes milkshake milkshakes
      bbq barbecue barbeque, mayo mayonnaise, plain sada saada सादा, sweet meetha mitha meethi mithi मीठा मीठी
      salted salty salt namkeen नमकीन, spicy teekha tikha तीखा, cold thanda thandi ठंडा ठंडी, tea chai चाय
      water pani paani पानी, rice chawal chaawal चावल, milk doodh दूध, curd yogurt yoghurt dahi दही, egg anda ande अंडा अंडे
      chicken murgh murg मुर्ग, fish machli machhli मछली, butter makhan makkhan मक्खन, onion pyaaz pyaz pyaj प्याज़
      garlic lehsun lahsun लहसुन, tomato tamatar टमाटर, sugar cheeni chini चीनी, lemon nimbu नींबू, mango aam आम
      kadai kadhai karahi कड़ाही कढ़ाई, schezwan szechuan sichuan shezwan शेज़वान, bottle botal बोतल
      mint pudina pudine पुदीना पुदीने, peas matar mattar mutter मटर, spinach palak पालक, potato aloo आलू
      prawn prawns jhinga jhinge झींगा झींगे, soy soya सोया, green hari हरी, cauliflower gobi gobhi गोभी
      """)
    return Dictionary(groups.flatMap { group in group.map { word in (word, group.filter { $0 != word }) } }) { $0 + $1 }
  }()

  static func knows(_ word: String) -> Bool {
    tastes.contains(word) || ingredients.contains(word) || adjectives.contains(word) || synonyms[word] != nil
  }
}
