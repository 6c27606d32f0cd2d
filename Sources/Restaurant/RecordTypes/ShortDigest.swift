package import Crypto

/// A short unique id for a text: the first half of its SHA-256, in hexadecimal.
package func shortDigest(_ text: String) -> String { shortDigest(bytes: Array(text.utf8)) }

package func shortDigest(bytes: [UInt8]) -> String { SHA256.hash(data: bytes).short }

extension SHA256Digest {
  package var short: String { prefix(16).map { String($0 >> 4, radix: 16) + String($0 & 15, radix: 16) }.joined() }
}
