import BackOffice
import Customers
import Load
import Ordering
import RecordCore
import RoomCore
import Store
import StoreTesting
import TestSupport
import Testing

@testable import RestaurantAPITests

@Suite("A store with another value of --phone", .timeLimit(.minutes(10)))
struct PhoneFormProgramTests {
  @Test("a start that could not find existing customers is refused; the suggested command solves it")
  func rewritten() async throws {
    try await withPrograms { directory async throws in
      let file = directory.file("rooms.sqlite")
      var configuration = SQLiteConfiguration(path: file, history: "h")
      configuration.records = DirectorySchema.migrations
      let store = try await SQLiteStore.open(configuration)
      let records = Directory(store: store, now: { Timestamp(millis: 1) }, makeID: { "id" })
      _ = try await records.customers.upsert("t", try PhoneNumber("9876543210"), CustomerChange(name: "Asha"))
      await store.close()

      let address = ["--store", "sqlite:\(file)"]
      let refused = try await ChildProcess.run(["serve", "--listen", "127.0.0.1:0", "--phone", "e164"] + address)
      #expect(refused.exit == .code(1))
      for word in ["--phone ten-digits", "--phone is e164", "stonepot store phones --to e164 --country-code 91"] {
        #expect(refused.errors.contains(word), "\(refused.errors)")
      }

      let rewriting = ["store", "phones", "--to", "e164", "--country-code", "91"] + address
      let rewritten = try await ChildProcess.run(rewriting)
      #expect(rewritten.exit == .code(0) && rewritten.lines == ["customers whose number has the form e164: 1"])
      let server = try await ServingProcess.start(file, ["--phone", "e164"])
      let connection = try await RawConnection.open(server.port)
      #expect(try await connection.get("/v1/tenants/t/customers/%2B919876543210").status == 200)
    }
  }
}
