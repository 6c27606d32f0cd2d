import Gateway
import HTTPTypes

/// Header names that HTTPTypes lacks.
extension HTTPField.Name {
  static let accelBuffering = known("X-Accel-Buffering")
  static let customerLink = known("Stonepot-Customer-Link")
  static let forwardedProto = known("X-Forwarded-Proto")
  static let idempotencyKey = known("Idempotency-Key")
  static let ignoredFields = known("Stonepot-Ignored-Fields")
  static let lastEventID = known("Last-Event-ID")
  static let prefer = known("Prefer")
  static let rateLimit = known("RateLimit")
  static let rateLimitPolicy = known("RateLimit-Policy")
  static let referrerPolicy = known("Referrer-Policy")
  static let serviceWorkerAllowed = known("Service-Worker-Allowed")
  static let mcpVersion = known("MCP-Protocol-Version")
  static let mcpSession = known("Mcp-Session-Id")
  static let mcpMethod = known("Mcp-Method")
  static let mcpName = known("Mcp-Name")
  static let conversation = known("Stonepot-Session")
}
