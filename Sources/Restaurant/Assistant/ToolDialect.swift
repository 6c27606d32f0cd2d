import JSONText

/// How a platform describes tools and calls them.
package enum ToolDialect: String, Sendable, CaseIterable {
  /// Gemini and Vertex AI Live.
  case gemini
  /// OpenAI Realtime.
  case openai
  /// The Model Context Protocol, which has an endpoint of its own for calls.
  case mcp
}

extension ToolRegistry {
  /// Tools and instructions in the form in which the platform's session is configured.
  ///
  /// - Parameter isBlocking: whether Gemini is told to wait for results, which newer models do not by default. Vertex
  ///   and thinking models refuse that. The other platforms always wait.
  package func declarations(_ dialect: ToolDialect, isBlocking: Bool = false) -> [UInt8] {
    JSONWriter.object { writer in
      switch dialect {
      case .gemini: geminiSetup(&writer, isBlocking: isBlocking)
      case .openai: openAISession(&writer)
      case .mcp:
        let registry = namingConversations
        writer.field("instructions", registry.instructions)
        writer.objects("tools", registry.tools) { writer, tool in writer.mcp(tool) }
      }
    }
  }

  /// The fields `tools` and `systemInstruction` of a `setup` message.
  private func geminiSetup(_ writer: inout JSONWriter, isBlocking: Bool) {
    writer.object("systemInstruction") { writer in
      writer.objects("parts", [instructions]) { writer, text in writer.field("text", text) }
    }
    writer.objects("tools", [tools]) { writer, tools in
      writer.objects("functionDeclarations", tools) { writer, tool in
        writer.function(tool)
        if isBlocking { writer.field("behavior", word: "BLOCKING") }
      }
    }
  }

  /// A `session.update` event.
  private func openAISession(_ writer: inout JSONWriter) {
    writer.field("type", word: "session.update")
    writer.object("session") { writer in
      writer.field("type", word: "realtime")
      writer.field("instructions", instructions)
      writer.objects("tools", tools) { writer, tool in
        writer.field("type", word: "function")
        writer.function(tool)
      }
      writer.field("tool_choice", word: "auto")
    }
  }
}

extension JSONWriter {
  fileprivate mutating func function(_ tool: Tool) {
    field("name", tool.name)
    field("description", tool.description)
    // Some platforms refuse an object without properties.
    guard !tool.parameters.isEmpty else { return }
    key("parameters")
    schema(of: tool.parameters, .plain)
  }

  /// A tool in `tools/list`.
  mutating func mcp(_ tool: Tool) {
    field("name", tool.name)
    field("title", tool.title)
    field("description", tool.description)
    key("inputSchema")
    schema(of: tool.parameters, .full)
    key("outputSchema")
    schema(of: Tool.commonAnswers + tool.answers, .full)
    object("annotations") { writer in
      writer.field("title", tool.title)
      writer.field("readOnlyHint", tool.effect == .reads)
      if tool.effect != .reads { writer.field("destructiveHint", tool.effect == .changes) }
      writer.field("openWorldHint", false)
    }
  }
}
