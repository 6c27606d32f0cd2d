public import RoomCore
import Synchronization

/// The slots that this node owns, with their epochs.
///
/// Only a hint for this process: the store refuses writes if it is wrong.
public final class SlotOwnership: Sendable {
  private let epochs: Mutex<[Slot: Epoch]>

  public init(_ epochs: [Slot: Epoch] = [:]) { self.epochs = Mutex(epochs) }

  public func epoch(of slot: Slot) -> Epoch? { epochs.withLock { $0[slot] } }

  public var owned: [Slot: Epoch] { epochs.withLock { $0 } }

  public func gain(_ claimed: [Slot: Epoch]) {
    epochs.withLock { $0.merge(claimed) { max($0, $1) } }
  }

  /// Removes a slot that another node owns, unless it was claimed again meanwhile.
  public func lose(_ slot: Slot, at epoch: Epoch) {
    epochs.withLock { epochs in
      if let own = epochs[slot], own <= epoch { epochs[slot] = nil }
    }
  }
}
