import Metrics

struct ConversationMetrics: Sendable {
  let conversations = Meter(label: "stonepot_conversations")
  let seconds = Counter(label: "stonepot_conversation_seconds_total")
  let reconnects = Counter(label: "stonepot_conversation_reconnects_total")
  let repeatedCalls = Counter(label: "stonepot_conversation_calls_repeated_total")
  let connecting = Timer(label: "stonepot_conversation_connect_seconds")
  let answering = Timer(label: "stonepot_conversation_answer_seconds")
  let calling = Timer(label: "stonepot_conversation_call_seconds")
  let relaying = Timer(label: "stonepot_conversation_relay_seconds")
  let endings = Dictionary(
    uniqueKeysWithValues: ConversationEnding.allCases.map {
      ($0, Counter(label: "stonepot_conversations_ended_total", dimensions: [("reason", $0.rawValue)]))
    })
}
