import Outgoing
import Testing

@testable import Voice

struct AccessTests {
  @Test(
    "Vertex has a host for each location",
    arguments: [
      ("asia-south1", "asia-south1-aiplatform.googleapis.com"), ("global", "aiplatform.googleapis.com"),
      ("eu", "aiplatform.eu.rep.googleapis.com"),
    ])
  func hosts(location: String, host: String) throws {
    let endpoint = try VoiceEndpoint(provider: .vertex, model: "m", location: location)
    #expect(endpoint.host == host && endpoint.url.isSecure)
    #expect(endpoint.modelPath(keyProject: "p") == "projects/p/locations/\(location)/publishers/google/models/m")
  }

  @Test("the model is added to a URL without a query")
  func query() throws {
    #expect(try VoiceEndpoint(provider: .openai, url: "ws://h/r", model: "m").url.text == "http://h/r?model=m")
    #expect(try VoiceEndpoint(provider: .openai, url: "wss://h/r?d=1", model: "m").url.text == "https://h/r?d=1")
  }

  @Test("settings that would change the address are refused")
  func settings() {
    #expect(throws: VoiceEndpoint.Invalid.self) { try VoiceEndpoint(provider: .openai, url: "https://h") }
    #expect(throws: VoiceEndpoint.Invalid.self) { try VoiceEndpoint(provider: .openai, model: "m&x=1") }
    #expect(throws: VoiceEndpoint.Invalid.self) { try VoiceEndpoint(provider: .vertex, location: "h.example/") }
  }

  @Test("a key fits into a header, and is not printed")
  func keys() throws {
    #expect(throws: VoiceKey.Invalid.self) { try VoiceKey("a\r\nX: b", for: .gemini) }
    #expect(throws: VoiceKey.Invalid.self) { try VoiceKey("an-api-key", for: .vertex) }
    var text = ""
    dump(try VoiceKey(" secret\n", for: .openai), to: &text)
    #expect(!text.contains("secret"))
    #expect(VoiceKey.hiding(["sk-0123456789"], in: "Bad: 'sk-0123456789', or sk-**89.") == "Bad: [key] or [key]")
    let secrets = try VoiceEndpoint(provider: .openai, url: "ws://voice.example/a/b?v=1&token=hush").secrets
    #expect(VoiceKey.hiding(secrets, in: "HTTP 401: no /a/b for 'hush'") == "HTTP 401: no [key] for [key]")
  }

  @Test(
    "a close is understood by its words, then by its code",
    arguments: [
      (1007, "API key not valid. Please pass a valid API key.", VoiceFailure.Kind.keyRefused),
      (1008, "Permission 'aiplatform.endpoints.predict' denied", .keyRefused),
      (1011, "You exceeded your current quota", .quotaExceeded), (1008, "models/m is not found", .setupRefused),
      (1011, "Internal error encountered.", .unavailable), (1000, "", .unavailable),
    ])
  func closes(code: Int, reason: String, kind: VoiceFailure.Kind) {
    #expect(ProviderFault(closeCode: code, reason: reason).kind == kind)
  }
}
