import Ordering
import RoomCore
import Testing

@Suite("Comparing and checking names")
struct FoldedNameTests {
  @Test(
    "the same name, typed in two ways",
    arguments: [
      ("Mom’s family", "mom's family"), ("Mom´s family", "MOM`S FAMILY"), ("Mom＇s", "Momʼs"),
      (" Masala  Dosa ", "Masala Dosa"), ("Masala\u{A0}Dosa", "masala dosa"), ("Masala\u{3000}Dosa", "Masala\tDosa"),
      ("Masala Dosa\u{200B}", "Masala Dosa"), ("\u{FEFF}Dal", "dal"), ("Da\u{AD}l", "Dal"),
      ("Half–Half", "half-half"), ("Half\u{2011}Half", "Half−Half"), ("“Special” thali", "\"special\" thali"),
      ("Zoe\u{308}", "Zoë"), ("ZOË", "zoë"), ("Straße", "STRASSE"), ("ΟΔΟΣ", "οδος"), ("İskender", "iskender"),
      ("ｶﾚｰ ２", "カレー 2"), ("Ｄａｌ", "dal"), ("ﬁsh", "FISH"), ("½ Dal", "1/2 dal"),
      ("علی‌رضا", "علیرضا"), ("דנה\u{200F}", "דנה"), ("❤️", "❤"),
    ])
  func alike(one: String, other: String) {
    #expect(one.folded == other.folded)
    #expect(one.folded.folded == one.folded, "it is folded already")
  }

  @Test(
    "different names",
    arguments: [
      ("Dal", "Dal 2"), ("Zoe", "Zoë"), ("Masala Dosa", "MasalaDosa"), ("Half-Half", "Half Half"), ("कम", "कमल"),
      ("Roti (2)", "Roti (3)"), ("👍🏽", "👎🏽"), ("का", "की"),
    ])
  func apart(one: String, other: String) { #expect(one.folded != other.folded) }

  private func refusal(of name: String) -> OrderRejection? {
    Scene().rejection(.join(.init(name: name, tenant: "t", circle: "c")), by: ana)
  }

  @Test(
    "real names are accepted and stored unchanged",
    arguments: [
      "Sharma 👨‍👩‍👧‍👦", "علی‌رضا", "क्‍षिति", "محمد", "דנה\u{200F}", "Ana 🇧🇷", "O’Brien", "Ö", "Zoe\u{308}", "=1+1", "<b>Asha</b>",
      "null", " Asha ", "\u{202A}Asha\u{202C}", "\u{2068}דנה\u{2069}", "Asha\u{202C}", "🏴󠁧󠁢󠁥󠁮󠁧󠁿",
    ])
  func taken(name: String) throws {
    let scene = Scene()
    try scene.play(.join(.init(name: name, tenant: "t", circle: "c")), by: ana)
    #expect(scene.order.participants.map { Array($0.name.utf8) } == [Array(name.utf8)])
  }

  @Test(
    "an invisible name counts as blank",
    arguments: [
      " ", "\u{200B}\u{200B}", "\u{3164}", "\u{2800}", "\u{AD}", "\u{FEFF}", "\u{2060}\u{A0}", "\u{FFA0}", "\u{E0020}",
    ])
  func invisible(name: String) {
    #expect(refusal(of: name) == OrderRejection(.invalidJoin, "participantName must not be blank"))
  }

  @Test(
    "a name must not change the direction of the text after it",
    arguments: [
      "Asha \u{202E}nihton syap", "Asha \u{202E}x\u{202C}", "\u{202D}Asha", "Asha\u{202B}", "Asha \u{2067}",
      "\u{202A}\u{202B}Asha\u{202C}",
    ])
  func turning(name: String) {
    #expect(
      refusal(of: name)?.message.hasPrefix("participantName must not change the direction of the text after it") == true
    )
  }

  @Test("fixed words are recognised however they are typed")
  func words() {
    #expect(
      DishType(typed: " Non–Veg ") == .nonVeg && DishType(typed: "VEG") == .veg && DishType(typed: "vegan") == nil)
  }
}
