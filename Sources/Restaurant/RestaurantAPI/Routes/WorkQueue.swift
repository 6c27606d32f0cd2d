import Dispatch
import Gateway
import RoomCore
import Synchronization

/// Limits how many requests for costly work are under way, and does their work one at a time on a thread of its own. A
/// large file takes seconds, in which the threads that all requests share would answer nobody.
final class WorkQueue: Sendable {
  struct Limits {
    /// What the requests bring, in the plural.
    let what: String
    /// Those that are arriving, waiting or being worked on.
    let most: Int
    /// So that one tenant cannot keep the others out.
    let mostOfTenant: Int

    static let files = Limits(what: "files", most: 12, mostOfTenant: 4)
  }

  /// The right to keep one request's data in memory. It ends when it is no longer used.
  final class Place: Sendable {
    private let queue: WorkQueue
    private let owners: [String]

    fileprivate init(_ queue: WorkQueue, _ owners: [String]) {
      self.queue = queue
      self.owners = owners
    }

    deinit {
      queue.taken.withLock { taken in
        if let index = taken.firstIndex(of: owners) { taken.remove(at: index) }
      }
    }

    /// Runs `work` after that of the places before it.
    func run<Value>(_ work: @escaping @Sendable () throws -> sending Value) async throws -> sending Value {
      defer { withExtendedLifetime(self) {} }
      return try await withCheckedThrowingContinuation { (continuation: CheckedContinuation<Value, any Error>) in
        queue.thread.async {
          do {
            continuation.resume(returning: try work())
          } catch {
            continuation.resume(throwing: error)
          }
        }
      }
    }
  }

  let limits: Limits
  private let thread: DispatchQueue
  /// The owners of each place.
  private let taken = Mutex<[[String]]>([])

  init(_ limits: Limits) {
    self.limits = limits
    thread = DispatchQueue(label: "stonepot.\(limits.what)")
  }

  /// Take it before a large body's bytes.
  ///
  /// - Throws: `overloaded` if too many are waiting.
  func place(for tenant: TenantID) throws(Problem) -> Place { try place(within: [tenant.value: limits.mostOfTenant]) }

  /// - Parameter shares: for whom the place counts, and how many each of them may have.
  func place(within shares: [String: Int]) throws(Problem) -> Place {
    let owners = Array(shares.keys)
    let isFree = taken.withLock { taken in
      guard taken.count < limits.most,
        shares.allSatisfy({ owner, most in taken.count(where: { $0.contains(owner) }) < most })
      else { return false }
      taken.append(owners)
      return true
    }
    guard isFree else {
      throw Problem(
        status: 503, code: "overloaded", title: "Too many \(limits.what) are being read",
        detail: "other \(limits.what) are being read: send this one again in a moment")
    }
    return Place(self, owners)
  }
}
