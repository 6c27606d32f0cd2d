import Link
import Logging
import NIOPosix
import Outgoing
import RoomCore
import ServiceLifecycle
import StonepotVersion
import Traces

/// Exports the process's spans each second, and once more when it stops.
struct TraceService: Service {
  private let exporter: SpanExporter
  /// Its own, so that a collector's TLS never delays a room. It ends with the process, because an abandoned lookup may
  /// still answer on it.
  private let group = MultiThreadedEventLoopGroup(numberOfThreads: 1)

  /// How long a collector may delay the stop.
  private static let lastFlushLimit = Duration.seconds(2)

  /// Installs the process's tracer.
  ///
  /// - Parameters:
  ///   - service: the kind of process.
  ///   - instance: its name.
  init(_ settings: TraceSettings, service: String, instance: String, logger: Logger) throws {
    var requests = OutgoingSettings()
    requests.attemptLimit = .seconds(10)
    let client = try OutgoingClient.make(requests, group)
    let resource = ["service.name": service, "service.instance.id": instance, "service.version": stonepotVersion]
    exporter = SpanExporter(resource: resource, logger: logger) { body in
      let headers = settings.headers + [("Content-Type", "application/json")]
      switch await client.send(OutgoingRequest(.post, settings.endpoint, headers: headers, body: body), isTrusted: true)
      {
      case .success(let answer):
        let retryAfter = answer.retryAfter.flatMap { RetryAfter.read($0, at: WallClock().now()) }
        return .answered(status: answer.status, retryAfter: retryAfter, body: answer.body)
      case .failure(let failure): return .unanswered(reason: failure.description)
      }
    }
    ExportingTracer(exporter: exporter) { UInt64.random(in: .min ... .max) }.install()
  }

  func run() async throws {
    let (exporter, clock) = (exporter, ContinuousClock())
    await cancelWhenGracefulShutdown {
      var pause = SpanExporter.interval
      // With jitter, so that the processes of a cluster do not retry together.
      while (try? await clock.sleep(for: pause * Double.random(in: 1...1.2))) != nil { pause = await exporter.flush() }
    }
    let flushed = Latch<Void>()
    let flushing = Task {
      await exporter.flush()
      flushed.open()
    }
    // In a task of its own, because this one is cancelled if another service has failed.
    _ = await Task { await flushed.wait(atMost: Self.lastFlushLimit, on: clock) }.value
    flushing.cancel()
    await flushing.value
  }
}
