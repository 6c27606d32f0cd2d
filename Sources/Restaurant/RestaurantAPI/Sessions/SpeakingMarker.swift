import Gateway
import NIOCore
import RoomCore

/// What a session has told its room of speaking. It takes the marker back if the client does not.
///
/// Each message goes to everybody in the room, and takes a place in the mailbox that operations need. So far fewer pass
/// than a connection may send.
final class SpeakingMarker: Watched {
  private static let burst = 20
  private static let perSecond = 5.0

  private let loopContext: LoopContext
  private let tell: (ParticipantID, _ isSpeaking: Bool) -> Void
  private let timeout: TimeAmount
  private var bucket: TokenBucket
  private var speaker: ParticipantID?

  init(
    on loopContext: LoopContext, timeout: TimeAmount, now: NIODeadline,
    tell: @escaping (ParticipantID, _ isSpeaking: Bool) -> Void
  ) {
    self.loopContext = loopContext
    self.tell = tell
    self.timeout = timeout
    bucket = TokenBucket(burst: Self.burst, perSecond: Self.perSecond, now: now.uptimeNanoseconds)
  }

  func set(_ isSpeaking: Bool, for participant: ParticipantID, now: NIODeadline) {
    // The end of a marker is never dropped. Its beginning has paid for it.
    if !isSpeaking, speaker == participant { return end() }
    guard bucket.take(now: now.uptimeNanoseconds) else { return }
    if isSpeaking {
      speaker = participant
      loopContext.watch(self, at: now + timeout)
    }
    tell(participant, isSpeaking)
  }

  func end() {
    guard let speaker = speaker.take() else { return }
    loopContext.forget(self)
    tell(speaker, false)
  }

  func look(at now: NIODeadline) -> NIODeadline? {
    end()
    return nil
  }
}
