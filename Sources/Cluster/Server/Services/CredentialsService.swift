import Gateway
import Link
import NIOPosix
import ServiceLifecycle
import UnixSignals

/// Checks certificates, peer secrets, token keys and operators' tokens for changes, every 10 s and on SIGHUP.
struct CredentialsService: Service {
  let gateway: Gateway
  let network: PeerNetwork?
  let hangups: UnixSignalsSequence

  func run() async throws {
    await cancelWhenGracefulShutdown {
      await withTaskGroup(of: Void.self) { group in
        group.addTask {
          for await _ in hangups { await look() }
        }
        group.addTask {
          let clock = ContinuousClock()
          while (try? await clock.sleep(for: .seconds(10))) != nil { await look() }
        }
      }
    }
  }

  /// Reads files on a thread that may block.
  private func look() async {
    let (gateway, network) = (gateway, network)
    _ = try? await NIOThreadPool.singleton.runIfActive {
      gateway.reloadCertificate()
      gateway.reloadTokenKeys()
      gateway.reloadOperatorTokens()
      network?.reloadCredentials()
    }
  }
}
