import JSONText
import Ordering
import StoreTesting
import Testing

@testable import Assistant
@testable import Tenants

@Suite("Dishes without a mark, for voice agents", .timeLimit(.minutes(10)))
struct UnmarkedDishTests {
  @Test("the agent is told that nobody knows, and does not find the dish among vegetarian ones")
  func menu() async throws {
    let harness = try await AssistantHarness(.sqlite)
    let session = try await harness.scene(hasMenu: false)
    let soda = Menu.Dish(id: "s", name: "Soda", type: .nonVeg, price: Money(minorUnits: 4000), isUnmarked: true)
    _ = try await harness.directory.menus.put(AssistantHarness.tenant, [soda], currency: .inr)
    let all = try await harness.call("get_menu", in: session)
    #expect(all.message.contains("has not said whether Soda is vegetarian"), "\(all.message)")
    #expect(try await harness.call("get_menu", #"{"dishType":"veg"}"#, in: session).status == "nothing_found")
    await harness.close()
  }
}
