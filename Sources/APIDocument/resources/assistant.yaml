description: Tools for voice agents.

operations:
  GET /v1/tenants/{tenant}/assistant/tools:
    id: getTools
    summary: Read the tool declarations for a platform
    description: With the instructions, in the platform's format.
    parameters: [dialect, blocking]
    responses:
      200: {description: The declarations., body: object}
    errors: [Invalid]

  GET /v1/tenants/{tenant}/assistant/instructions:
    id: getInstructions
    summary: Read the system instructions for an agent
    description: They are the agent's system prompt.
    responses:
      200:
        description: The text.
        body:
          properties:
            instructions: string

  POST /v1/tenants/{tenant}/assistant/sessions:
    id: beginSession
    summary: Start a conversation
    parameters: [dialect, blocking]
    body?: SessionRequest
    retry:
      unsafe: >-
        It starts a second conversation. Repeat it anyway, and use the new one: the first stays empty.
    responses:
      201:
        description: The session and the tools.
        body:
          allOf:
            - Session
            - properties:
                dialect: string
                declarations: object
        links:
          session: {operationId: getSession, parameters: {tenant: $request.path.tenant, session: $response.body#/id}}
          call: {operationId: callTools, parameters: {tenant: $request.path.tenant, session: $response.body#/id}}

  GET /v1/tenants/{tenant}/assistant/sessions/{session}:
    id: getSession
    summary: Read a conversation's state
    responses:
      200: {description: The session., body: Session}
    errors: [SessionNotFound]

  POST /v1/tenants/{tenant}/assistant/sessions/{session}/tool-calls:
    id: callTools
    summary: Run the tool calls in an agent's message
    parameters: [messageDialect]
    body: ToolMessage
    retry:
      key: The key is each call's id. A call without one runs again.
    responses:
      200: {description: 'The results, errors included.', body: ToolAnswer}
    errors: [SessionNotFound]

  POST /v1/tenants/{tenant}/mcp:
    id: callMCP
    summary: The Model Context Protocol
    description: Over streamable HTTP. docs/integrate/assistant.md lists the revisions.
    parameters: [mcpVersion, mcpMethod, mcpName, mcpSession, conversation]
    body: RPCRequest
    retry:
      key: The key is `stonepot/callId` in a tool call's `_meta`, or within one protocol session the request's id.
    responses:
      200: {description: A JSON-RPC response., body: RPCAnswer}
      202: Done
    errors: [BadCall, WrongOrigin, CallNotFound, CallUnavailable]

  GET /v1/tenants/{tenant}/mcp:
    id: openMCPStream
    summary: Not supported, as there are no server messages
    responses:
      405: {description: There are no server messages., headers: [Allow]}
    errors: [WrongOrigin]

  DELETE /v1/tenants/{tenant}/mcp:
    id: endMCPSession
    summary: End a session
    parameters: [mcpSession]
    retry: safe
    responses: {204: Done}
    errors: [BadCall, WrongOrigin, CallNotFound, CallUnavailable]

  GET /v1/tenants/{tenant}/voice-settings:
    id: getVoiceSettings
    summary: Read whether guests may talk to a voice agent, and today's minutes
    parameters: [ifMatch, ifNoneMatch]
    responses: {200: VoiceSettings}

  PATCH /v1/tenants/{tenant}/voice-settings:
    id: changeVoiceSettings
    summary: Change the key and the limits of conversations
    description: >-
      A new key is tried at the provider first. Guests then talk over the WebSocket `/v1/rooms/{room}/conversation`.
    parameters: [ifMatch, ifNoneMatch]
    body: VoiceSettingsChange
    retry: safe
    responses: {200: VoiceSettings}
    errors: [ProviderRefused, ProviderUnavailable]

parameters:
  dialect:
    name: dialect
    in: query
    description: 'Default: `gemini`.'
    schema: {type: string, enum: [gemini, openai, mcp]}
  blocking:
    name: blocking
    in: query
    description: 'Whether Gemini''s declarations have `"behavior": "BLOCKING"`. Vertex and thinking models refuse that.'
    schema: {type: boolean, default: false}
  messageDialect:
    name: dialect
    in: query
    description: 'Default: detected from the message.'
    schema: {type: string, enum: [gemini, openai]}
  mcpVersion: {name: MCP-Protocol-Version, in: header, schema: string}
  mcpMethod: {name: Mcp-Method, in: header, schema: string}
  mcpName: {name: Mcp-Name, in: header, schema: string}
  mcpSession: {name: Mcp-Session-Id, in: header, schema: string, description: From the response to `initialize`.}
  conversation:
    name: Stonepot-Session
    in: header
    schema: string
    description: The assistant's session that the request belongs to.

responses:
  VoiceSettings: {description: The settings., headers: [ETag], body: VoiceSettings}

errors:
  SessionNotFound:
    status: 404
    codes: [session_not_found, not_found]
    description: There is no such session, or it has expired.
  BadCall:
    status: 400
    codes: [bad_request]
    description: The message is malformed, or contradicts its headers.
    body: RPCError
  CallNotFound: {status: 404, codes: [not_found], description: There is no such session or method., body: RPCError}
  CallUnavailable: {status: 503, codes: [store_unavailable], description: See docs/reference/retries.md., body: RPCError}
  WrongOrigin:
    status: 403
    codes: [forbidden, wrong_origin]
    description: The key is another tenant's, or the web page's origin is not allowed.

schemas:
  Session:
    properties:
      id: Id
      tenantId: string
      createdAt: Time
      updatedAt: Time
      version: Version
      orderState:
        description: What the conversation has established.
        properties:
          customer:
            type: object | null
            properties:
              name: string | null
              phone: Phone
              email: string | null
              deliveryAddress: Address | null
              confirmedAt: Time | null
          circle:
            type: object | null
            properties:
              id: Id
              name: Name
          order:
            type: object | null
            properties:
              id: Id
              circleId: string
              participantId: ParticipantId
              status: string

  SessionRequest:
    properties:
      phone?: {type: string | null, description: "The caller's number, if it is known, in any form."}
    examples: [{phone: 98765 43210}]

  ToolMessage:
    type: object
    description: >-
      A message of the platform: Gemini's `toolCall` or `toolCallCancellation`, also with underscores; OpenAI's item
      `function_call`, alone or in its event, or a `response.done`. At most 32 calls. Interrupted calls are not run.
    examples:
      - {toolCall: {functionCalls: [{id: '1', name: get_menu, args: {}}]}}
      - {type: function_call, call_id: c1, name: get_menu, arguments: '{}'}

  ToolAnswer:
    description: In the dialect of the message.
    oneOf: [GeminiToolAnswer, OpenAIToolAnswer, {type: array, items: OpenAIToolAnswer}]

  GeminiToolAnswer:
    properties:
      toolResponse:
        properties:
          functionResponses:
            type: array
            items:
              properties:
                id?: string
                name: string
                response: ToolResult

  OpenAIToolAnswer:
    properties:
      type: {const: conversation.item.create}
      item:
        properties:
          type: {const: function_call_output}
          call_id: string
          output: string

  ToolResult:
    properties:
      success: boolean
      message: {type: string, description: 'A sentence to say aloud, or what to do about a failure.'}
      status: string
      retryable: boolean

  RPCAnswer: {oneOf: [RPCResult, RPCError]}

  RPCResult:
    properties:
      jsonrpc: {const: '2.0'}
      id?: string | integer
      result: object

  RPCError:
    description: An error of JSON-RPC 2.0.
    properties:
      jsonrpc: {const: '2.0'}
      id?: string | integer
      error:
        properties:
          code: integer
          message: string

  RPCRequest:
    type: object
    examples:
      - jsonrpc: '2.0'
        id: 1
        method: initialize
        params: {protocolVersion: '2025-11-25', capabilities: {}, clientInfo: {name: agent, version: '1'}}

  VoiceSettings:
    properties:
      isOn: boolean
      provider?: {type: string, description: '`gemini`, `vertex` or `openai`. Missing if the server has none.'}
      host?: {type: string, description: Where the audio goes.}
      needsKey: boolean
      keyHint?: {type: string, description: The end of the key. Missing if there is none for this provider.}
      guestMinutes: {type: integer, minimum: 1, maximum: 1440, description: 'Per day, for one guest in one order.'}
      addressMinutes: {type: integer, minimum: 1, maximum: 100000, description: 'Per day, for one network address.'}
      tenantMinutes: {type: integer, minimum: 1, maximum: 100000, description: 'Per day, for all guests.'}
      maxConversations: {type: integer, minimum: 1, maximum: 1000, description: At once.}
      minutesUsed: {type: integer, description: 'On this business day, with what conversations have taken ahead.'}
      conversations: {type: integer, description: Those that go on now.}
      version: {type: integer, minimum: 0}

  VoiceSettingsChange:
    description: Missing fields stay unchanged.
    properties:
      isOn?: boolean | null
      key?:
        type: string | null
        maxLength: 8192
        description: "An API key, or for Vertex AI the text of a service account's JSON file. Empty: it is deleted."
      guestMinutes?: {type: integer | null, minimum: 1, maximum: 1440}
      addressMinutes?: {type: integer | null, minimum: 1, maximum: 100000}
      tenantMinutes?: {type: integer | null, minimum: 1, maximum: 100000}
      maxConversations?: {type: integer | null, minimum: 1, maximum: 1000}
    examples: [{guestMinutes: 5, tenantMinutes: 120}]
