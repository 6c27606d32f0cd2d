import ArgumentParser
import Foundation
package import Logging
package import Store

package struct StoreOptions<Application: CommandApplication>: ParsableArguments {
  @Option(help: ArgumentHelp("The store: sqlite:path or postgres://….", valueName: "address"))
  package var store = "sqlite:data/stonepot.sqlite"

  @Option(help: ArgumentHelp("The cluster's name.", valueName: "name"))
  var cluster = "stonepot"

  package init() {}

  /// The name in the store. `--cluster` is that, or as it is given to the servers.
  var clusterName: String {
    cluster.hasSuffix(Application.clusterSuffix) ? cluster : cluster + Application.clusterSuffix
  }

  /// Opens the store, runs the body and closes the store. The parameters are those of `StoreAddress.open`.
  package func withStore(
    mode: SQLiteConfiguration.Mode = .readOnly, records: [RecordMigration] = Application.migrations,
    takesLong: Bool = false, logger: Logger? = nil, _ body: (any RoomStore & RecordStore) async throws -> Void
  ) async throws {
    do {
      let address = try StoreAddress(store)
      let store = try await address.open(
        cluster: clusterName, mode: mode, records: records, takesLong: takesLong, logger: logger)
      if mode != .readOnly, case .sqlite(let path) = address { StoreFiles(path: path).giveToOwnerOfFolder() }
      do {
        try await body(store)
      } catch {
        await store.close()
        throw error
      }
      await store.close()
    } catch let error as StoreError {
      throw StartFailure(message: error.message)
    }
  }
}

/// Runs a check, and ends with the exit code for its result.
///
/// - Parameter check: returns the number of findings. It throws if it could not check everything.
package func endWithFindings(of check: () async throws -> Int) async throws {
  let findings: Int
  do {
    findings = try await check()
  } catch {
    FileHandle.standardError.write(Data("Error: \(error)\n".utf8))
    throw ExitCode(2)
  }
  if findings > 0 { throw ExitCode.failure }
}
