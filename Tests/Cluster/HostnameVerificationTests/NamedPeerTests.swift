import Testing

@testable import HostnameVerification

@Suite("Host names in certificates")
struct NamedPeerTests {
  @Test(
    "a name matches in any case, and a wildcard matches one label",
    arguments: [
      ("hooks.test", "hooks.test"), ("HOOKS.test", "hooks.TEST"), ("hooks.test", "hooks.test."),
      ("*.a.test", "x.a.test"),
      ("*.A.test", "X.a.test"),
    ])
  func same(pattern: String, host: String) { #expect(NamedPeer.isName(pattern, of: host)) }

  @Test(
    "other names do not match",
    arguments: [
      ("hooks.test", "hook.test"), ("hooks.test", "a.hooks.test"), ("*.a.test", "a.test"), ("*.a.test", "y.x.a.test"),
      ("*.test", "hooks.test"), ("*", "test"), ("*.", "test."), ("h*.a.test", "hooks.a.test"), ("", "hooks.test"),
      ("*.a.test", ".a.test"), ("a.test\0", "a.test"),
    ])
  func other(pattern: String, host: String) { #expect(!NamedPeer.isName(pattern, of: host)) }
}
