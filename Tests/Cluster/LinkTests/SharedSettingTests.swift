import Testing

@testable import Link

struct SharedSettingTests {
  /// Each letter is a key. The first one signs, unless it is `-`.
  @Test(arguments: [
    ("a", "a", true), ("a", "ab", true), ("ab", "ba", true), ("ba", "b", true), ("a", "-a", true), ("a", "b", false),
    ("a", "ba", false), ("a", "-", false),
  ])
  func keysAgreeAtEachStepOfARotationOnly(one: String, other: String, agree: Bool) {
    let both = [one, other].map { text in
      let keys = text.utf8.map { [$0] }
      return SharedSetting("key", key: text.first == "-" ? nil : keys[0], accepting: keys)
    }
    #expect(both[0].agrees(with: both[1]) == agree && both[1].agrees(with: both[0]) == agree)
  }
}
