import Load
import RecordsTesting
import Testing
import WebSocketTesting

/// The part about orders that people say or type of the test that compares responses with the document.
struct DocumentedDictation {
  /// Stands in for the transcription server.
  let provider: Receiver
  let port: Int

  private let tenant = ["tenant": "dictation"]
  private let path = "/v1/audio/transcriptions"

  func check(_ caller: inout DocumentCaller) async throws {
    try await caller.call("putTenant", 201, tenant, #"{"name":"Hill Kitchen","guests":"anybody"}"#)
    try await caller.call("understandOrder", 404, tenant, #"{"text":"dal"}"#)
    let guest = try await caller.enter("Meera", #""tenantId":"dictation""#, of: "dictation", port: port)
    let dal = #"{"id":"dal","name":"Dal","type":"veg","price":100,"aliases":["lentils"]}"#
    try await caller.call("putMenu", 201, tenant, #"{"dishes":[\#(dal)]}"#)
    let ways: [(suffix: String, names: [String: String], headers: [String]?)] = [
      ("", tenant, nil), ("InRoom", guest.room, guest.headers), ("AsVisitor", tenant, []),
    ]
    for (suffix, names, headers) in ways {
      try await caller.call("understandOrder\(suffix)", 200, names, #"{"text":"two dal, a zebra"}"#, headers: headers)
      try await caller.call("understandOrder\(suffix)", 422, names, "{}", headers: headers)
      try await caller.call("searchMenu\(suffix)", 200, names, query: "?q=len", headers: headers)
      let speech = try await caller.call("getSpeech\(suffix)", 200, names, headers: headers)
      #expect(speech["transcription"]["host"] == "127.0.0.1")
      try await caller.call("transcribe\(suffix)", 422, names, "no sound", headers: headers)
      provider.at(path, .answer(401))
      try await caller.call("transcribe\(suffix)", 503, names, "OggS", headers: headers)
      provider.at(path, .answer(200, body: #"{"text":" Two dal.\n"}"#))
      let heard = try await caller.call(
        "transcribe\(suffix)", 200, names, query: "?language=hi", "OggS", headers: headers)
      #expect(heard["text"] == "Two dal.")
    }
    try await caller.call("getVoiceSettings", 200, tenant)
    try await caller.call("changeVoiceSettings", 200, tenant, #"{"tenantMinutes":90}"#)
    try await caller.call("changeVoiceSettings", 422, tenant, #"{"isOn":true}"#)
    await guest.client.socket.disconnect()
  }
}
