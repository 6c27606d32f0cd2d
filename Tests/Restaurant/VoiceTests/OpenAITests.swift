import Testing
import Voice

struct OpenAITests {
  private static func says(_ millis: Int, item: String = "i1") -> String {
    #"< {"type":"response.output_audio.delta","item_id":"\#(item)","delta":"\#(Dialogue.audio(millis))"}"#
  }

  private static func done(_ status: String = "completed", calling arguments: String? = nil) -> String {
    let call = arguments.map { #"{"type":"function_call","call_id":"a","name":"add","arguments":"\#($0)"}"# }
    return #"< {"type":"response.done","response":{"status":"\#(status)","output":[\#(call ?? "")]}}"#
  }

  private static func error(_ code: String) -> String {
    #"< {"type":"error","error":{"type":"invalid_request_error","code":"\#(code)","message":"No"}}"#
  }

  private static func speaksOver(played millis: Int) -> String {
    #"""
    < {"type":"input_audio_buffer.speech_started"}
    interrupted
    > played \#(millis)
    """#
  }

  private static let created = #"< {"type":"response.created"}"#
  private static let creates = #"{"type":"response.create",…"#
  private static let spoken = "\(created)\n\(says(100))\naudio 4800\n\(done())\nturnEnded"

  private static func limited(_ wait: String) -> String {
    #"< {"type":"response.done","response":{"status":"failed","status_details":{"error":"#
      + #"{"code":"rate_limit_exceeded","message":"Please try again in \#(wait)."}}}}"#
  }

  private static let ofAudio = [
    Dialogue(
      "a rate limit is waited for in the same session, unless the waits of a turn are too long", .openai,
      """
      \(created)
      \(limited("8.5s"))
      + 8499
      + 1
      \(creates)
      \(limited("350ms"))
      + 1000
      \(creates)
      \(limited("0m11s"))
      disconnect
      ended rate_limited: …
      """),
    Dialogue(
      "the session has the guest's language and the dishes as hints", .openai, isPushToTalk: true,
      #"""
      unopened
      ^ …"instructions":"Be brief"…"languages":["hi"],"keywords":["Dal"]},"turn_detection":null…
      """#),
    Dialogue("nothing is truncated at 0 ms", .openai, "\(spoken)\n\(speaksOver(played: 0))"),
    Dialogue("nothing is truncated beyond the audio", .openai, "\(spoken)\n\(speaksOver(played: 100))"),
    Dialogue(
      "what was not heard is truncated, once", .openai,
      #"""
      \#(spoken)
      \#(speaksOver(played: 99))
      {"type":"conversation.item.truncate","item_id":"i1","content_index":0,"audio_end_ms":99}
      > played 50
      """#),
    Dialogue(
      "the time played counts across the responses of a turn", .openai,
      #"""
      \#(created)
      \#(says(100))
      audio 4800
      \#(done(calling: "{}"))
      call-1 add {}
      > result call-1
      …"function_call_output","call_id":"a"…
      \#(creates)
      \#(created)
      \#(says(100, item: "i2"))
      audio 4800
      > played 130
      {"type":"response.cancel"}
      interrupted
      …"item_id":"i2",…"audio_end_ms":30}
      \#(says(100, item: "i2"))
      > played 130
      \#(done("cancelled"))
      + 59000
      """#),
    Dialogue(
      "typing cancels the response, and the next is requested after its end", .openai,
      #"""
      \#(created)
      \#(says(100))
      audio 4800
      > text Stop
      {"type":"response.cancel"}
      interrupted
      guestSpoke
      …"role":"user","content":[{"type":"input_text","text":"Stop"}]}}
      \#(done())
      \#(creates)
      \#(error("response_cancel_not_active"))
      \#(created)
      > played 20
      …"item_id":"i1",…"audio_end_ms":20}
      \#(says(100, item: "i2"))
      audio 4800
      """#),
    Dialogue(
      "a press that is too short commits nothing", .openai, isPushToTalk: true,
      #"""
      > press
      > audio 4798
      {"type":"input_audio_buffer.append","audio":"AAAA…=="}
      > release
      > press
      > audio 2
      {"type":"input_audio_buffer.append","audio":"AAA="}
      > release
      {"type":"input_audio_buffer.commit"}
      \#(creates)
      guestSpoke
      """#),
  ]

  private static let ofResponses = [
    Dialogue(
      "a response that the server has begun first is waited for", .openai,
      #"""
      > prompt Greet
      …Greet…
      \#(creates)
      \#(created)
      \#(error("conversation_already_has_active_response"))
      \#(done())
      \#(creates)
      turnEnded
      """#),
    Dialogue(
      "a result does not make the agent speak over the guest", .openai,
      #"""
      \#(done(calling: "{}"))
      call-1 …
      < {"type":"input_audio_buffer.speech_started"}
      > result call-1
      …"function_call_output"…
      + 30000
      < {"type":"input_audio_buffer.speech_stopped"}
      guestSpoke
      """#),
    Dialogue(
      "a call of a cancelled response does not run, and the model is told", .openai,
      "\(done("cancelled", calling: "{}"))\nturnEnded\n…\"call_id\":\"a\"…call_incomplete…\n+ 59000"),
    Dialogue(
      "arguments that are not JSON are sent back", .openai, "\(done(calling: "{"))\n…invalid_json…\n\(creates)"),
    Dialogue(
      "a new session is told what was said, and may use the same ids", .openai,
      #"""
      < {"type":"conversation.item.input_audio_transcription.completed","transcript":"One dal"}
      guest: One dal (final)
      \#(done(calling: "{}"))
      call-1 …
      \#(error("session_expired"))
      ! 1001
      disconnect
      reconnecting
      connect
      > result call-1
      ^
      …Guest: \"One dal\"\nYour call add({}) answered…Go on now…
      \#(creates)
      \#(done(calling: "{}"))
      call-2 …
      """#),
    Dialogue(
      "an error before the session is a refusal", .openai,
      "unopened\n\(error("invalid_value"))\ndisconnect\nended setup_refused: invalid_value: No"),
    Dialogue(
      "an account without credit is named as the reason", .openai,
      #"""
      unopened
      \#(error("insufficient_quota"))
      disconnect
      ended quota_exceeded: insufficient_quota: No
      """#),
  ]

  @Test(arguments: ofAudio + ofResponses)
  func dialogue(_ dialogue: Dialogue) throws { try dialogue.play() }
}
