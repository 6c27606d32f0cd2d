import Dispatch
import RoomCore
import Synchronization

/// Reads and writes files with tables, one at a time and on a thread of its own. A large file takes seconds, in which the
/// threads that all requests share would answer nobody.
final class FileQueue: Sendable {
  /// The right to keep one file in memory. It ends when it is no longer used.
  final class Place: Sendable {
    private let queue: FileQueue
    private let tenant: TenantID

    fileprivate init(_ queue: FileQueue, _ tenant: TenantID) {
      self.queue = queue
      self.tenant = tenant
    }

    deinit {
      queue.tenants.withLock { tenants in
        if let index = tenants.firstIndex(of: tenant) { tenants.remove(at: index) }
      }
    }

    /// Runs `work` after that of the files before it.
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

  /// Files that are arriving, waiting or being read.
  static let mostFiles = 12
  /// So that one tenant cannot keep the others out.
  static let mostOfTenant = 4

  private let thread = DispatchQueue(label: "stonepot.files")
  /// The tenant of each place.
  private let tenants = Mutex<[TenantID]>([])

  /// Take it before the file's bytes.
  ///
  /// - Throws: `overloaded` if too many files are waiting.
  func place(for tenant: TenantID) throws(Problem) -> Place {
    let isFree = tenants.withLock { tenants in
      guard tenants.count < Self.mostFiles, tenants.count(where: { $0 == tenant }) < Self.mostOfTenant else {
        return false
      }
      tenants.append(tenant)
      return true
    }
    guard isFree else {
      throw Problem(
        status: 503, code: "overloaded", title: "Too many files are being read",
        detail: "other files are being read: send this one again in a moment")
    }
    return Place(self, tenant)
  }
}
