/// In place of the records' digest, which would need a build of Crypto. Menus only make ids of it.
package func shortDigest(_ text: String) -> String {
  String(text.utf8.reduce(0xCBF2_9CE4_8422_2325 as UInt64) { ($0 ^ UInt64($1)) &* 0x100_0000_01B3 }, radix: 16)
}
