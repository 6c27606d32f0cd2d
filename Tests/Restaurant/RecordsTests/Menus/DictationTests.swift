import Ordering
import RoomCore
import Synchronization
import Testing

@testable import Dictation

/// The texts are model-labelled.
@Suite("Prompts, transcripts, and menus at hand", .timeLimit(.minutes(10)))
struct DictationTests {
  private static func menu(_ names: [String]) -> Menu {
    let dishes = names.map { Menu.Dish(id: $0, name: $0, type: .veg, price: .zero) }
    return Menu(tenant: "t", currency: .inr, dishes: dishes, updatedAt: Timestamp(millis: 0), version: 1)
  }

  private static let names = [
    "Dal Makhani", "Paneer Tikka", "Butter Naan", "Jeera Rice", "Sweet Lassi", "Aloo Gobi", "Masala Dosa",
  ]

  @Test("the prompt has the names of a small menu, and the most frequent unusual words of a large one")
  func prompts() {
    #expect(MenuPrompt(Self.menu(Self.names)).entries == Self.names)
    let letters = "abcdefghijklmnopqrst"
    let rare = letters.flatMap { first in letters.map { "Special \(first)\($0)oo" } }
    let prompt = MenuPrompt(Self.menu(rare + ["Chicken Xacuti", "Prawn Xacuti"]))
    #expect(prompt.entries.prefix(3) == ["Xacuti", "aaoo", "aboo"] && prompt.text.utf8.count <= MenuPrompt.maxBytes)
  }

  @Test("the prompt ends with a sentence, so that the model does not continue a list")
  func promptEnding() {
    #expect(MenuPrompt(Self.menu(["Dal", "Naan"])).text == "Dal, Naan. What would you like to order?")
  }

  @Test(
    "what recognizers invent is removed, and nothing else",
    arguments: [
      (" you\n", ""), ("Thank you. Thank you. Thank you.", ""), ("[BLANK_AUDIO]", ""), (" (wind blowing)", ""),
      ("What would you like to order?", ""), ("What would you like to order? Two naan.", "Two naan."),
      ("I would like to order naan", "I would like to order naan"),
      ("...", ""), (names.joined(separator: ", "), ""), ("[Music] Two naan.", "Two naan."),
      ("Two butter naan. Two butter naan, two butter naan. Two", "Two butter naan."),
      ("दो बटर नान दो बटर नान", "दो बटर नान"), ("one naan, one naan", "one naan, one naan"),
      ("one butter naan and one butter naan", "one butter naan and one butter naan"),
      ("Dal Makhani, Paneer Tikka", "Dal Makhani, Paneer Tikka"), ("Okra (V), thank you", "Okra (V), thank you"),
    ])
  func transcripts(heard: String, said: String) {
    #expect(Transcript.tidy(heard, prompt: MenuPrompt(Self.menu(Self.names))) == said)
  }

  @Test("a menu is read once for each edition, again after a failure, and the one unused for longest gives way")
  func atHand() async throws {
    final class Reads: Sendable {
      let tenants = Mutex<[TenantID]>([])
    }
    struct Unreachable: Error {}
    let (indexes, reads) = (MenuIndexes(mostNames: MenuIndexes.emptyWeight * 2 + 2), Reads())
    func use(_ tenant: TenantID, version: Int64 = 1, fails: Bool = false) async throws {
      let edition = MenuIndexes.Edition(version: version, updatedAt: Timestamp(millis: 0))
      _ = try await indexes.menu(of: tenant, edition) {
        reads.tenants.withLock { $0.append(tenant) }
        if fails { throw Unreachable() }
        return Self.menu(["Dal"])
      }
    }
    await #expect(throws: Unreachable.self) { try await use("a", fails: true) }
    for tenant in ["a", "a", "b", "a", "c", "a", "b"] as [TenantID] { try await use(tenant) }
    try await use("b", version: 2)
    #expect(reads.tenants.withLock { $0 } == ["a", "a", "b", "c", "b", "b"])
  }
}
