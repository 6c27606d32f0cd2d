internal import Dispatch
internal import Foundation
internal import RoomCore
internal import Synchronization

/// Looks up the store's host names. `getaddrinfo` cannot be cancelled, so it runs on a thread of its own, one for each name.
final class PostgresResolver: Sendable {
  typealias Addresses = Result<[String], LookupFailure>

  struct LookupFailure: Error, Equatable {
    /// The DNS server is down, which says nothing about the name.
    static let temporary = Self(code: EAI_AGAIN)

    let code: Int32
  }

  typealias Lookup = (done: DispatchGroup, startedAt: DispatchTime)

  /// Shared, so that a slow lookup serves a later attempt to open the store.
  static let system = PostgresResolver(systemLookUp)

  private struct Name {
    var lookup: Lookup?
    var last: Addresses?
  }

  private let names = Mutex<[String: Name]>([:])
  private let resolve: @Sendable (String) -> Addresses

  init(_ resolve: @escaping @Sendable (String) -> Addresses) { self.resolve = resolve }

  /// Starts a lookup, unless one is running.
  @discardableResult
  func lookUp(_ name: String) -> Lookup {
    names.withLock { names in
      let lookup = names[name]?.lookup ?? (done: start(name), startedAt: .now())
      names[name, default: Name()].lookup = lookup
      return lookup
    }
  }

  /// - Parameter timeout: from the start of the lookup, which callers share.
  /// - Returns: after the timeout, the previous lookup's result; nil if there is none.
  func addresses(of name: String, timeout: Duration) throws(PostgresFailure) -> [String]? {
    let lookup = lookUp(name)
    _ = lookup.done.wait(timeout: lookup.startedAt + .milliseconds(Int(timeout.clampedMillis)))
    do throws(LookupFailure) {
      return try names.withLock { $0[name]?.last }?.get()
    } catch {
      throw .lost("could not translate host name \"\(name)\" to address: \(String(cString: gai_strerror(error.code)))")
    }
  }

  private func start(_ name: String) -> DispatchGroup {
    let done = DispatchGroup()
    done.enter()
    Thread.detachNewThread { [self] in
      let result = resolve(name)
      names.withLock { $0[name] = Name(last: result == .failure(.temporary) ? $0[name]?.last ?? result : result) }
      done.leave()
    }
    return done
  }

  private static func systemLookUp(_ name: String) -> Addresses {
    var hints = addrinfo()
    hints.ai_protocol = Int32(IPPROTO_TCP)
    var list: UnsafeMutablePointer<addrinfo>?
    let code = getaddrinfo(name, nil, &hints, &list)
    guard code == 0, let list else { return .failure(LookupFailure(code: code)) }
    defer { freeaddrinfo(list) }
    return .success(
      sequence(first: list.pointee) { $0.ai_next?.pointee }.compactMap { entry in
        var text = [CChar](repeating: 0, count: Int(NI_MAXHOST))
        let code = getnameinfo(entry.ai_addr, entry.ai_addrlen, &text, socklen_t(text.count), nil, 0, NI_NUMERICHOST)
        return code == 0 ? String(validating: text.prefix { $0 != 0 }, as: UTF8.self) : nil
      })
  }
}
