import ArgumentParser
package import Logging
package import Store
import SystemPackage

package struct StoreOptions<Application: CommandApplication>: ParsableArguments {
  @Option(.store) var store: Setting<StoreAddress>
  @Option(.cluster) var cluster: Setting<String>
  @OptionGroup var config: ConfigOption

  package init() {}

  /// Finds the store as a server does, and names it on standard error.
  ///
  /// With `--store` it prints no name, so the log of a container can be an export.
  ///
  /// - Parameter isExport: then it prints no name into the export either, as it would with `docker exec --tty`.
  package func locate(isExport: Bool = false) async throws -> StoreLocation<Application> {
    var sources = try SettingsSources(config, needsFile: store.option == nil)
    let (address, name) = (try sources.read(store), try sources.read(cluster))
    if sources.origin(of: store) > .environment {
      // The only setting below `store`.
      _ = try sources.read(.storeConnections)
      _ = try sources.checkNames(hasReadAll: false)
    }
    sources.printWarnings()
    let sourceNames: [SettingsSources.Origin: String] = [
      .environment: "from STONEPOT_STORE", .file: "from the settings file", .defaultValue: "the default of --store",
    ]
    if let source = sourceNames[sources.origin(of: store)], !(isExport && outputsAreOneFile) {
      printNotice("Using the store \(address) (\(source))")
    }
    // `--store` alone opens a store of the default cluster, also where the servers have another one.
    if store.option != nil, sources.origin(of: cluster) > .option, let usual = cluster.defaultText, name != usual {
      let location = StoreLocation<Application>(address: address, cluster: usual)
      if (try? await location.withStore { _ in }) != nil { return location }
    }
    return StoreLocation(address: address, cluster: name)
  }
}

private var outputsAreOneFile: Bool {
  guard let output = try? FileDescriptor.standardOutput.stat(), let errors = try? FileDescriptor.standardError.stat()
  else { return false }
  return output.deviceID == errors.deviceID && output.inode == errors.inode
}

package struct StoreLocation<Application: CommandApplication>: Sendable {
  let address: StoreAddress
  /// The name in the store.
  let clusterName: String

  /// - Parameter cluster: the name in the store, or as it is given to the servers.
  init(address: StoreAddress, cluster: String) {
    self.address = address
    clusterName = cluster.hasSuffix(Application.clusterSuffix) ? cluster : cluster + Application.clusterSuffix
  }

  /// Opens the store, runs the body and closes the store. The parameters are those of `StoreAddress.open`.
  package func withStore(
    mode: SQLiteConfiguration.Mode = .readOnly, records: [RecordMigration] = Application.migrations,
    takesLong: Bool = false, logger: Logger? = nil, _ body: (any RoomStore & RecordStore) async throws -> Void
  ) async throws {
    do {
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
    printNotice("Error: \(error)")
    throw ExitCode(2)
  }
  if findings > 0 { throw ExitCode.failure }
}
