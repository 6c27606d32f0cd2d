extension Clock<Duration> {
  /// Runs `body` now and again after each interval, until the task is cancelled.
  public func repeatEvery(_ interval: Duration, _ body: () async -> Void) async {
    while !Task.isCancelled {
      await body()
      do { try await sleep(for: interval) } catch { return }
    }
  }
}
