import Gateway
import Link
import Logging
import ServiceLifecycle
import UnixSignals

/// Checks certificates, peer secrets, token keys and operators' tokens for changes, every 10 s and on SIGHUP.
struct CredentialsService: Service {
  let gateway: Gateway
  let network: PeerNetwork?
  let hangups: UnixSignalsSequence
  let logger: Logger

  func run() async throws {
    let reloads = [
      Reload("the TLS certificate") { gateway.reloadCertificate() },
      Reload("the token keys") { gateway.reloadTokenKeys() },
      Reload("the operators' tokens") { gateway.reloadOperatorTokens() },
      Reload("the credentials for peers") { network?.reloadCredentials() },
    ]
    defer { for reload in reloads { reload.requests.finish() } }
    await cancelWhenGracefulShutdown {
      await withTaskGroup(of: Void.self) { group in
        group.addTask {
          for await _ in hangups { for reload in reloads { reload.requests.yield() } }
        }
        group.addTask {
          while (try? await ContinuousClock().sleep(for: .seconds(10))) != nil {
            for reload in reloads {
              guard case .dropped = reload.requests.yield() else { continue }
              logger.warning("reading \(reload.name) has not finished: check the disk")
            }
          }
        }
      }
    }
  }
}

/// Reloads one kind of file on request. A read that hangs delays neither the other kinds nor the end of the process.
private struct Reload {
  let name: String
  let requests: AsyncStream<Void>.Continuation

  init(_ name: String, _ body: @escaping @Sendable () -> Void) {
    let (stream, requests) = AsyncStream<Void>.makeStream(bufferingPolicy: .bufferingNewest(1))
    (self.name, self.requests) = (name, requests)
    Task {
      for await _ in stream { await onOwnThread(body) }
    }
  }
}
