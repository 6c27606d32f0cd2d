import Foundation
import Images

extension TenantSettings {
  private static let logoLimits = PictureFile.Limits(name: "logo", mostBytes: maxLogoBytes, longestSide: .max)

  /// Removes the metadata of a logo that is a whole JPEG, PNG or WebP file. Any other stays as it is: programs send
  /// drawings, and files with faults that browsers overlook.
  mutating func cleanLogo() {
    guard let logo, logo.utf8.count <= Self.maxLogoBytes, logo.hasPrefix("data:"), let comma = logo.firstIndex(of: ","),
      let data = Data(base64Encoded: String(logo[comma...].dropFirst())),
      let file = try? PictureFile(Array(data), within: Self.logoLimits)
    else { return }
    self.logo = String(logo[...comma]) + Data(file.bytes).base64EncodedString()
  }
}
