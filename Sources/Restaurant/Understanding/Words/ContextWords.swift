/// Words about whom, where and when an order is for. They stay in a note, and are neither a "no" nor a number.
enum ContextWords {
  /// A number after these counts nothing.
  static let beforeLabel = wordSet(
    "at, by, before, after, till, until, table, seat, room, flat, floor, gate, level, type, number, टेबल, नंबर")

  static let others = wordSet(
    """
    kid, kids, child, children, son, daughter, wife, husband, mom, mum, mother, dad, father, friend, friends, family, myself
    share, rush, hurry, beta, bete, beti, bachche, bachchon, mummy, papa, dost, बेटे, बेटी, बच्चे, बच्चों, मम्मी, पापा, दोस्त
    """)
}
