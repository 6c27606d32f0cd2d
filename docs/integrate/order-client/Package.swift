// swift-tools-version: 6.2
import PackageDescription

let package = Package(
  name: "order-client",
  // In a package of your own: .package(url: "…/stonepot", branch: "main")
  dependencies: [.package(name: "stonepot", path: "../../..")],
  targets: [
    .executableTarget(name: "order-client", dependencies: [.product(name: "StonepotClient", package: "stonepot")])
  ]
)
