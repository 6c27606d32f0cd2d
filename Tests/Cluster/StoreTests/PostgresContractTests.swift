import Store
import StoreTesting
import Testing

/// Runs the store contract with several handles on one PostgreSQL database.
@Suite(.serialized)
struct PostgresContractTests {
  @Test(arguments: StoreContract.sentences)
  func keeps(_ sentence: StoreContract.Sentence) async throws {
    try await sentence.check(on: PostgresHarness(database: TestDatabase(on: .shared())))
  }
}

struct PostgresHarness: StoreHarness {
  let database: TestDatabase

  func open() async throws -> any RoomStore {
    try await PostgresStore.open(.patient(database.url))
  }
}
