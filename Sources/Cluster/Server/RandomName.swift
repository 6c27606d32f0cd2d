/// A unique name: 128 random bits.
package func randomName() -> String {
  let text = String(UInt128.random(in: .min ... .max), radix: 36)
  return String(repeating: "0", count: 25 - text.count) + text
}
