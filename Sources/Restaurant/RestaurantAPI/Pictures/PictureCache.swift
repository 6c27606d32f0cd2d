import Gateway
import Images
import Metrics
import NIOCore
import RoomCore
import Store
import Tenants

/// Keeps the pictures that guests ask for, so that a full restaurant reads each from the store once.
///
/// The store is asked for one picture at a time, because rooms need its connections. All who want that picture share
/// the read. The cache has two halves: when the newer one is full, the older one is dropped, except for what was asked for
/// meanwhile.
actor PictureCache {
  struct Key: Hashable, Sendable {
    let address: PictureAddress
    let isSmall: Bool
  }

  struct File: Sendable {
    let format: PictureFile.Format
    let bytes: ByteBuffer
    fileprivate let readAt: Timestamp
  }

  struct Limits {
    /// Enough for the thumbnails of about ten menus in each half.
    var bytes = 64 << 20
    /// Different pictures that wait for the store.
    var reads = 2048
    /// So that invented hashes from one address cannot keep the others out. A restaurant's guests share their reads.
    var readsOfClient = 512
    /// Reads that find nothing, for one address. It may have `readsOfClient` of them at once, because each read counts until
    /// it has ended.
    var missesPerSecond = 1.0
  }

  /// So that a deleted picture goes from here, too.
  private static let lifetime = Duration.seconds(3600)
  /// What an entry takes beside its file, at most.
  private static let entryBytes = 512

  private let limits: Limits
  private let now: @Sendable () -> Timestamp
  private let read: @Sendable (Key) async throws -> [UInt8]?
  private let storeReads = Counter(label: "stonepot_picture_reads_total")

  private var newer: [Key: File] = [:]
  private var older: [Key: File] = [:]
  private var newerBytes = 0
  private var reads: [Key: Task<File?, any Error>] = [:]
  private var lastRead: Task<File?, any Error>?
  private var readsOfClients: [String: Int] = [:]
  private let misses: TokenBuckets

  init(
    limits: Limits = Limits(), now: @escaping @Sendable () -> Timestamp,
    read: @escaping @Sendable (Key) async throws -> [UInt8]?
  ) {
    self.limits = limits
    self.now = now
    self.read = read
    misses = TokenBuckets(burst: limits.readsOfClient, perSecond: limits.missesPerSecond)
  }

  /// - Parameter client: the key of the address that asks.
  /// - Returns: nil if there is no such picture.
  /// - Throws: `overloaded`, or `StoreError`.
  func file(_ key: Key, for client: String) async throws -> File? {
    if let file = newer[key] ?? older[key], now() < file.readAt.advanced(by: Self.lifetime) {
      if newer[key] == nil { keep(file, as: key) }
      return file
    }
    if let running = reads[key] { return try await running.value }
    guard reads.count < limits.reads, readsOfClients[client, default: 0] < limits.readsOfClient else {
      throw Problem(
        status: 503, code: "overloaded", title: "Too many pictures are being read", detail: "ask again in a moment")
    }
    // Counted first, so that many at once do not pass, and given back unless there is no such picture.
    guard misses.admit(client, at: now()) else {
      throw Problem(
        status: 503, code: "overloaded", title: "Too many pictures are being read",
        detail: "too many unknown pictures were asked for from this network address: ask again later")
    }
    readsOfClients[client, default: 0] += 1
    let task = Task { [before = lastRead] in
      var isUnknown = false
      defer { endRead(of: key, for: client, isUnknown: isUnknown) }
      // Each of those that wait would take as long to find that the store does not answer.
      if case .failure(let error) = await before?.result, case StoreError.unavailable = error { throw error }
      let file = try await load(key)
      isUnknown = file == nil
      return file
    }
    (reads[key], lastRead) = (task, task)
    return try await task.value
  }

  private func load(_ key: Key) async throws -> File? {
    storeReads.increment()
    guard let bytes = try await read(key) else { return nil }
    guard let format = PictureFile.Format(of: bytes) else { throw StoreError.corrupt("\(key.address.path) is damaged") }
    let file = File(format: format, bytes: ByteBuffer(bytes: bytes), readAt: now())
    keep(file, as: key)
    return file
  }

  private func endRead(of key: Key, for client: String, isUnknown: Bool) {
    if !isUnknown { misses.giveBack(client) }
    reads[key] = nil
    if reads.isEmpty { lastRead = nil }
    readsOfClients[client] = readsOfClients[client].flatMap { $0 > 1 ? $0 - 1 : nil }
  }

  private func keep(_ file: File, as key: Key) {
    let bytes = file.bytes.capacity + Self.entryBytes
    older[key] = nil
    if newerBytes + bytes > limits.bytes / 2 { (older, newer, newerBytes) = (newer, [:], 0) }
    newer[key] = file
    newerBytes += bytes
  }
}
