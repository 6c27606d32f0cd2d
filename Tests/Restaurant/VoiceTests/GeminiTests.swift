import Testing

@testable import Voice

struct GeminiTests {
  private static func says(_ millis: Int) -> String {
    let data = #"{"mimeType":"audio/pcm;rate=24000","data":"\#(Dialogue.audio(millis))"}"#
    return #"< {"serverContent":{"modelTurn":{"parts":[{"inlineData":\#(data)}]}}}"#
  }

  private static func calls(_ ids: String?...) -> String {
    let calls = ids.map { id in #"{\#(id.map { #""id":"\#($0)","# } ?? "")"name":"add","args":{"n":1}}"# }
    return #"< {"toolCall":{"functionCalls":[\#(calls.joined(separator: ","))]}}"#
  }

  private static func handle(_ name: String) -> String {
    #"< {"sessionResumptionUpdate":{"newHandle":"\#(name)","resumable":true}}"#
  }

  private static let completes = #"< {"serverContent":{"turnComplete":true}}"#
  private static let accepts = #"< {"setupComplete":{}}"#
  private static let reconnects = "disconnect\nreconnecting\nconnect"

  @Test(arguments: [
    ("gemini-live-2.5-flash", false), ("gemini-3.8-live", true), ("gemini-3.10-live", true), ("m", false),
  ])
  func toolsOnVertexBlockFromGemini38(model: String, blocks: Bool) throws {
    #expect(try VoiceEndpoint(provider: .vertex, model: model).supportsBlockingTools == blocks)
  }

  private static let turns = [
    Dialogue(
      "a turn has captions, and one message may have all its parts", .gemini,
      #"""
      > audio 6
      {"realtimeInput":{"audio":{"mimeType":"audio/pcm;rate=16000","data":"AAAAAAAA"}}}
      < {"serverContent":{"inputTranscription":{"text":" two"}}}
      guestSpoke
      guest: two
      < {"serverContent":{"inputTranscription":{"text":" naan"}}}
      guest: two naan
      < {"serverContent":{"turnComplete":true,"outputTranscription":{"text":"Yes"},"modelTurn":{"parts":[{"inlineData":{"data":"AAAA"}},{"inlineData":{"data":"AAAA"}}]}}}
      guest: two naan (final)
      audio 2
      audio 4
      agent: Yes
      agent: Yes (final)
      turnEnded
      < not JSON
      < {"somethingNew":{}}
      + 59000
      """#),
    Dialogue(
      "a caption after its turn says how much the agent has spoken since", .gemini,
      #"""
      > audio 6
      {"realtimeInput":…
      \#(says(10))
      audio 480
      \#(completes)
      turnEnded
      < {"serverContent":{"inputTranscription":{"text":"that is"}}}
      guestSpokeEarlier(audioBytesAgo: 480)
      guest: that is
      > audio 640
      {"realtimeInput":…
      < {"serverContent":{"inputTranscription":{"text":" all"}}}
      guest: that is all
      """#),
    Dialogue(
      "a muted microphone ends the turn with silence", .gemini,
      #"""
      > release
      {"realtimeInput":{"audio":…AAAA…
      {"realtimeInput":{"audioStreamEnd":true}}
      """#),
    Dialogue(
      "a late caption is not an answer to what the agent is saying", .gemini,
      #"""
      \#(says(10))
      audio 480
      < {"serverContent":{"inputTranscription":{"text":"yes"}}}
      guest: yes
      """#),
    Dialogue(
      "with push-to-talk only pressed audio counts, and a press drops the rest of the turn", .gemini,
      isPushToTalk: true,
      #"""
      > audio 6
      \#(says(10))
      audio 480
      > press
      interrupted
      {"realtimeInput":{"activityStart":{}}}
      > played 5
      \#(says(10))
      < {"serverContent":{"interrupted":true}}
      > audio 6
      {"realtimeInput":{"audio":…
      > release
      {"realtimeInput":{"activityEnd":{}}}
      guestSpoke
      \#(completes)
      \#(says(10))
      audio 480
      """#),
    Dialogue(
      "typing before the turn has audio does not silence the answer", .gemini,
      #"""
      \#(calls("a"))
      call-1 …
      > text And tea
      > result call-1
      {"toolResponse":…
      guestSpoke
      {"realtimeInput":{"text":"And tea"}}
      \#(says(10))
      audio 480
      """#),
    Dialogue(
      "a note waits for the end of the turn, which it would interrupt", .gemini,
      #"""
      \#(says(10))
      audio 480
      > note Sold out
      \#(completes)
      {"clientContent":{"turns":[{"role":"user","parts":[{"text":"[…] Sold out"}]}],"turnComplete":false}}
      turnEnded
      """#),
  ]

  private static let ofCalls = [
    Dialogue(
      "a call that comes twice runs once, and audio waits for its result", .gemini,
      #"""
      \#(calls("a"))
      call-1 add {"n":1}
      \#(calls("a"))
      > audio 6
      > result call-1
      {"toolResponse":{"functionResponses":[{"id":"a","name":"add","response":{"of":"call-1"}}]}}
      {"realtimeInput":{"audio":…
      \#(calls("a"))
      {"toolResponse":…"a"…call-1…
      \#(calls("b", "c"))
      call-2 …
      call-3 …
      > result call-3
      > result call-2
      {"toolResponse":…"b"…call-2…"c"…call-3…
      """#),
    Dialogue(
      "without ids, a repetition runs once and is answered twice, but a second order runs", .vertex,
      #"""
      \#(calls(nil))
      call-1 …
      \#(calls(nil))
      > result call-1
      {"toolResponse":{"functionResponses":[{"name":"add","response":{"of":"call-1"}},{"name":"add",…call-1"}}]}}
      \#(calls(nil))
      {"toolResponse":…call-1…
      > text One more
      guestSpoke
      {"realtimeInput":{"text":"One more"}}
      \#(calls(nil))
      call-2 …
      > result call-2
      {"toolResponse":…call-2…
      + 500
      \#(calls(nil))
      call-3 …
      """#),
    Dialogue(
      "a cancelled call is still answered, and its note is sent at once", .gemini,
      #"""
      \#(calls("a"))
      call-1 …
      < {"toolCallCancellation":{"ids":["a","unknown"]}}
      cancelled call-1
      > result call-1
      {"toolResponse":…"a"…
      > note It ran
      {"clientContent":…It ran…
      + 59000
      """#),
    Dialogue(
      "a call without a result is answered in the end, and its late result is told as text", .gemini,
      #"""
      \#(calls("a"))
      call-1 …
      + 39999
      + 1
      {"toolResponse":…"no_answer"…
      > result call-1
      {"realtimeInput":{"text":…add(…call-1…
      """#),
    Dialogue(
      "a flood of calls ends the conversation", .gemini,
      #"""
      < {"toolCall":{"functionCalls":[\#(Array(repeating: #"{"name":"add"}"#, count: 33).joined(separator: ","))]}}
      disconnect
      ended unavailable: more than 32 calls at once
      """#),
  ]

  private static let ofConnections = [
    Dialogue(
      "after goAway the turn is finished, the old socket closed, and the last handle used", .gemini,
      #"""
      \#(handle("h1"))
      > text Hello
      guestSpoke
      {"realtimeInput":{"text":"Hello"}}
      < {"goAway":{"timeLeft":"9.5s"}}
      \#(completes)
      turnEnded
      < {"sessionResumptionUpdate":{"newHandle":"","resumable":false}}
      \#(handle("h2"))
      \#(reconnects)
      > audio 6
      ^ …"sessionResumption":{"handle":"h2"}…
      \#(accepts)
      {"realtimeInput":{"audio":…
      """#),
    Dialogue(
      "a busy connection is left before its time is up, and the press goes on", .gemini, isPushToTalk: true,
      #"""
      > press
      {"realtimeInput":{"activityStart":{}}}
      < {"goAway":{"timeLeft":"10s"}}
      + 7999
      + 1
      \#(reconnects)
      ^
      {"realtimeInput":{"activityStart":{}}}
      """#),
    Dialogue(
      "after 1011 during a call, its result is told as text", .gemini,
      #"""
      \#(handle("h1"))
      \#(calls("a"))
      call-1 …
      ! 1011 Internal error
      \#(reconnects)
      ^
      > result call-1
      {"realtimeInput":{"text":…Your call add({\"n\":1}) answered: {\"of\":\"call-1\"}"}}
      """#),
    Dialogue(
      "after 1008, a result that the handle lacks is told again, and its call does not run again", .gemini,
      #"""
      > note Old
      {"clientContent":…
      \#(handle("h1"))
      \#(calls("a"))
      call-1 …
      > result call-1
      {"toolResponse":…
      ! 1008 Operation is not implemented
      \#(reconnects)
      ^
      {"realtimeInput":{"text":…misheard.\nYour call add…call-1…Go on now…
      \#(calls("a"))
      {"toolResponse":…call-1…
      """#),
    Dialogue(
      "a session that cannot be resumed is replaced, and told everything", .gemini,
      #"""
      > note Old
      {"clientContent":…
      \#(handle("h1"))
      ! 1001
      \#(reconnects)
      ! 1008 Session not found
      disconnect
      connect
      ^ …"sessionResumption":{},…
      \#(accepts)
      {"clientContent":…Note: Old…
      """#),
    Dialogue(
      "a model that does not answer is asked again on another connection, but not for ever", .gemini,
      #"""
      \#(says(1000))
      audio 48000
      + 20999
      + 1
      disconnect
      turnEnded
      reconnecting
      connect
      ^
      {"realtimeInput":{"text":…Go on now…
      + 20500
      \#(reconnects)
      + 12000
      disconnect
      connect
      + 10000
      disconnect
      ended unavailable: no session within 10 s
      """#),
    Dialogue("a provider that answers no ping is left", .gemini, "+ 59999\n+ 1\n\(reconnects)"),
    Dialogue(
      "only the last ten seconds of audio wait", .gemini,
      "unopened\n> audio 200000\n> audio 200000\n> audio 6\n^\n{\"realtimeInput\"…\n…\"AAAAAAAA\"}}}"),
    Dialogue(
      "a wrong key is not tried again", .gemini,
      """
      unopened
      ! 1007 API key not valid.
      forgetToken
      disconnect
      ended key_refused: closed with 1007: API key not valid.
      """),
    Dialogue("on Vertex the tools of Gemini 3.8 block", .vertex, "unopened\n^ …BLOCKING…"),
    Dialogue(
      "tools block unless the model refuses that", .gemini,
      #"""
      unopened
      ^ {"setup":{"model":"models/gemini-3.8-live",…"behavior":"BLOCKING"…
      ! 1007 Request contains an invalid argument.
      disconnect
      connect
      ^ …"functionDeclarations":[{"name":"add"}]…
      ! 1008 The model is not found
      disconnect
      ended setup_refused: …not found
      """#),
  ]

  @Test(arguments: turns + ofCalls + ofConnections)
  func dialogue(_ dialogue: Dialogue) throws { try dialogue.play() }
}
