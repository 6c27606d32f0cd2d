/// When the last operations of one participant began.
///
/// A participant has few operations in flight, but other clients may receive its broadcasts later than the participant,
/// which may have sent more operations by then. All clients receive the same broadcasts in the same order. So the n-th
/// broadcast of a participant belongs to its n-th operation. This holds from the first operation on, because rooms are
/// complete by then.
package struct OperationTimes: Sendable {
  /// How many operations a receiver may be behind the sender and still be measured.
  package static let maxLag = 63

  private var times: [UInt64]
  package private(set) var count = 0

  /// - Parameter inFlight: the most operations that the participant has in flight.
  package init(inFlight: Int = 1) {
    times = Array(repeating: 0, count: inFlight + Self.maxLag)
  }

  /// - Parameter time: in nanoseconds.
  package mutating func began(at time: UInt64) {
    times[count % times.count] = time
    count += 1
  }

  /// - Returns: nil if there is no such operation, or if it is too old.
  package func beginning(of operation: Int) -> UInt64? {
    guard operation >= 0, operation < count, count - operation <= times.count else { return nil }
    return times[operation % times.count]
  }
}
