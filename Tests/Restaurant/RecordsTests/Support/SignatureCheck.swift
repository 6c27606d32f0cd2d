import Foundation
import RecordsTesting
import TestSupport

/// Checks signatures with a program that shares no code with the product.
enum SignatureCheck {
  private static let script = """
    import base64, hashlib, hmac, json, sys
    for line in open(sys.argv[1]):
        request = json.loads(line)
        body = base64.b64decode(request["body"])
        signed = (request["id"] + "." + request["timestamp"] + ".").encode() + body
        keys = [base64.b64decode(secret.removeprefix("whsec_")) for secret in request["secrets"]]
        wanted = ["v1," + base64.b64encode(hmac.new(key, signed, hashlib.sha256).digest()).decode() for key in keys]
        print("good" if request["signature"].split(" ") == wanted else "bad")
    """

  /// - Parameter secrets: the secrets that must have signed each request, in order, and no others.
  static func allGood(_ requests: [Receiver.Request], _ secrets: [String]) async throws -> Bool {
    let folder = try TemporaryDirectory()
    var lines = Data()
    for request in requests {
      let fields: [String: Any] = [
        "id": request.headers["webhook-id"] ?? "", "timestamp": request.headers["webhook-timestamp"] ?? "",
        "signature": request.headers["webhook-signature"] ?? "", "body": Data(request.body).base64EncodedString(),
        "secrets": secrets,
      ]
      lines += try JSONSerialization.data(withJSONObject: fields) + Data("\n".utf8)
    }
    try lines.write(to: URL(fileURLWithPath: folder.file("requests")))
    let verdicts = try await ChildProcess.check("/usr/bin/python3", ["-c", script, folder.file("requests")]).lines
    return verdicts.count == requests.count && verdicts.allSatisfy { $0 == "good" }
  }
}
