/// Who runs the model of a conversation.
package enum VoiceProvider: String, Sendable, CaseIterable {
  case gemini, vertex, openai
}
